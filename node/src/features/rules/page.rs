//! The screen of rules, the news items for their loans, and the warnings above an ask.

use allod_protocol::model::purpose::Purpose;
use axum::Router;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::routes::{RuleAction, RuleCandidateJson, RuleJson, RuleLoanJson};
use crate::{
    api::json::{AskFlagJson, PeerJson, Text},
    client::{ClientError, Url},
    features::domain::page::identity,
    page::{
        Choice, Item, Locale, Page, PageContext, Rank, Reader, Sent, Shown, Tab, bdi, company_path, company_places,
        get_post, mention, mention_own, post, take_back_path, texts,
        things::{kind_label, purpose},
        time,
    },
};

/// The things that the form offers to refuse.
const THINGS: [&str; 7] =
    ["contact/me/phone", "contact/me/email", "contact/me/birthday", "contact/*", "identity", "account", "transaction"];
/// The purposes that people call ads.
const ADS: [&str; 2] = ["DirectMarketing", "TargetedAdvertising"];

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/rules", get_post(all, add))
        .route("/rules/{id}/end", post(end))
        .route("/rules/keep/{id}", post(keep))
}

async fn all(context: PageContext) -> Shown {
    let (rules, locale) = (context.items::<RuleJson>(&Url::new("/v1/rules")).await?, &context.locale);
    let (lending, refusing): (Vec<_>, Vec<_>) = rules.iter().partition(|rule| rule.action == RuleAction::Lend);
    let peers: Vec<PeerJson> = context.items(&Url::new("/v1/peers")).await?;
    let candidates: Vec<RuleCandidateJson> = context.items(&Url::new("/v1/rules/candidates")).await?;
    let without_rule = candidates.iter().filter(|one| rules.iter().all(|rule| rule.who.as_ref() != Some(&one.who)));
    let peer_of = |one: &RuleCandidateJson| peers.iter().find(|peer| peer.peer == one.who);
    let offered: Vec<_> = without_rule.filter_map(|one| Some((peer_of(one)?, &one.selectors[..]))).collect();
    let title = match (refusing.len(), lending.len()) {
        (0, 0) => locale.word("rules-none"),
        (no, yes) => locale.say("page-rules-title", [("no", no.into()), ("yes", yes.into())]),
    };
    let content = html! {
        div.top { h1 { (title) } (company_places(locale, "/rules")) p.lead { (locale.word("page-rules-lead")) } }
        section.part {
            h2 { (locale.word("rules-refuses")) } (ledger(&context, &refusing)) (refuse_form(&context, &peers))
        }
        section.part {
            h2 { (locale.word("rules-lends")) }
            (ledger(&context, &lending))
            p.soft {
                (locale.word(if lending.is_empty() && offered.is_empty() {
                    "page-rules-lend-first"
                } else {
                    "page-rules-today"
                }))
            }
            @if !offered.is_empty() { (lend_form(&context, &offered)) }
        }
    };
    Ok(context.screen(Tab::Companies, &locale.text("page-rules", []), &content))
}

fn thing(locale: &Locale, what: &str) -> Markup {
    match what.matches('/').count() {
        _ if what == "contact/*" => locale.word("page-rules-what-contacts"),
        0 if THINGS.contains(&what) => locale.word(&format!("page-rules-what-{what}")),
        0 => bdi(&kind_label(locale, what)),
        1 => bdi(what),
        _ => mention_own(locale, &[what]),
    }
}

fn purposes(locale: &Locale, terms: &[&str]) -> Markup {
    if terms == ADS {
        return locale.word("page-rules-ads");
    }
    either(locale, terms.iter().map(|term| purpose(locale, term)).collect())
}

fn either(locale: &Locale, parts: Vec<Markup>) -> Markup {
    html! {
        @for (place, part) in parts.iter().enumerate() {
            @if place > 0 { " " (locale.word("page-rules-or")) " " } (part)
        }
    }
}

/// Names a rule, such as "Toits d’Avril" or "Whoever asks for your phone".
fn name(locale: &Locale, rule: &RuleJson) -> Markup {
    let (what, terms) = (texts(&rule.what), texts(&rule.purposes));
    let things = if what.is_empty() {
        locale.word("page-rules-something")
    } else {
        either(locale, what.iter().map(|what| thing(locale, what)).collect())
    };
    let wish = html! { (things) " " (purposes(locale, &terms)) };
    match rule.who.as_deref() {
        Some(who) if what.is_empty() && terms.is_empty() => bdi(who),
        Some(who) => locale.say("page-rules-when", [("peer", who.into()), ("wish", wish.into())]),
        None if rule.relationship.is_some() => locale.word("rules-stranger"),
        None => locale.say("page-rules-whoever", [("wish", wish.into())]),
    }
}

fn ledger(context: &PageContext, rules: &[&RuleJson]) -> Markup {
    let locale = &context.locale;
    let line = |rule: &RuleJson| {
        let (name, lends) = (name(locale, rule), texts(&rule.selectors));
        let day = locale.day(&rule.last);
        html! {
            div.row {
                h3.name { (name) }
                form.end method="post" action=(context.to(Url::new("/rules").part(&rule.rule).word("end").as_str())) {
                    button.second { (locale.word("page-rules-end")) span.unseen { " " (name) } }
                }
            }
            p {
                @if !lends.is_empty() {
                    (locale.say("page-rules-gets", [("things", mention(locale, &lends).into())])) " "
                } @else if rule.action == RuleAction::Lend {
                    (locale.word("page-rules-idle")) " "
                }
                (locale.say(
                    "page-rules-answered",
                    [("count", rule.answered.into()), ("peer", rule.last_peer.as_text().into()), ("day", day.into())],
                ))
            }
            @for waiting in &rule.waiting {
                @let ask = Url::new("/asks").part(&waiting.ask);
                p { b { (locale.about("page-rules-waiting", &waiting.peer)) } }
                form.actions method="post" action=(context.to(ask.clone().word("why").as_str())) {
                    button { (locale.about("page-rules-waiting-no", &waiting.peer)) }
                    a href=(ask.as_str()) { (locale.word("page-ask-see")) }
                }
            }
        }
    };
    html! { @if !rules.is_empty() { ul.ledger { @for rule in rules { li { (line(rule)) } } } } }
}

