//! The UI state: language, theme, open panels and dialogs. The browser stores part of it between visits.

use super::address;
use crate::app::browser;
use crate::app::state::editor::code::FIELD;
use crate::app::state::gallery::logs::Import;
use crate::app::state::playing::context_actions::Form;
use crate::locale::{ErrorMessage, Language};
use netsplit_run::Selection;
use netsplit_run::link::{Diagram, Middle, Panels};
use netsplit_teaching::address::List;

/// How long a passing remark stands, in milliseconds.
const REMARK: f64 = 4000.0;

/// Light, dark, or as the system is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Theme {
    System,
    Light,
    Dark,
}

/// A page of the left panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Text {
    /// A lab's.
    Task,
    Code,
    /// The files that JavaScript imports.
    Imports,
    /// Of a program's test.
    Result,
    Rules,
    Page,
    /// "Try to break it", which fills the panel.
    Break,
}

/// A page of the right panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Detail {
    Thing,
    Nodes,
    Events,
    Clients,
    Performance,
    Find,
    /// What differs from the compared branch.
    Comparison,
}

/// How the inspector stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Inspector {
    /// Somebody has folded it.
    Folded,
    /// It is folded until there is something to inspect.
    Waiting,
    /// It has opened by itself.
    Inspecting,
    /// Somebody has opened it.
    Open,
}

impl Inspector {
    /// Whether its content is in view.
    pub fn is_shown(self) -> bool {
        matches!(self, Inspector::Inspecting | Inspector::Open)
    }
    /// Its name in the page's attributes and in the browser's storage.
    pub fn name(self) -> &'static str {
        match self {
            Inspector::Folded => "folded",
            Inspector::Waiting => "waiting",
            Inspector::Inspecting => "inspecting",
            Inspector::Open => "open",
        }
    }
}

/// What stands between cluster and transport on a small screen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Small {
    SpaceTime,
    Inspector,
    Measures,
    Text,
}

/// Whether the person has left a panel open. `usual` counts if they have not chosen.
pub(crate) fn was_open(panel: &str, usual: bool) -> bool {
    match browser::recall(panel).as_deref() {
        Some("open") => true,
        Some("folded") => false,
        _ => usual,
    }
}

fn remember_panel(panel: &str, is_open: bool) {
    browser::remember(panel, if is_open { "open" } else { "folded" });
}

/// What the gallery shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Shelf {
    Course,
    Protocols,
    Labs,
    /// The course's items of one kind. Only an address leads here.
    Part(List),
    /// It has a button, and no tab.
    File,
    /// The stored work alone, for whoever must make room.
    Work,
}

/// The few things that lie over the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Dialog {
    Gallery,
    Builder,
    Help,
    Palette,
    Performance,
    Picture,
    Log,
    Program,
    Save,
    Share,
    MovingPicture,
    Note,
    /// The sentences that open a section of the course.
    Opening,
}

/// What can be done with a thing, shown beside it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Menu {
    pub thing: Selection,
    /// The edges of the thing in the window, in pixels.
    pub left: f64,
    pub right: f64,
    pub y: f64,
}

/// Where a mistake was made; that is where it is told.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Place {
    /// In the address.
    Address,
    /// In a link whose run came out differently.
    Link,
    /// In something that was done to the run.
    Intervention,
    /// In the seed.
    Seed,
    /// In the network.
    Network,
    /// In a file or a link that is meant as a drawing.
    Drawing,
    /// In the `moments` block of the script whose find is told.
    Moments,
}

