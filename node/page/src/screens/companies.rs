//! Screens that list the companies, and show what one of them holds, uses and lends.

use std::{collections::BTreeMap, sync::Arc};

use allod_api::{
    FieldJson, ForgetPeer, GrantDirection, GrantJson, ListGrants, OptionalWord, PeerJson,
    ReadFields, RenamePeer, ResumePeer, ShowPeer, ShowUseTotals, Time, Url, UseTotalsJson,
};
use allod_messages::{
    delivery::Progress,
    fields::{self, FieldGroup, group_fields, groups_of_fields, groups_of_selectors},
};
use allod_protocol::step::command::{
    GrantState, Mode, NodeKind, PeerState, PurgeState, UnconfirmedPurge,
};
use itertools::Itertools;
use maud::{Markup, html};

use crate::{
    asks::{needs, requested_groups as asked_things},
    framework::{
        FormData, Holding, LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult,
        ReplaceableScreen, Routes, Tab, as_strs, back_to_company, bdi, companies_navigation,
        company_page_link, company_path, concerns, history, list_own_details, not_found_screen,
        open_grants::is_grant_open, parts::*, redirect, revoke_path, search_form, selector_covers,
        tally_marks, timestamp_of,
    },
    grants::values,
    peers::{undelivered_revocations, views},
};

/// How many of one company's values its page shows.
const VALUES_SHOWN: usize = 200;

pub fn routes() -> Routes {
    Routes::new()
        .get("/companies", all)
        .get("/companies/{peer}", one)
        .post("/companies/{peer}/name", rename)
        .post("/companies/{peer}/resume", resume)
        .get_post("/companies/{peer}/end", end_first, end)
}

fn count_field_groups(holding: &Holding) -> usize {
    groups_of_selectors(&locale(), &holding.selectors).len()
}

/// Renders a tally and a text such as "4 things until 3 March".
pub fn holding_summary(holding: &Holding) -> Markup {
    let count = count_field_groups(holding);
    html! {
        (tally_marks(count))
        (msg!("page-things-until", count, until = locale().until(holding.until)))
    }
}

