//! Loads the site's files: those that come with Netsplit, and those that its owner has put beside the page (docs/teaching.md).

use super::{releases, site_cache};
use crate::app::browser;
use crate::locale::ErrorMessage;
use js_sys::{Function, Object, Promise, Reflect};
use netsplit_run::file::{FileError, LONGEST_FILE};
use netsplit_run::{Capabilities, Scenario, file};
use netsplit_teaching::address::{Address, SitePath};
use netsplit_text::{Localise, Words, told, words};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, Response};

const UNREACHABLE: Words = words("It cannot be loaded. Check your connection.", "无法加载。请检查网络连接。");
const OUTDATED: Words = words(
    "The site has been updated since this tab was opened. Reload the page.",
    "此标签页打开之后，网站已经更新。请刷新页面。",
);

/// The folders of Netsplit's own files that `#file/` and a teacher's course may name, as in `labs/echo.toml`.
const NAMED_FOLDERS: [&str; 7] =
    ["labs/", "lessons/", "netsplit-course/", "notes/", "programs/", "puzzles/", "solutions/"];

/// A file that comes with Netsplit, by its path. Its own release has it, so if the host does not, that is gone.
async fn built_in_file(path: &str) -> Result<Blob, ErrorMessage> {
    let request = browser::window().fetch_with_str(&releases::file(path));
    let response: Response = wait(Ok(request)).await.map_err(|_| UNREACHABLE)?;
    match response.status() {
        200 => {
            let file = wait(response.blob()).await.map_err(|_| UNREACHABLE)?;
            if is_page(&file).await { Err(OUTDATED.into()) } else { Ok(file) }
        }
        404 | 410 => Err(OUTDATED.into()),
        _ => Err(UNREACHABLE.into()),
    }
}

/// The text of such a file.
pub(crate) async fn built_in_text(path: &str) -> Result<String, ErrorMessage> {
    let text = wait::<JsValue>(Ok(built_in_file(path).await?.text())).await;
    Ok(text.ok().and_then(|text| text.as_string()).ok_or(UNREACHABLE)?)
}

/// Its bytes.
pub(crate) async fn built_in_bytes(path: &str) -> Result<Vec<u8>, ErrorMessage> {
    let bytes = wait::<JsValue>(Ok(built_in_file(path).await?.array_buffer())).await.map_err(|_| UNREACHABLE)?;
    Ok(js_sys::Uint8Array::new(&bytes).to_vec())
}

/// Loads the built-in file of an address, and reads it.
pub(crate) async fn built_in<T>(
    address: &Address,
    read: impl FnOnce(String) -> Result<T, FileError>,
) -> Result<T, ErrorMessage> {
    read(built_in_text(&address.built_in_file().ok_or(OUTDATED)?).await?).map_err(outdated)
}

/// The error for a built-in file that cannot be read. Tests read them all, so it is of another release.
pub(crate) fn outdated(error: impl Localise) -> ErrorMessage {
    let (advice, error) = (OUTDATED.localise(), error.localise());
    told!([advice, error], "{advice} ({error})", "{advice}（{error}）").into()
}

/// The bytes of the owner's file with this path, or else of Netsplit's.
pub(crate) async fn bytes(path: &SitePath) -> Result<Blob, ErrorMessage> {
    match owners_file(path).await {
        Err(error) if NAMED_FOLDERS.iter().any(|folder| path.as_str().starts_with(folder)) => {
            built_in_file(&path.encoded()).await.map_err(|_| error)
        }
        found => found,
    }
}

