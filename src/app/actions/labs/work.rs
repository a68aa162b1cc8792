//! Saves, loads and deletes somebody's work, and asks the browser to keep it.

use crate::app::actions::editor::code;
use crate::app::actions::lessons::{course, own_notes};
use crate::app::browser;
use crate::app::browser::file_errors::{too_large, unreadable};
use crate::app::handle::App;
use crate::app::state::labs::sites::{self, Part, Site};
use crate::app::state::labs::work::{self, Amounts, Deletion, Loaded, Work, begins_work};
use crate::app::state::shell::ui::Place;
use crate::locale::ErrorMessage;
use netsplit_parts::later;
use netsplit_text::{Bilingual, Localise, Words, told, words};
use web_sys::File;

/// Far more than a browser stores, in bytes.
const LARGEST: f64 = 64_000_000.0;
/// The key of the browser's last answer to the request for persistent storage.
const PERSISTENCE: &str = "persistence";
const REFUSED: &str = "refused";
/// The key that is there once the person was told of a refusal.
const WAS_TOLD: &str = "refusal-told";

const MAY_BE_DELETED: Words = words(
    "This browser may delete your work one day. Under Course or Labs you can save it as a file.",
    "此浏览器可能会删除你的作业。可在“课程”或“实验”中把它保存为文件。",
);
const VERSIONS: Words = words(
    " Each lab shows its newest text; the others are under Versions.",
    "每个实验都显示最新的文本，其余的在“版本”里。",
);
const OTHER_SITES: Words = words(
    " The work for other sites stays theirs: see “Stored in this browser”.",
    "属于其他网站的作业仍归它们所有：见“此浏览器中存储的内容”。",
);
const NO_WORK: Words = words(
    "This is no file from “Save all my work”, or it is damaged, or from a later release. Nothing has changed.",
    "这不是“保存我的全部作业”生成的文件，或者它已损坏，或来自更新的版本。没有任何改动。",
);
const NO_ROOM: Words = words(
    "The browser's storage is full or switched off, so your work is loaded only until you leave the page. Keep the file.",
    "浏览器的存储已满或已关闭，载入的作业只保留到你离开页面为止。请保留这个文件。",
);

/// Asks the browser to keep its storage, once in each visit of somebody who has work. Tells of a refusal, once for good.
#[derive(Default)]
pub(crate) struct Persistence {
    /// Whether the work of earlier visits was looked at.
    has_begun: bool,
    has_asked: bool,
}

impl Persistence {
    /// Is called in each frame.
    pub fn frame(&mut self, app: &App) {
        let is_first = !std::mem::replace(&mut self.has_begun, true);
        let has_news = sites::has_news();
        // A changed rule is a line or two, and not worth that question.
        if !(is_first || has_news) || app.state().ui.embedded || app.state().editor.rule_change.is_some() {
            return;
        }
        if self.has_asked && (!is_refused() || browser::recall(WAS_TOLD).is_some()) {
            return;
        }
        let Amounts { code, levels, finished, answers, has_place } = Amounts::on(&Site::here());
        let has_much = code > 0 || levels > 0 || finished > 0;
        // A newcomer's first steps are not interrupted by a prompt or a warning.
        let has_little = (answers > 0 || has_place) && !browser::prompts_to_persist();
        if has_much || has_little {
            self.has_asked = true;
            ask_to_keep(app, has_much && has_news);
        }
    }
}

/// Asks for persistent storage, and `tells` of a refusal. Firefox asks the person, whose refusal is final. Other browsers decide
/// anew each time, by how the site is used.
pub(crate) fn ask_to_keep(app: &App, tells: bool) {
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        let is_final = is_refused() && browser::prompts_to_persist();
        let is_granted = !is_final && browser::persist().await;
        browser::remember(PERSISTENCE, if is_granted { "granted" } else { REFUSED });
        if !is_granted && tells && browser::recall(WAS_TOLD).is_none() {
            browser::remember(WAS_TOLD, "yes");
            app.remark(MAY_BE_DELETED);
        }
    });
}

/// Whether the browser has refused that.
pub(crate) fn is_refused() -> bool {
    browser::recall(PERSISTENCE).as_deref() == Some(REFUSED)
}

/// The page is hidden, and may be closed without a question, as on an iPhone. What only memory has goes where it outlasts a reload.
pub(crate) fn put_away(app: &App) {
    work::store_again();
    browser::keep_unstored_in_tab();
    // Until the tools are there, a stored form has not been opened again, and must stay.
    later!(|app: &App| { own_notes::keep_form(app) });
}