/// Lists the companies. `q` filters by name, and `has` by a thing that they hold, such as `address`
/// or a path.
async fn all(context: PageContext, wanted: FormData) -> PageResult {
    if let Some(what) = wanted.non_empty("has") {
        context
            .allow_replacement(ReplaceableScreen::HoldersOf(what))
            .await?;
    }

    let overview = context.load_overview().await?;
    let lent = OpenGrants::load_all(&context).await?;
    let asks = &overview.asks;
    let words = wanted.value("q").to_lowercase();
    let holdings = BTreeMap::from_iter(
        lent.by_company()
            .into_iter()
            .map(|holding| (holding.peer.clone(), holding)),
    );
    let open = overview
        .companies
        .iter()
        .filter(|(_, company)| !company.is_closed && !company.is_device);
    let mut names = open.map(|(name, _)| name.as_str()).collect_vec();
    let others = context
        .page
        .features()
        .other_companies(&context, wanted.value("q"))
        .await?;
    names.retain(|name| others.peers.iter().all(|peer| peer != name));

    let lent_to = holdings.len()
        - others
            .peers
            .iter()
            .filter(|peer| holdings.contains_key(*peer))
            .count();
    let known = names.len() + others.known_count;
    names.retain(|name| name.to_lowercase().contains(&words));
    names.sort_by_cached_key(|name| (!holdings.contains_key(*name), name.to_lowercase()));
    let peers = views(&context, context.current_page(&names)).await?;

    let last_use = |name: &str| {
        overview
            .companies
            .get(name)?
            .grants
            .iter()
            .filter_map(|grant| timestamp_of(&grant.last_use))
            .max()
    };
    let elsewhere = crate::devices::loans_elsewhere(&context).await?;

    let title = if !words.is_empty() {
        let count = names.len() + others.matching_count;
        msg!("page-companies-found", count, words = wanted.untrimmed("q"))
    } else if names.is_empty() && others.matching_count > 0 {
        msg!("page-register-count", count = others.matching_count)
    } else if lent_to == 0 && overview.may_lack_grants() {
        "page-companies-unlisted".into()
    } else if lent_to == 0 && crate::devices::is_ending_elsewhere(&context).await? {
        "devices-page-ending".into()
    } else if lent_to == 0 && !elsewhere.0.is_empty() {
        "devices-page-none-here".into()
    } else {
        msg!("page-companies-title", count = lent_to)
    };

    context
        .screen(Tab::Companies, "page-place-companies")
        .show(html! {
            div.top {
                h1 { (title) }
                (companies_navigation("/companies"))
                @if known > LINES_PER_PAGE || !words.is_empty() {
                    (search_form("/companies", ["page-companies-search"; 2], wanted.untrimmed("q")))
                } @else if known == 0 {
                    (lead_line("page-companies-empty"))
                    (action_row_to("/connect", "page-connect-title"))
                }
            }
            @if !peers.is_empty() {
                ul.ledger {
                    @for peer in &peers {
                        @let name = &peer.peer;
                        li {
                            @let holds = match holdings.get(name) {
                                Some(holding) => holding_summary(holding),
                                None if peer.needs_sweep() => say("page-has-unlisted"),
                                None => say("page-has-nothing"),
                            };
                            (titled_row(company_page_link(name), holds))
                            @if let Some(ask) = asks.iter().find(|ask| ask.peer == *name) {
                                p {
                                    @let count = asked_things(ask, &[]).len();
                                    b { (msg!("page-company-it-asks", count)) } " "
                                    a href={ "/asks/" (ask.ask) } { (say("page-ask-see")) }
                                }
                            }
                            @let state = crate::peers::first(peer)
                                .or_else(|| undelivered_revocations::short(peer))
                                .or_else(|| standing(peer));
                            @if let Some(state) = state {
                                p { (state) }
                            } @else if let Some(at) = last_use(name) {
                                p { (msg!("page-company-used", when = locale().moment(at))) }
                            }
                        }
                    }
                }
            }
            (others.above_pager)
            (context.pager(names.len().max(others.matching_count)))
            @if known > 0 { (action_row_to("/connect", "page-connect-title")) }
            (elsewhere)
            (others.at_end)
        })
}

/// Describes a company's state if it is unusual.
fn standing(peer: &PeerJson) -> Option<Markup> {
    let otherwise = if peer.is_within_reach() {
        concerns::describe_concerns(peer)
    } else {
        Some(say(msg!(
            "page-company-away",
            since = locale().since(peer.last_seen.unwrap_or(peer.since).0)
        )))
    };
    concerns::describe_state(peer, otherwise)
}

