//! The lists of the customers who wait at the counter, and the forms that take them off.
//!
//! A row has a customer's number and no lent name, since showing that would be a use of it.

use allod_api::{CustomerDeedJson, MarkServed, QueueJson, Time};
use allod_page::framework::{
    FormData, PageContext, PageResult, Routes,
    customer_names::{CustomerNames, shared_number_tag},
    parse_choice,
    parts::*,
    redirect,
};
use maud::{Html, ToHtml, html};

use super::serving::{SERVED_PATH, Serving, describe_tap, serving_path, visit_tag};

/// How many rows of a list stand before its disclosure, so that a flood leaves the rest in view.
const ROWS_SHOWN: usize = 6;

pub fn routes() -> Routes {
    Routes::new().post(SERVED_PATH, mark_served)
}

/// Renders who waits, without the customer who is being served. Those who came while the company
/// was away have their own list, or they would stand before somebody who is at the counter.
pub fn render(context: &PageContext, queue: &QueueJson, serving: Option<&Serving>) -> Html {
    let is_waiting =
        |scan: &&CustomerDeedJson| serving.is_none_or(|open| open.id() != scan.who.person);
    let waiting = queue.scans.iter().filter(is_waiting);
    let (mut away, present): (Vec<_>, Vec<_>) =
        waiting.partition(|scan| scan.did.waited_since.is_some());
    away.sort_by_key(|scan| scan.did.waited_since);

    html! {
        @if !present.is_empty() {
            (Card::with_count("counter-waiting", present.len()).id("waiting").part(render_present(&present)))
        } @else if serving.is_none() && away.is_empty() {
            (render_nobody())
        }
        @if !away.is_empty() {
            (Card::with_count("counter-away", away.len()).id("away").part(render_folded(&away)))
        }
        @if queue.is_cut { (footnote("counter-queue-cut")) }
        @if serving.is_none() { (render_all_done(context, queue)) }
    }
}

/// Renders today's scans, and behind a disclosure those that were left from earlier days.
fn render_present(scans: &[&CustomerDeedJson]) -> Html {
    let today = Some(locale().day_ahead(0));
    let (of_today, older): (Vec<_>, Vec<_>) = scans
        .iter()
        .copied()
        .partition(|scan| locale().local_date(scan.did.at.0) == today);
    html! {
        (render_folded(&of_today))
        @if !older.is_empty() { (fold(msg!("counter-older", count = older.len()), render_rows(&older))) }
    }
}

fn render_folded(scans: &[&CustomerDeedJson]) -> Html {
    let (first, rest) = scans.split_at(scans.len().min(ROWS_SHOWN));
    html! {
        (render_rows(first))
        @if !rest.is_empty() { (fold(msg!("counter-more", count = rest.len()), render_rows(rest))) }
    }
}

fn render_rows(scans: &[&CustomerDeedJson]) -> Html {
    let names = CustomerNames::default();
    rows(scans.iter().map(|CustomerDeedJson { who, did }| {
        let name = names.render_who(who);
        Row::new(html! { (name) " " (visit_tag(did)) (shared_number_tag(who)) })
            .badge(names.badge(who))
            .line(describe_tap(did))
            .action(row_link(serving_path(&who.person), "counter-serve", name))
    }))
}

fn render_nobody() -> Html {
    Card::untitled()
        .id("waiting")
        .part(empty_state(Icon::Scan, "counter-nobody", Html::default()))
        .to_html()
}

/// Renders the button that empties the lists, if they have several customers.
fn render_all_done(context: &PageContext, queue: &QueueJson) -> Html {
    match &queue.scans[..] {
        [_, .., newest] if context.may_serve() => context.actions_form(
            SERVED_PATH,
            html! { (hidden_field("until", newest.did.at.to_string())) (secondary_button("counter-all-done")) },
        ),
        _ => Html::default(),
    }
}

/// Takes one customer or all off the queue. No card opens by itself afterwards, or a double tap
/// would take off the next customer too.
async fn mark_served(context: PageContext, sent: FormData) -> PageResult {
    let until: Time =
        parse_choice(sent.value("until")).map_err(|error| context.error_screen(&error))?;
    context
        .call(MarkServed::new(until).person(sent.non_empty("person")))
        .await?;
    Ok(redirect("/"))
}
