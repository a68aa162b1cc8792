//! Reports exactly what an exploration has covered, and what it has left out.

use crate::app::actions::searches::hunt;
use crate::app::browser;
use crate::app::handle::App;
use crate::app::panels::widgets::controls::button;
use crate::app::panels::widgets::markdown::inline;
use crate::locale::{Language, Localise, word};
use crate::worker::{Exploration, Extent, Scope};
use netsplit_run::faults;
use netsplit_search::space::{Fixed, Growth, MOST_NODES};
use netsplit_text::{Bilingual, grouped, told};
use yew::prelude::*;

/// The id of the button that starts an exploration.
pub(super) const EXPLORE_BUTTON: &str = "explore-start";

/// How an exploration stands after so many milliseconds.
pub(super) fn coverage(app: &App, coverage: &Exploration, took: f64, language: Language) -> Html {
    let Exploration { extent, states, limits, constraint, cut_off, growth, scope, gaps, .. } = coverage;
    let explored = language.pick(verdict(coverage, took));
    if let Extent::BadConstraint(..) = extent {
        return html! { <p class="hunt-wanted wrong" data-explored="">{ for inline(&explored) }</p> };
    }
    let cut_off = grouped(*cut_off as u64);
    let cut_off = told!(
        "States in which the constraint is false: {cut_off}. They were checked, but not what follows them.",
        "不满足约束的状态：{cut_off} 个。这些状态已检查，但其后续状态未检查。"
    );
    let within = word::explore_within(
        grouped(limits.requests.into()),
        grouped(limits.timeouts.into()),
        grouped(limits.crashes.into()),
    );
    let unknown = |(en, zh): &(String, String)| {
        let reason = Bilingual { en: en.clone(), zh: zh.clone() };
        let text = told!([reason], "Unknown, because {reason}.", "没有定论，因为{reason}。");
        html! { <p class="hunt-wanted wrong" data-not-green="">{ language.pick(text) }</p> }
    };
    let unsent: Vec<String> = gaps.unsent.iter().map(|request| language.pick(request.localise())).collect();
    html! {
        <>
            if *states > 0 && !scope.checks_a_promise {
                <p class="hunt-wanted wrong" data-no-promise="">{ language.of(word::EXPLORE_NO_PROMISE) }</p>
            } else {
                { for gaps.not_green.iter().map(unknown) }
            }
            <p class="hunt-wanted" data-explored="">{ for inline(&explored) }</p>
            if let Some(growth) = growth { { suggestion(app, growth, language) } }
            if *extent != Extent::TooLarge { { left_out(scope, &unsent, language) } }
            { for gaps.warnings.iter().map(|(en, zh)| warning(Bilingual { en: en.clone(), zh: zh.clone() }, language)) }
            if *states > 0 { <p class="faint">{ language.pick(within) }</p> }
            if *states > 0 && constraint.is_some() { <p class="faint">{ language.pick(cut_off) }</p> }
        </>
    }
}

