//! Why a program is refused or has stopped, in both languages. The interpreter's types have the English.

use crate::panic::Panic;
use crate::shown::shows_state;
use netsplit_sim::{Bilingual, told};
use netsplit_wasi_types::{Reason, Refusal, Stop, Trap, shortened};

const LONGEST_QUOTE: usize = 300;

/// Why a file cannot be run, and what to do instead.
pub fn refused(refusal: &Refusal) -> Bilingual {
    let build = "请用 `GOOS=wasip1 GOARCH=wasm go build` 或 `cargo build --target wasm32-wasip1` 构建。";
    let zh = match refusal {
        Refusal::NotWasm => format!("该文件不是 WebAssembly。{build}"),
        Refusal::Native => format!("该文件是本机可执行文件或脚本，不是 WebAssembly。{build}"),
        Refusal::TooLarge { limit } => format!("该文件超过了 {} MiB。", limit >> 20),
        Refusal::Damaged { detail } => format!("该模块已损坏，或使用了 Netsplit 不支持的扩展：{detail}。{build}"),
        Refusal::Component => format!("该文件是 WASI preview 2 的组件，而不是 preview 1 的模块。{build}"),
        Refusal::GoForBrowser => "该模块是用 GOOS=js 构建的。请改用 GOOS=wasip1。".to_owned(),
        Refusal::UnknownImport { name } => format!("该模块导入了 {name}，而 WASI preview 1 没有这样的函数。{build}"),
        Refusal::NotCommand => format!("该模块不是 WASI 程序：它没有导出 `_start` 和 `memory`。{build}"),
    };
    Bilingual { en: refusal.to_string(), zh }
}

/// Why a compiled program stopped, as a clause without the node's name. `stderr` is that of its last step. If the simulation may be
/// to blame, more sentences say so.
pub(crate) fn stopped(Stop { reason, stderr: tail }: &Stop, stderr: &[String], is_go: bool) -> Bilingual {
    // A deadlock is noticed only in a later step than that in which the program has reported it.
    let stderr = if *reason == Reason::Deadlocked { tail } else { stderr };
    let mut what = with_last_words(reason, stderr);
    if let Reason::Looped { .. } = reason {
        what = told!(
            [what],
            "{what}. Check that each of its loops ends. Outside a lab, --instruction-limit allows longer steps",
            "{what}。请检查每个循环都会结束。在实验之外，可用 --instruction-limit 允许更长的步骤"
        );
    }
    let Some(limit) = limit_of_simulation(reason, stderr, is_go) else { return what };
    let native = native_build();
    told!([what, limit, native], "{what}. {limit}. {native}", "{what}。{limit}。{native}")
}

/// What has happened, with the text of a panic, or the line that a program has printed as it exited.
pub(crate) fn with_last_words(reason: &Reason, stderr: &[String]) -> Bilingual {
    let what = what_happened(reason);
    if *reason == Reason::Panicked
        && let Some(Panic { text, place }) = Panic::of(stderr)
    {
        let text = shortened(&text, LONGEST_QUOTE);
        return match place.map(|place| shortened(&place, LONGEST_QUOTE)) {
            Some(place) => told!("panicked at {place} with “{text}”", "在 {place} 发生了 panic：“{text}”"),
            None => told!("panicked with “{text}”", "发生了 panic：“{text}”"),
        };
    }
    // The lines of a stack are indented.
    let is_prose = |line: &&String| !shows_state(line) && line.starts_with(|letter: char| !letter.is_whitespace());
    match stderr.iter().rfind(is_prose) {
        Some(line) if matches!(reason, Reason::Exited { code: 1.. }) => {
            let line = shortened(line, LONGEST_QUOTE);
            told!([what], "{what} after it printed “{line}”", "输出“{line}”后{what}")
        }
        _ => what,
    }
}

/// The limit of the simulation that would stop a right program in this way.
fn limit_of_simulation(reason: &Reason, stderr: &[String], is_go: bool) -> Option<Bilingual> {
    // The program has survived what it logged before its panic.
    let error = &stderr[Panic::first_line(stderr).unwrap_or(0)..];
    let logged = |texts: &[&str]| error.iter().any(|line| texts.iter().any(|text| line.contains(text)));
    Some(match reason {
        Reason::Looped { .. } if is_go => told!(
            "If a goroutine never waits, this is a limit of the simulation, which has no pre-emption",
            "如果某个 goroutine 从不等待，这是模拟的限制：模拟中没有抢占"
        ),
        // Go reports a true deadlock itself.
        Reason::Deadlocked if is_go && !logged(&["all goroutines are asleep"]) => told!(
            "This may be a limit of the simulation, which has no pre-emption and no signals: Go reads no input while a \
             goroutine is always ready, as after signal.Notify, or in a loop with `select` and `default` or with a sleep of nanoseconds",
            "这可能是模拟的限制：模拟中没有抢占，也没有信号。只要有 goroutine 始终就绪，Go 就不会读取输入，\
             例如调用了 signal.Notify，或循环中有带 `default` 的 `select`、只休眠几纳秒"
        ),
        Reason::Panicked | Reason::Exited { code: 1.. } if logged(&NOT_IN_WASI) => told!(
            "This is a limit of the simulation, which has no threads, sockets or other services of an operating system",
            "这是模拟的限制：模拟中没有线程、套接字等操作系统服务"
        ),
        _ => return None,
    })
}

