//! The form for the parameters of an intervention, shown next to its target.

use crate::app::actions::playing::interventions;
use crate::app::panels::use_app;
use crate::app::state::playing::context_actions::{self, Form};
use crate::app::state::playing::describe;
use crate::locale::{ErrorMessage, Language, Words, word};
use netsplit_protocols::OpForm;
use netsplit_run::Selection;

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

impl Form {
    /// What it is about.
    pub(crate) fn subject(self) -> Selection {
        match self {
            Form::Clock(node) | Form::Disk(node) | Form::Invoke(node) => Selection::Node(node),
            Form::Slow(from, to) | Form::Lose(from, to) => Selection::Link(from, to),
            Form::Delay(name) => Selection::Message(name),
        }
    }
    fn title(self) -> Words {
        match self {
            Form::Slow(..) => word::SLOW_IT,
            Form::Lose(..) => word::LOSE_IT,
            _ => self.fault().name,
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct AskingProps {
    pub form: Form,
}

#[component]
pub(crate) fn Asking(props: &AskingProps) -> Html {
    let app = use_app();
    let form = props.form;
    let language = app.language();
    let ops = match form {
        Form::Invoke(node) => app.state().run.served_requests(node),
        _ => Vec::new(),
    };
    let chosen = use_state(|| 0usize);
    let op = ops.get(*chosen).copied();
    let values = use_state(|| first_values(&app, form, op));
    let lies = use_state(|| false);
    let wrong = use_state(|| None::<ErrorMessage>);
    let body = use_node_ref();
    use_focus(body.clone());

    let onsubmit = {
        let (app, values, wrong, lies) = (app.clone(), values.clone(), wrong.clone(), *lies);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let given: Vec<String> = op.map(|op| op.name.to_owned()).into_iter().chain((*values).clone()).collect();
            let filled = context_actions::fill_in(&app.state().run, form, &given, lies);
            match filled {
                Ok(what) => interventions::intervene(&app, what),
                Err(reason) => wrong.set(Some(reason)),
            }
        })
    };
    let cancel = {
        let app = app.clone();
        Callback::from(move |_: MouseEvent| app.change_ui(|ui| ui.form = None))
    };
    let choose = {
        let (app, chosen, values, ops) = (app.clone(), chosen.clone(), values.clone(), ops.clone());
        Callback::from(move |event: Event| {
            let at = event.target_unchecked_into::<HtmlSelectElement>().selected_index().max(0) as usize;
            chosen.set(at);
            values.set(ops.get(at).map(|op| samples(&app.state().run, form, op)).unwrap_or_default());
        })
    };
    let toggle = {
        let lies = lies.clone();
        Callback::from(move |_: Event| lies.set(!*lies))
    };
    let option =
        |(at, op): (usize, &OpForm)| html! { <option selected={at == *chosen}>{ language.of(op.word) }</option> };
    let labels = labels(&app.state().run, form, op, language);
    let field = |(at, label): (usize, String)| text_field(at, label, &values, wrong.is_some());
    html! {
        <form class="form" ref={body} {onsubmit} data-form="">
            <h3>{ language.of(form.title()) }</h3>
            if ops.len() > 1 {
                <label class="form-row"><span>{ language.of(word::FIELD_OP) }</span>
                    <select class="field" onchange={choose}>{ for ops.iter().copied().enumerate().map(option) }</select>
                </label>
            }
            { for labels.into_iter().enumerate().map(field) }
            if matches!(form, Form::Disk(_)) {
                <label class="check"><input type="checkbox" checked={*lies} onchange={toggle} /><span>{ language.of(word::FIELD_LIES) }</span></label>
            }
            if let Some(reason) = &*wrong { <p class="wrong" role="alert" id="form-wrong">{ reason.told(language) }</p> }
            <div class="form-actions">
                <button type="submit" class="button primary">{ language.of(word::DO_IT) }</button>
                <button type="button" class="button" onclick={cancel}>{ language.of(word::CANCEL) }</button>
            </div>
        </form>
    }
}

/// The first field is ready to be typed into when the form appears.
#[hook]
fn use_focus(body: NodeRef) {
    use_effect_with((), move |()| {
        let form = body.cast::<web_sys::Element>();
        let first = form.and_then(|form| form.query_selector("input, select, button").ok().flatten());
        if let Some(first) = first.and_then(|first| first.dyn_into::<web_sys::HtmlElement>().ok()) {
            let _ = first.focus();
            // What is typed replaces the sample.
            if let Some(field) = first.dyn_ref::<HtmlInputElement>() {
                field.select();
            }
        }
    });
}

fn text_field(at: usize, label: String, values: &UseStateHandle<Vec<String>>, wrong: bool) -> Html {
    let oninput = {
        let values = values.clone();
        Callback::from(move |event: InputEvent| {
            let mut all = (*values).clone();
            if let Some(value) = all.get_mut(at) {
                *value = event.target_unchecked_into::<HtmlInputElement>().value();
            }
            values.set(all);
        })
    };
    let value = values.get(at).cloned().unwrap_or_default();
    html! {
        <label class="form-row"><span>{ label }</span>
            <input class="field" {value} {oninput} autocomplete="off" spellcheck="false" maxlength="200"
                aria-invalid={wrong.to_string()} aria-describedby={wrong.then_some("form-wrong")} />
        </label>
    }
}

fn samples(run: &crate::app::state::playing::run::CurrentRun, form: Form, op: &OpForm) -> Vec<String> {
    let Form::Invoke(node) = form else { return Vec::new() };
    run.sample_fields(node, op)
}

fn first_values(app: &crate::app::handle::App, form: Form, op: Option<&OpForm>) -> Vec<String> {
    match op {
        Some(op) => samples(&app.state().run, form, op),
        None => context_actions::fields(&app.state().run, form).into_iter().map(|(_, value)| value).collect(),
    }
}

fn labels(
    run: &crate::app::state::playing::run::CurrentRun,
    form: Form,
    op: Option<&OpForm>,
    language: Language,
) -> Vec<String> {
    if let Some(op) = op {
        return op.fields.iter().map(|field| field.name.to_owned()).collect();
    }
    let usual = match form {
        Form::Disk(node) => run.session().state(node).map(|state| describe::span(state.disk)),
        _ => None,
    };
    let label = |(word, _): (Words, String)| match &usual {
        Some(now) => format!("{} ({now})", language.of(word)),
        None => language.of(word).to_owned(),
    };
    context_actions::fields(run, form).into_iter().map(label).collect()
}
