//! The ways to hand a run to somebody: its link, its picture, its notes as a strip of pictures, a GIF, a file, and the code to embed it.

use super::moving_picture;
use crate::app::actions::editor::script_file::LINK_ENDING;
use crate::app::actions::shell::{dialog, link};
use crate::app::browser;
use crate::app::handle::App;
use crate::app::icons::{Icon, icon};
use crate::app::panels::playing::drawing;
use crate::app::panels::use_app;
use crate::app::panels::widgets::controls::{act, through};
use crate::app::panels::widgets::dialog::{Frame, head};
use crate::app::stage::printed::light_palette;
use crate::app::stage::strip;
use crate::app::state::shell::address::Encoded;
use crate::app::state::shell::command::Command;
use crate::app::state::shell::ui::Dialog;
use crate::canvas::{self, OnCanvas};
use crate::locale::word;
use netsplit_draw::Surface;
use netsplit_text::{Words, words};
use yew::prelude::*;

const LINK_TO_RUN: Words = words("It opens what you see.", "打开后就是你看到的内容。");
const LINK_TO_NOTES: Words =
    words("It holds the run and its notes, and opens at the first note.", "其中包含运行和注释，从第一条注释开始。");
/// Discord takes no longer message.
const LONGEST_IN_CHAT: usize = 2_000;
const LINK_IS_LONG: Words =
    words("It is longer than the 2,000 characters that some chats take.", "它超过了某些聊天工具允许的 2000 个字符。");
const LINK_TO_BRANCH: Words = words(
    "It holds only the branch that is played. A link has no room for all.",
    "其中只有正在播放的分支。链接容纳不下全部分支。",
);
const NO_LINK: Words = words("This run is too large for a link.", "这次运行太大，无法放入链接。");
const LINK_FILE: Words = words("Save the link as a file", "把链接保存为文件");
const RUN_FILE: Words = words("Save this branch as a scenario file", "把此分支保存为场景文件");
const FILE_IS: Words = words("Whoever gets it drops it on this page.", "收到文件的人把它拖到本页即可打开。");
const PICTURE: Words = words("Save the picture", "保存图片");
const PICTURE_IS: Words =
    words("The picture at this moment, as a PNG file for a slide.", "此刻的图，PNG 文件，可用于幻灯片。");
const SVG: Words = words("Save the picture as SVG", "把图保存为 SVG");
const SVG_IS: Words =
    words("It is sharp at any size, and you can edit its text.", "任意缩放都清晰，其中的文字可以编辑。");
const STRIP: Words = words("Save the notes as a strip", "把注释保存为连环图");
const STRIP_IS: Words = words(
    "Each note with its picture, in one PNG file for a handout.",
    "每条注释配一幅图，合成一个 PNG 文件，可作讲义。",
);
const STRIP_NEEDS: Words = words("This run has no notes yet.", "这次运行还没有注释。");
const STRIP_LEFT: Words = words("Undo your changes, and the notes come back.", "撤销你的改动，注释就会回来。");
const GIF_IS: Words = words(
    "A GIF of the notes or of a stretch of time, for a chat or a slide.",
    "把注释或一段时间做成 GIF，可用于聊天或幻灯片。",
);
const EMBED_IS: Words = words("HTML that shows the run in your own page.", "在你自己的网页中显示这次运行的 HTML。");
const SAVE_IS: Words = words("Its events, in the format of another tool.", "以其他工具的格式保存它的事件。");
const SAVED: Words = words("The picture is saved.", "图已保存。");
const NO_PICTURE: Words = words("The picture is not in view.", "图不在视野中。");
/// The longer side of a saved picture, in pixels.
const PNG_SIDE: f64 = 2560.0;

