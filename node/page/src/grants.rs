//! Screens that confirm a revocation and show its progress.

pub(crate) mod gift;

use allod_api::{
    FieldJson, GrantJson, ReadHistory, RevokePeer, ShowGrant, ShowUseTotals, Text, Url,
    UseTotalsJson,
};
use allod_messages::{
    delivery::Progress,
    fields::{group_fields, selectors_of, text_field},
};
use allod_protocol::step::command::{Delivery, Mode, PurgeState};
use itertools::Itertools;
use maud::{Markup, html};

use crate::framework::{
    FormData, LINES_PER_PAGE, OpenGrants, PageContext, PageError, PageResult, Routes, Tab, as_strs,
    back_to_company, company_path, concerns::describe_unconfirmed_purge, list_held_details,
    list_own_details, parts::*, redirect, revoke_path, selector_covers, timestamp_of, warning_span,
};

pub fn routes() -> Routes {
    gift::routes()
        .get_post("/take-back", confirm, take_back)
        .get("/taken-back", taken_back)
}

/// Says what a company downloaded, if it did, and that the file may remain. An empty `only` stands
/// for everything.
pub fn downloads(peer: &str, totals: &UseTotalsJson, only: &[&str]) -> Markup {
    let wanted = totals
        .downloads
        .iter()
        .filter(|one| only.is_empty() || only.contains(&one.path.as_str()));
    let Some(last) = wanted.clone().map(|one| one.at).max() else {
        return Markup::default();
    };

    let paths = wanted.map(|one| &one.path).collect_vec();
    let downloaded = msg!(
        "page-downloaded",
        peer,
        things = list_own_details(&paths),
        day = locale().day(&last)
    );
    html! {
        div.note #downloaded {
            (bold_line(downloaded))
            (paragraph("page-downloaded-remains"))
        }
    }
}

async fn confirm(context: PageContext, asked: FormData) -> PageResult {
    let peer = asked.value("from");
    let what = asked.values("what");
    let lent = OpenGrants::load_for_peer(&context, peer).await?;
    let values = values(&context, &lent).await?;
    let context = context.with_wording_for(peer).await;
    let is_taken =
        |selector: &str| what.is_empty() || what.iter().any(|path| selector_covers(selector, path));
    let values = values
        .iter()
        .map(|(selector, value)| (selector.as_str(), value.as_ref()));
    let (taken, kept) = values.partition(|(selector, _)| is_taken(selector));
    let taken = group_fields(&locale(), taken);
    let kept = group_fields(&locale(), kept);
    let has_unlisted = what.is_empty()
        && !context.is_company()
        && context.load_peer(peer).await?.may_hold_unlisted;
    if taken.is_empty() && !has_unlisted {
        return Ok(redirect(company_path(peer)));
    }

    let selectors = selectors_of(&taken);
    let totals = context.call(ShowUseTotals::new(peer)).await?;
    let title = if has_unlisted {
        "page-take-back-all-title"
    } else {
        "page-take-back-title"
    };
    let title = msg!(title, things = list_own_details(&selectors), peer);
    let mut hidden = vec![("from", peer)];
    if !what.is_empty() {
        hidden.extend(selectors.iter().map(|selector| ("what", *selector)));
    }

    let ends = |is_gift: bool| {
        let mut grants = lent
            .grants
            .iter()
            .filter(|grant| grant.is_gift() == is_gift);
        grants.any(|grant| as_strs(&grant.selectors).into_iter().any(is_taken))
    };
    context.question_screen(Tab::Companies, "page-take-back").show(html! {
        (back_to_company(peer))
        div.top {
            h1 { (title) }
            @for thing in taken.iter().filter(|thing| !thing.value.is_empty()).take(12) {
                p.lead { mark.yours { (thing.value) } }
            }
        }
        ul.terms {
            (term_item("page-take-back-nothing-new"))
            @if has_unlisted { (term_item("page-take-back-unlisted")) }
            @if ends(false) { (term_item("page-take-back-drop")) }
            @if ends(true) { (term_item(say_about("page-gift-stays", peer))) }
            (term_item("page-may-remember"))
        }
        (downloads(peer, &totals, &selectors))
        (crate::recipients::reached(&context, peer, &context.load_given_grants(Some(peer)).await?, &selectors))
        (crate::devices::also_lent(&context, &selectors).await?)
        @if !kept.is_empty() {
            p { (msg!("page-take-back-keeps", peer, things = list_held_details(&selectors_of(&kept)))) }
        }
        (context.confirmation_form("/take-back", &hidden, "page-take-back-do", company_path(peer), "page-take-back-leave"))
    })
}

async fn take_back(context: PageContext, sent: FormData) -> PageResult {
    let peer = sent.value("from");
    let what = sent.values("what");
    let answer = context
        .call_or_redirect(RevokePeer::new(peer).selectors(what), company_path(peer))
        .await?;
    let until = answer.lease_until.map(|until| until.to_string());
    let mut url = Url::new("/taken-back")
        .with_param("from", peer)
        .with_optional_param("until", until.as_deref());

    for revoked in &answer.revoked {
        url = url
            .with_param("grant", &revoked.grant)
            .with_param("at", &revoked.at.to_string());
        url = revoked
            .selectors
            .iter()
            .fold(url, |url, selector| url.with_param("what", selector));
    }
    Ok(redirect(url))
}