/// What is true now, with the constraint and all that was fixed.
fn verdict(coverage: &Exploration, took: f64) -> Bilingual {
    let Exploration { extent, at_start, states, depth, fixed, constraint, .. } = coverage;
    let (count, step) = (grouped(*states as u64), grouped(*depth as u64));
    let rate = grouped((*states as f64 * 1_000.0 / took.max(1.0)) as u64);
    let text = constraint.as_deref().unwrap_or_default();
    let within =
        if text.is_empty() { Bilingual::default() } else { told!(", while `{text}`", "在约束 `{text}` 下，") };
    let clause = Fixed::clause(fixed);
    let but =
        if fixed.is_empty() { Bilingual::default() } else { told!([clause], ", but {clause}", "，但是：{clause}") };
    match extent {
        Extent::Underway => told!(
            [within, but],
            "Nothing found in the first {count} states ({rate} a second){within}{but}. Runs of up to {step} steps are checked completely.",
            "{within}前 {count} 个状态中没有发现（每秒 {rate} 个）{but}。{step} 步以内的运行已检查完毕。"
        ),
        Extent::Whole if fixed.is_empty() => {
            told!([within], "Nothing found in all {count} states{within}.", "{within}全部 {count} 个状态中都没有发现。")
        }
        Extent::Whole => {
            told!(
                [within, but],
                "Nothing found in {count} states{within}{but}.",
                "{within}{count} 个状态中没有发现{but}。"
            )
        }
        Extent::Full => told!(
            [within, but],
            "Nothing found in the first {count} states{within}{but}. There is no memory for more. Runs of up to {step} steps are checked completely. Try fewer nodes, lower limits or a constraint.",
            "{within}前 {count} 个状态中没有发现{but}。内存已容不下更多状态。{step} 步以内的运行已检查完毕。请减少节点、降低限制或添加约束。"
        ),
        Extent::Violated(invariant) if *at_start => word::explored_violated_at_start(invariant),
        Extent::Violated(invariant) => {
            let step = grouped(*depth as u64 + 1);
            let tried = if fixed.is_empty() {
                Bilingual::default()
            } else {
                told!(" in the runs that were tried", "在已尝试的运行中，")
            };
            told!(
                [within, tried],
                "{invariant} can be violated at step {step}, and no sooner{tried}{within}.",
                "{within}{tried}{invariant} 最早可在第 {step} 步被破坏。"
            )
        }
        Extent::NoInvariants => word::EXPLORE_NO_INVARIANTS.localise(),
        Extent::TooLarge => word::explore_too_large(grouped(MOST_NODES as u64)),
        Extent::BadConstraint(en, zh) => {
            let reason = Bilingual { en: en.clone(), zh: zh.clone() };
            told!(
                [reason],
                "Change the constraint `{text}` under “Limits of the search”: {reason}",
                "请在“搜索的限制”中修改约束 `{text}`：{reason}"
            )
        }
    }
}

/// The variables that keep growing, and a button that bounds them.
fn suggestion(app: &App, growth: &Growth, language: Language) -> Html {
    let (app, constraint) = (app.clone(), growth.constraint.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        // This button is about to disappear.
        browser::focus(EXPLORE_BUTTON);
        hunt::explore_while(&app, &constraint);
    });
    html! {
        <div class="hunt-growth" data-growth="">
            <p class="hunt-wanted">{ for inline(&language.pick(growth.localise())) }</p>
            <p class="hunt-wanted"><code>{ &growth.constraint }</code></p>
            { button(None, language.of(word::EXPLORE_WITH_CONSTRAINT), onclick) }
        </div>
    }
}

/// A warning about what a search has left idle.
pub(super) fn warning(text: Bilingual, language: Language) -> Html {
    let text = told!([text], "Warning: {text}.", "警告：{text}。");
    html! { <p class="hunt-wanted" data-idle="">{ language.pick(text) }</p> }
}

fn left_out(scope: &Scope, unsent: &[String], language: Language) -> Html {
    let line = |text: fn(String) -> Bilingual, names: &[String]| {
        let names = (!names.is_empty()).then(|| names.join(language.of(word::HUNT_COMMA)))?;
        Some(html! { <li>{ language.pick(text(names)) }</li> })
    };
    let in_words = |name: &String| faults::plural_of(name).map_or(name.as_str(), |it| language.of(it)).to_owned();
    let untolerated: Vec<_> = scope.untolerated.iter().map(in_words).collect();
    let lines = [
        line(word::explore_checked, &scope.checked),
        line(word::explore_unchecked, &scope.unchecked),
        line(word::explore_models, &scope.models),
        line(|names| told!("Requests not sent: {names}", "未发送的请求：{names}"), unsent),
        line(word::explore_untolerated, &untolerated),
    ];
    html! { <ul class="hunt-notes" data-scope="">{ for lines.into_iter().flatten() }</ul> }
}
