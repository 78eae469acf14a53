//! The card with what a connected company has.

use std::collections::BTreeMap;

use allod_api::{
    FieldJson, GrantJson, ListHeldValues, OptionalWord, PeerJson, Time, UseTotalsJson,
};
use allod_messages::{
    HtmlExt,
    delivery::Progress,
    fields::{self, FieldGroup, group_fields},
};
use allod_protocol::{
    model::sorting::CompactSort,
    step::command::{Mode, PeerState, PurgeState, UnconfirmedPurge},
};
use itertools::Itertools;
use maud::{Html, html};

use crate::{
    framework::{
        Holding, OpenGrants, PageContext, PageError, address::incomplete_tag, bdi, company_path,
        lapse, list_own_details, parts::*, revoke_path, selector_covers,
    },
    grants::values_under,
    screens::addresses,
};

/// How many of one company's values its page shows.
const VALUES_SHOWN: usize = 200;

/// Loads the card. `given` are the grants to this peer, in any state.
pub(super) async fn load_card(
    context: &PageContext,
    peer: &PeerJson,
    given: &[GrantJson],
    totals: &UseTotalsJson,
) -> Result<Card, PageError> {
    let name = &peer.peer;
    let mut lent = OpenGrants::load_for_peer(context, name).await?;
    // Orders have a card of their own.
    let has_orders = lent.grants.iter().any(|grant| grant.parcel.is_some());
    lent.grants.retain(|grant| grant.parcel.is_none());
    let holding = lent.by_company().pop();
    let parts = lent.split_by_address();
    let shared_conditions = match &holding {
        Some(holding) if parts.len() == 1 => describe_shared_conditions(&lent, holding),
        _ => None,
    };

    let held = context.call(ListHeldValues::new(&peer.id)).await?.items;
    let mut value_rows = Vec::new();
    for part in &parts {
        let groups = group_by_loan(part, &values_under(part, &held));
        for group in groups.iter().take(VALUES_SHOWN) {
            let has_line = group
                .selectors
                .iter()
                .any(|line| fields::is_home_line(line));
            let take_back = match part.address_records().pop() {
                Some(record) if has_line && parts.len() > 1 => {
                    lent.address_revoke_path(name, record)
                }
                _ => revoke_path(name, &group.selectors),
            };

            let mut row = value_row(take_back, group, part.address_records().pop(), totals);
            if !context.is_company() && fields::is_own_address(&group.selectors) {
                row = with_address_links(row, part);
            }
            if let (None, Some(selector)) = (&shared_conditions, group.selectors.first()) {
                row = row.below(describe_conditions(part, selector));
            }
            value_rows.push(row);
        }
    }

    let lapse_line = lapse::line_for_lender(context, lapse::first(given));
    let pending = html! {
        @if !lapse_line.is_empty() { p { (lapse::state_tag(lapse::first(given))) " " (lapse_line) } }
        (undelivered_line(peer, given))
        (unconfirmed_line(name, given))
        (ended_early_line(name, given, holding.as_ref()))
    };
    let take_back = |text: &'static str| row_link(revoke_path(name, &[]), text, bdi(name));
    let footer = match &holding {
        Some(_) => html! {
            @if let Some(conditions) = &shared_conditions { (conditions) }
            (take_back("page-take-back-all"))
        },
        None if has_orders => html! { (footnote("order-only")) (take_back("page-take-back-all")) },
        // The other copy may be a thief's, and can lend again.
        None if peer.all_taken_back.is_some() => html! {
            (footnote(msg!("loans-all-taken-back", peer = name, day = locale().day(&peer.all_taken_back))))
            (take_back("page-take-back-since"))
        },
        None if peer.may_hold_unlisted => {
            html! { (footnote("page-has-unlisted")) (take_back("page-take-back-all")) }
        }
        None => footnote("page-has-nothing"),
    };

    Ok(Card::new("company-page-has")
        .id("lent")
        .part(rows(value_rows))
        .padded(pending)
        .footer(footer))
}