async fn one(context: PageContext, name: String) -> PageResult {
    context
        .allow_replacement(ReplaceableScreen::Company(&name))
        .await?;
    let context = context.with_wording_for(&name).await;
    let Some(peer) = context.call_or_none(ShowPeer::new(&name)).await? else {
        context
            .allow_replacement(ReplaceableScreen::Unconnected(&name))
            .await?;
        return Ok(not_found_screen(context).await);
    };
    if peer.device {
        return Ok(context.redirect_keeping_message(crate::devices::HERE));
    }
    if peer.peer != name {
        return Ok(context.redirect_keeping_message(company_path(&peer.peer)));
    }

    let added = context
        .page
        .features()
        .company_sections(&context, &peer)
        .await?;
    let is_company = peer.kind.is(NodeKind::Company);
    let lent = OpenGrants::load_for_peer(&context, &name).await?;
    let events = history::load_recent_events(&context, Some(&name), 8).await?;
    let overview = context.load_overview().await?;
    let given = overview
        .companies
        .get(&name)
        .map_or(&[][..], |company| &company.grants);

    let asks = overview
        .asks
        .iter()
        .filter(|ask| ask.peer == name)
        .cloned()
        .collect_vec();
    let totals = context.call(ShowUseTotals::new(&name)).await?;
    let may_ask = is_company && !context.is_company();
    let requests = if may_ask {
        super::lending::requests(&context, &peer, added.requests).await?
    } else {
        html! {}
    };

    let held = context
        .list_at_least(
            1_000,
            ListGrants::new()
                .direction(GrantDirection::Held)
                .peer(&name),
        )
        .await?;
    let told = told_us(&context, &name, &held).await?;

    // The overview is not read again when only a status changes.
    let present = context.load_given_grants(Some(&name)).await?;
    let recipients = crate::recipients::reached(&context, &name, &present, &[]);
    let undelivered = if peer.state == PeerState::Paired {
        Progress::from_grants(&present)
    } else {
        None
    };
    let holding = lent.by_company().pop();
    let values = values(&context, &lent).await?;
    let values = apart_by_age(&lent, &values);
    let count = values.len();
    let here = company_path(&name);
    let heard = locale().when(&peer.last_seen);
    let has_other_note =
        peer.state == PeerState::Paired && (peer.untold.is_some() || peer.unrecognised.is_some());
    let state = if has_other_note {
        None
    } else {
        standing(&peer)
    };

    let title = if count == 0 && peer.needs_sweep() {
        msg!("page-company-unlisted", peer = &name)
    } else {
        msg!("page-company-title", peer = &name, count)
    };

    context.screen(Tab::Companies, &name).show(html! {
        (back_link("/companies", "page-place-companies"))
        div.top {
            h1 { (title) }
            @if let Some(holding) = &holding { p.lead.sentence { (why(&lent, holding)) } }
            p.soft {
                (msg!("page-company-since", since = peer.since, heard))
                " " (crate::domain::identity(&peer))
            }
            (crate::markets::way(&peer))
            (crate::markets::offer(&context, &peer))
            (crate::peers::notes(&context, &peer))
            (added.notes)
            @if let Some(note) = undelivered_revocations::note(&peer) { (note) }
            @if let Some(progress) = undelivered {
                p #undelivered {
                    (progress.with_peer_state(&peer).change_message(&name)) " "
                    (link_to(&here, "page-look-again"))
                }
            }
            @if let Some(said) = unconfirmed(&name, given) { (untitled_note(said)) }
            @if let Some(ended) = ended_early(&name, given, holding.as_ref()) { (untitled_note(ended)) }
            @if let Some(state) = state {
                div.note {
                    p { (state) }
                    @if is_company && peer.last_problem.is_some() && peer.untold.is_none() {
                        (link_line(undelivered_revocations::moved_path(&name), say_about("page-relocated-link", &name)))
                    }
                    @if peer.state == PeerState::Restored {
                        (context.post_button("actions", "", format!("{here}/resume"), "page-resume"))
                    }
                }
            }
        }
        @if !asks.is_empty() { (needs(&asks)) }
        (added.above_grants)
        @if count > 0 {
            section.part {
                @if !added.above_grants.0.is_empty() { (subheading("company-page-has")) }
                (values_list(&name, &values, &totals))
                (secondary_action_row_to(revoke_path(&name, &[]), "page-take-back-all"))
            }
        } @else if peer.all_taken_back.is_some() {
            // The other copy may be a thief's, and can lend again.
            p.soft {
                (msg!("loans-all-taken-back", peer = &peer.peer, day = locale().day(&peer.all_taken_back))) " "
                (link_to(revoke_path(&name, &[]), "page-take-back-since"))
            }
        } @else if peer.may_hold_unlisted {
            (secondary_action_row_to(revoke_path(&name, &[]), "page-take-back-all"))
        }
        (crate::grants::downloads(&name, &totals, &[]))
        (recipients)
        (crate::age_checks::kept_by(&context, &peer).await?)
        @if may_ask && peer.state == PeerState::Paired {
            (secondary_action_row_to(super::lending::path(&peer.id), "page-lend-link"))
        }
        (crate::threads::button(&peer))
        (added.below_grants)
        (crate::pairing::six_words(&peer))
        (uses(&name, &totals))
        (crate::breaches::why_form(&context, &name, &totals))
        @if !told.is_empty() {
            // Each read of these values is counted and reported, so the page does not refresh by
            // itself.
            section.part data-still {
                (subheading("page-company-told"))
                (ledger(told.iter().take(LINES_PER_PAGE), |thing| html! {
                    div.row { span { (bdi(&thing.label)) } span.end.yours { (bdi(&fields::shortened(&thing.value))) } }
                }))
            }
        }
        (crate::grants::gift::held(&held))
        (requests)
        (added.below_requests)
        @if !events.is_empty() {
            section.part {
                (subheading("page-happened-short"))
                (history::render_events(&events))
                (link_line(Url::new("/happened").with_param("peer", &name), "page-happened-title"))
            }
        }
        (added.below_events)
        (context.drawer_form("page-company-rename", format!("{here}/name"), "page-save", crate::peers::name_field(&peer)))
        section.note {
            h2 { (say_about("page-end-short", &name)) }
            p { (msg!("page-end-what", peer = &name, count)) }
            (link_line(format!("{here}/end"), "page-end-link"))
        }
    })
}