fn refuse_form(context: &PageContext, peers: &[PeerJson]) -> Markup {
    let locale = &context.locale;
    let fields = html! {
        div.field {
            label for="no" { (locale.word("page-rules-who")) " " span.hint { (locale.word("page-rules-who-hint")) } }
            select #no name="no" required {
                option value="" { (locale.word("page-rules-choose")) }
                @for peer in peers.iter().filter(|peer| peer.state != "closed" && peer.kind.as_text() != "agent") {
                    option value={ "who " (peer.id) } { (peer.peer) }
                }
                optgroup label=(locale.text("page-rules-by-thing", [])) {
                    @for what in THINGS { option value={ "what " (what) } { (thing(locale, what)) } }
                }
                optgroup label=(locale.text("page-rules-by-purpose", [])) {
                    option value={ "for " (ADS.join(" ")) } { (purposes(locale, &ADS)) }
                    @for term in Purpose::all().filter(|term| !ADS.contains(term)) {
                        option value={ "for " (term) } { (purposes(locale, &[term])) }
                    }
                }
            }
        }
    };
    context.drawer(locale.word("page-rules-refuse"), "/rules", "page-rules-refuse-do", fields)
}

fn lend_form(context: &PageContext, offered: &[(&PeerJson, &[String])]) -> Markup {
    let locale = &context.locale;
    let fields = html! {
        fieldset.part {
            legend { (locale.word("page-rules-which")) }
            p { (locale.word("rules-limits")) }
            div.choices {
                @for (peer, selectors) in offered {
                    @let id = &peer.id;
                    @let hint = html! {
                        (locale.say("page-rules-gets", [("things", mention(locale, &texts(selectors)).into())])) " "
                        (identity(locale, peer))
                    };
                    (Choice::new("radio", "again", id, id).required(true).titled(bdi(&peer.peer), hint))
                }
            }
        }
    };
    context.drawer(locale.word("page-rules-lend"), "/rules", "page-rules-lend-do", fields)
}

async fn add(context: PageContext, sent: Sent) -> Shown {
    let new = match sent.one("no").split_once(' ') {
        Some(("who", who)) => json!({ "action": "refuse", "who": who }),
        Some(("what", what)) => json!({ "action": "refuse", "what": [what] }),
        Some((_, terms)) => json!({ "action": "refuse", "purposes": terms.split(' ').collect::<Vec<_>>() }),
        None => json!({ "action": "lend", "who": sent.all("again").first() }),
    };
    act(&context, &Url::new("/v1/rules"), new, "page-rules-added", "/rules").await
}

async fn end(context: PageContext, id: String) -> Shown {
    act(&context, &Url::new("/v1/rules").part(&id).word("remove"), json!({}), "rules-ended", "/rules").await
}

async fn keep(context: PageContext, id: String) -> Shown {
    act(&context, &Url::new("/v1/grants").part(&id).word("keep"), json!({}), "rules-kept", "/").await
}

async fn act(context: &PageContext, url: &Url, body: Value, done: &str, then: &str) -> Shown {
    context.post(url, body).await?;
    Ok(context.done(then, context.locale.word(done)))
}

/// Returns a news item for each loan by a rule, until the person keeps or revokes it.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (loans, locale) = (reader.items(&Url::new("/v1/rules/loans")).await?, &reader.locale);
    let item = |loan: &RuleLoanJson| {
        let (peer, selectors, grant) = (&loan.peer, texts(&loan.selectors), &loan.grant);
        let (things, day) = (mention(locale, &selectors), locale.day(&loan.at));
        let parts =
            [("things", things.into()), ("purpose", purpose(locale, &loan.purpose).into()), ("day", day.into())];
        let line = locale.say("page-rules-lent-what", parts);
        let actions = html! {
            @if loan.active {
                a.button href=(take_back_path(peer, &loan.selectors)) { (locale.word("page-rules-take-back")) }
            }
            form method="post" action=(reader.to(&format!("/rules/keep/{grant}"))) {
                button.second { (locale.word("page-rules-keep")) }
            }
            a href="/rules" { (locale.word("page-rules")) }
        };
        let end = if loan.active { locale.until(time(&loan.until)) } else { locale.word("rules-loan-over") };
        // Each loan has a link of its own, so that each is notified.
        Item::new(Rank::ByRule, locale.about("page-rules-lent", peer), format!("{}#{grant}", company_path(peer)), line)
            .end(end)
            .actions(actions)
            .notice(locale.text("page-rules-lent", [("peer", peer.into())]), locale.text("page-rules-notice", []))
    };
    Ok(loans.iter().map(item).collect())
}

/// Renders the warnings about an ask, which go above the question.
pub fn flags(locale: &Locale, flags: &[AskFlagJson]) -> Markup {
    html! {
        @if !flags.is_empty() {
            section.note {
                h2 { (locale.word("page-rules-flags")) }
                @for flag in flags {
                    @let things = html! { b { (mention_own(locale, &texts(&flag.selectors))) } };
                    p { (locale.say(&format!("rules-beyond-{}", flag.beyond), [("things", things.into())])) }
                }
            }
        }
    }
}
