//! Shows the protocol's own measures over time, as curves along the timeline and as text.

use crate::app::actions::playing::pointer;
use crate::app::handle::App;
use crate::app::panels::playing::transport::pointer;
use crate::app::stage::Board;
use crate::app::state::playing::describe;
use crate::locale::{Language, word};
use netsplit_analysis::curve::{Curve, curves};
use netsplit_protocols::Measure;
use netsplit_sim::Time;
use yew::prelude::*;

pub(crate) fn measures(app: &App) -> Html {
    let state = app.state();
    let (run, language) = (&state.run, state.ui.language);
    let measures = run.about().measures;
    if measures.is_empty() || !state.ui.measures_open || state.hides_answers() {
        return Html::default();
    }
    let now = run.cursor().time;
    let curves = curves(run.session());
    let rows = measures.iter().zip(&curves).map(|(measure, curve)| row(measure, curve, now, language));
    let press = pointer(app, |app, event| pointer::press(app, Board::Measures, event));
    let point = pointer(app, |app, event| pointer::point(app, Board::Measures, event));
    let release = pointer(app, |app, event| pointer::release(app, Board::Measures, event));
    let cancel = pointer(app, pointer::lose);
    let leave = pointer(app, |app, _| pointer::leave(app));
    html! {
        <section class="measures" id="panel-measures" aria-label={language.of(word::MEASURES)} data-count={measures.len().to_string()}>
            <ul class="measure-words">{ for rows }</ul>
            <div class="measure-curves">
                <canvas id={Board::Measures.id()} aria-hidden="true" onpointerdown={press} onpointermove={point}
                    onpointerup={release} onpointercancel={cancel} onpointerleave={leave} />
            </div>
        </section>
    }
}

/// What a measure is now and, for those who do not see the curve, how it went.
fn row(measure: &Measure, curve: &Curve, now: Time, language: Language) -> Html {
    let (least, most) = curve.range();
    let unit = language.of(measure.unit);
    let went = language.pick(word::measure_went(least, most, describe::moment(curve.until)));
    html! {
        <li class="measure" title={went.clone()} data-measure={measure.name}>
            <span class="measure-name">{ language.of(measure.word) }</span>
            <span class="measure-figure">{ curve.at(now) }</span>
            <span class="measure-unit">{ unit }</span>
            <span class="hidden">{ went }</span>
        </li>
    }
}
