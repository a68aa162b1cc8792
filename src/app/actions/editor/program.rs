//! Opens people's own programs, and the runs that name one.

use crate::app::actions::playing::{edit, run};
use crate::app::actions::shell::{dialog, link, view};
use crate::app::browser::file_errors::{too_large, unreadable};
use crate::app::browser::{self, background, program_store, site_files};
use crate::app::handle::App;
use crate::app::state::editor::program::{Form, Pending, ProgramFile, WantedRun, digest};
use crate::app::state::playing::run::CurrentRun;
use crate::app::state::shell::address::Encoded;
use crate::app::state::shell::ui::{Detail, Dialog, Place, Text};
use crate::locale::ErrorMessage;
use netsplit_program::javascript::{is_javascript, typescript_advice};
use netsplit_program::{Digest, javascript};
use netsplit_run::program::{self, SAVED_ENDING, held};
use netsplit_run::{Capabilities, Link, Scenario, Selection, file};
use netsplit_text::{Words, told, words};
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

/// The largest file that is read, in bytes.
const LARGEST: f64 = 67_108_864.0;
/// Of so many files that are given at once, the others are left out.
const MOST_FILES: usize = 100;
/// What every WebAssembly file begins with.
const MAGIC: &[u8] = b"\0asm";
/// So many bytes tell what another kind of file is.
const HEAD: usize = 64;
/// Where the site has its example, and what that is called.
const EXAMPLE: (&str, &str) = ("programs/broadcast.wasm", "broadcast.wasm");

const TOO_LARGE_TO_SAVE: Words = words(
    "This run is too large for that file. Share saves it as a scenario file.",
    "这次运行太大，无法存入这种文件。可在“分享”中把它保存为场景文件。",
);
const EXAMPLE_NOT_BUILT: Words = words(
    "The example could not be built. The terminal that runs the server says why.",
    "示例未能构建。原因请看运行服务器的终端。",
);
const NO_PROGRAM: Words = words("The saved run names no program.", "保存的运行没有指定程序。");
const DELETED: Words = words("This browser keeps no programs any more.", "此浏览器已不再保存任何程序。");
const NOT_DELETED: Words = words("The browser gives no access to its storage.", "浏览器不允许访问其存储。");

/// Opens the dialog, with the current run's program if it has one.
pub(crate) fn open(app: &App) {
    app.change(|state| {
        let named = program::named(state.run.session().scenario());
        state.programs.cancel();
        state.programs.chosen = named.and_then(|it| Some(ProgramFile { digest: it.digest?, name: it.name }));
        state.programs.form = Form::recalled();
    });
    show(app);
}

fn show(app: &App) {
    let other = app.state().ui.dialog.filter(|open| *open != Dialog::Program);
    other.into_iter().for_each(|other| dialog::close(app, other));
    dialog::open(app, Dialog::Program);
}

/// The dialog has been closed: what it was opening is given up.
pub(crate) fn closed(app: &App) {
    app.change(|state| {
        state.programs.cancel();
        state.programs.chosen = None;
    });
}

/// Whether a dropped file is meant as a program, or as a saved run of one.
pub(crate) fn takes(app: &App, file: &File) -> bool {
    let name = file.name().to_lowercase();
    let is_source = is_javascript(&name) || typescript_advice(&name).is_some();
    app.state().ui.dialog == Some(Dialog::Program)
        || is_source
        || name.ends_with(".wasm")
        || name.ends_with(SAVED_ENDING)
}

/// Reads a program or a saved run. Only a node in JavaScript has several files; of others, the first counts.
pub(crate) fn open_files(app: &App, mut files: Vec<File>) {
    if app.state().ui.dialog != Some(Dialog::Program) {
        open(app);
    }
    let is_source = files.iter().any(|file| is_javascript(&file.name()));
    files.truncate(if is_source { MOST_FILES } else { 1 });
    let contents = async move {
        let mut contents = Vec::new();
        for file in files {
            if file.size() > LARGEST {
                return Err(too_large(&file, LARGEST));
            }
            contents.push((file.name(), browser::bytes_of(&file).await.ok_or_else(|| unreadable(&file))?));
        }
        Ok(contents)
    };
    read(app, contents, move |app, mut contents| {
        let Some((name, bytes)) = (if is_source { bundled(contents)? } else { contents.pop() }) else { return Ok(()) };
        match typescript_advice(&name) {
            Some(advice) => Err(advice.into()),
            None if program::is_saved(&bytes) => open_saved(app, &bytes),
            None => check(app, name, bytes, false),
        }
    });
}

