//! The page's handle to one web worker (`www/worker.js`), which runs one task at a time.

use crate::app::browser;
use crate::worker::{News, Order, Task, WorkerError};
use js_sys::{Object, Reflect, Uint8Array};
use netsplit_program::{Digest, javascript, program_bytes};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Url, Worker, WorkerOptions, WorkerType};

/// A message from the worker.
#[allow(clippy::large_enum_variant, reason = "most messages are news, so a box would save nothing")]
pub(crate) enum WorkerMessage {
    /// A part of the answer.
    News(News),
    /// The task is done.
    Done,
    /// It cannot be done.
    Failed(WorkerError),
}

/// A web worker and its unread messages.
pub(crate) struct WorkerClient {
    worker: Worker,
    inbox: Rc<RefCell<Vec<(u32, WorkerMessage)>>>,
    /// The task under way, by number.
    busy: Option<u32>,
    tasks: u32,
    /// The program that it was given last.
    program: Option<Digest>,
    _heard: Closure<dyn FnMut(MessageEvent)>,
    _broken: Closure<dyn FnMut(web_sys::Event)>,
}

impl WorkerClient {
    /// Starts a worker; `None` if this browser has no workers, or the page was not loaded as it should be.
    pub fn spawn() -> Option<WorkerClient> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(&address()?, &options).ok()?;
        let inbox: Rc<RefCell<Vec<(u32, WorkerMessage)>>> = Rc::default();
        let hear = inbox.clone();
        let heard = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            hear.borrow_mut().extend(read(&event.data()));
        });
        worker.set_onmessage(Some(heard.as_ref().unchecked_ref()));
        let hear = inbox.clone();
        let broken = Closure::<dyn FnMut(web_sys::Event)>::new(move |event: web_sys::Event| {
            // An exception has a message. A script that does not load has none.
            let error = match Reflect::has(&event, &"message".into()) {
                Ok(true) => WorkerError::Exception("the worker broke down".to_owned()),
                _ => WorkerError::NotLoaded,
            };
            hear.borrow_mut().push((u32::MAX, WorkerMessage::Failed(error)));
        });
        worker.set_onerror(Some(broken.as_ref().unchecked_ref()));
        Some(WorkerClient { worker, inbox, busy: None, tasks: 0, program: None, _heard: heard, _broken: broken })
    }

    /// Whether a task is running.
    pub fn is_busy(&self) -> bool {
        self.busy.is_some()
    }

    /// Gives it a task.
    pub fn give(&mut self, task: &Task) {
        self.tasks += 1;
        self.inbox.borrow_mut().clear();
        self.post("task", task, task.program());
    }

    /// Has it execute a program, in place of the order before. What it has said about that one stays to be read.
    pub fn order(&mut self, order: &Order) {
        self.post("order", order, Some(order.program));
    }

    fn post(&mut self, kind: &str, what: &impl serde::Serialize, program: Option<Digest>) {
        let message = Object::new();
        let set = |name: &str, value: JsValue| Reflect::set(&message, &name.into(), &value).is_ok();
        set("number", self.tasks.into());
        set(kind, serde_json::to_string(what).unwrap_or_default().into());
        if let Some(wasm) = program.filter(|_| program != self.program).and_then(program_bytes) {
            set("wasm", Uint8Array::from(&*wasm).into());
            // A worker that gets a second program has had one in JavaScript before.
            if javascript::is_bundle(&wasm) && self.program.is_none() {
                set("needs", javascript::RUNTIME.into());
            }
            self.program = program;
        }
        self.busy = self.worker.post_message(&message).is_ok().then_some(self.tasks);
    }

    /// Takes the unread messages about the current task.
    pub fn listen(&mut self) -> Vec<WorkerMessage> {
        let inbox = self.inbox.take();
        let own = inbox.into_iter().filter(|(number, _)| Some(*number) == self.busy || *number == u32::MAX);
        let own: Vec<WorkerMessage> = own.map(|(_, inbox)| inbox).collect();
        if own.iter().any(|inbox| !matches!(inbox, WorkerMessage::News(_))) {
            self.busy = None;
        }
        own
    }
}

/// Terminates the worker.
impl Drop for WorkerClient {
    fn drop(&mut self) {
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// The URL of `worker.js`, with the URLs of the program and the scenarios in its query.
fn address() -> Option<String> {
    let loader = browser::loader()?;
    let base = browser::document().base_uri().ok().flatten()?;
    let at = |name: &str| Some(Url::new_with_base(&loader.get_attribute(name)?, &base).ok()?.href());
    let address = Url::new(&browser::releases::file("worker.js")).ok()?;
    address.search_params().set("js", &at("data-js")?);
    address.search_params().set("wasm", &at("data-wasm")?);
    address.search_params().set("scenarios", &at("data-scenarios")?);
    if let Some(parts) = at("data-parts") {
        address.search_params().set("parts", &parts);
    }
    if browser::background::is_used() {
        address.search_params().set("background", "");
    }
    Some(address.href())
}

/// Reads a message of the worker.
fn read(message: &JsValue) -> Option<(u32, WorkerMessage)> {
    let get = |name: &str| Reflect::get(message, &name.into()).ok();
    let number = get("number")?.as_f64()? as u32;
    let text = |name: &str| get(name).and_then(|value| value.as_string());
    let message = if let Some(part) = text("part") {
        match serde_json::from_str(&part) {
            Ok(news) => WorkerMessage::News(news),
            Err(error) => WorkerMessage::Failed(WorkerError::Exception(error.to_string())),
        }
    } else if let Some(error) = text("refused") {
        WorkerMessage::Failed(serde_json::from_str(&error).unwrap_or(WorkerError::Exception(error)))
    } else if get("missing").is_some_and(|missing| missing.is_truthy()) {
        WorkerMessage::Failed(WorkerError::NotLoaded)
    } else if let Some(reason) = text("failed") {
        WorkerMessage::Failed(WorkerError::Exception(reason))
    } else {
        WorkerMessage::Done
    };
    Some((number, message))
}
