//! `netsplit serve` and `netsplit open`, on a mock site and with a mock browser.

use crate::{command_in, file, netsplit, out, refused, run, switches};
use netsplit_run::program::unpack;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};

const PAGE: &str = "<script src=\"boot.js\" data-wasm=\"page.wasm\"></script>";

/// A folder with a built site in `site/`, a teacher's files in `course/`, and a file beside both.
fn folders(test: &str) -> PathBuf {
    let top = Path::new(env!("CARGO_TARGET_TMPDIR")).join(test);
    let _ = fs::remove_dir_all(&top);
    for (name, text) in [
        ("site/index.html", PAGE),
        ("site/page.wasm", "plain"),
        ("site/page.wasm.br", "brotli"),
        ("site/page.wasm.gz", "gzip"),
        ("site/read/index.html", "plain pages"),
        ("course/index.html", "the teacher's"),
        ("course/week 3/failover.toml", "a scenario"),
        ("course/week 3/failover.toml.gz", "an older one"),
        ("course/.solutions/one.script", "hidden"),
        ("grades.csv", "outside"),
    ] {
        fs::create_dir_all(top.join(name).parent().unwrap()).unwrap();
        fs::write(top.join(name), text).unwrap();
    }
    top
}

struct Server {
    child: Child,
    /// Kept open, since the command ends when nobody reads its output.
    output: BufReader<ChildStdout>,
    /// The address that it has printed first.
    address: String,
}

struct Answer {
    status: u16,
    head: String,
    body: String,
    bytes: Vec<u8>,
}

impl Server {
    fn start(command: &mut Command) -> Server {
        let mut child =
            command.env_remove("NETSPLIT_SITE").stdin(Stdio::null()).stdout(Stdio::piped()).spawn().unwrap();
        let (mut output, mut line) = (BufReader::new(child.stdout.take().unwrap()), String::new());
        output.read_line(&mut line).unwrap();
        let server = Server { child, output, address: line.split(' ').next().unwrap().to_owned() };
        assert!(line.starts_with("http://127.0.0.1:"), "{line}");
        server
    }

    fn host(&self) -> &str {
        self.address.split('/').nth(2).unwrap()
    }

    fn ask(&self, request: &str, headers: &str) -> Answer {
        let mut stream = TcpStream::connect(self.host()).unwrap();
        stream.write_all(format!("{request} HTTP/1.1\r\n{headers}\r\nConnection: close\r\n\r\n").as_bytes()).unwrap();
        let mut bytes = Vec::new();
        stream.read_to_end(&mut bytes).unwrap();
        let end = bytes.windows(4).position(|it| it == b"\r\n\r\n").unwrap();
        let (head, bytes) = (String::from_utf8_lossy(&bytes[..end]).into_owned(), bytes[end + 4..].to_vec());
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        Answer { status, head, body: String::from_utf8_lossy(&bytes).into_owned(), bytes }
    }

    fn get(&self, path: &str) -> Answer {
        self.ask(&format!("GET {path}"), &format!("Host: {}", self.host()))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Answer {
    fn header(&self, name: &str) -> &str {
        self.head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": ")).unwrap_or_default()
    }
}

fn serve_course(top: &Path) -> Server {
    Server::start(netsplit().args(["serve", "course", "--site", "site"]).current_dir(top))
}

#[test]
fn the_site_and_the_teachers_files_are_served_with_their_types_and_compressed_copies() {
    let server = serve_course(&folders("serve"));
    assert_eq!(server.get("/?embed").body, PAGE);
    assert_eq!(server.get("/read").header("location"), "/read/");
    assert_eq!(server.get("/read/").header("content-type"), "text/html; charset=utf-8");
    for (path, accepted, encoding, body) in [
        ("/page.wasm", "gzip, deflate, br", "br", "brotli"),
        ("/page.wasm", "br;q=0, gzip;q=0.5", "gzip", "gzip"),
        ("/page.wasm", "identity", "", "plain"),
        ("/week%203/failover.toml", "gzip", "", "a scenario"),
    ] {
        let answer = server.ask(&format!("GET {path}"), &format!("Host: localhost\r\nAccept-Encoding: {accepted}"));
        assert_eq!((answer.header("content-encoding"), &*answer.body), (encoding, body), "{accepted}");
        assert_eq!(answer.header("content-type") == "application/wasm", path.ends_with(".wasm"));
    }
}

#[test]
fn nothing_hidden_or_outside_the_folders_is_served() {
    let top = folders("serve-outside");
    // Windows lets only administrators make symbolic links.
    #[cfg(unix)]
    for (target, link) in [("../grades.csv", "course/out.csv"), (".solutions", "course/shown")] {
        std::os::unix::fs::symlink(target, top.join(link)).unwrap();
    }
    let server = serve_course(&top);
    let absolute = format!("/{}", top.join("grades.csv").display()).replace(' ', "%20").replace('\\', "/");
    for path in [
        "/../grades.csv",
        "/%2e%2e%2fgrades.csv",
        &absolute,
        "/out.csv",
        "/.solutions/one.script",
        "/%2Esolutions/one.script",
        "/shown/one.script",
        "/week%203/",
        "/%00%ff",
    ] {
        assert_eq!(server.get(path).status, 404, "{path}");
    }
    assert_eq!(server.ask("GET /", "Host: another.invalid").status, 403);
    assert_eq!(server.ask("DELETE /page.wasm", "Host: localhost").status, 405);
}

