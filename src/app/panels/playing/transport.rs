//! The bottom bar: the buttons that play and step, and the time line or the segments.

use super::segments::Segments;
use crate::app::actions::playing::pointer;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::lessons::note_form;
use crate::app::panels::searches::find::breaks_on;
use crate::app::panels::widgets::controls::on_command;
use crate::app::panels::widgets::parts::tool_html;
use crate::app::stage::Board;
use crate::app::state::playing::describe;
use crate::app::state::shell::address;
use crate::app::state::shell::command::Command;
use crate::locale::word;
use yew::prelude::*;

pub(crate) fn transport(app: &App) -> Html {
    let state = app.state();
    let (language, is_reading) = (state.ui.language, state.is_reading());
    let (is_playing, clock) = match &state.theory {
        Some(theory) => (theory.playing(), describe::moment(theory.game.time())),
        None => (state.run.playing(), describe::when(&state.run, state.run.cursor().time)),
    };
    let has_tools = !state.ui.embedded && !state.has_theory();
    html! {
        <footer class={classes!("transport", is_reading.then_some("reading"))} aria-label={language.of(word::TRANSPORT)}>
            <div class="controls">
                { keys(app, is_playing, !is_reading) }
                if has_tools {
                    { super::own_run::by_hand_switch(app) }
                    { note_form::button(app) }
                }
                <div class="position">
                    <span class="clock">{ clock }</span>
                    if has_tools { { count(app) } }
                </div>
            </div>
            if is_reading { <Segments /> } else { { timeline(app) } }
            if state.ui.embedded {
                <a class="embed-whole" href={address::unembedded()} target="_blank" rel="noopener">{ "Netsplit" }{ icon(Icon::Grow) }</a>
            }
        </footer>
    }
}

/// The button that plays, between those that step by one event.
fn keys(app: &App, is_playing: bool, has_steps: bool) -> Html {
    let language = app.language();
    let play = if is_playing { (Icon::Pause, word::PAUSE) } else { (Icon::Play, word::PLAY) };
    let key = |command: Command, which: Icon| {
        html! {
            if has_steps {
                <button type="button" class="button bare" onclick={on_command(app, command)} title={command.title(language)}
                    aria-label={language.of(command.word())} aria-keyshortcuts={command.aria_keys()}
                    data-action={format!("{command:?}")}>{ icon(which) }</button>
            }
        }
    };
    html! {
        <div class="keys" role="group" aria-label={language.of(word::TRANSPORT)}>
            { key(Command::StepBack, Icon::StepBack) }
            <button type="button" class="button play" onclick={on_command(app, Command::PlayPause)} data-action="play"
                title={Command::PlayPause.title(language)} aria-label={language.of(play.1)}
                aria-keyshortcuts="Space">{ icon(play.0) }</button>
            { key(Command::StepOn, Icon::StepOn) }
        </div>
    }
}

/// The break points that are on, and the number of events for somebody who has opened a panel.
fn count(app: &App) -> Html {
    let state = app.state();
    let events = state.ui.language.pick(word::event_count(state.run.cursor().events));
    html! { <span class="count">{ for tool_html!(|app| breaks_on(app)) }if !state.is_figure_only() { { events } }</span> }
}

/// The whole run at a glance, as a slider for the keyboard, or else the moves by hand.
fn timeline(app: &App) -> Html {
    if app.state().shows_moves() {
        return html! { <super::move_row::MoveRow /> };
    }
    let language = app.language();
    let (now, all, told) = {
        let state = app.state();
        let cursor = state.run.cursor();
        (cursor.events, state.run.session().trace().len(), describe::when(&state.run, cursor.time))
    };
    let press = pointer(app, |app, event| pointer::press(app, Board::Timeline, event));
    let point = pointer(app, |app, event| pointer::point(app, Board::Timeline, event));
    let release = pointer(app, |app, event| pointer::release(app, Board::Timeline, event));
    let cancel = pointer(app, pointer::lose);
    let leave = pointer(app, |app, _| pointer::leave(app));
    html! {
        <div class="timeline" role="slider" tabindex="0" aria-label={language.of(word::TIMELINE)} aria-valuemin="0"
            aria-valuemax={all.to_string()} aria-valuenow={now.to_string()} aria-valuetext={told}>
            <canvas id={Board::Timeline.id()} aria-hidden="true" onpointerdown={press} onpointermove={point}
                onpointerup={release} onpointercancel={cancel} onpointerleave={leave} />
        </div>
    }
}

/// A callback for what the pointer does on a drawing.
pub(crate) fn pointer(app: &App, act: fn(&App, &PointerEvent)) -> Callback<PointerEvent> {
    let app = app.clone();
    Callback::from(move |event: PointerEvent| act(&app, &event))
}