/// The name of the main file, which is the one that loads most of the others, and the program. A browser does not tell
/// the folders of files, so one is found by its name alone.
fn bundled(files: Vec<(String, Vec<u8>)>) -> Result<Option<(String, Vec<u8>)>, ErrorMessage> {
    let files: Vec<_> = files.into_iter().map(|(name, bytes)| (name, browser::text(&bytes))).collect();
    let read = |path: &str| Some(files.iter().find(|(name, _)| path.rsplit('/').next() == Some(name))?.1.clone());
    let mut largest: Option<(String, Vec<u8>)> = None;
    for (name, source) in files.iter().filter(|(name, _)| is_javascript(name)) {
        let bundle = javascript::bundle(name, source.clone(), read)?;
        if largest.as_ref().is_none_or(|(_, other)| other.len() < bundle.len()) {
            largest = Some((name.clone(), bundle));
        }
    }
    Ok(largest)
}

/// Downloads the site's example and runs it.
pub(crate) fn open_example(app: &App) {
    app.change(|state| state.programs.form = Form::default());
    read(app, example(app.clone()), |app, bytes| check(app, EXAMPLE.1.to_owned(), bytes, true));
}

/// The example's bytes. `trunk serve` may still be building it.
async fn example(app: App) -> Result<Vec<u8>, ErrorMessage> {
    let request = app.state().programs.request;
    let on_wait = move || app.change(|state| state.programs.awaits_example |= state.programs.request == request);
    if !background::example_is_built(on_wait).await {
        return Err(EXAMPLE_NOT_BUILT.into());
    }
    site_files::built_in_bytes(EXAMPLE.0).await
}

/// Waits for something, and goes on with it unless the dialog has been asked for something else by then.
fn read<T>(
    app: &App,
    reading: impl Future<Output = Result<T, ErrorMessage>> + 'static,
    then: impl FnOnce(&App, T) -> Result<(), ErrorMessage> + 'static,
) {
    let request = app.change(|state| {
        let wanted = state.programs.wanted.take();
        state.programs.cancel();
        (state.programs.wanted, state.programs.chosen, state.programs.is_reading) = (wanted, None, true);
        state.programs.request
    });
    let app = app.clone();
    spawn_local(async move {
        let read = reading.await;
        if app.state().programs.request == request {
            app.change(|state| state.programs.is_reading = false);
            tell(&app, read.and_then(|read| then(&app, read)));
        }
    });
}

/// Shows in the dialog what has gone wrong, if something has.
fn tell(app: &App, result: Result<(), ErrorMessage>) {
    if let Err(reason) = result {
        app.change(|state| state.programs.wrong = Some(reason));
        show(app);
    }
}

fn add(bytes: Vec<u8>) -> Result<Digest, ErrorMessage> {
    program::add_program(bytes.into()).map_err(|refusal| program::refused(&refusal).into())
}

/// Has the worker load a file, to see whether it is a program.
fn check(app: &App, name: String, mut bytes: Vec<u8>, runs: bool) -> Result<(), ErrorMessage> {
    if !bytes.starts_with(MAGIC) && !javascript::is_bundle(&bytes) {
        bytes.truncate(HEAD);
    }
    let file = ProgramFile { name, digest: add(bytes)? };
    app.change(|state| state.programs.after(file.digest, Vec::new(), Pending::Accept { file, runs }));
    Ok(())
}

fn open_saved(app: &App, bytes: &[u8]) -> Result<(), ErrorMessage> {
    let saved = program::unpack(bytes)?;
    let link = netsplit_run::link::decode(&saved.link)?;
    let name = program::named(&link.scenario).ok_or(NO_PROGRAM)?.name;
    app.change(|state| state.programs.wanted = Some(WantedRun::Link(Box::new(link))));
    check(app, name, saved.program, false)
}

