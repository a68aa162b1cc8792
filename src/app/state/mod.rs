//! The page's state: the current run, the state of each panel, and the UI settings.

pub(crate) mod analysis;
pub(crate) mod editor;
pub(crate) mod gallery;
pub(crate) mod labs;
pub(crate) mod lessons;
pub(crate) mod playing;
pub(crate) mod searches;
pub(crate) mod shell;

use super::browser;
use crate::locale::{Language, word};
use analysis::comparison::{ComparisonState, Synced};
use analysis::consistency::ConsistencyState;
use analysis::verdict::VerdictState;
use analysis::why::{Why, WhyState};
use editor::code::EditorState;
use editor::drafts::Drafts;
use editor::program::ProgramState;
use gallery::builder::BuilderState;
use labs::exercise_runner::ExerciseRunner;
use labs::open_lab::OpenLab;
use lessons::chapter::OpenChapter;
use lessons::course::{CourseState, Listing};
use lessons::left_lesson::{LastStep, LeftLesson};
use lessons::lesson::{LessonState, StepEnd, Task};
use lessons::note_form::NoteForm;
use lessons::outline::LessonOutline;
use lessons::practice::{Origin, PracticeState};
use lessons::theory::Theory;
use netsplit_analysis::picture::has_replicas;
use netsplit_analysis::{Conclusion, Milestone, MilestoneKind};
use netsplit_draw::spacetime::Topic;
use netsplit_draw::{LessonStep, timeline};
use netsplit_exchange::Sequence;
use netsplit_parts::later;
use netsplit_protocols::picture::PictureKind;
use netsplit_run::Selection;
use netsplit_run::drawing::{is_drawing, is_exercise};
use netsplit_run::link::{Diagram, Middle};
use netsplit_sim::{EventId, NodeId, Time};
use netsplit_teaching::address::{Address, SitePath};
use netsplit_teaching::changed_rule;
use netsplit_teaching::lesson::Picking;
use netsplit_teaching::lesson::notes::PlacedNote;
use netsplit_text::{Bilingual, told};
use playing::describe;
use playing::run::CurrentRun;
use playing::start_draft::StartDraft;
use searches::break_rule::RuleTrial;
use searches::find::Finder;
use searches::hunt::HuntState;
use searches::opened_find::OpenedFind;
use searches::retest::RetestState;
use searches::told_find::FindSearch;
use shell::settings;
use shell::ui::{Detail, Inspector, Place, Small, Text, Ui};

/// The run and the page around it.
pub(crate) struct State {
    pub run: CurrentRun,
    pub consistency: ConsistencyState,
    pub verdict: VerdictState,
    /// The open "why" question.
    pub why_state: WhyState,
    pub finder: Finder,
    /// The search for other runs.
    pub hunt: HuntState,
    /// The find whose shorter run is offered.
    pub opened_find: Option<OpenedFind>,
    /// Whether a failure survives the edits of its code.
    pub retest: RetestState,
    /// The rule that was switched last in "Try to break it".
    pub rule_trial: Option<RuleTrial>,
    /// The search of a changed rule, or the writing of a find's notes.
    pub find_search: Option<FindSearch>,
    /// The script in the editor, if the run is of one.
    pub editor: EditorState,
    /// The scenario that is being built in the form.
    pub builder: BuilderState,
    /// What people have typed.
    pub drafts: Drafts,
    /// The lab that the code in the editor belongs to, if any.
    pub open_lab: OpenLab,
    /// Tests the code, if it belongs to an exercise or a lab.
    pub exercise_runner: ExerciseRunner,
    /// The person's own program, if one runs or is being opened.
    pub programs: ProgramState,
    pub ui: Ui,
    /// The branch that the run is compared with, if it is.
    pub compared: Option<ComparisonState>,
    /// The page of theory that lies on top of the run, if one does.
    pub theory: Option<Theory>,
    /// The lesson that the run belongs to, if any.
    pub lesson: Option<LessonState>,
    pub lesson_outline: LessonOutline,
    /// The lesson that the run has come from, if any.
    pub left_lesson: Option<LeftLesson>,
    /// The reading of a chapter whose figure the run is, if any.
    pub chapter: Option<OpenChapter>,
    /// The problem whose figure the run is, if any.
    pub practice: Option<PracticeState>,
    pub course: CourseState,
    /// The note that is being written.
    pub note_form: Option<NoteForm>,
    /// What somebody has typed into the table of the start, until the run begins from it.
    pub start_draft: Option<StartDraft>,
}

