//! What all panels share: the run, how the page is set up, and the bell that makes panels look again.

use super::address::Address;
use super::browser;
use super::earlier::Earlier;
use super::gauge::Gauge;
use super::lab::Lab;
use super::stage::Stage;
use super::state::State;
use super::ui::{Place, Ui};
use crate::locale::{ErrorMessage, Language, Word};
use std::cell::{Cell, Ref, RefCell, RefMut};
use std::rc::Rc;
use yew::Callback;

struct Inner {
    state: RefCell<State>,
    stage: RefCell<Stage>,
    gauge: RefCell<Gauge>,
    address: RefCell<Address>,
    /// The runs that changes have replaced, the latest last.
    earlier: RefCell<Vec<Earlier>>,
    revision: Cell<u32>,
    rung: Cell<f64>,
    bell: RefCell<Option<Callback<u32>>>,
}

/// A handle to all of it. Two handles are equal if nothing has changed between them.
#[derive(Clone)]
pub(crate) struct Desk {
    inner: Rc<Inner>,
    revision: u32,
}

impl PartialEq for Desk {
    fn eq(&self, other: &Desk) -> bool {
        self.revision == other.revision && Rc::ptr_eq(&self.inner, &other.inner)
    }
}

impl Desk {
    /// A desk with a run on it.
    pub fn new(lab: Lab, ui: Ui) -> Desk {
        let inner = Inner {
            state: RefCell::new(State::new(lab, ui)),
            stage: RefCell::new(Stage::default()),
            gauge: RefCell::default(),
            address: RefCell::new(Address::default()),
            earlier: RefCell::default(),
            revision: Cell::new(0),
            rung: Cell::new(0.0),
            bell: RefCell::new(None),
        };
        Desk { inner: Rc::new(inner), revision: 0 }
    }

    /// A handle that tells whether anything has changed up to a revision.
    pub fn at(&self, revision: u32) -> Desk {
        Desk { inner: self.inner.clone(), revision }
    }
    /// Who is told when panels should look again.
    pub fn on_change(&self, bell: Callback<u32>) {
        *self.inner.bell.borrow_mut() = Some(bell.clone());
        bell.emit(self.inner.revision.get()); // What changed before anybody listened is news too.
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
    pub fn say(&self, word: Word) -> &'static str {
        self.language().say(word)
    }
    /// The drawings.
    pub fn stage(&self) -> &RefCell<Stage> {
        &self.inner.stage
    }

    /// The address.
    pub fn address(&self) -> &RefCell<Address> {
        &self.inner.address
    }

    /// The measures.
    pub fn gauge(&self) -> &RefCell<Gauge> {
        &self.inner.gauge
    }

    /// The runs that changes have replaced.
    pub fn earlier(&self) -> &RefCell<Vec<Earlier>> {
        &self.inner.earlier
    }

    /// Changes something, and lets everybody see it.
    pub fn change<R>(&self, change: impl FnOnce(&mut State) -> R) -> R {
        let result = {
            let mut state = self.inner.state.borrow_mut();
            let result = change(&mut state);
            state.tend();
            result
        };
        self.inner.stage.borrow_mut().stale();
        self.inner.address.borrow_mut().stale();
        self.ring();
        result
    }
    /// Changes nothing but what lies over the page.
    pub fn dress(&self, change: impl FnOnce(&mut Ui)) {
        change(&mut self.inner.state.borrow_mut().ui);
        self.inner.stage.borrow_mut().stale();
        self.ring();
    }

    /// How long ago panels looked, in milliseconds.
    pub fn rest(&self) -> f64 {
        browser::now() - self.inner.rung.get()
    }
    /// Has the panels look again.
    pub fn ring(&self) {
        self.inner.rung.set(browser::now());
        self.inner.revision.set(self.inner.revision.get().wrapping_add(1));
        let bell = self.inner.bell.borrow().clone();
        if let Some(bell) = bell {
            bell.emit(self.inner.revision.get());
        }
    }

    /// Says what is wrong, where it went wrong.
    pub fn complain(&self, place: Place, complaint: impl Into<ErrorMessage>) {
        self.dress(|ui| ui.trouble = Some((place, complaint.into())));
    }
    /// Says something in passing.
    pub fn remark(&self, word: Word) {
        let text = self.say(word).to_owned();
        self.dress(|ui| ui.remark(text, browser::now()));
    }
}
