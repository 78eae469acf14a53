//! The screens on which a company reports a data leak: what happened, how many are told, and what
//! came of it.

use allod_api::{ReportBreach, ReportedBreachJson};
use allod_messages::fields::{ME, find_schema, groups_of_selectors};
use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, as_strs, bdi, labelled_control,
        list_peer_details, parts::*, warning_span,
    },
};
use allod_protocol::{model::postal::LINE_NAMES, step::command::Delivery};
use allod_text::time_text::{self, TimeBound};
use itertools::Itertools;
use jiff::tz::TimeZone;
use maud::{Html, html};

use super::Step;

const HERE: &str = "/shop/leak";
/// The fields that are offered before the address, and after it. A name may be lent whole or in its
/// parts.
const NAME_FIELDS: [&str; 3] = ["name", "given_name", "family_name"];
const OTHER_FIELDS: [&str; 3] = ["email", "phone", "birthday"];
/// The value of the box that stands for every field of a person's own details.
const EVERYTHING: &str = "everything";
/// The inputs of the form that have one value.
const INPUTS: [&str; 3] = ["other", "since", "text"];

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show_empty_form, report)
}

/// What the form says has leaked, each selector once.
fn leaked_selectors(sent: &FormData) -> Vec<String> {
    let words = sent
        .values("what")
        .into_iter()
        .chain([sent.value("other")])
        .flat_map(|list| list.split([' ', ',']));
    let every = find_schema("contact")
        .into_iter()
        .flat_map(|contact| &contact.fields);
    let every = every.map(|field| format!("{ME}/{}", field.name));
    let named = words.flat_map(|word| match word {
        "" => Vec::new(),
        EVERYTHING => every.clone().collect(),
        selector => vec![selector.to_owned()],
    });
    named.unique().collect()
}

async fn show_empty_form(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    show_form(&context, &FormData::default())
}

fn show_form(context: &PageContext, sent: &FormData) -> PageResult {
    let ticked = sent.values("what");
    let fields = NAME_FIELDS.iter().chain(&LINE_NAMES).chain(&OTHER_FIELDS);
    let selectors = Vec::from_iter(fields.map(|field| format!("{ME}/{field}")));
    let offered = groups_of_selectors(&locale(), &selectors);
    let checkbox = |id: &str, value: &str, label: Html| {
        Choice::checkbox("what", id, value)
            .checked(ticked.contains(&value))
            .label(label)
    };
    let choices = html! {
        (checkbox(EVERYTHING, EVERYTHING, say("page-serve-leak-everything")))
        @for (index, detail) in offered.iter().enumerate() {
            (checkbox(&format!("thing{index}"), &detail.selectors.join(" "), bdi(&detail.label)))
        }
    };
    let other = Field::text("other", "page-serve-leak-other-how", sent.value("other"));
    let text_label = with_hint("page-serve-leak-text", "page-serve-leak-text-how");
    let text =
        html! { textarea #text name="text" maxlength="1500" required { (sent.value("text")) } };

    context.sheet("page-serve-leak").show(html! {
        (heading("page-serve-leak", "page-serve-leak-lead"))
        (context.form(HERE, html! {
            (choice_group("page-serve-leak-what", choices))
            (fold_open_if("label-something-else", sent.has("other"), other))
            (Field::date("since", "page-serve-leak-since", sent.value("since")))
            (labelled_control("text", &text_label, text))
            (submit_or("page-go-on", "/settings", "page-not-now"))
        }))
    })
}

/// Counts first. Only the confirmation, with `step=send`, tells anybody.
async fn report(mut context: PageContext, sent: FormData) -> PageResult {
    for_a_company(&context, "/")?;
    let selectors = leaked_selectors(&sent);
    let step = Step::of(&sent);
    let sends = step == Step::Send;
    let zone = TimeZone::system();
    let text = sent.value("text").replace('\r', "");
    let since = time_text::parse_time(
        sent.value("since"),
        TimeBound::Since,
        time_text::now(),
        &zone,
    );
    context.flash = if step == Step::Change {
        None
    } else if since.is_none() && sent.has("since") {
        Some(failure_text("page-write-date"))
    } else {
        match context
            .try_call(
                ReportBreach::new(&selectors, text)
                    .since(since)
                    .dry_run(!sends),
            )
            .await
        {
            Err(error) => Some(warning_span(context.refusal_text(&error)?)),
            Ok(answer) if sends => {
                return Ok(context.redirect_with_message(HERE, render_outcome(&answer)));
            }
            Ok(answer) => return confirm(&context, &sent, &selectors, answer.undelivered.len()),
        }
    };
    show_form(&context, &sent)
}

fn confirm(
    context: &PageContext,
    sent: &FormData,
    selectors: &[String],
    count: usize,
) -> PageResult {
    let report = html! {
        (fact("page-ask-details", list_peer_details(selectors)))
        (fact("page-serve-message", quoted(sent.value("text"))))
    };

    context.sheet("page-serve-leak").show(html! {
        (headline(msg!("page-serve-leak-confirm", count)))
        (card(facts(report)))
        (Notice::new(Icon::Clock, "watching-authority"))
        (context.form(HERE, html! {
            (render_hidden_answers(sent))
            (Step::render_decision("page-serve-leak-final", count))
        }))
    })
}

fn render_hidden_answers(sent: &FormData) -> Html {
    html! {
        @for value in sent.values("what") { (hidden_field("what", value)) }
        @for name in INPUTS { (hidden_field(name, sent.value(name))) }
    }
}

/// Says how many have the report, how many get it later, and who can't get it.
fn render_outcome(answer: &ReportedBreachJson) -> Html {
    let reached = answer
        .deliveries
        .iter()
        .filter(|status| status.state == Delivery::Delivered)
        .count();
    let queued = answer.deliveries.len() - reached;
    let undelivered = as_strs(&answer.undelivered);
    html! {
        b { (msg!("page-serve-leak-told", count = reached)) } " "
        @if queued > 0 { (msg!("page-serve-leak-queued", count = queued)) " " }
        @if !undelivered.is_empty() { (locale().say_about_peers("page-serve-leak-undelivered", &undelivered)) " " }
        (say("watching-authority"))
    }
}