impl State {
    /// A run of which nothing has been asked yet.
    pub fn new(run: CurrentRun, ui: Ui) -> State {
        let mut state = State {
            run,
            consistency: ConsistencyState::default(),
            verdict: VerdictState::default(),
            why_state: WhyState::default(),
            finder: Finder::default(),
            hunt: HuntState::default(),
            opened_find: None,
            retest: RetestState::default(),
            rule_trial: None,
            find_search: None,
            editor: EditorState::default(),
            builder: BuilderState::default(),
            drafts: Drafts::default(),
            open_lab: OpenLab::default(),
            exercise_runner: ExerciseRunner::default(),
            programs: ProgramState::default(),
            ui,
            compared: None,
            theory: None,
            lesson: None,
            lesson_outline: LessonOutline::default(),
            left_lesson: None,
            chapter: None,
            practice: None,
            course: CourseState::new(Listing::built_in()),
            note_form: None,
            start_draft: None,
        };
        state.editor.open(&state.run, &state.drafts);
        state.editor.follows_reload = browser::was_reloaded();
        state
    }
    /// The verdict on the run.
    pub fn conclusion(&self) -> Conclusion {
        self.verdict.conclusion(&self.run, &self.consistency)
    }
    /// The failure whose story is on the screen.
    pub fn story(&self) -> Option<&Why> {
        let is_covered = self.is_comparing() || self.run.editing || self.hides_run() || self.ui.presenting;
        let why = self.why_state.why().filter(|why| why.failure().is_some() && self.ui.story_open && !is_covered)?;
        (!self.hides_answers()).then_some(why)
    }
    /// The event whose code is marked. A test is judged at a client, so there it is the last step of the story.
    pub fn marked_event(&self) -> Option<EventId> {
        let at_failure = self.story().filter(|why| self.is_workbench() && why.at.events == self.run.cursor().events);
        at_failure.and_then(|why| why.events().pop()).or(self.run.cursor().latest())
    }
    /// The number of an event's step in that story.
    pub fn step_number(&self, event: EventId) -> Option<usize> {
        Some(self.story()?.story()?.steps.iter().find(|step| step.event == event)?.number)
    }
    /// That story, ready to be drawn.
    pub fn sequence(&self) -> Option<Sequence<'_>> {
        let (names, is_chinese) = (self.run.session().names(), self.ui.language == Language::Zh);
        Some(Sequence { names, is_chinese, ..self.story()?.sequence()? })
    }
    /// The picture's caption at the failure. Its own caption does not know the check, and may say that all is well.
    pub fn failure_caption(&self) -> Option<Bilingual> {
        let is_at_failure = self.story()?.moment(&self.run).events == self.run.cursor().events;
        let is_story_hidden = browser::is_small() && self.small_panel() != Some(Small::SpaceTime);
        let caption = match &self.story()?.contradiction {
            Some(contradiction) if is_story_hidden => contradiction.clone(),
            _ => told!("The moment of the failure", "出错的时刻"),
        };
        is_at_failure.then_some(caption)
    }
    /// The failure whose reason other panels need not repeat. On a phone they hide its story.
    pub fn told_failure(&self) -> Option<&'static str> {
        self.story().filter(|_| !browser::is_small())?.failure()
    }
    /// Opens the story of a failure at which the run has stopped. True if there is a new one.
    pub fn notice_failure(&mut self, has_new_verdict: bool) -> bool {
        let State { run, ui, .. } = &*self;
        // Notes tell the failure on the figure, and the story is one click away.
        if run.is_told() || self.is_posed() {
            return false;
        }
        // No event shows a deadlock or a wrong history, so nothing raises an alarm for them.
        let is_judged = has_new_verdict && (run.at_end() || run.awaits_move()) && run.session().violations().is_empty();
        let name = if is_judged { self.conclusion().failure_name() } else { run.alarm().map(|it| it.invariant) };
        // The author of a lesson or of an embedded table has chosen what to show.
        let is_arranged = self.lesson.is_some() || ui.welcome || (ui.embedded && ui.diagram == Diagram::Replicas);
        let is_new = !run.moving() && name.is_some_and(|name| self.why_state.notice(&self.run, name));
        if is_new && is_arranged {
            self.ui.story_open = false;
        } else if is_new {
            self.ui.show_story();
            // Somebody who watches the run has not asked for the steps, and a phone has no room for both.
            self.ui.prefers_figure |= browser::is_small();
        }
        is_new
    }
    /// The nodes that the picture marks in red, each with its word or value.
    pub fn wrong_nodes(&self) -> Vec<(NodeId, String)> {
        if let Some(note) = self.note() {
            let in_words = |(node, word): &(NodeId, Bilingual)| (*node, self.ui.language.either(word).to_owned());
            return note.marks.wrong.iter().map(in_words).collect();
        }
        match (&self.lesson, self.why_state.why()) {
            (Some(lesson), _) => lesson.wrong(&self.run, self.ui.language),
            (None, Some(why)) if !self.is_comparing() => why.wrong_nodes(&self.run, self.ui.language),
            (None, _) => Vec::new(),
        }
    }
    /// The nodes that a lesson or a note says to look at.
    pub fn marked_nodes(&self) -> &[NodeId] {
        match &self.lesson {
            Some(lesson) => lesson.marked(),
            None => self.note().map_or(&[], |note| &note.marks.look),
        }
    }
    /// The step of a lesson or the note, as the picture needs it.
    pub fn drawn_step(&self) -> Option<LessonStep> {
        match &self.lesson {
            Some(lesson) => lesson.drawn_step(&self.run),
            None => self.note().map(|note| LessonStep::of_note(self.run.reached_notes().saturating_sub(1), note)),
        }
    }
    /// Whether the run's notes are shown. A story, a comparison or the editor of the network needs their room.
    pub fn shows_notes(&self) -> bool {
        self.run.has_notes() && self.story().is_none() && !self.run.editing && !self.is_comparing()
    }
    /// Whether the person can write notes. A program's run cannot be played a second time in the page, to find their moments.
    pub fn can_write_notes(&self) -> bool {
        let can = self.run.capabilities();
        let has_figure = !self.is_drawing() && !self.hides_answers() && !self.is_comparing();
        can.can_replay && !can.needs_runtime && self.lesson.is_none() && has_figure && !self.run.is_own_with_rule()
    }
    /// The title that the run's notes give it.
    pub fn given_title(&self) -> Option<&str> {
        let file = self.run.own_notes().or(self.run.notes_file())?;
        // The title of a find is its verdict, which does not hold for the run with the rule.
        let with_rule = file.with_rule.as_ref().filter(|_| file.search.is_some() && self.run.is_own_with_rule());
        let title = with_rule.map_or(&file.title, |it| &it.note.step.caption);
        Some(self.ui.language.either(title.as_ref()?))
    }
    /// That title, or that of the lesson that the run has come from, or else the scenario's.
    pub fn title(&self) -> &str {
        let of_lesson = self.left_lesson.as_ref().map(|left| self.ui.language.either(&left.title));
        let given = self.given_title().or(of_lesson);
        given.unwrap_or_else(|| describe::title(self.run.session().scenario(), self.ui.language))
    }
    /// The end of the lesson whose run the reader explores. Their own notes take its place.
    pub fn explored_step(&self) -> Option<&LastStep> {
        self.left_lesson.as_ref()?.last_step.as_ref().filter(|_| self.run.own_notes().is_none())
    }
    /// The note that is shown.
    pub fn note(&self) -> Option<&PlacedNote> {
        match self.posed() {
            Some((practice, _)) => Some(&practice.note).filter(|_| !self.run.playing()),
            None => self.run.note().filter(|_| self.shows_notes()),
        }
    }
    /// The fresh problem that is open, and where it comes from.
    pub fn posed(&self) -> Option<(&PracticeState, &Origin)> {
        let practice = self.practice.as_ref()?;
        Some((practice, practice.origin.as_ref()?))
    }
    /// Whether one is open. The page then has only the guide and the figure.
    pub fn is_posed(&self) -> bool {
        self.posed().is_some()
    }
    /// Whether a violation gets its callout. A lesson or a note marks it in the picture, and explains it in its own words.
    pub fn shows_alarm(&self) -> bool {
        self.lesson.is_none() && self.story().is_none() && !self.ui.welcome && !self.run.is_told() && !self.is_posed()
    }
    /// The large picture. The network is edited on the cards.
    pub fn picture(&self) -> PictureKind {
        if self.hides_answers() {
            return PictureKind::Diagram;
        }
        if self.run.editing { PictureKind::Cards } else { self.run.picture() }
    }
    /// Whether the run is a drawn exercise. Nothing in the page shows its numbers then.
    pub fn hides_answers(&self) -> bool {
        self.is_untouched() && is_exercise(self.run.session().scenario())
    }
    fn is_untouched(&self) -> bool {
        self.run.session().interventions().is_empty() && self.lesson.is_none() && !self.is_comparing()
    }
    /// Whether the figure is a diagram to draw in. It cannot show an intervention, such as a crash.
    pub fn is_drawing(&self) -> bool {
        self.is_untouched() && is_drawing(self.run.session().scenario()) && self.picture() == PictureKind::Diagram
    }
    /// What fills the middle. For a room or in another page that is the cluster, with the diagram only if a lesson shows
    /// it, and with the table only if somebody has opened it.
    pub fn middle(&self) -> Middle {
        let ui = &self.ui;
        let has_table = || ui.diagram == Diagram::Replicas && has_replicas(self.run.session());
        match ui.middle {
            _ if self.picture() == PictureKind::Diagram => Middle::SpaceTime,
            _ if self.story().is_some() => Middle::Cluster,
            middle if !ui.is_bare() => middle,
            Middle::Both | Middle::SpaceTime if self.lesson.is_some() || has_table() => Middle::Both,
            _ => Middle::Cluster,
        }
    }
    fn has_diagram_below(&self) -> bool {
        self.ui.middle != Middle::Cluster && self.picture() != PictureKind::Diagram && !self.is_comparing()
    }
    fn has_measures(&self) -> bool {
        self.ui.measures_open && !self.run.about().measures.is_empty() && !self.hides_answers()
    }
    /// Whether somebody has opened a panel around the figure. A lesson's diagram belongs to its step.
    pub fn has_panels(&self) -> bool {
        let ui = &self.ui;
        let has_inspector = (ui.right_open && ui.right_pinned) || (ui.small == Small::Inspector && browser::is_small());
        let has_diagram = self.has_diagram_below() && self.lesson.is_none();
        ui.left_open || has_diagram || self.has_measures() || has_inspector
    }
    /// Whether the figure and the guide have the page to themselves. It then leaves out its minor controls, too.
    /// It follows from the panels, so links need no bit for it.
    pub fn is_figure_only(&self) -> bool {
        !self.has_panels() && !self.is_comparing() && self.story().is_none()
    }
    /// The panel below the figure on a small screen: the chosen one, or else another that is open.
    pub fn small_panel(&self) -> Option<Small> {
        if self.is_figure_only() {
            return None;
        }
        let ui = &self.ui;
        let is_open = |panel: &Small| match panel {
            Small::SpaceTime => self.story().is_some() || self.has_diagram_below(),
            Small::Measures => self.has_measures(),
            Small::Text => ui.left_open,
            Small::Inspector => true,
        };
        let instead = if self.is_comparing() { Small::Inspector } else { Small::SpaceTime };
        [ui.small, instead, Small::Text, Small::Measures, Small::Inspector].into_iter().find(is_open)
    }
    /// Whether the large picture is a diagram of clocks or snapshots, in which two clicks compare two events.
    pub fn picks_events(&self) -> bool {
        self.middle() == Middle::SpaceTime && !self.is_comparing() && Topic::of(self.run.session()).is_some()
    }
    /// How the inspector stands. Only in the laboratory on a large screen does it open and fold by itself.
    /// Reserving its space would cost the picture a quarter of the width. So a click in the picture opens only a menu, and
    /// nothing moves under the pointer.
    pub fn inspector(&self) -> Inspector {
        let ui = &self.ui;
        let is_laboratory = self.lesson.is_none() && !ui.is_bare();
        match ui.right_open {
            _ if ui.welcome || self.is_posed() => Inspector::Waiting,
            false => Inspector::Folded,
            true if ui.right_pinned || !is_laboratory || browser::is_small() => Inspector::Open,
            true if self.has_something_to_inspect() => Inspector::Inspecting,
            true if self.story().is_some() || self.is_workbench() => Inspector::Folded,
            true => Inspector::Waiting,
        }
    }
    fn has_something_to_inspect(&self) -> bool {
        let is_refused = matches!(self.ui.trouble, Some((Place::Intervention, _)));
        let asks_of_field = self.why_state.why().is_some_and(|why| why.failure().is_none());
        let shows_code = self.is_workbench() && !self.run.editing && !self.is_comparing() && !asks_of_field;
        if self.story().is_some() || shows_code {
            // The story and the marks in the code tell of an event.
            return is_refused || !matches!(self.run.selection, None | Some(Selection::Event(_)));
        }
        let has_failure = (self.run.alarm().is_some() && !self.run.is_told()) || self.why_state.why().is_some();
        let has_selection = self.run.selection.is_some() && self.run.selection != self.ui.clicked;
        has_selection || self.run.editing || self.is_comparing() || has_failure || is_refused
    }
    /// Folds the inspector, or unfolds it. Whoever folds it over a selection does not want selections to open it.
    pub fn fold_inspector(&mut self) {
        let is_shown = self.inspector().is_shown();
        self.ui.clicked = None;
        let to = match (is_shown, self.has_something_to_inspect()) {
            (false, true) => Inspector::Inspecting,
            (false, false) => Inspector::Open,
            (true, false) if self.lesson.is_none() => Inspector::Waiting,
            (true, _) => Inspector::Folded,
        };
        if to == Inspector::Open && self.ui.detail == Detail::Thing {
            self.ui.detail = Detail::Nodes;
        }
        self.ui.set_inspector(to);
    }
    /// Whether the page is laid out for writing code.
    pub fn is_workbench(&self) -> bool {
        let ui = &self.ui;
        let has_editor = self.run.capabilities().can_edit_source && self.lesson.is_none() && !self.is_posed();
        has_editor && ui.left_open && !ui.is_bare() && !ui.welcome
    }
    /// Whether the reader can go on to change a rule of the run's protocol.
    pub fn offers_rule_change(&self) -> bool {
        let is_free = self.lesson.is_none() && !self.ui.is_bare() && !self.ui.welcome && !self.is_workbench();
        is_free && changed_rule::protocol_title(self.run.session().scenario()).is_some()
    }
    /// Whether the editor has the whole window.
    pub fn editor_fills(&self) -> bool {
        self.ui.editor_fills && self.is_workbench()
    }
    /// Whether a lab's task stands beside the code. On a small screen it is a tab.
    pub fn is_task_beside(&self) -> bool {
        self.ui.text == Some(Text::Task) && self.open_lab.key().is_some() && self.is_workbench() && !browser::is_small()
    }
    /// Whether the editor or the task has taken the room of the run.
    pub fn hides_run(&self) -> bool {
        self.editor_fills() || self.is_task_beside()
    }
    /// Whether the story or the callout of a failure is in view beside the code.
    pub fn shows_failure(&self) -> bool {
        let has_callout = self.story().is_none() && self.run.alarm().is_some() && !self.is_task_beside();
        has_callout || self.told_failure().is_some()
    }
    /// Whether the person decides who drives the run. In a lesson, its author does.
    pub fn can_switch_by_hand(&self) -> bool {
        self.lesson.is_none() && self.run.capabilities().can_play_by_hand
    }
    /// Whether the time line marks the faults and the failure. A lesson, notes and the front page lead through the run themselves.
    pub fn offers_milestones(&self) -> bool {
        let is_led = self.lesson.is_some() || self.ui.welcome || self.run.has_notes();
        !is_led && !self.is_drawing() && self.run.follows_plan()
    }
    /// What the time line marks: the notes by their numbers, or else the milestones.
    pub fn timeline_marks(&self) -> Vec<Milestone> {
        if self.offers_milestones() {
            return self.run.milestones().to_vec();
        }
        let mark = |(number, note): (usize, &PlacedNote)| {
            let kind = if note.marks.wrong.is_empty() { MilestoneKind::Outcome } else { MilestoneKind::Failure };
            Milestone { at: note.at, kind, label: told!("{number}", "{number}") }
        };
        (1..).zip(self.run.notes()).map(mark).collect()
    }
    /// Where the time line ends, and all that shares its axis. It has room for every branch.
    pub fn timeline_end(&self) -> Time {
        let session = self.run.session();
        let longest = self.run.branches().all().iter().map(|branch| branch.upto.time).max().unwrap_or_default();
        // Notes may cover only the first part of a run, and would crowd together.
        let last_note = self.run.notes().last().filter(|_| self.run.own_notes().is_none());
        let told_until = last_note.map(|note| Time(note.at.time.0 + note.at.time.0 / 10).min(session.scenario().until));
        let until = self.lesson_outline.end().or(told_until).unwrap_or(session.scenario().until);
        timeline::shown_until(until, longest.max(session.recorded_until()))
    }
    /// Whether the figure has an inbox for each node. Somebody who reads notes gets them on taking the run over.
    pub fn has_inboxes(&self) -> bool {
        self.shows_moves() && !self.run.is_reading()
    }
    /// Whether the run is shown as one by hand, with a row of moves for a time line.
    pub fn shows_moves(&self) -> bool {
        self.run.is_by_hand() && !self.run.editing && self.story().is_none() && !self.is_drawing() && !self.is_posed()
    }
    /// Whether leaving the page would lose something that the person has typed or achieved.
    pub fn has_work_at_risk(&self) -> bool {
        let has_note = self.note_form.as_ref().is_some_and(|form| form.is_changed());
        let has_start = self.start_draft.as_ref().is_some_and(|draft| !draft.is_stored);
        has_note || has_start || self.drafts.are_at_risk() || self.is_progress_at_risk()
    }
    /// Whether the browser has refused to store progress. A frame shows none, and many browsers give it no storage.
    pub fn is_progress_at_risk(&self) -> bool {
        !self.ui.embedded && labs::work::is_progress_at_risk()
    }
    /// Whether a page of theory is open.
    pub fn has_theory(&self) -> bool {
        self.theory.is_some()
    }
    /// Whether the run is compared with a branch.
    pub fn is_comparing(&self) -> bool {
        self.compared.is_some()
    }
    /// The quorums that a lesson's reader picks, if its step asks for that.
    pub fn picking(&self) -> Option<&Picking> {
        self.lesson.as_ref()?.picking.as_ref()
    }
    /// Goes on with a lesson if what its step waits for has come, unless the reader has played past the step's action.
    pub fn advance_lesson(&mut self) -> Option<StepEnd> {
        let State { run, lesson, .. } = self;
        let has_come = run.has_come();
        let lesson = lesson.as_mut().filter(|_| has_come)?;
        if matches!(lesson.task(run), Task::Act) && lesson.detour(run).is_none() {
            return Some(StepEnd::WithoutAction);
        }
        lesson.go_on(run);
        Some(StepEnd::Passed)
    }
    /// Lets runs go on that wait for their program; true if there is something new.
    pub fn hear_program(&mut self) -> bool {
        self.programs.frame(&mut self.run, self.compared.as_mut())
    }
    /// Ends a lesson: the panels are again as the person left them.
    pub fn end_lesson(&mut self) {
        if self.lesson.take().is_some() {
            self.run.breakpoints.wait_no_more();
            self.ui.restore();
        }
    }
    /// The address by which a course would list what is open.
    fn item_address(&self) -> Address {
        let scenario = self.run.session().scenario();
        if let Some(theory) = &self.theory {
            Address::Theory(theory.game.page())
        } else if let Some(lesson) = &self.lesson {
            lesson.file.address.clone()
        } else if let Some(step) = self.explored_step() {
            step.address.clone()
        } else if let Some(open) = &self.chapter {
            Address::Chapter(open.chapter)
        } else if let Some((_, origin)) = self.posed() {
            origin.item.clone()
        } else if let Some(lab) = self.open_lab.address() {
            lab.clone()
        } else {
            SitePath::of_scenario(scenario).map_or_else(|| Address::Scenario(scenario.name.clone()), Address::File)
        }
    }
    /// Keeps the compared branch at the same moment as the current run, and the run under the direction of its lesson or note.
    pub fn sync(&mut self) {
        let state = &mut *self;
        later!(|state: &mut State| { state.sync_tools() });
        self.lesson_outline.follow(self.lesson.as_ref());
        self.start_draft.take_if(|draft| !draft.belongs_to(self.run.session().scenario()));
        // Whoever takes a chapter's figure over has a run of their own.
        let is_taken_over = !self.run.session().interventions().is_empty() || self.run.own_notes().is_some();
        self.chapter.take_if(|_| is_taken_over || self.theory.is_some());
        let is_drawn_problem = self.hides_answers();
        self.practice.take_if(|practice| self.theory.is_some() || (practice.origin.is_none() && !is_drawn_problem));
        let is_run = self.theory.is_none() && self.lesson.is_none() && self.chapter.is_none() && !self.is_posed();
        self.course.follow(self.item_address(), is_run);
        let needs_notes = self.ui.welcome || self.chapter.is_some();
        let has_lesson_text = self.lesson.is_some() || self.explored_step().is_some();
        self.run.follow_notes(!has_lesson_text && (self.ui.shows_notes || needs_notes));
        let direction = match (&self.lesson, self.run.directing_note()) {
            _ if let Some((practice, _)) = self.posed() => practice.note.direction.clone(),
            (Some(lesson), _) => lesson.direction().clone(),
            (None, Some(note)) if self.shows_notes() => note.direction.clone(),
            (None, _) => self.explored_step().map(|step| step.direction(self.run.session())).unwrap_or_default(),
        };
        self.run.direct(direction, self.ui.language);
        let has_told_diagram = self.shows_notes() && self.picture() == PictureKind::Diagram;
        let is_directed = self.lesson.is_some() || has_told_diagram || self.is_posed();
        settings::follow_author(&mut self.run, is_directed);
    }
    fn sync_tools(&mut self) {
        let State { run, compared, ui, editor, drafts, open_lab, exercise_runner, .. } = self;
        open_lab.follow(editor.base());
        exercise_runner.follow(editor.base(), open_lab.file());
        exercise_runner.sync(editor, drafts);
        // An answer about a text that is no longer in the editor would be taken for one about the present text.
        if editor.is_pending() && self.lesson.is_none() {
            self.find_search = None;
        }
        if compared.as_mut().is_some_and(|compared| compared.sync(run) == Synced::Gone) {
            *compared = None;
            ui.leave_comparison();
        }
        if let Some(lesson) = &mut self.lesson {
            lesson.judge(&self.run);
        }
    }
    /// Playing has come to the last move by hand: says how to go on.
    pub fn tell_last_move(&mut self, now: f64) {
        let text = told!(
            "That was the last move. Make the next, or press play to let the run go on by itself.",
            "这是最后一步。请走下一步，或按播放恢复自动运行。"
        );
        self.ui.remark(self.ui.language.pick(text), now);
    }

    /// A break point has stopped the run: says which.
    pub fn tell_break(&mut self, now: f64) {
        let Some(of) = self.run.breakpoints.take_stopped() else { return };
        let text = self.ui.language.pick(word::stopped_by(&of.text));
        self.ui.remark(text, now);
    }
}
