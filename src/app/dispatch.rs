//! How commands are carried out.

use super::actions::{compare, deeds, dialog, edit, find, hunt, lesson, link, run, script, show, theory, view};
use super::command::Command;
use super::desk::Desk;
use super::lab::SPEEDS;
use super::ui::{Detail, Dialog, Middle, Place, Shelf, Theme, Ui};
use crate::draw::Axis;
use crate::locale::{ErrorMessage, Language, Word};
use netsplit_scenario::Selection;
use netsplit_sim::{EventId, Intervention};
use netsplit_study::theory::PAGES;

impl Command {
    /// Does it.
    pub fn run(self, desk: &Desk) {
        if desk.state().has_theory() && theory::command(desk, self) {
            return;
        }
        if !self.is_for_everybody() {
            desk.dress(Ui::end_welcome);
        }
        match self {
            Command::PlayPause
            | Command::StepBack
            | Command::StepOn
            | Command::Start
            | Command::End
            | Command::Slower
            | Command::Faster => self.run_transport(desk),
            Command::Undo => deeds::undo(desk),
            Command::CopyLink => link::copy(desk),
            Command::CopyEmbed => link::copy_embed(desk),
            Command::Present => show::present(desk),
            Command::Onward | Command::Backward => show::click(desk, self == Command::Onward),
            Command::NewSeed => match getrandom::u32() {
                Ok(seed) => deeds::restart_with(desk, |scenario| scenario.seed = u64::from(seed)),
                Err(_) => desk.complain(Place::Seed, ErrorMessage::new(Word::NoRandomness, &[])),
            },
            Command::Again if desk.state().tutor.is_some() => lesson::again(desk),
            Command::Again => deeds::restart_with(desk, |_| ()),
            Command::EditNetwork | Command::Gather if desk.state().lab.session().is_log() => desk.remark(Word::IsLog),
            Command::Gather => desk.change(|state| {
                state.lab.gathering ^= true;
                if !state.lab.gathering {
                    state.lab.gathered.clear();
                }
            }),
            Command::CutOff => {
                let gathered = desk.state().lab.gathered.clone();
                if gathered.is_empty() { desk.remark(Word::NothingGathered) } else { deeds::cut_off(desk, &gathered) }
            }
            Command::Find => find::open(desk),
            Command::RunUntil | Command::BackTo => {
                find::open(desk);
                find::run_until(desk, self == Command::BackTo);
            }
            Command::Hunt => hunt::open(desk),
            Command::Explore => hunt::explore(desk),
            Command::Write => script::open(desk),
            Command::Heal => deeds::intervene(desk, Intervention::Heal),
            Command::EditNetwork => {
                let editing = desk.state().lab.editing;
                edit::set_on(desk, !editing);
            }
            Command::Compare => compare::turn(desk),
            Command::NextDifference => compare::step_difference(desk, true),
            Command::PreviousDifference => compare::step_difference(desk, false),
            Command::Clear => clear(desk),
            Command::Theory => PAGES.first().into_iter().for_each(|page| theory::go_to(desk, page)),
            Command::ZoomIn
            | Command::ZoomOut
            | Command::PanBack
            | Command::PanOn
            | Command::Logical
            | Command::Downward
            | Command::Collapse
            | Command::Sift
            | Command::ShowAll
            | Command::Theme
            | Command::Language
            | Command::Gallery
            | Command::Lessons
            | Command::Help
            | Command::Palette
            | Command::Performance
            | Command::OpenLog
            | Command::SaveRun => self.run_view(desk),
            Command::Nodes => arrange(desk, |ui| ui.show(Detail::Nodes)),
            Command::Events => arrange(desk, |ui| ui.show(Detail::Events)),
            Command::Clients => arrange(desk, |ui| ui.show(Detail::Clients)),
            Command::FoldLeft => arrange(desk, Ui::fold_left),
            Command::FoldRight => arrange(desk, Ui::fold_right),
            Command::FoldMeasures => arrange(desk, Ui::fold_measures),
            Command::FillCluster => arrange(desk, |ui| ui.fill(Middle::Cluster)),
            Command::FillSpaceTime => arrange(desk, |ui| ui.fill(Middle::SpaceTime)),
            Command::Operations => arrange(desk, Ui::turn_diagram),
            Command::Cut => {
                desk.change(|state| state.lab.turn_cut());
                link::save(desk);
            }
        }
    }