/// Groups the values, but never joins parts whose purposes or ends differ, nor the current part of
/// an address with a part that was lent once. A line that is also lent apart from its address shows
/// both in the address and by itself.
fn group_by_loan(lent: &OpenGrants, values: &[(String, Option<FieldJson>)]) -> Vec<FieldGroup> {
    let following = lent.following_changes();
    let key_of = |selector: &String| {
        let is_fixed = fields::is_of_address(selector) && following.purposes(selector).is_empty();
        let lent_once_at = lent
            .grants
            .iter()
            .filter(|grant| is_fixed && grant.selectors.contains(selector))
            .max_by_key(|grant| grant.from)
            .filter(|grant| grant.mode == Mode::Once)
            .map(|grant| grant.from);
        (lent_once_at, describe_conditions(lent, selector).source())
    };

    let mut by_loan = BTreeMap::<_, Vec<_>>::new();
    for (selector, value) in values {
        let field = (selector.as_str(), value.as_ref());
        by_loan.entry(key_of(selector)).or_default().push(field);
    }

    // These come last, since a row shows the conditions of its first selector.
    for (line, value) in values.iter().filter(|(it, _)| fields::is_of_address(it)) {
        let (kind, id, _) = fields::split_path(line);
        let street = format!("{kind}/{id}/street");
        let is_lent_with_street = lent
            .grants
            .iter()
            .any(|grant| grant.selectors.contains(line) && grant.selectors.contains(&street));
        let own_key = key_of(line);
        let street_key = key_of(&street);
        if is_lent_with_street && own_key.0 == street_key.0 && own_key.1 != street_key.1 {
            let field = (line.as_str(), value.as_ref());
            by_loan.entry(street_key).or_default().push(field);
        }
    }

    let mut groups = Vec::new();
    for ((lent_once_at, _), fields) in by_loan {
        for mut group in group_fields(&locale(), fields) {
            if lent_once_at.is_some() && group.selectors.len() > 1 {
                group.label = say_text("page-address-as-lent");
            }
            groups.push(group);
        }
    }
    groups
}

/// Adds to the row of an address the link that completes it, or else for each of its loans the one
/// that lends another.
fn with_address_links(mut row: Row, lent: &OpenGrants) -> Row {
    if let Some(loan) = lent
        .grants
        .iter()
        .find(|loan| loan.can_complete_address && fields::is_own_address(&loan.selectors))
    {
        let link = link_to(addresses::completion_path(loan), "address-complete");
        return row.line(html! { (incomplete_tag()) " " (link) });
    }

    let mut following = lent.grants.iter().collect_vec();
    following.retain(|loan| {
        loan.can_replace_address
            && fields::is_own_address(&loan.selectors)
            && !fields::is_incomplete_address(&loan.selectors)
    });
    for loan in &following {
        let path = addresses::choice_path(loan);
        row = if following.len() == 1 {
            row.line(link_to(path, "address-other"))
        } else {
            let purpose = fields::purpose(&locale(), &loan.purpose);
            let until = say_until(&loan.until);
            row.line(link_to(path, msg!("address-other-for", purpose, until)))
        };
    }
    row
}

/// `address` is the record that fills the lines of the home address, if the loans have any.
fn value_row(
    take_back: String,
    group: &FieldGroup,
    address: Option<&str>,
    totals: &UseTotalsJson,
) -> Row {
    let mut row = Row::labelled(bdi(&group.label), marked_value(&group.value));

    let sources = fields::sources_of(&group.selectors, address);
    let is_covered = |path: &String| sources.iter().any(|source| selector_covers(source, path));
    if totals.kept.iter().any(is_covered) {
        row = row.line("page-used-kept");
    }
    let count = count_uses_this_month(&sources, totals);
    if count > 0 {
        row = row.end(html! { span.hint { (msg!("page-used-month", count)) } });
    }
    row.action(row_link(take_back, "page-take-back", bdi(&group.label)))
}