/// Takes back the work that the browser had refused to store before a reload.
pub(crate) fn recover() {
    browser::recall_unstored_from_tab();
    work::store_again();
}

/// Saves it as a file, with what the browser has refused to store.
pub(crate) fn save() {
    let text = serde_json::to_string(&Work::of(&Site::here())).unwrap_or_default();
    browser::save("netsplit-work.json", "application/json", &text);
}

/// Loads a file that somebody has dropped or chosen, if it holds saved work. Any other goes to `open`.
pub(crate) fn load_or(app: &App, file: File, open: impl FnOnce(&App, File) + 'static) {
    if !file.name().to_lowercase().ends_with(".json") || file.size() > LARGEST {
        return open(app, file);
    }
    let app = app.clone();
    wasm_bindgen_futures::spawn_local(async move {
        if !browser::text_of(&file).await.is_some_and(|text| begins_work(&text)) {
            return open(&app, file);
        }
        match load(&app, file).await {
            Ok(said) => app.change_ui(|ui| ui.remark(ui.language.pick(said), browser::now())),
            Err(reason) => app.show_error(Place::Link, reason),
        }
    });
}

/// Adds a file's work to what the browser has, and says what that was.
pub(crate) async fn load(app: &App, file: File) -> Result<Bilingual, ErrorMessage> {
    if file.size() > LARGEST {
        return Err(too_large(&file, LARGEST));
    }
    let text = browser::text_of(&file).await.ok_or_else(|| unreadable(&file))?;
    let loaded = Work::read(&text).ok_or(NO_WORK)?.add_to(&Site::here());
    show_added(app, &loaded)
}

/// Copies the work of another site of the host to this one, as when a course has moved.
pub(crate) fn use_here(app: &App, part: &Part) -> Result<Bilingual, ErrorMessage> {
    let site = Site::here();
    let entries = match part {
        Part::Site(path) => site.beside(path).own_work(),
        Part::Shared | Part::Earlier => part.entries(),
    };
    show_added(app, &Loaded { amounts: Amounts::of(&entries), has_others: false, is_stored: site.add(&entries) })
}

fn show_added(app: &App, loaded: &Loaded) -> Result<Bilingual, ErrorMessage> {
    if let Some(text) = read_again(app) {
        code::put_text(app, text);
    }
    if !loaded.is_stored {
        return Err(NO_ROOM.into());
    }
    ask_to_keep(app, false);
    let mut said = match describe(loaded.amounts) {
        Some(work) => told!([work], "Your work is loaded: {work}.", "你的作业已载入：{work}。"),
        None => told!("The file has no work for this site.", "此文件中没有属于本站的作业。"),
    };
    for (applies, more) in [(loaded.amounts.code > 0, VERSIONS), (loaded.has_others, OTHER_SITES)] {
        if applies {
            let more = more.localise();
            said = told!([said, more], "{said}{more}", "{said}{more}");
        }
    }
    Ok(said)
}

/// Deletes work for good. The text in the editor stays there.
pub(crate) fn delete(app: &App, deletion: &Deletion) {
    deletion.carry_out(&Site::here());
    read_again(app);
}

/// Shows the stored work, which has changed. Returns the latest text of the open script, if that is new.
fn read_again(app: &App) -> Option<String> {
    course::read_progress_again(app);
    app.change(|state| {
        state.exercise_runner.read_progress_again();
        state.editor.read_drafts_again(&state.drafts)
    })
}

/// As in "2 passed levels, 1 answer". Nothing if there is no work.
pub(crate) fn describe(Amounts { code, levels, finished, answers, has_place }: Amounts) -> Option<Bilingual> {
    let counted = |count: usize, one: Bilingual, several: Bilingual| match count {
        0 => None,
        1 => Some(one),
        _ => Some(several),
    };
    let all = [
        counted(code, told!("1 piece of code", "1 份代码"), told!("{code} pieces of code", "{code} 份代码")),
        counted(
            levels,
            told!("1 passed level", "1 个已通过的级别"),
            told!("{levels} passed levels", "{levels} 个已通过的级别"),
        ),
        counted(
            finished,
            told!("1 finished item", "1 个已完成的条目"),
            told!("{finished} finished items", "{finished} 个已完成的条目"),
        ),
        counted(answers, told!("1 answer", "1 条答题记录"), told!("{answers} answers", "{answers} 条答题记录")),
        has_place.then(|| told!("your place in the course", "你在课程中的位置")),
    ];
    all.into_iter().flatten().reduce(|before, next| told!([before, next], "{before}, {next}", "{before}、{next}"))
}