/// Reports the loans that a clock running ahead has ended, unless they were renewed.
fn ended_early(peer: &str, given: &[Arc<GrantJson>], holding: Option<&Holding>) -> Option<Markup> {
    let is_renewed = |selector| holding.is_some_and(|holding| holding.selectors.contains(selector));
    let selectors = given
        .iter()
        .filter(|grant| grant.ended_early)
        .flat_map(|grant| &grant.selectors);
    let ended = selectors
        .filter(|selector| !is_renewed(*selector))
        .collect_vec();
    (!ended.is_empty()).then(|| {
        say(msg!(
            "page-ended-early",
            peer,
            things = list_own_details(&ended)
        ))
    })
}

/// Says what the company knows to be taken back, while it has not confirmed that its copies are
/// dropped.
fn unconfirmed(peer: &str, given: &[Arc<GrantJson>]) -> Option<Markup> {
    let heard = given.iter().filter(|grant| {
        grant.purge == PurgeState::Awaited && grant.unconfirmed.is(UnconfirmedPurge::Heard)
    });
    let taken = heard.flat_map(|grant| {
        let ended: &[_] = if is_grant_open(grant) {
            &[]
        } else {
            &grant.selectors
        };
        ended.iter().chain(&grant.taken_back)
    });
    let taken = taken.unique().collect_vec();

    (!taken.is_empty()).then(|| {
        say(msg!(
            "page-company-unconfirmed",
            peer,
            things = list_own_details(&taken)
        ))
    })
}

/// Renders until when and for what purposes the company has its loans.
fn why(lent: &OpenGrants, holding: &Holding) -> Markup {
    let purposes = lent
        .grants
        .iter()
        .map(|grant| fields::purpose(&locale(), &grant.purpose));
    let purposes = join_full_list(purposes.unique_by(|purpose| purpose.0.clone()));
    say(msg!(
        "page-company-why",
        until = locale().until(holding.until),
        purposes
    ))
}