/// The lines of an address are used together, and count once.
fn count_uses_this_month(sources: &[String], totals: &UseTotalsJson) -> u64 {
    let now = Time(allod_text::time_text::now()).to_string();
    if !totals
        .months
        .last()
        .is_some_and(|newest| now.starts_with(&newest.month))
    {
        return 0;
    }

    let count_uses = |source: &String| {
        totals
            .tallies
            .iter()
            .filter(|tally| selector_covers(source, &tally.path))
            .map(|tally| tally.count)
            .fold(0, u64::saturating_add)
    };
    sources.iter().map(count_uses).max().unwrap_or(0)
}

/// Renders for what purposes and until when the company has this selector, with a line for each end.
fn describe_conditions(lent: &OpenGrants, selector: &str) -> Html {
    let mut purposes = lent.purposes(selector);
    purposes.compact_sort_by_key(|(_, end)| (end.is_none(), *end));
    let has_same_end = |one, other| locale().until(one).source() == locale().until(other).source();

    let describe = |same_end: &[(&str, _)]| {
        let until = locale().until(same_end[0].1);
        let names = same_end
            .iter()
            .map(|(purpose, _)| *purpose)
            .sorted()
            .map(|purpose| fields::purpose(&locale(), purpose));
        msg!("page-company-why", until, purposes = join_full_list(names))
    };
    html! {
        @for same_end in purposes.chunk_by(|one, next| has_same_end(one.1, next.1)) {
            p.hint.sentence { (describe(same_end)) }
        }
    }
}

/// Renders the purposes and ends once for all details, unless they differ.
fn describe_shared_conditions(lent: &OpenGrants, holding: &Holding) -> Option<Html> {
    let mut all = holding
        .selectors
        .iter()
        .map(|selector| describe_conditions(lent, selector));
    let first = all.next()?;
    all.all(|other| other.source() == first.source())
        .then_some(first)
}

/// Says that a change has not reached the company yet, if that is so.
fn undelivered_line(peer: &PeerJson, given: &[GrantJson]) -> Html {
    if peer.state != PeerState::Paired {
        return Html::default();
    }
    let Some(progress) = Progress::from_grants(given) else {
        return Html::default();
    };

    html! {
        p.small #undelivered {
            (progress.with_peer_state(peer).change_message(&peer.peer)) " "
            (link_to(company_path(&peer.peer), "page-look-again"))
        }
    }
}

/// Says what the company knows to be taken back, while it has not confirmed that its copies are
/// deleted.
fn unconfirmed_line(peer: &str, given: &[GrantJson]) -> Html {
    let mut taken_back = Vec::new();
    for grant in given {
        if grant.purge == PurgeState::Awaited && grant.unconfirmed.is(UnconfirmedPurge::Heard) {
            if !grant.is_open() {
                taken_back.extend(fields::sources_of(
                    &grant.selectors,
                    grant.address.as_deref(),
                ));
            }
            taken_back.extend(fields::sources_of(
                &grant.taken_back,
                grant.address.as_deref(),
            ));
        }
    }
    let taken_back = taken_back.into_iter().unique().collect_vec();

    html! {
        @if !taken_back.is_empty() {
            p.small { (msg!("page-company-unconfirmed", peer, things = list_own_details(&taken_back))) }
        }
    }
}

/// Reports the loans that a clock running ahead has ended, unless they were renewed.
fn ended_early_line(peer: &str, given: &[GrantJson], holding: Option<&Holding>) -> Html {
    let ended = given
        .iter()
        .filter(|grant| grant.ended_early)
        .flat_map(|grant| &grant.selectors)
        .filter(|selector| holding.is_none_or(|holding| !holding.selectors.contains(selector)))
        .collect_vec();

    html! {
        @if !ended.is_empty() { p.small { (msg!("page-ended-early", peer, things = list_own_details(&ended))) } }
    }
}