#[component]
pub(crate) fn Share() -> Html {
    let app = use_app();
    let state = app.state();
    let (language, has_notes) = (state.ui.language, !state.run.notes().is_empty());
    let row = |name: &'static str, sign: Icon, (label, about): (Words, Words), action: Option<fn(&App)>| {
        let onclick = action.map(|action| {
            act(&app, move |app| {
                dialog::close(app, Dialog::Share);
                action(app);
            })
        });
        let is_link = name == "copy-link";
        html! {
            <li><button type="button" class="row" data-action={name} disabled={onclick.is_none()} {onclick} autofocus={is_link && !state.ui.embedded}>
                { icon(sign) }
                <span><span class="row-name">{ language.of(label) }</span>{ " " }<span class="row-role">{ language.of(about) }</span></span>
                if is_link { <kbd aria-hidden="true">{ "L" }</kbd> }
            </button></li>
        }
    };
    let strip_is = match has_notes {
        true => STRIP_IS,
        false if state.run.has_left_notes() => STRIP_LEFT,
        false => STRIP_NEEDS,
    };
    let gif_is = if state.hides_answers() { word::HIDDEN_IN_EXERCISE } else { GIF_IS };
    // Encoding takes time, and this is rendered also while it is closed.
    let shared =
        (state.ui.dialog == Some(Dialog::Share) && state.run.capabilities().can_replay).then(|| link::shared(&app));
    let has_link = !matches!(shared, Some(Encoded::TooLarge));
    let run_file = || row("save-scenario", Icon::File, (RUN_FILE, FILE_IS), Some(save_scenario));
    let (link_is, file) = match shared {
        Some(Encoded::TooLarge) => (NO_LINK, run_file()),
        Some(Encoded::PlayedBranch(_)) => (LINK_TO_BRANCH, run_file()),
        Some(Encoded::Whole(address)) if address.len() > LONGEST_IN_CHAT => {
            (LINK_IS_LONG, row("save-link", Icon::File, (LINK_FILE, FILE_IS), Some(save_link)))
        }
        _ if has_notes && state.run.own_notes().is_some() => (LINK_TO_NOTES, Html::default()),
        _ => (LINK_TO_RUN, Html::default()),
    };
    let with_link = |action: fn(&App)| has_link.then_some(action);
    html! {
        <Frame of={Dialog::Share} label={language.of(word::SHARE)}>
            { head(&app, Dialog::Share, word::SHARE, Html::default()) }
            <div class="dialog-body">
                <ul class="rows" onkeydown={through(".rows", "button:enabled")}>
                    { row("copy-link", Icon::Link, (word::COPY_LINK, link_is), with_link(|app| Command::CopyLink.run(app))) }
                    { file }
                    { row("save-picture", Icon::Save, (PICTURE, PICTURE_IS), Some(save_png)) }
                    { row("save-svg", Icon::Save, (SVG, SVG_IS), Some(save_svg)) }
                    { row("save-strip", Icon::Note, (STRIP, strip_is), if has_notes { Some(save_strip) } else { None }) }
                    { row("save-gif", Icon::Play, (moving_picture::TITLE, gif_is), if state.hides_answers() { None } else { Some(open_gif) }) }
                    { row("save", Icon::File, (word::SAVE_RUN, SAVE_IS), Some(|app| Command::SaveRun.run(app))) }
                    { row("copy-embed", Icon::Code, (word::COPY_EMBED, EMBED_IS), with_link(|app| Command::CopyEmbed.run(app))) }
                </ul>
            </div>
        </Frame>
    }
}

fn open_gif(app: &App) {
    app.change(|state| state.run.set_playing(false));
    dialog::open(app, Dialog::MovingPicture);
}

fn save_link(app: &App) {
    if let Some(address) = link::shared(app).text() {
        browser::save(&format!("{}{LINK_ENDING}", app.state().run.file_name()), "text/plain", &format!("{address}\n"));
    }
}

fn save_scenario(app: &App) {
    let run = &app.state().run;
    browser::save(&format!("{}.toml", run.file_name()), "application/toml", &run.scenario_file());
}

/// Saves the large picture as it is shown, with enough pixels for a slide.
fn save_png(app: &App) {
    let palette = canvas::palette();
    let canvas =
        |(width, height): (f64, f64)| canvas::detached((width, height), PNG_SIDE / width.max(height), &palette.surface);
    if drawing::save_png(app, |app| app.remark(SAVED)) {
        return;
    }
    let copy = app.stage().borrow_mut().copy_picture(&app.state(), &palette, canvas);
    let Some(copy) = copy else { return app.remark(NO_PICTURE) };
    let is_saved = browser::save_as_png(&picture_name(app, "png"), copy.canvas());
    app.remark(if is_saved { SAVED } else { word::PNG_NOT_SAVED });
}

fn save_svg(app: &App) {
    if drawing::save_svg(app) {
        return app.remark(SAVED);
    }
    let palette = canvas::palette();
    let copy = app.stage().borrow_mut().copy_picture(&app.state(), &palette, |size| Some(Surface::recorder(size)));
    let Some(copy) = copy else { return app.remark(NO_PICTURE) };
    browser::save(&picture_name(app, "svg"), "image/svg+xml", &copy.take_recording().svg_file(&palette.surface));
    app.remark(SAVED);
}

fn picture_name(app: &App, ending: &str) -> String {
    format!("{}-picture.{ending}", app.state().run.file_name())
}

fn save_strip(app: &App) {
    let palette = light_palette(app.state().ui.theme);
    let name = format!("{}-notes.png", app.state().run.file_name());
    let strip = strip::paint(&app.state(), &palette);
    let is_saved = strip.is_some_and(|strip| browser::save_as_png(&name, strip.canvas()));
    app.remark(if is_saved { SAVED } else { NO_PICTURE });
}
