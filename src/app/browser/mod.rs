//! The browser's services, which know nothing of the page's state. This file wraps the window, the clipboard, and
//! event listeners that can all be disabled at once.

pub(crate) mod background;
pub(crate) mod double_tap;
pub(crate) mod file_errors;
pub(crate) mod load;
pub(crate) mod panic_report;
pub(crate) mod parts;
pub(crate) mod program_store;
pub(crate) mod releases;
pub(crate) mod site_cache;
pub(crate) mod site_files;
mod storage;
pub(crate) mod worker_client;
pub(crate) mod worker_pool;

use js_sys::{Function, Reflect};
use std::cell::{Cell, RefCell};
pub(crate) use storage::{
    RunStorage, forget, has_unstored, keep_unstored_in_tab, keys, recall, recall_unstored_from_tab, remember, store,
    take_unstored,
};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, Document, Element, Event, EventTarget, HtmlAnchorElement,
    HtmlCanvasElement, HtmlElement, HtmlImageElement, KeyboardEvent, Url, Window,
};

thread_local! {
    /// Listeners beyond the page's own elements, so that a program that has failed is not called again.
    static LISTENERS: RefCell<Vec<(EventTarget, &'static str, Function, bool)>> = const { RefCell::new(Vec::new()) };
    /// The frame that has been asked for.
    static FRAME: Cell<i32> = const { Cell::new(0) };
}

/// Whether there is one: the program also runs in web workers.
pub fn has_window() -> bool {
    web_sys::window().is_some()
}

/// The window; a page always has one.
pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// The document; a window that shows a page always has one.
pub fn document() -> Document {
    window().document().expect("the window shows a document")
}

/// How wide the window is, in pixels.
pub fn width() -> f64 {
    window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or(0.0)
}

/// Milliseconds since the page was opened.
pub fn now() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

/// How many processors there are, as far as the browser says.
pub fn cores() -> u64 {
    window().navigator().hardware_concurrency() as u64
}

/// The files that were chosen or dropped.
pub fn files(list: Option<web_sys::FileList>) -> Vec<web_sys::File> {
    list.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.get(index))).collect()
}

/// The element with an id.
pub fn element(id: &str) -> Option<HtmlElement> {
    document().get_element_by_id(id)?.dyn_into().ok()
}

/// Whether the page is in a frame of another page.
pub fn is_framed() -> bool {
    window().top().ok().flatten().is_some_and(|top| top != window())
}

/// Has what is typed go to an element; false if it is not in the page. A frame never takes the focus from the page around
/// it, and never scrolls that page.
pub fn focus(id: &str) -> bool {
    let Some(element) = element(id) else { return false };
    if !is_framed() {
        return element.focus().is_ok();
    }
    let options = js_sys::Object::new();
    let _ = Reflect::set(&options, &"preventScroll".into(), &true.into());
    let focus = Reflect::get(&element, &"focus".into()).and_then(JsCast::dyn_into::<Function>);
    document().has_focus() == Ok(true) && focus.is_ok_and(|focus| focus.call1(&element, &options).is_ok())
}

/// Scrolls until an element is in sight.
pub fn reveal(id: &str) {
    if let Some(element) = element(id) {
        element.scroll_into_view();
    }
}

/// Whether something of an element lies between the edges of the window.
pub fn is_in_sight(element: &HtmlCanvasElement) -> bool {
    let place = element.get_bounding_client_rect();
    let height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(0.0);
    place.height() > 0.0 && place.bottom() > 0.0 && place.top() < height
}

/// Marks some characters of the text in a field, which has what is typed go there.
pub fn mark(id: &str, text: &str, at: usize, length: usize) {
    let field = element(id).and_then(|element| element.dyn_into::<web_sys::HtmlInputElement>().ok());
    let Some(field) = field else { return };
    drop(field.focus());
    // Browsers count in units of UTF-16.
    let units = |characters: usize| text.chars().take(characters).map(|c| c.len_utf16() as u32).sum();
    drop(field.set_selection_range(units(at), units(at + length)));
}

