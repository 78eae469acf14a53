//! The screens on which a company reports a data leak: what happened, how many are told, and what
//! came of it.

use allod_api::{BreachToldJson, ReportBreach};
use allod_formats::time_text::{self, TimeBound};
use allod_messages::fields::{ME, find_schema, groups_of_selectors};
use allod_protocol::step::command::Delivery;
use itertools::Itertools;
use jiff::tz::TimeZone;
use maud::{Markup, html};

use super::Step;
use crate::{
    computer::tabs::for_a_company,
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, Tab, as_strs, bdi,
        list_peer_details, parts::*, warning_span,
    },
};

const HERE: &str = "/shop/leak";
/// The fields of the things that are offered one by one. A name may be lent whole or in its parts.
const OFFERED: [&str; 13] = [
    "name",
    "given_name",
    "family_name",
    "street",
    "address_extra",
    "post_office_box",
    "postcode",
    "city",
    "region",
    "country",
    "email",
    "phone",
    "birthday",
];
/// The value of the box that stands for every field of a person's own details.
const EVERYTHING: &str = "everything";
/// The inputs of the form that have one value.
const INPUTS: [&str; 3] = ["other", "since", "text"];

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, new, report)
}

/// What the form says has leaked, each selector once.
fn selectors(sent: &FormData) -> Vec<String> {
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

async fn new(context: PageContext) -> PageResult {
    for_a_company(&context, "/")?;
    form(&context, &FormData::default())
}

fn form(context: &PageContext, sent: &FormData) -> PageResult {
    let ticked = sent.values("what");
    let offered = groups_of_selectors(&locale(), &OFFERED.map(|field| format!("{ME}/{field}")));
    let explained = |id| label_with_hint(id, "how");
    let tick = |id: &str, value: &str, label: Markup| {
        Choice::checkbox("what", id, value)
            .checked(ticked.contains(&value))
            .label(label)
    };
    context.question_screen(Tab::Settings, "page-serve-leak").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("page-serve-leak", "page-serve-leak-lead"))
        (context.form(HERE, html! {
            fieldset.part {
                (legend("page-serve-leak-what"))
                div.choices {
                    (tick(EVERYTHING, EVERYTHING, say("page-serve-leak-everything")))
                    @for (place, thing) in offered.iter().enumerate() {
                        (tick(&format!("thing{place}"), &thing.selectors.join(" "), bdi(&thing.label)))
                    }
                }
                (Field::text("other", explained("page-serve-leak-other"), sent.value("other")))
            }
            div.part {
                (Field::date("since", explained("page-serve-leak-since"), sent.value("since")))
                div.field {
                    label for="text" { (explained("page-serve-leak-text")) }
                    textarea #text name="text" maxlength="1500" required { (sent.value("text")) }
                }
            }
            (submit("page-serve-leak-count"))
        }))
    })
}

/// Counts first. Only the confirmation, with `step=send`, tells anybody.
async fn report(mut context: PageContext, sent: FormData) -> PageResult {
    for_a_company(&context, "/")?;
    let selectors = selectors(&sent);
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
            Ok(answer) if sends && !context.have_all_shards_answered() => {
                return unfinished(&context, &sent, &answer);
            }
            Ok(answer) if sends => return Ok(context.redirect_with_message(HERE, outcome(&answer))),
            Ok(answer) => return confirm(&context, &sent, &selectors, answer.untold.len()),
        }
    };
    form(&context, &sent)
}

fn confirm(
    context: &PageContext,
    sent: &FormData,
    selectors: &[String],
    count: usize,
) -> PageResult {
    context
        .question_screen(Tab::Settings, "page-serve-leak")
        .show(html! {
            (back_link(HERE, "page-serve-leak"))
            div.top {
                h1 { (context.count_title(count, msg!("page-serve-leak-confirm", count))) }
                (lead_line(list_peer_details(selectors)))
                p { (quoted(sent.value("text"))) }
            }
            @if count > 0 { (note("page-ask-cannot-undo", "page-serve-leak-final")) }
            (paragraph("watching-authority"))
            (context.actions_form(HERE, html! {
                (hidden(sent))
                (Step::buttons("page-serve-leak-send", count))
            }))
        })
}

fn hidden(sent: &FormData) -> Markup {
    html! {
        @for value in sent.values("what") { (hidden_field("what", value)) }
        @for name in INPUTS { (hidden_field(name, sent.value(name))) }
    }
}

/// Keeps the report in a form while a shard has not passed it on. A customer stores a repeated one
/// once.
fn unfinished(context: &PageContext, sent: &FormData, answer: &BreachToldJson) -> PageResult {
    let missing = context.client.missing().take();
    context
        .question_screen(Tab::Settings, "page-serve-leak")
        .show(html! {
            (back_link(HERE, "page-serve-leak"))
            div.top { h1 { (say("page-shards-leak-title")) } p { (quoted(sent.value("text"))) } }
            div.note.bad role="alert" {
                (bold_line("page-shards-leak-again")) p { (context.operator_hint(&missing)) }
            }
            p { (outcome(answer)) }
            (context.actions_form(HERE, html! {
                (hidden(sent))
                button name="step" value="send" { (say("page-shards-leak-do")) }
            }))
        })
}

/// Says how many have the report, how many get it later, and who can't get it.
fn outcome(answer: &BreachToldJson) -> Markup {
    let reached = answer
        .told
        .iter()
        .filter(|told| told.state == Delivery::Delivered)
        .count();
    let queued = answer.told.len() - reached;
    let untold = as_strs(&answer.untold);
    html! {
        b { (msg!("page-serve-leak-told", count = reached)) } " "
        @if queued > 0 { (msg!("page-serve-leak-queued", count = queued)) " " }
        @if !untold.is_empty() { (locale().say_about_peers("page-serve-leak-untold", &untold)) " " }
        (say("watching-authority"))
    }
}