/// How the page is set up.
pub(crate) struct Ui {
    pub language: Language,
    pub theme: Theme,
    /// The page stands in another.
    pub embedded: bool,
    /// It is shown to a room.
    pub presenting: bool,
    /// The front page's guide is shown.
    pub welcome: bool,
    /// The visitor has made a move on the front page. The guide goes on, but the run is one like any other.
    pub has_moved: bool,
    /// Runs that have notes are told in them.
    pub shows_notes: bool,
    pub left_open: bool,
    pub right_open: bool,
    /// The inspector stays open when there is nothing to inspect.
    pub right_pinned: bool,
    /// What a click in the picture has selected. It does not open the inspector, which would move the picture under the pointer.
    pub clicked: Option<Selection>,
    pub measures_open: bool,
    /// The page of the left panel that somebody has chosen. Without one, the run decides.
    pub text: Option<Text>,
    pub detail: Detail,
    pub middle: Middle,
    pub diagram: Diagram,
    /// The story of a failure, if there is one, takes the place of the diagram.
    pub story_open: bool,
    /// A phone, or a low window beside code, has room for the story's steps or for the figure. The figure has been chosen.
    pub prefers_figure: bool,
    /// The width that the story has, in pixels.
    pub story_width: i32,
    /// How many lines each inbox has room for.
    pub inbox_lines: usize,
    /// The node whose inbox shows all its messages.
    pub unfolded_inbox: Option<netsplit_sim::NodeId>,
    pub small: Small,
    /// On a small screen, the panel below the cluster takes the cluster's place too.
    pub small_fills: bool,
    /// The editor of a script takes the place of all other panels.
    pub editor_fills: bool,
    /// A scenario file that was given to the editor, and that the gallery is about to show.
    pub given_file: Option<String>,
    /// A file from beside the page, which is about to be opened as if it had been dropped.
    pub fetched_file: Option<web_sys::File>,
    pub dialog: Option<Dialog>,
    pub shelf: Shelf,
    /// What the gallery searches for.
    pub question: String,
    /// Whether the browser's history has brought that search back.
    pub is_search_restored: bool,
    /// Whether the hits that are about to be shown take the focus. In the field, it would keep a phone's keyboard over them.
    pub focuses_first_hit: bool,
    pub menu: Option<Menu>,
    pub form: Option<Form>,
    pub trouble: Option<(Place, ErrorMessage)>,
    pub remark: Option<(String, f64)>,
    /// The person has closed the warning that the browser does not store their progress.
    pub is_storage_warning_closed: bool,
    /// Whether the rest of the page has failed to load.
    pub has_download_failed: bool,
    /// What the latest change of the network has led to.
    pub edited: Option<String>,
    /// Somebody chooses what the diagram shows.
    pub sifting: bool,
    /// The picture that is shown large: its file's name, and what it shows.
    pub picture: Option<(String, String)>,
    /// The log that is being opened.
    pub import: Import,
}

impl Ui {
    /// As the person left it, or as their system asks for.
    pub fn recalled() -> Ui {
        let theme = match browser::recall("theme").as_deref() {
            Some("light") => Theme::Light,
            Some("dark") => Theme::Dark,
            _ => Theme::System,
        };
        let preferred = browser::window().navigator().languages();
        let preferred = preferred.iter().filter_map(|tag| tag.as_string());
        let chosen = address::parameter("lang").into_iter().chain(browser::recall("language"));
        let language = chosen.chain(preferred).find_map(|tag| Language::of_tag(&tag));
        let mut ui = Ui {
            language: language.unwrap_or_default(),
            theme,
            embedded: address::is_embedded(),
            presenting: false,
            welcome: false,
            has_moved: false,
            shows_notes: was_open("notes", true),
            left_open: true,
            right_open: true,
            right_pinned: false,
            clicked: None,
            measures_open: true,
            text: None,
            detail: Detail::Nodes,
            middle: Middle::Both,
            diagram: Diagram::SpaceTime,
            small: Small::SpaceTime,
            story_open: false,
            prefers_figure: false,
            story_width: 720,
            inbox_lines: 3,
            unfolded_inbox: None,
            small_fills: false,
            editor_fills: false,
            given_file: None,
            fetched_file: None,
            dialog: None,
            shelf: Shelf::Protocols,
            question: String::new(),
            is_search_restored: false,
            focuses_first_hit: false,
            menu: None,
            form: None,
            trouble: None,
            remark: None,
            is_storage_warning_closed: false,
            has_download_failed: false,
            edited: None,
            picture: None,
            sifting: false,
            import: Import::default(),
        };
        ui.restore();
        ui
    }

    /// Sets the panels up as the person has left them. Until they open one, there is only the figure, because texts
    /// beside a figure compete with it.
    pub fn restore(&mut self) {
        self.left_open = was_open("left", false);
        self.middle = if was_open("diagram", false) { Middle::Both } else { Middle::Cluster };
        self.right_open = was_open("right", true);
        self.right_pinned = was_open("right", false);
        self.measures_open = was_open("measures", false);
        self.small = Small::SpaceTime;
    }

    /// Whether there is no top bar and no panel: for a room, or in another page.
    pub fn is_bare(&self) -> bool {
        self.presenting || self.embedded
    }

    /// Shows the notes of runs, or leaves them out, also at the next visit.
    pub fn switch_notes(&mut self) {
        self.shows_notes ^= true;
        remember_panel("notes", self.shows_notes);
    }
    /// Shows the front page, which has no panels.
    pub fn begin_welcome(&mut self) {
        (self.welcome, self.has_moved) = (true, false);
        self.show_figure_only();
    }
    /// Whether that is shown as it opens, without an address.
    pub fn is_front_page(&self) -> bool {
        self.welcome && !self.has_moved
    }
    /// Folds all panels.
    pub fn show_figure_only(&mut self) {
        (self.left_open, self.right_pinned, self.measures_open, self.small_fills) = (false, false, false, false);
        (self.middle, self.small) = (Middle::Cluster, Small::SpaceTime);
    }
    /// Folds all panels, and forgets which were open.
    pub fn fold_all(&mut self) {
        self.show_figure_only();
        for panel in ["left", "diagram", "right", "measures"] {
            browser::remember(panel, "");
        }
    }
    /// Shows a panel below the figure of a small screen.
    pub fn show_small(&mut self, panel: Small) {
        self.small = panel;
        match panel {
            Small::SpaceTime if self.middle == Middle::Cluster => self.middle = Middle::Both,
            Small::SpaceTime => {}
            Small::Inspector => self.right_open = true,
            Small::Measures => self.measures_open = true,
            Small::Text => self.left_open = true,
        }
    }