/// Whether what is typed goes to the element with an id.
pub(crate) fn has_focus(id: &str) -> bool {
    document().active_element().is_some_and(|element| element.id() == id)
}

/// Whether a media query holds: `(max-width: 860px)`.
pub fn matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Whether the window is so narrow that tabs hold the panels.
pub(crate) fn is_small() -> bool {
    matches("(max-width: 860px)")
}

/// Whether the top bar has room for a whole sentence beside its buttons.
pub(crate) fn is_wide() -> bool {
    matches("(min-width: 1280px)")
}

/// Whether the person asked for less motion: then nothing plays by itself.
pub fn wants_calm() -> bool {
    matches("(prefers-reduced-motion: reduce)")
}

/// Listens to an event of the window or the document for as long as the page lives.
pub fn listen<E: JsCast>(target: &EventTarget, event: &'static str, mut heard: impl FnMut(E) + 'static) {
    add_listener(target, event, false, Closure::new(move |event: Event| heard(event.unchecked_into())));
}

/// Keeps the keys that an input method takes from all our handlers, such as the Enter that confirms Chinese input.
pub(crate) fn ignore_keys_of_input_methods() {
    // Safari ends the composition before it sends that key, so only this code tells (MDN, "keydown event").
    const PROCESSED_BY_INPUT_METHOD: u32 = 229;
    let heard = Closure::new(|event: Event| {
        let key: &KeyboardEvent = event.unchecked_ref();
        if key.is_composing() || key.key_code() == PROCESSED_BY_INPUT_METHOD {
            event.stop_immediate_propagation();
        }
    });
    add_listener(&window(), "keydown", true, heard);
}

/// A listener that `captures` hears an event before its target does.
fn add_listener(target: &EventTarget, event: &'static str, captures: bool, heard: Closure<dyn FnMut(Event)>) {
    let function: Function = heard.into_js_value().unchecked_into();
    if target.add_event_listener_with_callback_and_bool(event, &function, captures).is_ok() {
        LISTENERS.with_borrow_mut(|all| all.push((target.clone(), event, function, captures)));
    }
}

/// Calls `frame` with the time of every frame the browser draws.
pub fn on_every_frame(mut frame: impl FnMut(f64) + 'static) {
    use std::rc::Rc;
    let again: Rc<RefCell<Option<Function>>> = Rc::default();
    let next = again.clone();
    let closure = Closure::<dyn FnMut(f64)>::new(move |time: f64| {
        request(next.borrow().as_ref());
        frame(time);
    });
    *again.borrow_mut() = Some(closure.into_js_value().unchecked_into());
    request(again.borrow().as_ref());
}

fn request(function: Option<&Function>) {
    if let Some(id) = function.and_then(|function| window().request_animation_frame(function).ok()) {
        FRAME.set(id);
    }
}

/// Silences all listeners and the frames.
pub fn fall_silent() {
    let _ = window().cancel_animation_frame(FRAME.get());
    LISTENERS.with(|all| {
        for (target, event, function, captures) in
            all.try_borrow_mut().map(|mut all| std::mem::take(&mut *all)).unwrap_or_default()
        {
            let _ = target.remove_event_listener_with_callback_and_bool(event, &function, captures);
        }
    });
}

/// Whether this visit began with a reload.
pub(crate) fn was_reloaded() -> bool {
    let entry = window().performance().map(|it| it.get_entries_by_type("navigation").get(0));
    entry.and_then(|entry| Reflect::get(&entry, &"type".into()).ok()).is_some_and(|kind| kind == "reload")
}

/// Asks the browser not to clear the storage by itself. True if it agrees.
pub(crate) async fn persist() -> bool {
    // Pages without a secure context have no manager, whatever the types say.
    let manager = window().navigator().storage();
    let Some(answer) = manager.is_object().then(|| manager.persist().ok()).flatten() else { return false };
    wasm_bindgen_futures::JsFuture::from(answer).await.is_ok_and(|it| it.is_truthy())
}