    fn run_transport(self, desk: &Desk) {
        desk.change(|state| match self {
            Command::PlayPause => {
                let playing = state.lab.playing();
                state.ui.menu = None;
                state.lab.hold(false);
                state.lab.set_playing(!playing);
            }
            Command::StepBack => state.lab.step_back(),
            Command::StepOn => state.lab.step(),
            Command::Start => state.lab.go_to(0),
            Command::End => state.lab.go_to(u32::MAX),
            Command::Slower => state.lab.speed = state.lab.speed.saturating_sub(1),
            _ => state.lab.speed = (state.lab.speed + 1).min(SPEEDS.len() - 1),
        });
        let to = desk.state().lab.cursor().latest();
        if matches!(self, Command::StepBack | Command::StepOn | Command::Start | Command::End) {
            desk.change(|state| {
                // A selected event is the moment that is shown: it goes along.
                if let (Some(Selection::Event(_)), event) = (state.lab.selection, to) {
                    state.lab.selection = event.map(|EventId(id)| Selection::Event(EventId(id)));
                }
            });
            desk.stage().borrow_mut().follow(&desk.state());
        }
    }

    fn run_view(self, desk: &Desk) {
        match self {
            Command::ZoomIn => desk.stage().borrow_mut().zoom(true),
            Command::ZoomOut => desk.stage().borrow_mut().zoom(false),
            Command::PanBack => desk.stage().borrow_mut().pan(false),
            Command::PanOn => desk.stage().borrow_mut().pan(true),
            Command::Logical => view::show(desk, |showing| {
                showing.axis = match showing.axis {
                    Axis::Physical => Axis::Logical,
                    Axis::Logical => Axis::Physical,
                };
            }),
            Command::Downward => view::show(desk, |showing| showing.vertical ^= true),
            Command::Collapse => view::show(desk, |showing| showing.collapsed ^= true),
            Command::Sift => {
                view::show(desk, |_| ());
                desk.dress(|ui| ui.sifting ^= true);
            }
            Command::ShowAll => desk.stage().borrow_mut().show_all(desk.state().lab.session()),
            Command::Theme => {
                let worn = desk.state().ui.theme;
                view::set_theme(
                    desk,
                    match worn {
                        Theme::System => Theme::Light,
                        Theme::Light => Theme::Dark,
                        Theme::Dark => Theme::System,
                    },
                );
            }
            Command::Language => view::set_language(
                desk,
                match desk.language() {
                    Language::En => Language::Zh,
                    Language::Zh => Language::En,
                },
            ),
            Command::Gallery | Command::Lessons => {
                let lessons = self == Command::Lessons;
                desk.dress(|ui| ui.shelf = if lessons { Shelf::Lessons } else { Shelf::Scenarios });
                dialog::open(desk, Dialog::Gallery);
            }
            Command::Help => dialog::open(desk, Dialog::Help),
            Command::Palette => dialog::open(desk, Dialog::Palette),
            Command::Performance if desk.state().lab.session().is_log() => desk.remark(Word::IsLog),
            Command::Performance => dialog::open(desk, Dialog::Performance),
            Command::OpenLog => dialog::open(desk, Dialog::Log),
            _ => dialog::open(desk, Dialog::Save),
        }
    }
}

/// Folds or fills panels. How they are is part of the address: whoever reloads at once finds them as they were left.
fn arrange(desk: &Desk, how: impl FnOnce(&mut Ui)) {
    desk.change(|state| how(&mut state.ui));
    link::save(desk);
}

/// Lays aside what was taken up last.
fn clear(desk: &Desk) {
    let dialog = desk.state().ui.dialog;
    if let Some(dialog) = dialog {
        return dialog::close(desk, dialog);
    }
    if desk.state().ui.presenting {
        return show::present(desk);
    }
    if desk.state().finder.shows_something() {
        return desk.change(|state| state.finder.put_away());
    }
    let ui_done = {
        let state = desk.state();
        state.ui.menu.is_some() || state.ui.form.is_some()
    };
    desk.change(|state| {
        state.lab.hold(false);
        if state.ui.menu.take().is_none() {
            state.ui.form = None;
        }
    });
    if ui_done || (desk.state().inquiry.why().is_some() && desk.change(|state| state.inquiry.put_away())) {
        return;
    }
    if desk.state().is_comparing() {
        return compare::end(desk);
    }
    let gathered = desk.state().lab.gathering || !desk.state().lab.gathered.is_empty();
    let editing = desk.state().lab.editing && desk.state().lab.selection.is_none();
    if editing && !gathered {
        edit::set_on(desk, false);
    } else if gathered {
        desk.change(|state| {
            state.lab.gathering = false;
            state.lab.gathered.clear();
        });
    } else {
        run::select(desk, None);
    }
}
