//! Opens a theory page and acts on its runs.

use crate::app::actions::playing::run;
use crate::app::actions::shell::{link, view};
use crate::app::handle::App;
use crate::app::state::lessons::theory::Theory;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Place;
use netsplit_run::{Refusal, Unplayable, link as links};
use netsplit_sim::{Intervention, MsgName};
use netsplit_teaching::theory::{Act, Ask, Deed, Game, Page};

/// Changes something about it.
pub(crate) fn change<R>(app: &App, change: impl FnOnce(&mut Theory) -> R) -> Option<R> {
    app.change(|state| {
        let result = state.theory.as_mut().map(change);
        if let Some(theory) = &mut state.theory {
            theory.game.check();
        }
        result
    })
}

/// Opens a page, in one of its set-ups.
pub(crate) fn open(app: &App, page: &'static Page, variant: usize) -> Result<(), Unplayable> {
    let mut opened = Theory::open(page, variant)?;
    app.address().borrow_mut().answer();
    app.stage().borrow_mut().theory_views.forget();
    app.change(|state| {
        state.run.set_playing(false);
        state.ui.menu = None;
        state.ui.trouble = None;
        state.ui.welcome = false;
        opened.speed = state.theory.as_ref().map_or(opened.speed, |before| before.speed);
        state.theory = Some(opened);
    });
    view::title(app);
    Ok(())
}

/// Puts the page away; the run under it is as it was.
pub(crate) fn leave(app: &App) {
    app.change(|state| state.theory = None);
    view::title(app);
    link::push(app);
}

/// Begins the page anew, in one of its set-ups.
pub(crate) fn restart(app: &App, variant: usize) {
    let page = app.state().theory.as_ref().map(|theory| theory.game.page());
    if let Some(Err(reason)) = page.map(|page| open(app, page, variant)) {
        app.show_error(Place::Intervention, reason);
    }
}

/// Does something to all runs.
pub(crate) fn intervene(app: &App, deed: &Deed) {
    interfere(app, |game| game.intervene(&(deed.what)()));
}

/// Delivers a message of the run whose messages the player delivers.
pub(crate) fn deliver(app: &App, name: MsgName) {
    interfere(app, |game| game.deliver(name));
}

/// Does something to the chosen nodes.
pub(crate) fn act(app: &App, act: Act) {
    let picked = app.state().theory.as_ref().map(|theory| theory.picked.clone()).unwrap_or_default();
    interfere(app, |game| game.act(act, &picked));
}

/// Has the chosen nodes ask for something.
pub(crate) fn ask(app: &App, ask: &Ask) {
    let picked = app.state().theory.as_ref().map(|theory| theory.picked.clone()).unwrap_or_default();
    interfere(app, |game| game.ask(ask, &picked));
}

fn interfere(app: &App, what: impl FnOnce(&mut Game) -> Result<(), Refusal>) {
    if let Some(Err(reason)) = change(app, |theory| what(&mut theory.game)) {
        app.show_error(Place::Intervention, reason);
    }
}

/// Opens one of the runs in the laboratory, as it stands.
pub(crate) fn open_run(app: &App, run: usize) {
    let Some(link) = app.state().theory.as_ref().and_then(|theory| theory.game.link(run)) else { return };
    match run::follow(app, &link) {
        Ok(()) => link::push(app),
        Err(reason) => app.show_error(Place::Intervention, reason),
    }
}

/// The link to one of the runs as it stands.
pub(crate) fn run_link(app: &App, run: usize) -> Option<String> {
    let link = app.state().theory.as_ref()?.game.link(run)?;
    links::encode(&link).ok()
}

/// The pointer goes down on the drawing of a run.
pub(crate) fn pick_at(app: &App, run: usize, at: (f64, f64)) {
    let Some(node) = app.stage().borrow().theory_views.node_at(run, at) else { return };
    change(app, |theory| {
        let name = theory.game.runs().nth(run).and_then(|run| run.names().get(node.index()).cloned());
        name.into_iter().for_each(|name| theory.pick(&name));
    });
}

/// Does a command to a page of theory. False if it is one that is left to the rest of the page.
pub(crate) fn command(app: &App, command: Command) -> bool {
    match command {
        Command::Theme
        | Command::Language
        | Command::Gallery
        | Command::Course
        | Command::Labs
        | Command::OpenLog
        | Command::CopyLink
        | Command::CopyEmbed
        | Command::Palette
        | Command::Help
        | Command::Clear => return false,
        Command::Again => {
            let variant = app.state().theory.as_ref().map_or(0, |theory| theory.game.variant());
            restart(app, variant);
        }
        Command::Heal => interfere(app, |game| game.intervene(&Intervention::Heal)),
        Command::CutOff => act(app, Act::CutOff),
        _ => change(app, |theory| theory.command(command)).unwrap_or_default(),
    }
    true
}