/// Whether the browser passes that request on to the person. Only Firefox does (MDN, "Storage quotas and eviction criteria"), and
/// nothing but its name tells.
pub(crate) fn prompts_to_persist() -> bool {
    window().navigator().user_agent().is_ok_and(|name| name.contains("Firefox/"))
}

/// Makes the browser ask whether to leave the page, in answer to `beforeunload`.
pub fn ask_before_leaving(event: &Event) {
    event.prevent_default();
    let _ = Reflect::set(event, &"returnValue".into(), &true.into()); // for Chrome before 119
}

/// Puts a text into the clipboard, and says whether that worked.
pub fn copy(text: &str, done: impl FnOnce(bool) + 'static) {
    let navigator = window().navigator();
    // Pages without a secure context have no clipboard, whatever the types say.
    let there = Reflect::get(&navigator, &JsValue::from_str("clipboard")).is_ok_and(|it| it.is_object());
    if !there {
        return done(false);
    }
    let promise = navigator.clipboard().write_text(text);
    wasm_bindgen_futures::spawn_local(async move {
        done(wasm_bindgen_futures::JsFuture::from(promise).await.is_ok());
    });
}

/// Lets the browser save a text as a file.
pub fn save(name: &str, kind: &str, text: &str) {
    save_bytes(name, kind, text.as_bytes());
}

/// A saved file's address lasts so many milliseconds. Safari reads it after the click, and may ask the person first.
const SAVING_TIME: i32 = 60_000;

/// Lets the browser save a file.
pub fn save_bytes(name: &str, kind: &str, bytes: &[u8]) {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let address = Blob::new_with_u8_array_sequence_and_options(&parts, &options)
        .and_then(|blob| Url::create_object_url_with_blob(&blob));
    if let Ok(address) = address {
        save_from(name, &address);
        let revoke = Closure::once_into_js(move || drop(Url::revoke_object_url(&address)));
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(revoke.unchecked_ref(), SAVING_TIME);
    }
}

/// The element that says where the program's files are (Trunk.toml).
pub(crate) fn loader() -> Option<Element> {
    document().query_selector("script[data-wasm]").ok().flatten()
}

/// A module of JavaScript that comes with Netsplit; nothing if it is not there or cannot be reached.
pub(crate) async fn import_module(path: &str) -> Option<JsValue> {
    #[wasm_bindgen::prelude::wasm_bindgen]
    extern "C" {
        fn import(address: &str) -> js_sys::Promise;
    }
    wasm_bindgen_futures::JsFuture::from(import(&releases::file(path))).await.ok()
}

/// The text of a file, however it was saved; nothing if it cannot be read.
pub(crate) async fn text_of(file: &web_sys::File) -> Option<String> {
    bytes_of(file).await.map(|bytes| text(&bytes))
}

/// The text of a file: UTF-8, or what its byte-order mark says. Other bytes become U+FFFD.
pub(crate) fn text(bytes: &[u8]) -> String {
    decoded(bytes, false).unwrap_or_default()
}

/// The same, or nothing if some bytes are no text.
pub(crate) fn exact_text(bytes: &[u8]) -> Option<String> {
    decoded(bytes, true)
}

fn decoded(bytes: &[u8], is_exact: bool) -> Option<String> {
    // A decoder removes the mark of its own encoding, but does not choose the encoding by it.
    let encoding = match bytes {
        [0xff, 0xfe, ..] => "utf-16le",
        [0xfe, 0xff, ..] => "utf-16be",
        _ => "utf-8",
    };
    let options = web_sys::TextDecoderOptions::new();
    options.set_fatal(is_exact);
    web_sys::TextDecoder::new_with_label_and_options(encoding, &options).ok()?.decode_with_u8_array(bytes).ok()
}