/// Opens a scenario file if it names a program; false if it names none, or has a mistake.
pub(crate) fn open_scenario_file(app: &App, text: &str) -> bool {
    let scenario = file::parse(text).ok().filter(|scenario| Capabilities::of(scenario).needs_runtime);
    scenario.map(|scenario| open_run(app, WantedRun::Scenario(Box::new(scenario)))).is_some()
}

/// Opens a run that names a program. The dialog asks for the file unless the run holds it, or the browser has it.
pub(crate) fn open_run(app: &App, wanted: WantedRun) {
    if let Some((bundle, named)) = held::bundle_of(wanted.scenario()).zip(wanted.program()) {
        dialog::close(app, Dialog::Program);
        app.change(|state| state.run.set_playing(false));
        let started =
            add(bundle).and_then(|digest| begin_wanted(app, wanted, ProgramFile { name: named.name, digest }));
        return started.unwrap_or_else(|reason| app.show_error(Place::Link, reason));
    }
    let (digest, name) = wanted.program().map(|named| (named.digest, named.name)).unwrap_or_default();
    app.change(|state| {
        state.run.set_playing(false);
        state.programs.wanted = Some(wanted);
    });
    show(app);
    let kept = async move {
        let Some(digest) = digest else { return Ok(None) };
        Ok(match program::program_bytes(digest) {
            Some(bytes) => Some(bytes.to_vec()),
            None => program_store::recall(digest).await,
        })
    };
    read(app, kept, |app, kept| kept.map_or(Ok(()), |bytes| check(app, name, bytes, false)));
}

/// Runs the dialog's program: in the run that it was asked for, or else as the form says.
pub(crate) fn start(app: &App) {
    let (chosen, wanted, form) = {
        let programs = &app.state().programs;
        (programs.chosen.clone(), programs.wanted.clone(), programs.form.clone())
    };
    let Some(file) = chosen else { return };
    let started = match wanted {
        Some(wanted) => begin_wanted(app, wanted, file),
        None => form
            .options()
            .and_then(|options| program::scenario(&file.name, file.digest, &options))
            .map_err(ErrorMessage::from)
            .and_then(|mut scenario| {
                form.additions().add_to(&mut scenario);
                begin(app, scenario)
            })
            .map(|()| app.change_ui(|ui| ui.text = Some(Text::Result))),
    };
    tell(app, started);
}

fn begin_wanted(app: &App, wanted: WantedRun, ProgramFile { name, digest }: ProgramFile) -> Result<(), ErrorMessage> {
    // The name of a main file is part of its bundle.
    let is_source = program::program_bytes(digest).is_some_and(|bytes| javascript::is_bundle(&bytes));
    let name = wanted.program().filter(|_| !is_source).map_or(name, |named| named.name);
    match wanted {
        WantedRun::Link(link) => {
            let link = Link { scenario: program::with_program(link.scenario.clone(), &name, digest), ..*link };
            app.change(|state| state.programs.after_link(digest, link, Pending::Follow));
            Ok(())
        }
        WantedRun::Scenario(scenario) => begin(app, program::with_program(*scenario, &name, digest)),
    }
}

fn begin(app: &App, scenario: Scenario) -> Result<(), ErrorMessage> {
    let run = CurrentRun::start(scenario)?;
    let is_asked_by_address = app.address().borrow().is_unanswered();
    link::save(app); // The way back.
    run::put(app, run, true);
    opened(app, is_asked_by_address);
    Ok(())
}

/// The run of a program has become the current one.
fn opened(app: &App, is_asked_by_address: bool) {
    if is_asked_by_address {
        link::save(app);
    } else {
        link::push(app);
    }
    app.change_ui(|ui| ui.text = None);
    dialog::close(app, Dialog::Program);
}

