//! Maps each command to its action.

use super::analysis::{compare, story};
use super::editor::{program, script};
use super::gallery::builder;
use super::lessons::{lesson, notes, own_notes, theory};
use super::playing::{by_hand, drawing, edit, interventions, run, sandbox};
use super::searches::{break_rule, change_rule, find, hunt};
use super::shell::{dialog, link, show, view};
use crate::app::actions::lessons::practice;
use crate::app::actions::shell::visit;
use crate::app::handle::{App, with_tools};
use crate::app::state::State;
use crate::app::state::playing::run::SPEEDS;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::{Detail, Dialog, Shelf, Text, Theme, Ui};
use crate::locale::{Language, word};
use netsplit_analysis::picture::has_replicas;
use netsplit_draw::Axis;
use netsplit_parts::later;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Selection;
use netsplit_run::link::{Diagram, Middle};
use netsplit_sim::{EventId, Intervention};
use netsplit_teaching::address::Address;
use netsplit_teaching::theory::PAGES;

impl Command {
    /// Does it.
    pub fn run(self, app: &App) {
        if self.needs_run() && app.address().borrow().is_unanswered() {
            return;
        }
        let command = self;
        if later!(|app: &App, command: Command| -> bool { command.run_in_theory_or_problem(app) }) == Some(true) {
            return;
        }
        if !self.keeps_answers_hidden() && app.state().hides_answers() {
            return app.remark(word::HIDDEN_IN_EXERCISE);
        }
        if !self.is_for_everybody() {
            let shares = matches!(self, Command::Share | Command::CopyLink | Command::CopyEmbed);
            // Changing a rule opens another run, from which Back must lead to the front page.
            app.change_ui(|ui| ui.welcome &= self == Command::ChangeRule || (shares && ui.has_moved));
            // What the command shows would be hidden behind the editor.
            app.change_ui(|ui| {
                ui.editor_fills &= matches!(
                    self,
                    Command::FillEditor | Command::Write | Command::Share | Command::CopyLink | Command::CopyEmbed
                )
            });
        }
        match self {
            Command::PlayPause
            | Command::StepBack
            | Command::StepOn
            | Command::Start
            | Command::End
            | Command::Slower
            | Command::Faster => self.run_transport(app),
            Command::Notes => app.change(|state| state.ui.switch_notes()),
            Command::Share => dialog::open(app, Dialog::Share),
            Command::NextMoment if app.state().run.has_notes() => notes::next(app),
            Command::NextMoment => {
                let next = Some(app.state())
                    .filter(|it| it.offers_milestones())
                    .and_then(|it| Some(it.run.next_milestone()?.at));
                next.into_iter().for_each(|at| run::go_to_milestone(app, at));
            }
            Command::ByHand => by_hand::switch(app),
            Command::DeliverRound => by_hand::deliver_all(app, None),
            Command::DropRest => by_hand::drop_rest(app),
            Command::Sandbox => sandbox::open(app),
            Command::Undo => {
                if !own_notes::undo_deletion(app) {
                    interventions::undo(app);
                }
            }
            Command::CopyLink | Command::CopyEmbed => {
                script::run_pending(app);
                if self == Command::CopyLink { link::copy(app) } else { link::copy_embed(app) }
            }
            Command::Present => show::present(app),
            Command::NewSeed => match getrandom::u32() {
                Ok(seed) => interventions::restart_with(app, |scenario| scenario.seed = u64::from(seed)),
                Err(_) => app.remark(word::NO_RANDOMNESS),
            },
            Command::Again if app.state().lesson.is_some() => with_tools!(|app| lesson::again(app)),
            Command::Again => interventions::restart_with(app, |_| ()),
            Command::EditNetwork | Command::Gather if !app.state().run.capabilities().can_branch => {
                app.remark(word::IS_LOG)
            }
            Command::Gather => app.change(|state| {
                state.run.gathering ^= true;
                if !state.run.gathering {
                    state.run.gathered.clear();
                }
            }),
            Command::CutOff => {
                let gathered = app.state().run.gathered.clone();
                if gathered.is_empty() {
                    app.remark(word::NOTHING_GATHERED)
                } else {
                    interventions::cut_off(app, &gathered)
                }
            }
            Command::Heal => interventions::intervene(app, Intervention::Heal),
            Command::WriteNote
            | Command::Onward
            | Command::Backward
            | Command::NewScenario
            | Command::EditScenario
            | Command::PlanPartition
            | Command::SetLoss
            | Command::SetLatency
            | Command::SetSites
            | Command::Find
            | Command::RunUntil
            | Command::BackTo
            | Command::Break
            | Command::ChangeRule
            | Command::Hunt
            | Command::Explore
            | Command::Write
            | Command::RunProgram
            | Command::FillEditor
            | Command::EditNetwork
            | Command::Compare
            | Command::NextDifference
            | Command::PreviousDifference => with_tools!(|app, command: Command| command.run_tool(app)),
            Command::Clear => clear(app),
            Command::Theory => PAGES.first().into_iter().for_each(|page| visit::go_to(app, &Address::Theory(page))),
            Command::SaveRun if app.state().is_drawing() => {
                // An export ends at the selected event, but the figure shows all.
                run::unpick_events(app);
                self.run_view(app);
            }
            Command::ZoomIn
            | Command::ZoomOut
            | Command::PanBack
            | Command::PanOn
            | Command::Logical
            | Command::Downward
            | Command::Collapse
            | Command::Sift
            | Command::ShowAll
            | Command::Follow
            | Command::Theme
            | Command::Language
            | Command::Gallery
            | Command::Course
            | Command::Labs
            | Command::Help
            | Command::Palette
            | Command::Performance
            | Command::OpenLog
            | Command::SaveRun => self.run_view(app),
            Command::Nodes => arrange(app, |ui| ui.show(Detail::Nodes)),
            Command::Events => arrange(app, |ui| ui.show(Detail::Events)),
            Command::Clients => arrange(app, |ui| ui.show(Detail::Clients)),
            Command::FoldLeft => arrange(app, |ui| ui.left_open ^= true),
            Command::FoldRight => {
                app.change(State::fold_inspector);
                link::save(app);
            }
            Command::FoldMeasures => arrange(app, |ui| ui.measures_open ^= true),
            Command::NextPicture => {
                app.change(|state| state.run.next_picture());
                link::save(app);
            }
            Command::FillCluster if app.state().picture() == PictureKind::Diagram => {
                app.change(|state| state.run.choose_picture(PictureKind::Cards));
                arrange(app, |ui| ui.middle = Middle::Cluster);
            }
            Command::FillCluster => arrange(app, |ui| ui.fill(Middle::Cluster)),
            Command::FillSpaceTime => arrange(app, |ui| ui.fill(Middle::SpaceTime)),
            Command::Operations => arrange(app, |ui| ui.turn_diagram(Diagram::Operations)),
            Command::Replicas if !has_replicas(app.state().run.session()) => app.remark(word::NO_REPLICAS),
            Command::Replicas => arrange(app, |ui| ui.turn_diagram(Diagram::Replicas)),
            Command::Cut if app.state().is_drawing() => with_tools!(|app| drawing::turn_cut(app)),
            Command::Cut => {
                app.change(|state| state.run.turn_cut());
                arrange(app, Ui::bring_diagram);
            }
        }
    }

