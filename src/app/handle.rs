//! `App`, the handle that all panels share. It holds the state and notifies the panels of changes.

use super::browser;
use super::browser::load::Load;
use super::stage::Stage;
use super::state::State;
use super::state::analysis::performance::MetricsState;
use super::state::playing::replaced_run::ReplacedRun;
use super::state::playing::run::CurrentRun;
use super::state::shell::address::AddressBar;
use super::state::shell::ui::{Place, Ui};
use crate::locale::{ErrorMessage, Language, Words, word};
use std::cell::{Cell, Ref, RefCell, RefMut};
use std::rc::Rc;
use yew::Callback;

/// Does an action whose code is among the tools: at once, or else when they have arrived. It is written as for
/// [`later!`](netsplit_parts::later), and its first parameter is the app.
macro_rules! with_tools {
    (|$app:ident $(, $name:ident: $kind:ty)*| $body:expr) => {
        $app.once_loaded(move |$app| {
            netsplit_parts::later!(|$app: &$crate::app::handle::App $(, $name: $kind)*| { $body });
        })
    };
}
pub(crate) use with_tools;

type Action = Box<dyn FnOnce(&App)>;

struct Inner {
    state: RefCell<State>,
    stage: RefCell<Stage>,
    metrics: RefCell<MetricsState>,
    address: RefCell<AddressBar>,
    /// The runs that changes have replaced, the latest last.
    earlier: RefCell<Vec<ReplacedRun>>,
    /// The latest thing that somebody has asked for before the tools have arrived.
    waiting: RefCell<Option<Action>>,
    revision: Cell<u32>,
    notified_at: Cell<f64>,
    listener: RefCell<Option<Callback<u32>>>,
}

/// A handle to all of it. Two handles are equal if nothing has changed between them.
#[derive(Clone)]
pub(crate) struct App {
    inner: Rc<Inner>,
    revision: u32,
}

impl PartialEq for App {
    fn eq(&self, other: &App) -> bool {
        self.revision == other.revision && Rc::ptr_eq(&self.inner, &other.inner)
    }
}

impl App {
    /// An app that shows this run.
    pub fn new(run: CurrentRun, ui: Ui) -> App {
        let inner = Inner {
            state: RefCell::new(State::new(run, ui)),
            stage: RefCell::new(Stage::default()),
            metrics: RefCell::default(),
            address: RefCell::new(AddressBar::default()),
            earlier: RefCell::default(),
            waiting: RefCell::default(),
            revision: Cell::new(0),
            notified_at: Cell::new(0.0),
            listener: RefCell::new(None),
        };
        App { inner: Rc::new(inner), revision: 0 }
    }