/// A file of the site's owner, as the host has it now. If that cannot be reached, as it was loaded last.
async fn owners_file(path: &SitePath) -> Result<Blob, ErrorMessage> {
    let unreachable =
        || path.error(told!("the file cannot be loaded. Check your connection.", "无法加载此文件。请检查网络连接。"));
    let missing = || path.error(told!("there is no such file beside the page.", "页面旁没有这个文件。"));
    let address = releases::site() + &path.encoded();
    let copy = site_cache::recall(&address).await;
    let request = ask(&address).map_err(|_| unreachable())?;
    let response: Response = match copy {
        Some(copy) => site_cache::timely(&request).await.unwrap_or(copy),
        None => wait(Ok(request)).await.map_err(|_| unreachable())?,
    };
    match response.status() {
        200 => {}
        // That is all that a page learns of a redirect that it does not follow.
        0 => {
            let redirect = told!(
                "the host answers with a redirect, and the page follows none. Check the path, and whether you must log in.",
                "主机返回了重定向，而本页不跟随重定向。请检查路径，以及是否需要登录。"
            );
            return Err(path.error(redirect).into());
        }
        404 | 410 => {
            site_cache::update(&address, None).await;
            return Err(missing().into());
        }
        status => {
            return Err(path
                .error(told!("the host answers with status {status}.", "主机返回了状态码 {status}。"))
                .into());
        }
    }
    let blob: Blob = wait(response.blob()).await.map_err(|_| unreachable())?;
    let file = (!is_page(&blob).await).then_some(blob);
    site_cache::update(&address, file.as_ref()).await;
    Ok(file.ok_or_else(missing)?)
}

/// Whether a file is a page of HTML. Some hosts answer with their first one where a file is missing.
async fn is_page(file: &Blob) -> bool {
    let beginning = wait::<JsValue>(file.slice_with_i32_and_i32(0, 200).map(|it| it.text())).await;
    beginning.ok().and_then(|text| text.as_string()).is_some_and(|text| text.trim_start().starts_with('<'))
}

/// Asks the host, even if the browser has a copy. A redirect is not followed: it could lead to another host.
fn ask(address: &str) -> Result<Promise, JsValue> {
    let (window, options) = (browser::window(), Object::new());
    Reflect::set(&options, &"cache".into(), &"no-cache".into())?;
    Reflect::set(&options, &"redirect".into(), &"manual".into())?;
    let fetch: Function = Reflect::get(&window, &"fetch".into())?.dyn_into()?;
    fetch.call2(&window, &address.into(), &options)?.dyn_into()
}

async fn wait<T: JsCast>(promise: Result<Promise, JsValue>) -> Result<T, JsValue> {
    JsFuture::from(promise?).await?.dyn_into()
}

/// The text of a file, however it was saved.
pub(crate) async fn text(path: &SitePath) -> Result<String, ErrorMessage> {
    let blob = bytes(path).await?;
    // In UTF-16, the longest text has twice the bytes.
    if blob.size() > 2.0 * LONGEST_FILE as f64 {
        return Err(path
            .error(told!("a file has at most {LONGEST_FILE} bytes.", "文件最多 {LONGEST_FILE} 字节。"))
            .into());
    }
    let bytes = wait::<JsValue>(Ok(blob.array_buffer())).await.unwrap_or_default();
    Ok(super::text(&js_sys::Uint8Array::new(&bytes).to_vec()).replace("\r\n", "\n"))
}

/// The scenario of a file with this text. It has the file's path as its name, so that its links lead back to the file.
pub(crate) async fn scenario(path: &SitePath, written: &str) -> Result<Scenario, ErrorMessage> {
    let (mut whole, mut script_in) = (written.to_owned(), path.clone());
    if path.is_script() {
        whole = format!("[protocol]\nscript = {}\n", file::quoted(written));
    } else if let Some((place, name)) = file::script_file(written) {
        script_in = path.beside(&name)?;
        whole.replace_range(place, &file::quoted(&text(&script_in).await?));
    }
    let placed = |error: FileError| if error.is_in_script() { script_in.error(error) } else { path.error(error) };
    // That of a program cannot be opened before somebody has chosen its file.
    let of_program = file::parse(&whole).ok().filter(|scenario| Capabilities::of(scenario).needs_runtime);
    let mut scenario =
        of_program.map_or_else(|| file::open(&whole).map(|it| it.scenario().clone()), Ok).map_err(placed)?;
    scenario.name = path.scenario_name().unwrap_or_default();
    if scenario.prose.title.is_empty() {
        scenario.prose.title = path.file_name().to_owned();
    }
    Ok(scenario)
}