    /// False unless a page of theory or a problem has taken the command.
    fn run_in_theory_or_problem(self, app: &App) -> bool {
        if app.state().has_theory() && theory::command(app, self) {
            return true;
        }
        if !app.state().is_posed() || self.is_of_practice() {
            return false;
        }
        let is_answered = app.state().practice.as_ref().is_some_and(|practice| practice.is_closed());
        match is_answered {
            true if self == Command::PlayPause => practice::replay(app),
            true if self == Command::ByHand => practice::play_on(app),
            true => app.remark(word::PLAY_ON_FIRST),
            false => app.remark(word::HIDDEN_IN_PROBLEM),
        }
        true
    }

    fn run_tool(self, app: &App) {
        match self {
            Command::WriteNote => own_notes::write(app),
            Command::Onward | Command::Backward => show::click(app, self == Command::Onward),
            Command::NewScenario => builder::begin_new(app),
            Command::EditScenario => builder::edit_at(app, &["protocol"]),
            Command::PlanPartition => builder::plan_partition(app),
            Command::SetLoss => builder::edit_at(app, &["network", "loss"]),
            Command::SetLatency => builder::edit_at(app, &["network", "latency"]),
            Command::SetSites => builder::edit_at(app, &["network", "sites"]),
            Command::Find => find::open(app),
            Command::RunUntil | Command::BackTo => {
                find::open(app);
                find::run_until(app, self == Command::BackTo);
            }
            Command::Break => break_rule::open(app),
            Command::ChangeRule => change_rule::open(app),
            Command::Hunt => hunt::open(app),
            Command::Explore => hunt::explore(app),
            Command::Write => script::open(app),
            Command::RunProgram => program::open(app),
            Command::FillEditor => script::fill_window(app),
            Command::EditNetwork => {
                let editing = app.state().run.editing;
                edit::set_on(app, !editing);
            }
            Command::Compare => compare::turn(app),
            Command::NextDifference => compare::step_difference(app, true),
            _ => compare::step_difference(app, false),
        }
    }