    /// A handle that tells whether anything has changed up to a revision.
    pub fn at(&self, revision: u32) -> App {
        App { inner: self.inner.clone(), revision }
    }
    /// Sets the callback that renders the panels after a change.
    pub fn on_change(&self, listener: Callback<u32>) {
        *self.inner.listener.borrow_mut() = Some(listener.clone());
        listener.emit(self.inner.revision.get()); // What changed before anybody listened is news too.
    }
    /// The run and the page, for looking.
    pub fn state(&self) -> Ref<'_, State> {
        self.inner.state.borrow()
    }
    /// The same, to be moved on in a frame without a word to the panels; nothing while somebody changes it.
    pub fn borrow_mut(&self) -> Option<RefMut<'_, State>> {
        self.inner.state.try_borrow_mut().ok()
    }
    /// The page's language.
    pub fn language(&self) -> Language {
        self.state().ui.language
    }
    /// A word in the page's language.
    pub fn say(&self, word: Words) -> &'static str {
        self.language().of(word)
    }
    /// The drawings.
    pub fn stage(&self) -> &RefCell<Stage> {
        &self.inner.stage
    }

    /// The address bar.
    pub fn address(&self) -> &RefCell<AddressBar> {
        &self.inner.address
    }

    /// The tab's storage for the open run.
    pub fn run_storage(&self) -> browser::RunStorage {
        self.inner.address.borrow().storage()
    }

    /// The measures.
    pub fn metrics(&self) -> &RefCell<MetricsState> {
        &self.inner.metrics
    }

    /// The runs that changes have replaced.
    pub fn earlier(&self) -> &RefCell<Vec<ReplacedRun>> {
        &self.inner.earlier
    }

    /// Changes something, and lets everybody see it.
    pub fn change<R>(&self, change: impl FnOnce(&mut State) -> R) -> R {
        let result = {
            let mut state = self.inner.state.borrow_mut();
            let result = change(&mut state);
            state.sync();
            result
        };
        self.inner.stage.borrow_mut().stale();
        self.inner.address.borrow_mut().stale();
        self.notify();
        result
    }
    /// Changes only the UI state, and leaves the address alone.
    pub fn change_ui(&self, change: impl FnOnce(&mut Ui)) {
        change(&mut self.inner.state.borrow_mut().ui);
        self.inner.stage.borrow_mut().stale();
        self.notify();
    }

    /// How long ago the panels were notified, in milliseconds.
    pub fn since_notified(&self) -> f64 {
        browser::now() - self.inner.notified_at.get()
    }
    /// Makes the panels render again.
    pub fn notify(&self) {
        self.inner.notified_at.set(browser::now());
        self.inner.revision.set(self.inner.revision.get().wrapping_add(1));
        let listener = self.inner.listener.borrow().clone();
        if let Some(listener) = listener {
            listener.emit(self.inner.revision.get());
        }
    }

    /// Does something at once if the tools have arrived, and else keeps it in place of what was waiting for them.
    pub fn once_loaded(&self, action: impl FnOnce(&App) + 'static) {
        if browser::parts::has_tools() {
            return action(self);
        }
        self.inner.waiting.replace(Some(Box::new(action)));
        self.notify();
    }
    /// Whether something waits for the tools.
    pub fn is_waiting(&self) -> bool {
        self.inner.waiting.borrow().is_some()
    }
    /// Takes that, to do it or to drop it.
    pub fn take_waiting(&self) -> Option<Action> {
        self.inner.waiting.take().inspect(|_| self.notify())
    }

    /// Goes on with the result of `loading`, unless the caller has dropped what this returns by then.
    pub fn load<T>(&self, loading: impl Future<Output = T> + 'static, then: impl FnOnce(&App, T) + 'static) -> Load {
        let app = self.clone();
        Load::then(loading, move |result| then(&app, result))
    }
    /// Saves an SVG picture as a PNG file, which takes a moment. Then it says that this has failed, or calls `saved`.
    pub fn save_png(&self, name: String, svg: String, saved: impl FnOnce(&App) + 'static) {
        let app = self.clone();
        wasm_bindgen_futures::spawn_local(async move {
            if browser::save_png(&name, &svg).await { saved(&app) } else { app.remark(word::PNG_NOT_SAVED) }
        });
    }
    /// Loads what the address asks for and shows it, unless the reader has gone elsewhere by then.
    pub fn open_when_loaded<T>(
        &self,
        loading: impl Future<Output = Result<T, ErrorMessage>> + 'static,
        show: impl FnOnce(&App, T) -> Result<(), ErrorMessage> + 'static,
    ) {
        let load = self.load(loading, |app, loaded| {
            if let Err(reason) = loaded.and_then(|loaded| show(app, loaded)) {
                app.show_error(Place::Address, reason);
            }
        });
        self.address().borrow_mut().wait(load);
    }

    /// Shows an error at the place that caused it.
    pub fn show_error(&self, place: Place, error: impl Into<ErrorMessage>) {
        if place == Place::Address {
            self.inner.address.borrow_mut().stop_loading();
        }
        self.change_ui(|ui| {
            ui.trouble = Some((place, error.into()));
            // The inspector tells it, and the front page has none.
            ui.welcome &= place != Place::Intervention;
        });
    }
    /// Shows a short notice.
    pub fn remark(&self, word: Words) {
        let text = self.say(word).to_owned();
        self.change_ui(|ui| ui.remark(text, browser::now()));
    }
}