/// Does what has waited for the worker, if that is done.
pub(crate) fn go_on(app: &App) {
    let Some(due) = app.borrow_mut().and_then(|mut state| state.programs.take_due()) else { return };
    let done = due.and_then(|pending| match pending {
        Pending::Accept { file, runs } => {
            accept(app, file, runs);
            Ok(())
        }
        Pending::Follow(link) => follow(app, &link),
        Pending::ShowFind(link) => {
            edit::begin_anew(app, CurrentRun::follow(&link)?, false, None);
            run::enlarge_short_run(app);
            app.change_ui(|ui| ui.show(Detail::Thing));
            Ok(())
        }
        Pending::ShowRetest(link) => crate::app::actions::searches::retest::open(app, &link),
        Pending::ShowNeighbour(link) => crate::app::actions::analysis::compare::show_neighbour(app, &link),
        Pending::End => {
            app.change(|state| state.run.go_to_end());
            app.stage().borrow_mut().follow(&app.state());
            Ok(())
        }
    });
    match done {
        Err(reason) if app.state().ui.dialog != Some(Dialog::Program) => app.show_error(Place::Link, reason),
        done => tell(app, done),
    }
}

/// A file is a program. It runs at once, unless the person must choose options, or a run has asked for another program.
fn accept(app: &App, file: ProgramFile, runs: bool) {
    let accepted = file.digest;
    spawn_local(async move {
        program_store::keep(accepted).await;
    });
    let asked = app.change(|state| {
        state.programs.chosen = Some(file);
        state.programs.wanted.as_ref().map(|wanted| digest(wanted.scenario()))
    });
    if asked.map_or(runs, |asked| asked.is_none_or(|asked| asked == accepted)) {
        start(app);
    }
}

fn follow(app: &App, link: &Link) -> Result<(), ErrorMessage> {
    let is_asked_by_address = app.address().borrow().is_unanswered();
    link::save(app); // The way back.
    run::follow(app, link)?;
    opened(app, is_asked_by_address);
    crate::app::actions::analysis::compare::restore(app, link);
    Ok(())
}

/// Goes to the end of the current run, as soon as the program has come that far.
pub(crate) fn go_to_end(app: &App) {
    app.change(|state| {
        state.run.set_playing(false);
        state.programs.after_end(&state.run);
    });
}

/// Goes to the first violation of the current run, which the worker has met.
pub(crate) fn go_to_outcome(app: &App) {
    let Some(at) = app.state().programs.outcome(&app.state().run).map(|outcome| outcome.at) else { return };
    app.change(|state| {
        state.run.reach(at.time, u32::MAX);
        state.run.go_to(at.events);
    });
    view::uncover_picture(app);
    run::select(app, at.latest().map(Selection::Event));
    let violated = app.state().run.session().violations().first().map(|it| it.invariant);
    violated.into_iter().for_each(|name| crate::app::actions::analysis::story::open(app, name));
    app.stage().borrow_mut().follow(&app.state());
}

/// Saves the run as it stands and its program as one file. Gives the file's name.
pub(crate) fn save(app: &App) -> Option<String> {
    let named = program::named(app.state().run.session().scenario())?;
    let bytes = program::program_bytes(named.digest?)?;
    let stem = named.name.rsplit(['/', '\\']).next().unwrap_or_default();
    let stem = [".wasm", ".js", ".mjs", ".cjs"].iter().find_map(|ending| stem.strip_suffix(ending)).unwrap_or(stem);
    let name = format!("{stem}.{}", SAVED_ENDING.trim_start_matches('.'));
    let link = link::compose(app);
    let Some(text) = link.text() else { return Some(app.say(TOO_LARGE_TO_SAVE).to_owned()) };
    browser::save_bytes(&name, "application/octet-stream", &program::pack(text, &bytes));
    let said = match link {
        Encoded::PlayedBranch(_) => told!(
            "Saved {name}, but only with the branch that is played: the file has no room for all.",
            "已保存 {name}，但只含正在播放的分支：文件容纳不下全部分支。"
        ),
        _ => told!(
            "Saved {name}. Drop it on this page to open the run.",
            "已保存 {name}。把它拖到本页即可打开这次运行。"
        ),
    };
    Some(app.language().pick(said))
}

/// Deletes the programs that this browser has kept, and tells how that went.
pub(crate) fn delete_kept(told: impl FnOnce(Words) + 'static) {
    spawn_local(async move { told(if program_store::clear().await.is_some() { DELETED } else { NOT_DELETED }) });
}