/// Gathers the values, but never joins the current part of an address with a part that was lent
/// once.
fn apart_by_age(lent: &OpenGrants, values: &[(String, Option<FieldJson>)]) -> Vec<FieldGroup> {
    let following = lent.following_changes();
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for (selector, value) in values {
        let is_fixed = fields::is_of_address(selector) && following.holders(selector).is_empty();
        let loans = lent
            .grants
            .iter()
            .filter(|grant| is_fixed && grant.selectors.contains(selector));
        let latest = loans
            .max_by_key(|grant| grant.from)
            .filter(|grant| grant.mode == Mode::Once);
        let lent_at = latest.map(|grant| grant.from);
        groups
            .entry(lent_at)
            .or_default()
            .push((selector.as_str(), value.as_ref()));
    }

    let of_group = |(lent_at, fields): (Option<_>, _)| {
        let label = lent_at.map(|_| say_text("page-address-as-lent"));
        let named = move |thing: FieldGroup| match label.clone() {
            Some(label) if thing.selectors.len() > 1 => FieldGroup { label, ..thing },
            _ => thing,
        };
        group_fields(&locale(), fields).into_iter().map(named)
    };
    groups.into_iter().flat_map(of_group).collect()
}

fn values_list(peer: &str, things: &[FieldGroup], totals: &UseTotalsJson) -> Markup {
    let now = Time(allod_formats::time_text::now()).to_string();
    let is_current = totals
        .months
        .last()
        .is_some_and(|newest| now.starts_with(&newest.month));
    let of_month = if is_current { &totals.tallies[..] } else { &[] };
    html! {
        dl.record {
            @for thing in things.iter().take(VALUES_SHOWN) {
                // The lines of an address are used together, and count once.
                @let times = thing.selectors.iter().map(|selector| of_month.iter()
                    .filter(|used| selector_covers(selector, &used.path))
                    .map(|used| used.count).fold(0, u64::saturating_add)).max().unwrap_or(0);
                @let is_kept =
                    totals.kept.iter().any(|kept| thing.selectors.iter().any(|one| selector_covers(one, kept)));
                div {
                    dt { (bdi(&thing.label)) }
                    dd.value { (marked_value(&thing.value)) }
                    dd.row.small {
                        span.soft {
                            @if times > 0 || !is_kept { (msg!("page-used-month", count = times)) }
                            @if times > 0 && is_kept { br; }
                            @if is_kept { (say("page-used-kept")) }
                        }
                        a.end href=(revoke_path(peer, &thing.selectors)) {
                            (with_screen_reader_text("page-take-back", &thing.label))
                        }
                    }
                }
            }
        }
    }
}