#[test]
fn the_site_is_found_beside_a_downloaded_command_or_the_error_says_how_to_get_one() {
    let top = folders("serve-found");
    let downloaded = Server::start(Command::new(command_in(&top)).arg("serve").current_dir(top.join("course")));
    assert_eq!(downloaded.get("/").body, PAGE);
    assert_eq!(
        downloaded.get("/week%203/failover.toml").status,
        404,
        "the current folder is served only if it is named"
    );

    let [site, course, grades] = ["site", "course", "grades.csv"].map(|name| top.join(name).display().to_string());
    let mut second = Server::start(netsplit().args(["serve", &site]));
    assert_eq!(second.get("/").body, PAGE);
    let mut said = String::new();
    second.output.read_line(&mut said).unwrap();
    // It has the first port only if another test has just given that up.
    assert_eq!(said.contains("yours are at http://127.0.0.1:8470/"), !second.host().ends_with(":8470"), "{said}");
    let taken = downloaded.host().rsplit(':').next().unwrap();
    refused(&["serve", &site, "--port", taken], &["cannot serve on port", taken]);
    refused(&["serve", "--site", &course], &["no built site", &course, "cargo xtask dist"]);
    refused(&["serve", &grades], &["is no folder", "netsplit open"]);
    refused(&["open", "raft/clam", "--site", &site], &["did you mean raft/calm"]);
}

/// Runs `netsplit open`, and returns its server with the fragment that the browser arrives at.
fn open(top: &Path, arguments: &[&str]) -> (Server, String) {
    let shown = top.join("shown");
    let _ = fs::remove_file(&shown);
    let script = if cfg!(windows) { "browser.cmd" } else { "browser.sh" };
    let browser = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests").join("command").join(script);
    let mut command = netsplit();
    command.args(["open", "--site", "site"]).args(arguments).env("BROWSER", browser).env("SHOWN", &shown);
    let server = Server::start(command.current_dir(top));
    let start = Instant::now();
    while fs::read_to_string(&shown).unwrap_or_default().trim() != server.address {
        assert!(start.elapsed() < Duration::from_secs(60), "the browser never got {}", server.address);
        std::thread::sleep(Duration::from_millis(10));
    }
    let path = server.address.split_once(server.host()).unwrap().1;
    let fragment = server.get(path).header("location").strip_prefix("/#").unwrap().to_owned();
    (server, fragment)
}

#[test]
fn open_sends_the_browser_to_a_scenario_a_lesson_or_a_link() {
    let top = folders("open");
    let mine = file("open-mine.toml", b"protocol = \"ping\"\nuntil = \"50ms\"\n");
    let lesson = concat!(env!("CARGO_MANIFEST_DIR"), "/../teaching/lessons/one-server.toml");
    let link_of = |file: &str| out(&run(&["link", file])).trim().to_owned();
    let released =
        include_str!("../../../../tests/stored/release_98cb9a3/links.tsv").lines().find(|it| it.starts_with("raft/"));
    let released = released.unwrap().rsplit('\t').next().unwrap();
    for (given, fragment) in [
        ("raft/calm", "raft/calm"),
        ("split-brain", "lesson/split-brain"),
        ("https://a.invalid/#lesson/gossip/3", "lesson/gossip/3"),
        (&mine, &link_of(&mine)),
        (lesson, &link_of(lesson)),
        // With its own hash, so that the page can say that it differs.
        (&format!("https://a.invalid/v/0.1/?lang=zh#{released}"), released),
    ] {
        assert_eq!(open(&top, &[given]).1, fragment, "{given}");
    }
}

#[test]
fn open_serves_a_recording_and_nothing_beside_it() {
    let top = folders("open-log");
    let log = out(&run(&["export", "raft/calm", "--to", "shiviz", "--until", "200ms"]));
    fs::write(top.join("my run.LOG"), &log).unwrap();
    let (server, fragment) = open(&top, &["my run.LOG"]);
    assert_eq!(fragment, "file/opened/my-run.log");
    assert_eq!(server.get("/opened/my-run.log").body, log);
    assert_eq!([server.get("/grades.csv").status, server.get("/opened/grades.csv").status], [404, 404]);
}

#[test]
fn open_hands_a_program_to_the_page_in_one_file_with_its_run() {
    let (top, node) = (folders("open-program"), switches::wasm("echo"));
    let [bin, saved] = ["node.wasm", "found.netsplit"].map(|name| top.join(name).display().to_string());
    fs::write(&bin, &node).unwrap();
    run(&["test", "--bin", &bin, "-w", "echo", "--node-count", "1", "--time-limit", "1", "--save", &saved]);
    let link = unpack(&fs::read(&saved).unwrap()).unwrap().link;
    for (arguments, name) in [(&[&*saved][..], "found"), (&[&link, "--program", &bin], "node")] {
        let (server, fragment) = open(&top, arguments);
        assert_eq!(fragment, format!("file/opened/{name}.netsplit"));
        let served = unpack(&server.get(&format!("/opened/{name}.netsplit")).bytes).unwrap();
        assert!(served.link == link && served.program == node);
    }
    // With one more custom section.
    let rebuilt = [&node[..], &[0, 2, 1, b'x']].concat();
    let other = file("open-rebuilt.wasm", &rebuilt);
    for given in [&saved, &link] {
        let (server, _) = open(&top, &[given, "--program", &other]);
        assert!(unpack(&server.get("/opened/node.netsplit").bytes).unwrap().program == rebuilt);
    }
    let site = top.join("site").display().to_string();
    refused(&["open", &link, "--site", &site], &["--program FILE"]);
    refused(&["open", "raft/calm", "--program", &bin, "--site", &site], &["--program is for"]);
    refused(&["open", &file("open-rubbish.netsplit", b"rubbish"), "--site", &site], &["open-rubbish.netsplit"]);
}