/// How the libraries of Rust and Go say that WASI lacks something.
const NOT_IN_WASI: [&str; 6] = [
    "failed to spawn thread",
    "can't spawn worker thread",
    "kind: Unsupported",
    "not supported on this platform",
    "std/src/sys/pal/wasi/",
    "ot implemented on wasip1",
];

fn native_build() -> Bilingual {
    told!(
        "A native build has no such limit: make one with `go build` or `cargo build --release`, and give it to `netsplit test --bin`",
        "本机构建没有这个限制：请用 `go build` 或 `cargo build --release` 构建，再交给 `netsplit test --bin`"
    )
}

/// For duplicate ids of a program in Go, whose library for WASI has a constant in place of the process id.
pub(crate) fn same_process_id() -> Bilingual {
    let native = native_build();
    told!(
        [native],
        "if the ids rely on os.Getpid, this is a limit of the simulation: in Go for WASI it is 3 on every node. {native}",
        "如果标识符依赖 os.Getpid，这是模拟的限制：在面向 WASI 的 Go 中，它在每个节点上都是 3。{native}"
    )
}

fn what_happened(reason: &Reason) -> Bilingual {
    let zh = match reason {
        Reason::Exited { code } => format!("已退出，退出码为 {code}"),
        Reason::Panicked => "发生了 panic".to_owned(),
        Reason::Deadlocked => "发生了死锁：它一直在等待，且不再读取输入".to_owned(),
        Reason::Looped { fuel } => format!("似乎陷入了死循环：它连续执行了约 {fuel} 条指令而没有等待"),
        Reason::Memory { limit } => format!("申请的内存超过了 {} MiB", limit >> 20),
        Reason::Disk { limit } => format!("试图在文件中存储超过 {} MiB 的数据", limit >> 20),
        Reason::Output { limit } => format!("一次输出超过了 {} MiB", limit >> 20),
        Reason::WildPointer { call } => format!("调用 {call} 时传入了其内存之外的地址"),
        Reason::Trapped(Trap::StackOverflow) => "发生了栈溢出".to_owned(),
        Reason::Trapped(Trap::OutOfBounds) => "访问了其内存之外的地址".to_owned(),
        Reason::Trapped(Trap::Arithmetic) => "发生了除零或数值溢出".to_owned(),
        Reason::Trapped(Trap::BadCall) => "调用了无效的函数指针".to_owned(),
    };
    Bilingual { en: reason.to_string(), zh }
}

pub(crate) fn no_message(why: &Bilingual) -> Bilingual {
    told!([why], "printed a line that is no message: {why}", "输出了一行不是消息的内容：{why}")
}

pub(crate) fn no_service(name: &str, is_lab: bool) -> Bilingual {
    if is_lab {
        return told!(
            "wrote to {name}, which this lab does not allow",
            "向 {name} 发送了消息，但本实验不允许使用该服务"
        );
    }
    told!(
        "wrote to {name}, which this scenario lacks: set `{name} = 1` under [nodes]",
        "向 {name} 发送了消息，但此场景没有该服务：请在 [nodes] 下设置 `{name} = 1`"
    )
}

/// `answer` is what it said instead, if anything.
pub(crate) fn not_set_up(request: &str, answer: Option<Bilingual>) -> Bilingual {
    match answer {
        Some(answer) => told!(
            [answer],
            "did not answer {request} with {request}_ok: {answer}",
            "没有用 {request}_ok 响应 {request}：{answer}"
        ),
        None => told!("did not answer {request}", "没有响应 {request}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(reason: Reason, stderr: &str, is_go: bool) -> String {
        let stderr = Vec::from_iter(stderr.lines().map(str::to_owned));
        stopped(&Stop { reason, stderr: stderr.clone() }, &stderr, is_go).en
    }

    #[test]
    fn only_a_panic_about_what_wasi_lacks_blames_the_simulation() {
        let lack = r#"failed to spawn thread: Os { code: 58, kind: Unsupported, message: "Not supported" }"#;
        let place = "thread 'main' panicked at src/main.rs:3:5:";
        let thread = said(Reason::Panicked, &format!("{place}\n{lack}"), false);
        assert!(thread.contains("no threads") && thread.contains("`cargo build --release`"), "{thread}");
        let survived = said(Reason::Panicked, &format!("{lack}\n{place}\nno leader"), false);
        assert_eq!(survived, "panicked at src/main.rs:3:5 with “no leader”");
    }

    #[test]
    fn only_a_program_in_go_is_told_of_goroutines() {
        for reason in [Reason::Looped { fuel: 9 }, Reason::Deadlocked] {
            assert!(said(reason.clone(), "", true).contains("goroutine"));
            assert!(!said(reason, "", false).contains("simulation"));
        }
    }

    #[test]
    fn an_exit_has_its_last_line_that_is_no_state() {
        let exit = said(Reason::Exited { code: 3 }, "ready\nout of luck\nnetsplit:state {}", false);
        assert_eq!(exit, "exited with code 3 after it printed “out of luck”");
    }
}
