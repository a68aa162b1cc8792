//! What the page can do, for those who ask for it by name. Each feature opens on an example.

use netsplit_text::{Words, words};

/// A tool of the page, which a hit opens on its run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tool {
    /// *Change a rule*.
    ChangeRule,
    /// *Try to break it*.
    Break,
    /// The search for a run that breaks a promise.
    Hunt,
    /// The editor of scripts.
    Write,
    /// The form that builds a scenario.
    NewScenario,
    /// *Open a log*.
    OpenLog,
    /// *Share*.
    Share,
    /// *Save the run*.
    Save,
    /// *Present*.
    Present,
    /// The plots of performance.
    Performance,
    /// The list of labs.
    Labs,
}

pub(super) struct Feature {
    pub title: Words,
    pub about: Words,
    /// What else people call it.
    pub aliases: &'static str,
    /// The address of its page, or of the example.
    pub fragment: &'static str,
    pub tool: Option<Tool>,
}

const EXAMPLE: &str = "raft/calm";

pub(super) const FEATURES: &[Feature] = &[
    Feature {
        title: words("Change a rule", "修改一条规则"),
        about: words(
            "Edit any rule of a protocol, and Netsplit searches for a run that your change breaks.",
            "修改协议的任意一条规则，Netsplit 会搜索因此出错的运行。",
        ),
        aliases: "edit modify rules 更改规则 修改规则",
        fragment: "script/textbook-raft",
        tool: Some(Tool::ChangeRule),
    },
    Feature {
        title: words("Try to break it", "试着破坏它"),
        about: words(
            "Switch one of a protocol's rules off, and see the run that then fails.",
            "关闭协议的一条规则，看看哪次运行因此出错。",
        ),
        aliases: "switch a rule off, disable 关闭规则",
        fragment: EXAMPLE,
        tool: Some(Tool::Break),
    },
    Feature {
        title: words("Search for a run that breaks a promise", "搜索违背承诺的运行"),
        about: words(
            "A hunt tries many runs with random faults, and shrinks the one that fails.",
            "用随机故障尝试大量运行，并缩减出错的那一次。",
        ),
        aliases: "hunt fuzz find bugs 找 bug",
        fragment: EXAMPLE,
        tool: Some(Tool::Hunt),
    },
    Feature {
        title: words("Play by hand", "手动运行"),
        about: words(
            "Be the network in a sandbox: you deliver or drop each message, and fire each timer.",
            "在沙盒里扮演网络：每条消息由你投递或丢弃，每个定时器由你触发。",
        ),
        aliases: "manually, sandbox",
        fragment: "paxos/sandbox",
        tool: None,
    },
    Feature {
        title: words("Draw a diagram", "画时空图"),
        about: words(
            "Draw a space-time diagram as on paper, and the protocol computes the numbers.",
            "像在纸上一样画时空图，数字由协议来计算。",
        ),
        aliases: "space-time drawing 作图",
        fragment: "vector-clock/sandbox",
        tool: None,
    },
    Feature {
        title: words("Write your own protocol", "编写自己的协议"),
        about: words("Write a short script, and see it run at once.", "写一段简短的脚本，立即看到它运行。"),
        aliases: "my script, editor 脚本编辑器",
        fragment: "script/echo",
        tool: Some(Tool::Write),
    },
    Feature {
        title: words("Run your own program", "运行你自己的程序"),
        about: words("Test a Maelstrom node of your own under faults.", "在故障下测试你自己的 Maelstrom 节点。"),
        aliases: "test my code, upload, JavaScript, WebAssembly 测试代码",
        fragment: "program",
        tool: None,
    },
    Feature {
        title: words("New scenario", "新建场景"),
        about: words(
            "Choose a protocol, a network, requests and faults in a form.",
            "在表单中选择协议、网络、请求和故障。",
        ),
        aliases: "create or build a scenario 创建场景",
        fragment: EXAMPLE,
        tool: Some(Tool::NewScenario),
    },
    Feature {
        title: words("Open a log", "打开日志"),
        about: words(
            "See the log file of a real system as a space-time diagram.",
            "把真实系统的日志文件显示为时空图。",
        ),
        aliases: "import, ShiViz 导入",
        fragment: EXAMPLE,
        tool: Some(Tool::OpenLog),
    },
    Feature {
        title: words("Share a run", "分享运行"),
        about: words(
            "Share, in the top bar of any run, copies its link or the code to embed it.",
            "任何运行顶栏中的“分享”都能复制它的链接或嵌入代码。",
        ),
        aliases: "copy link, send to a friend, embed 复制链接 嵌入",
        fragment: EXAMPLE,
        tool: Some(Tool::Share),
    },
    Feature {
        title: words("Save the run", "保存运行"),
        about: words(
            "Press S in any run to save it as a picture or a file.",
            "在任何运行中按 S，即可把它保存为图片或文件。",
        ),
        aliases: "export, download, PNG, SVG 导出 下载",
        fragment: EXAMPLE,
        tool: Some(Tool::Save),
    },
    Feature {
        title: words("Present to a room", "在教室里演示"),
        about: words(
            "Press 6 in any run to show only its picture and its guide, in large type.",
            "在任何运行中按 6，只用大字显示图和讲解。",
        ),
        aliases: "presentation, projector, lecture 投影",
        fragment: EXAMPLE,
        tool: Some(Tool::Present),
    },
    Feature {
        title: words("Plot performance", "绘制性能图"),
        about: words(
            "Press V in any run to plot its latency and throughput, and to vary its settings.",
            "在任何运行中按 V，绘制延迟和吞吐量，并改变设置。",
        ),
        aliases: "chart, benchmark, compare protocols 图表",
        fragment: EXAMPLE,
        tool: Some(Tool::Performance),
    },
    Feature {
        title: words("The labs", "实验列表"),
        about: words(
            "Write real nodes in JavaScript, which the page grades.",
            "用 JavaScript 编写真正的节点，由页面评分。",
        ),
        aliases: "programming assignments 编程作业",
        fragment: "course",
        tool: Some(Tool::Labs),
    },
    Feature {
        title: words("Save all my work", "保存我的全部作业"),
        about: words(
            "Below the labs, save your code and your progress as a file, or load such a file.",
            "在实验列表下方，把你的代码和学习进度保存为文件，或载入这样的文件。",
        ),
        aliases: "backup, another browser, storage is full 保存进度 备份",
        fragment: "course",
        tool: Some(Tool::Labs),
    },
    Feature {
        title: words("Take the course", "学习课程"),
        about: words("One course leads from the first message to consensus.", "一门课程，从第一条消息讲到共识。"),
        aliases: "start, beginner, chapters 入门",
        fragment: "course",
        tool: None,
    },
    Feature {
        title: words("Print a worksheet", "打印练习卷"),
        about: words(
            "Choose exam problems, and print them with their answer key.",
            "选择考试题，连同参考答案一起打印。",
        ),
        aliases: "homework, quiz 试卷 作业",
        fragment: "practice/worksheet",
        tool: None,
    },
    Feature {
        title: words("Review your practice", "复习做过的题"),
        about: words(
            "Answer the kinds of problem that you have missed, or have not seen for a week.",
            "重做你答错过的、或一周没做过的题型。",
        ),
        aliases: "revise 错题",
        fragment: "practice/review",
        tool: None,
    },
];