/// Shows the three steps of a revocation: revoked here, received by the peer, and dropped by the
/// peer.
async fn taken_back(context: PageContext, asked: FormData) -> PageResult {
    let peer = asked.value("from");
    let what = asked.values("what");
    let mut grants = Vec::new();
    for id in asked.values("grant") {
        grants.push(context.call(ShowGrant::new(id).brief(true)).await?.grant);
    }

    let view = context.load_peer(peer).await?;
    let totals = context.call(ShowUseTotals::new(peer)).await?;
    let context = context.with_wording_for(peer).await;
    let progress = Progress::from_revocations(&grants, &view);
    let heard = progress.delivery >= Delivery::Delivered;
    let dropped = heard
        && !grants.is_empty()
        && grants
            .iter()
            .all(|grant| grant.purge != PurgeState::Awaited);
    let at = timestamp_of(asked.value("at"))
        .map(|at| locale().moment(at))
        .unwrap_or_default();
    let until = match timestamp_of(asked.value("until")) {
        Some(day) if !dropped => Some(say(msg!("page-taken-until", day))),
        _ => None,
    };
    let why = describe_unconfirmed_purge(&grants)
        .or(until)
        .unwrap_or_default();
    let when = if at.is_empty() {
        html! {}
    } else {
        say(msg!("page-taken-you-at", at))
    };

    let steps = [
        (true, "page-taken-you", when),
        if heard {
            (true, "page-taken-heard", html! {})
        } else if view.unrecognised.is_some() {
            (
                false,
                "page-taken-unheard",
                say_about("unrecognised-taken", peer),
            )
        } else {
            (
                false,
                "page-taken-unheard",
                warning_span(say(progress.revocation_message(peer, &view.markets))),
            )
        },
        if grants.is_empty() {
            (false, "page-taken-unlisted", html! {})
        } else if grants.iter().all(GrantJson::is_gift) {
            (true, "page-gift-stays", html! {})
        } else {
            (
                dropped,
                if dropped {
                    "page-taken-dropped"
                } else {
                    "page-taken-waiting"
                },
                why,
            )
        },
    ];
    let done = steps.iter().take_while(|(done, ..)| *done).count();
    let title = if what.is_empty() {
        "page-taken-title-all"
    } else {
        "page-taken-title"
    };

    context.question_screen(Tab::Companies, "page-take-back").show(html! {
        (headline(msg!(title, things = list_own_details(&what))))
        ol.way aria-live="polite" {
            @for (place, (_, id, more)) in steps.iter().enumerate() {
                li.now[place + 1 == done && done < steps.len()].ahead[place >= done] {
                    b { (msg!(id, peer)) } span.soft { (more) }
                }
            }
        }
        @if !heard { (crate::markets::offer(&context, &view)) }
        @if view.needs_sweep() && !what.is_empty() && !context.is_company() {
            p { (say_about("loans-unlisted", peer)) }
            (link_line(revoke_path(peer, &[]), "page-take-back-all"))
        }
        (downloads(peer, &totals, &what))
        (crate::recipients::reached(&context, peer, &grants, &what))
        div.actions {
            a.button href=(company_path(peer)) { span { (say_about("page-back-company", peer)) } }
            @if !dropped { (link_to(context.current_uri.to_string(), "page-look-again")) }
        }
    })
}

/// The values that a company has, with the selector under which it has them.
pub async fn values(
    context: &PageContext,
    lent: &OpenGrants,
) -> Result<Vec<(String, Option<FieldJson>)>, PageError> {
    let selectors = lent
        .by_company()
        .into_iter()
        .flat_map(|holding| holding.selectors)
        .collect_vec();
    let is_column = allod_messages::fields::is_column;
    let single = selectors
        .iter()
        .map(String::as_str)
        .filter(|selector| !is_column(selector))
        .collect_vec();
    let mut fields = Vec::new();
    for some in single.chunks(LINES_PER_PAGE) {
        fields.extend(context.preview_grant(&lent.grants[0].peer, some).await?);
    }

    // A paused loan follows too, once it is resumed.
    let follows = |path: &str| {
        let mut following = lent
            .grants
            .iter()
            .filter(|grant| matches!(grant.mode.known(), Some(Mode::Follow | Mode::Reference)));
        following.any(|grant| {
            grant
                .selectors
                .iter()
                .any(|selector| selector_covers(selector, path))
        })
    };
    let mut values = Vec::new();

    for selector in selectors {
        let field = fields
            .iter()
            .find(|field| field.selector.as_text() == selector);
        let grants = lent
            .grants
            .iter()
            .filter(|grant| grant.selectors.contains(&selector));
        let lent_at = grants.map(|grant| grant.from).max();
        let value = match field {
            _ if is_column(&selector) => Some(text_field(say_text("page-column-all"))),
            // A value that was lent once stays as it was then, even if it has changed here.
            Some(field) if Some(field.at) > lent_at && !follows(&selector) => {
                let history = context.list_all(ReadHistory::new(&field.path)).await?;
                let then = history
                    .into_iter()
                    .filter(|version| Some(version.at) <= lent_at);
                then.max_by_key(|version| version.version)
                    .or_else(|| Some(field.clone()))
            }
            field => field.cloned(),
        };
        values.push((selector, value));
    }
    Ok(values)
}