    fn run_transport(self, app: &App) {
        if matches!(self, Command::StepBack | Command::StepOn) && story::walk(app, self == Command::StepOn) {
            return;
        }
        let awaits_move = app.state().run.awaits_move();
        match self {
            Command::PlayPause if awaits_move && app.state().run.is_reading() => return notes::play_again(app),
            Command::PlayPause if awaits_move => return by_hand::switch(app),
            Command::StepOn if awaits_move => return by_hand::step(app),
            _ => {}
        }
        app.change(|state| match self {
            Command::PlayPause => {
                let playing = state.run.playing();
                state.ui.menu = None;
                state.run.hold(false);
                state.run.set_playing(!playing);
            }
            Command::StepBack => state.run.step_back(),
            Command::StepOn => state.run.step(),
            Command::Start => state.run.go_to(0),
            Command::End => state.run.go_to(u32::MAX),
            Command::Slower => state.run.speed = state.run.speed.saturating_sub(1),
            _ => state.run.speed = (state.run.speed + 1).min(SPEEDS.len() - 1),
        });
        let to = app.state().run.cursor().latest();
        if matches!(self, Command::StepBack | Command::StepOn | Command::Start | Command::End) {
            app.change(|state| {
                // A selected event is the moment that is shown: it goes along.
                if let (Some(Selection::Event(_)), event) = (state.run.selection, to) {
                    state.run.selection = event.map(|EventId(id)| Selection::Event(EventId(id)));
                }
            });
            app.stage().borrow_mut().follow(&app.state());
        }
    }

    fn run_view(self, app: &App) {
        match self {
            Command::ZoomIn => app.stage().borrow_mut().zoom(true),
            Command::ZoomOut => app.stage().borrow_mut().zoom(false),
            Command::PanBack => app.stage().borrow_mut().pan(false),
            Command::PanOn => app.stage().borrow_mut().pan(true),
            Command::Logical => view::show(app, |showing| {
                showing.axis = match showing.axis {
                    Axis::Physical => Axis::Logical,
                    Axis::Logical => Axis::Physical,
                };
            }),
            Command::Downward => view::show(app, |showing| showing.vertical ^= true),
            Command::Collapse => view::show(app, |showing| showing.collapsed ^= true),
            Command::Sift => {
                view::show(app, |_| ());
                app.change_ui(|ui| ui.sifting ^= true);
            }
            Command::ShowAll => app.stage().borrow_mut().show_all(app.state().run.session()),
            Command::Follow => {
                app.stage().borrow_mut().show_now(&app.state());
                app.notify();
            }
            Command::Theme => {
                let worn = app.state().ui.theme;
                view::set_theme(
                    app,
                    match worn {
                        Theme::System => Theme::Light,
                        Theme::Light => Theme::Dark,
                        Theme::Dark => Theme::System,
                    },
                );
            }
            Command::Language => view::set_language(
                app,
                match app.language() {
                    Language::En => Language::Zh,
                    Language::Zh => Language::En,
                },
            ),
            Command::Gallery | Command::Course | Command::Labs => {
                let shelf = match self {
                    Command::Course => Shelf::Course,
                    Command::Labs => Shelf::Labs,
                    _ if app.state().open_lab.key().is_some() => Shelf::Labs,
                    _ => Shelf::Protocols,
                };
                app.change_ui(|ui| ui.shelf = shelf);
                dialog::open(app, Dialog::Gallery);
            }
            Command::Help => dialog::open(app, Dialog::Help),
            Command::Palette => dialog::open(app, Dialog::Palette),
            Command::Performance if !app.state().run.capabilities().has_full_state => app.remark(word::IS_LOG),
            Command::Performance => dialog::open(app, Dialog::Performance),
            Command::OpenLog => dialog::open(app, Dialog::Log),
            _ => dialog::open(app, Dialog::Save),
        }
    }
}

/// Folds or fills panels. How they are is part of the address: whoever reloads at once finds them as they were left.
fn arrange(app: &App, how: impl FnOnce(&mut Ui)) {
    app.change_ui(|ui| ui.arrange(how));
    link::save(app);
}

/// Lays aside what was taken up last.
fn clear(app: &App) {
    if app.take_waiting().is_some() {
        return;
    }
    let dialog = app.state().ui.dialog;
    if let Some(dialog) = dialog {
        return dialog::close(app, dialog);
    }
    if app.state().has_inboxes() && app.change(|state| state.ui.unfolded_inbox.take()).is_some() {
        return;
    }
    if app.state().ui.presenting {
        return show::present(app);
    }
    if app.state().editor_fills() {
        return script::fill_window(app);
    }
    if app.state().finder.shows_something() {
        return app.change(|state| state.finder.put_away());
    }
    let ui_done = {
        let state = app.state();
        state.ui.menu.is_some() || state.ui.form.is_some()
    };
    app.change(|state| {
        state.run.hold(false);
        if state.ui.menu.take().is_none() {
            state.ui.form = None;
        }
    });
    if ui_done || (app.state().why_state.why().is_some() && app.change(|state| state.why_state.put_away())) {
        return;
    }
    if app.state().is_comparing() {
        return compare::end(app);
    }
    if app.state().picks_events() {
        app.change(|state| state.run.pinned = None);
    }
    let gathered = app.state().run.gathering || !app.state().run.gathered.is_empty();
    let editing = app.state().run.editing && app.state().run.selection.is_none();
    if editing && !gathered {
        edit::set_on(app, false);
    } else if gathered {
        app.change(|state| {
            state.run.gathering = false;
            state.run.gathered.clear();
        });
    } else if app.state().run.selection.is_none() && app.state().ui.text == Some(Text::Break) {
        break_rule::close(app);
    } else {
        run::select(app, None);
    }
}
