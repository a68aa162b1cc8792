//! A program for the tests: it obeys one command per line of standard input.

use std::hash::{BuildHasher, RandomState};
use std::hint::black_box;
use std::io::{Read, Seek, SeekFrom, Write, stdin, stdout};
use std::time::{Duration, Instant, SystemTime};
use std::{env, fs, io, process, thread};

fn main() {
    for line in stdin().lines() {
        match obey(&line.unwrap().split(' ').collect::<Vec<_>>()) {
            Ok(answer) => println!("{answer}"),
            Err(error) => println!("error {}", error.raw_os_error().unwrap()),
        }
    }
}

fn obey(words: &[&str]) -> io::Result<String> {
    let done = |()| "done".to_owned();
    let milliseconds = |text: &str| Duration::from_millis(text.parse().unwrap());
    Ok(match *words {
        ["echo", text] => text.to_owned(),
        ["log", text] => done(eprintln!("{text}")),
        ["half"] => print_half()?,
        ["args"] => format!("{:?} {:?}", env::args().collect::<Vec<_>>(), env::vars().collect::<Vec<_>>()),
        ["random"] => RandomState::new().hash_one(0).to_string(),
        ["date"] => SystemTime::UNIX_EPOCH.elapsed().unwrap().as_secs().to_string(),
        ["nanoseconds"] => SystemTime::UNIX_EPOCH.elapsed().unwrap().subsec_nanos().to_string(),
        ["sleep", time] => done(thread::sleep(milliseconds(time))),
        ["yield", time] => done(spin(milliseconds(time), thread::yield_now)),
        ["watch", time] => done(spin(milliseconds(time), || ())),
        ["count", to] => (0..to.parse().unwrap()).map(black_box::<u64>).sum::<u64>().to_string(),

        ["write", path, text] => done(fs::write(path, text)?),
        ["append", path, text] => done(fs::File::options().append(true).open(path)?.write_all(text.as_bytes())?),
        ["patch", path, offset, text] => patch(path, offset.parse().unwrap(), text)?,
        ["read", path] => fs::read_to_string(path)?,
        ["size", path] => fs::metadata(path)?.len().to_string(),
        ["mkdir", path] => done(fs::create_dir_all(path)?),
        ["rmdir", path] => done(fs::remove_dir(path)?),
        ["remove", path] => done(fs::remove_file(path)?),
        ["empty", path] => done(fs::read_dir(path)?.try_for_each(|entry| fs::remove_file(entry?.path()))?),
        ["rename", from, to] => done(fs::rename(from, to)?),
        ["list", path] => format!("{:?}", fs::read_dir(path)?.map(|it| it.unwrap().file_name()).collect::<Vec<_>>()),

        ["exit", code] => process::exit(code.parse().unwrap()),
        ["panic"] => panic!("on purpose"),
        ["hang"] => done(thread::sleep(Duration::MAX)),
        ["grow"] => black_box(vec![1u8; 1 << 30]).len().to_string(),
        ["fill"] => done(fs::File::create("large")?.set_len(1 << 40)?),
        ["rewrite"] => loop {
            fs::write("small", [0; 1000])?;
        },
        ["flood"] => loop {
            println!("again and again");
        },
        _ => panic!("unknown command {words:?}"),
    })
}

/// Prints half of a line, and the rest a second later.
fn print_half() -> io::Result<String> {
    print!("first ");
    stdout().flush()?;
    thread::sleep(Duration::from_secs(1));
    Ok("second".to_owned())
}

fn spin(time: Duration, pause: fn()) {
    let start = Instant::now();
    while start.elapsed() < time {
        pause();
    }
}

/// Overwrites a part of a file, and reads all of it back.
fn patch(path: &str, offset: u64, text: &str) -> io::Result<String> {
    let (mut file, mut content) = (fs::File::options().read(true).write(true).open(path)?, String::new());
    file.seek(SeekFrom::Start(offset))?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    file.rewind()?;
    file.read_to_string(&mut content).map(|_| content)
}