    /// Opens or folds panels at the person's wish. They stay so in the next run, and at the next visit.
    pub fn arrange(&mut self, how: impl FnOnce(&mut Ui)) {
        let panels = |ui: &Ui| {
            let (diagram, right) = (ui.middle != Middle::Cluster, ui.right_open && ui.right_pinned);
            [("left", ui.left_open), ("diagram", diagram), ("right", right), ("measures", ui.measures_open)]
        };
        let before = panels(self);
        how(self);
        for (panel, is_open) in panels(self).into_iter().filter(|it| !before.contains(it)) {
            remember_panel(panel, is_open);
        }
    }
    /// Sets the inspector up, also for the next visit.
    pub fn set_inspector(&mut self, to: Inspector) {
        (self.right_open, self.right_pinned) = (to != Inspector::Folded, to == Inspector::Open);
        browser::remember("right", to.name());
    }
    /// What links say of the panels.
    pub fn panels(&self) -> Panels {
        Panels {
            is_left_folded: !self.left_open,
            is_right_folded: !self.right_open,
            is_right_unpinned: !self.right_pinned,
            are_measures_folded: !self.measures_open,
            middle: self.middle,
            diagram: self.diagram,
        }
    }
    /// Sets the panels up as a link has them.
    pub fn set_panels(&mut self, panels: Panels) {
        self.left_open = !panels.is_left_folded;
        self.right_open = !panels.is_right_folded;
        self.right_pinned = !panels.is_right_unpinned;
        self.measures_open = !panels.are_measures_folded;
        self.middle = panels.middle;
        self.diagram = panels.diagram;
    }
    /// Shows a page of the right panel. A list stays until somebody folds it; a selection or a comparison, while it lasts.
    pub fn show(&mut self, detail: Detail) {
        self.right_pinned |= !matches!(detail, Detail::Thing | Detail::Comparison);
        (self.detail, self.clicked) = (detail, None);
        self.small = Small::Inspector;
        self.right_open = true;
        self.welcome = false;
        self.uncover_run();
    }
    /// Gives the run its room back, if the editor or a lab's task has taken it.
    pub fn uncover_run(&mut self) {
        self.editor_fills = false;
        self.text.take_if(|text| *text == Text::Task);
    }
    /// Nothing is compared any more.
    pub fn leave_comparison(&mut self) {
        if self.detail == Detail::Comparison {
            self.detail = Detail::Thing;
        }
    }
    /// Shows a diagram below the cluster.
    pub fn show_diagram(&mut self, diagram: Diagram) {
        self.diagram = diagram;
        self.bring_diagram();
    }
    /// Shows a diagram below the cluster, or space-time if it is there already.
    pub fn turn_diagram(&mut self, diagram: Diagram) {
        self.show_diagram(if self.diagram == diagram { Diagram::SpaceTime } else { diagram });
    }
    /// Brings the diagram below the cluster into view.
    pub fn bring_diagram(&mut self) {
        self.story_open = false;
        self.welcome = false;
        self.small = Small::SpaceTime;
        if self.middle == Middle::Cluster {
            self.middle = Middle::Both;
        }
    }
    /// Shows the story of a failure. It takes the inspector's room, unless somebody has chosen a list there.
    pub fn show_story(&mut self) {
        self.story_open = true;
        self.prefers_figure &= !browser::is_small();
        self.right_pinned &= !matches!(self.detail, Detail::Thing | Detail::Nodes);
        // On a phone it would hide the code that is being typed, or the task that is being read.
        if !browser::has_focus(FIELD) && self.text != Some(Text::Task) {
            self.small = Small::SpaceTime;
        }
    }
    /// Lets one drawing fill the middle, or both share it again.
    pub fn fill(&mut self, middle: Middle) {
        self.story_open = false;
        self.middle = if self.middle == middle { Middle::Both } else { middle };
    }

    /// Shows a short notice.
    pub fn remark(&mut self, text: String, now: f64) {
        self.remark = Some((text, now + REMARK));
    }
    /// Takes away a passing remark that has stood long enough; true if one has.
    pub fn fade(&mut self, now: f64) -> bool {
        self.remark.take_if(|(_, until)| *until < now).is_some()
    }
}
