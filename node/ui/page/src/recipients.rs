//! The parts of a person's screens that say who else gets a loan, and that taking back does not
//! reach them.

use allod_api::{GrantJson, RecipientJson};
use allod_messages::fields::{groups_of_selectors, sources_of};
use maud::{Html, ToHtml, html};

use crate::{
    framework::{PageContext, bdi, list_own_details, parts::*},
    rights::new_request::request_path,
};

/// Names all of these things. A list that ends in "and 3 more" could hide the one that matters.
fn list_all_details(selectors: &[String]) -> Html {
    join_full_list(
        groups_of_selectors(&locale(), selectors)
            .iter()
            .map(|thing| list_own_details(&thing.selectors)),
    )
}

/// The fact of an ask that says who else would get which details.
pub fn passed_to_fact(recipients: &[RecipientJson]) -> Html {
    let value = html! {
        @for recipient in recipients {
            (name_and_site(recipient)) " "
            span.hint.sentence { (list_all_details(&recipient.selectors)) }
        }
    };
    html! { @if !recipients.is_empty() { (fact("recipients-passed-to", value)) } }
}

/// The recipients of an order that are other companies. The shop's own invoice is none.
pub fn carriers(recipients: &[RecipientJson]) -> impl Iterator<Item = &RecipientJson> {
    recipients.iter().filter(|it| !it.is_invoice())
}

pub fn name_and_site(recipient: &RecipientJson) -> Html {
    html! { (bdi(&recipient.name)) " (" (bdi(&recipient.site)) ")" }
}

/// Renders [`recipient_rows`] as a card.
pub fn reached<'g>(
    context: &PageContext,
    peer: &str,
    loans: impl IntoIterator<Item = &'g GrantJson>,
    only: &[&str],
) -> Html {
    Card::new("recipients-title")
        .id("recipients")
        .part(rows(recipient_rows(context, peer, loans, only)))
        .to_html()
}

/// Says what these loans allow and have handed over. An empty `only` stands for all that they lend.
pub fn recipient_rows<'g>(
    context: &PageContext,
    peer: &str,
    loans: impl IntoIterator<Item = &'g GrantJson>,
    only: &[&str],
) -> Vec<Row> {
    let is_wanted = |selector: &str| only.is_empty() || only.contains(&selector);
    let mut named = Vec::new();
    for loan in loans {
        let recipients = loan.other_companies().cloned();
        for mut recipient in recipients.filter_map(|it| it.restricted_to(is_wanted)) {
            recipient.selectors = sources_of(&recipient.selectors, loan.address.as_deref());
            recipient.passed = sources_of(&recipient.passed, loan.address.as_deref());
            named.push(recipient);
        }
    }

    RecipientJson::merge_all(&named)
        .iter()
        .map(|recipient| recipient_row(context, peer, recipient))
        .collect()
}

fn recipient_row(context: &PageContext, peer: &str, recipient: &RecipientJson) -> Row {
    let name = &recipient.name;
    let unreported = recipient.unreported();
    let row = Row::new(name_and_site(recipient))
        .icon(Icon::Truck)
        .line(html! {
            @if !recipient.passed.is_empty() {
                @let things = list_all_details(&recipient.passed);
                (msg!("recipients-gave", peer, things, name, day = recipient.passed_at)) " "
            }
            @if !unreported.is_empty() {
                (msg!("recipients-allowed", things = list_all_details(&unreported))) " "
            }
            (say("recipients-out-of-reach"))
        });

    // A phone writes no letters.
    if context.is_phone() {
        return row;
    }
    row.line(link_to(
        request_path(name, "erase"),
        msg!("recipients-write", name),
    ))
}