/// Renders the company's uses by month, and the latest month's uses in a table.
fn uses(peer: &str, totals: &UseTotalsJson) -> Markup {
    let first_day = |month: &str| {
        format!("{month}-01")
            .parse::<jiff::civil::Date>()
            .unwrap_or_default()
    };
    let months = totals
        .months
        .iter()
        .map(|one| (first_day(&one.month), one.count))
        .collect_vec();
    let Some(&(newest, times)) = months.last() else {
        return html! {};
    };

    let month_name = |month| allod_messages::letter_format::month_name(month, lang());
    let shown = months.into_iter().tail(11).collect_vec();
    let most = shown.iter().map(|(_, times)| *times).fold(1, u64::max);
    let step = 100.0 / 11.0;
    html! {
        section.part #used {
            h2 { (msg!("page-used-title", count = times, month = month_name(newest))) }
            @if let Some(usual) = totals.exceeded_usual_count() {
                p { (msg!("page-used-unusual", count = usual)) }
            }
            @if shown.len() > 1 {
                figure.chart {
                    svg height="150" role="img" aria-label=(say_text("page-used-chart")) {
                        @for (place, (month, times)) in shown.iter().enumerate() {
                            @let height = (*times * 100).div_ceil(most);
                            @let x = step * (place + 11 - shown.len()) as f64;
                            rect.bar.now[place + 1 == shown.len()] x=(format!("{:.2}%", x + 1.5)) y=(126 - height)
                                width="6%" height=(height) rx="2"
                            {}
                            text.say x=(format!("{:.2}%", x + 4.5)) y=(120 - height) { (times) }
                            text x=(format!("{:.2}%", x + 4.5)) y="145" {
                                (month_name(*month).chars().take(3).collect::<String>())
                            }
                        }
                        line.axis x1="0" x2="100%" y1="126" y2="126" {}
                    }
                    figcaption.soft.small { (say_about("page-used-counted", peer)) }
                }
            }
            details {
                (summary_line("page-used-see"))
                div.opened.scroll {
                    table {
                        caption { (msg!("page-used-caption", month = month_name(newest))) }
                        thead {
                            tr {
                                (column_head("page-used-what"))
                                (column_head("page-used-for"))
                                th.number scope="col" { (say("page-used-times")) }
                            }
                        }
                        tbody {
                            @for tally in &totals.tallies {
                                tr {
                                    th scope="row" { (fields::selector_label(&locale(), &tally.path)) }
                                    td {
                                        (say_text(format!("purpose-{}", tally.purpose)))
                                        @if let Some(reason) = &tally.reason { " " (quoted(reason)) }
                                    }
                                    td.number { (tally.count) }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// What the company lends us.
async fn told_us(
    context: &PageContext,
    peer: &str,
    held: &[GrantJson],
) -> Result<Vec<FieldGroup>, PageError> {
    let active = held.iter().filter(|grant| {
        grant.state == GrantState::Active
            && matches!(grant.mode.known(), Some(Mode::Follow | Mode::Once))
    });
    let records = active
        .flat_map(|grant| as_strs(&grant.selectors))
        .filter(|selector| !selector.contains("/*/"));
    let paths = records.take(50).collect_vec();
    let mut told = Vec::new();

    for path in paths {
        // A value that has not arrived yet is left out.
        let fields = context
            .list_optional(ReadFields::new([path]).from(peer))
            .await?;
        told.extend(groups_of_fields(&locale(), &fields));
    }
    Ok(told)
}

async fn rename(context: PageContext, name: String, sent: FormData) -> PageResult {
    // The field `chosen` starts empty, so even the present name in it was typed. The field `name`
    // starts filled in.
    let to = sent
        .non_empty("chosen")
        .unwrap_or_else(|| sent.value("name"));
    if to.is_empty() || sent.value("name") == name {
        return Ok(redirect(company_path(&name)));
    }
    context.call(RenamePeer::new(&name, to)).await?;
    Ok(context.redirect_with_success(company_path(to), say_about("page-renamed", to)))
}

async fn resume(context: PageContext, name: String) -> PageResult {
    context.call(ResumePeer::new(&name)).await?;
    if context.load_peer(&name).await?.is_paused() {
        return Ok(context
            .redirect_with_message(company_path(&name), say_about("resume-still-paused", &name)));
    }
    Ok(context.redirect_with_success(company_path(&name), say_about("page-resumed", &name)))
}

async fn end_first(context: PageContext, name: String) -> PageResult {
    let context = context.with_wording_for(&name).await;
    let lent = OpenGrants::load_for_peer(&context, &name).await?;
    let count = lent.by_company().first().map_or(0, count_field_groups);
    let what_ends = if context.load_peer(&name).await?.needs_sweep() {
        "page-end-takes-unlisted".into()
    } else {
        msg!("page-end-takes", peer = &name, count)
    };
    let company = company_path(&name);
    let yes = html! { span { (say_about("page-end-do", &name)) } };
    context
        .question_screen(Tab::Companies, msg!("page-end-title", peer = &name))
        .show(html! {
            (back_to_company(&name))
            (headline(say_about("page-end-title", &name)))
            ul.terms {
                (term_item(what_ends))
                (term_item(say_about("page-end-silence", &name)))
                (term_item(say_about("page-end-lent-you", &name)))
                (term_item("page-may-remember"))
            }
            (crate::recipients::reached(&context, &name, &context.load_given_grants(Some(&name)).await?, &[]))
            (context.confirmation_form(format!("{company}/end"), &[], yes, &company, "page-end-not"))
        })
}

async fn end(context: PageContext, name: String) -> PageResult {
    context.call(ForgetPeer::new(&name)).await?;
    Ok(context.redirect_with_success("/companies", say_about("page-ended", &name)))
}