/// The bytes of a file; nothing if it cannot be read.
pub(crate) async fn bytes_of(file: &web_sys::File) -> Option<Vec<u8>> {
    let bytes = wasm_bindgen_futures::JsFuture::from(file.array_buffer()).await.ok()?;
    Some(js_sys::Uint8Array::new(&bytes).to_vec())
}

/// Waits until what has just been changed can be seen.
pub async fn after_painting() {
    for _ in 0..2 {
        let next = js_sys::Promise::new(&mut |done, _| drop(window().request_animation_frame(&done)));
        let _ = wasm_bindgen_futures::JsFuture::from(next).await;
    }
}

/// Lets the browser handle input and paint. Unlike [`after_painting`], it ends in a hidden tab, too.
pub(crate) async fn pause() {
    let next = js_sys::Promise::new(&mut |done, _| drop(window().set_timeout_with_callback(&done)));
    let _ = wasm_bindgen_futures::JsFuture::from(next).await;
}

fn save_from(name: &str, address: &str) {
    let Some(link) = document().create_element("a").ok().and_then(|it| it.dyn_into::<HtmlAnchorElement>().ok()) else {
        return;
    };
    link.set_href(address);
    link.set_download(name);
    link.click();
}

/// A canvas that is longer than this on a side shows nothing at all.
const LONGEST_SIDE: f64 = 16_000.0;
/// Phones refuse a canvas of more pixels.
pub const MOST_PIXELS: f64 = 16e6;

/// Lets the browser save an SVG picture as a PNG file, at twice its size for fine screens if a picture can be so large.
/// False if it cannot paint the picture.
pub async fn save_png(name: &str, svg: &str) -> bool {
    let Ok(picture) = HtmlImageElement::new() else { return false };
    picture.set_src(&format!("data:image/svg+xml;charset=utf-8,{}", String::from(js_sys::encode_uri_component(svg))));
    if wasm_bindgen_futures::JsFuture::from(picture.decode()).await.is_err() {
        return false;
    }
    let (width, height) = (f64::from(picture.natural_width()), f64::from(picture.natural_height()));
    let scale = (LONGEST_SIDE / width.max(height)).min((MOST_PIXELS / (width * height)).sqrt()).min(2.0);
    canvas_with(&picture, scale * width, scale * height).is_some_and(|canvas| save_as_png(name, &canvas))
}

fn canvas_with(picture: &HtmlImageElement, width: f64, height: f64) -> Option<HtmlCanvasElement> {
    let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.dyn_into().ok()?;
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    context.draw_image_with_html_image_element_and_dw_and_dh(picture, 0.0, 0.0, width, height).ok()?;
    Some(canvas)
}

/// Lets the browser save a canvas as it is. False if it refuses.
pub fn save_as_png(name: &str, canvas: &HtmlCanvasElement) -> bool {
    // A canvas that was too large for the browser has an empty address.
    let Some(address) = canvas.to_data_url().ok().filter(|it| it.starts_with("data:image/png")) else { return false };
    save_from(name, &address);
    true
}

/// Sets a custom property of the page's style; through the object model, which the Content-Security-Policy allows.
pub fn set_property(name: &str, value: &str) {
    if let Some(root) = document().document_element().and_then(|root| root.dyn_into::<HtmlElement>().ok()) {
        let _ = root.style().set_property(name, value);
    }
}

/// Sets or removes an attribute of the root element.
pub fn set_root_attribute(name: &str, value: Option<&str>) {
    let Some(root) = document().document_element() else { return };
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

/// The text of a `paste` event.
pub(crate) fn pasted(event: &Event) -> Option<String> {
    let data: web_sys::DataTransfer = Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into().ok()?;
    data.get_data("text/plain").ok()
}

/// Whether a key pressed there is typed into a field and not meant for the page.
pub fn is_field(target: Option<EventTarget>) -> bool {
    let Some(element) = target.and_then(|target| target.dyn_into::<Element>().ok()) else { return false };
    // An event from within an editor's shadow root has the host as its target.
    element.matches("input:not([type=range], [type=checkbox]), textarea, select, .code-field") == Ok(true)
}
