//! The screen of rules, the news items for their loans, and the warnings above an ask.

use allod_api::{
    AddRule, AskFlagJson, KeepRuleLoan, ListPeers, ListRuleCandidates, ListRuleLoans, ListRules, OptionalWord,
    PeerJson, RemoveRule, RuleAction, RuleCandidateJson, RuleJson, RuleLoanJson, Text, Url,
};
use allod_client::ClientError;
use allod_messages::things::{kind_label, purpose};
use allod_protocol::{model::purpose::Purpose, step::command::PeerState, wire::body::NodeKind};
use axum::Router;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        Choice, FormData, Item, Locale, Page, PageContext, PageResult, Rank, Reader, Tab, bdi, company_path,
        company_places, get_post, mention, mention_own, post, take_back_path, texts, time,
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

async fn all(context: PageContext) -> PageResult {
    let (rules, locale) = (context.items(ListRules::new()).await?, &context.locale);
    let (lending, refusing): (Vec<_>, Vec<_>) = rules.iter().partition(|rule| rule.action == RuleAction::Lend);
    let peers = context.items(ListPeers::new()).await?;
    let candidates = context.items(ListRuleCandidates::new()).await?;
    let without_rule = candidates.iter().filter(|one| rules.iter().all(|rule| rule.who.as_ref() != Some(&one.who)));
    let peer_of = |one: &RuleCandidateJson| peers.iter().find(|peer| peer.peer == one.who);
    let offered: Vec<_> = without_rule.filter_map(|one| Some((peer_of(one)?, &one.selectors[..]))).collect();
    let title = match (refusing.len(), lending.len()) {
        (0, 0) => locale.say("rules-none"),
        (no, yes) => locale.say(msg!("page-rules-title", no, yes)),
    };
    let content = html! {
        div.top { h1 { (title) } (company_places(locale, "/rules")) p.lead { (locale.say("page-rules-lead")) } }
        section.part {
            h2 { (locale.say("rules-refuses")) } (ledger(&context, &refusing)) (refuse_form(&context, &peers))
        }
        section.part {
            h2 { (locale.say("rules-lends")) }
            (ledger(&context, &lending))
            p.soft {
                (locale.say(if lending.is_empty() && offered.is_empty() {
                    "page-rules-lend-first"
                } else {
                    "page-rules-today"
                }))
            }
            @if !offered.is_empty() { (lend_form(&context, &offered)) }
        }
    };
    Ok(context.screen(Tab::Companies, &locale.text("page-rules"), &content))
}

fn thing(locale: &Locale, what: &str) -> Markup {
    match what.matches('/').count() {
        _ if what == "contact/*" => locale.say("page-rules-what-contacts"),
        0 if THINGS.contains(&what) => locale.say(format!("page-rules-what-{what}")),
        0 => bdi(&kind_label(locale, what)),
        1 => bdi(what),
        _ => mention_own(locale, &[what]),
    }
}

fn purposes(locale: &Locale, terms: &[&str]) -> Markup {
    if terms == ADS {
        return locale.say("page-rules-ads");
    }
    either(locale, terms.iter().map(|term| purpose(locale, term)).collect())
}

fn either(locale: &Locale, parts: Vec<Markup>) -> Markup {
    html! {
        @for (place, part) in parts.iter().enumerate() {
            @if place > 0 { " " (locale.say("page-rules-or")) " " } (part)
        }
    }
}

/// Names a rule, such as "Toits d’Avril" or "Whoever asks for your phone".
fn name(locale: &Locale, rule: &RuleJson) -> Markup {
    let (what, terms) = (texts(&rule.what), texts(&rule.purposes));
    let things = if what.is_empty() {
        locale.say("page-rules-something")
    } else {
        either(locale, what.iter().map(|what| thing(locale, what)).collect())
    };
    let wish = html! { (things) " " (purposes(locale, &terms)) };
    match rule.who.as_deref() {
        Some(who) if what.is_empty() && terms.is_empty() => bdi(who),
        Some(who) => locale.say(msg!("page-rules-when", peer = who, wish)),
        None if rule.relationship.is_some() => locale.say("rules-stranger"),
        None => locale.say(msg!("page-rules-whoever", wish)),
    }
}

fn ledger(context: &PageContext, rules: &[&RuleJson]) -> Markup {
    let locale = &context.locale;
    let line = |rule: &RuleJson| {
        let (name, lends) = (name(locale, rule), texts(&rule.selectors));
        let day = rule.last;
        html! {
            div.row {
                h3.name { (name) }
                form.end method="post" action=(context.to(Url::new("/rules").part(&rule.rule).word("end").as_str())) {
                    button.second { (locale.say("page-rules-end")) span.unseen { " " (name) } }
                }
            }
            p {
                @if !lends.is_empty() {
                    (locale.say(msg!("page-rules-gets", things = mention(locale, &lends)))) " "
                } @else if rule.action == RuleAction::Lend {
                    (locale.say("page-rules-idle")) " "
                }
                (locale.say(msg!("page-rules-answered", count = rule.answered, peer = rule.last_peer.as_text(), day)))
            }
            @for waiting in &rule.waiting {
                @let ask = Url::new("/asks").part(&waiting.ask);
                p { b { (locale.about("page-rules-waiting", &waiting.peer)) } }
                form.actions method="post" action=(context.to(ask.clone().word("why").as_str())) {
                    button { (locale.about("page-rules-waiting-no", &waiting.peer)) }
                    (locale.link(ask.as_str(), "page-ask-see"))
                }
            }
        }
    };
    html! { @if !rules.is_empty() { ul.ledger { @for rule in rules { li { (line(rule)) } } } } }
}

fn refuse_form(context: &PageContext, peers: &[PeerJson]) -> Markup {
    let peers = peers.iter().filter(|peer| peer.state != PeerState::Closed && !peer.kind.is(NodeKind::Agent));
    let locale = &context.locale;
    let fields = html! {
        div.field {
            label for="no" { (locale.hinted("page-rules-who", "page-rules-who-hint")) }
            select #no name="no" required {
                option value="" { (locale.say("page-rules-choose")) }
                @for peer in peers {
                    option value={ "who " (peer.id) } { (peer.peer) }
                }
                optgroup label=(locale.text("page-rules-by-thing")) {
                    @for what in THINGS { option value={ "what " (what) } { (thing(locale, what)) } }
                }
                optgroup label=(locale.text("page-rules-by-purpose")) {
                    option value={ "for " (ADS.join(" ")) } { (purposes(locale, &ADS)) }
                    @for term in Purpose::all().filter(|term| !ADS.contains(term)) {
                        option value={ "for " (term) } { (purposes(locale, &[term])) }
                    }
                }
            }
        }
    };
    context.drawer(locale.say("page-rules-refuse"), "/rules", "page-rules-refuse-do", fields)
}

fn lend_form(context: &PageContext, offered: &[(&PeerJson, &[String])]) -> Markup {
    let locale = &context.locale;
    let fields = html! {
        fieldset.part {
            legend { (locale.say("page-rules-which")) }
            p { (locale.say("rules-limits")) }
            div.choices {
                @for (peer, selectors) in offered {
                    @let id = &peer.id;
                    @let hint = html! {
                        (locale.say(msg!("page-rules-gets", things = mention(locale, &texts(selectors))))) " "
                        (identity(locale, peer))
                    };
                    (Choice::new("radio", "again", id, id).required(true).titled(bdi(&peer.peer), hint))
                }
            }
        }
    };
    context.drawer(locale.say("page-rules-lend"), "/rules", "page-rules-lend-do", fields)
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let refuse = AddRule::new(RuleAction::Refuse);
    let rule = match sent.one("no").split_once(' ') {
        Some(("who", who)) => refuse.who(who),
        Some(("what", what)) => refuse.what([what]),
        Some((_, terms)) => refuse.purposes(Vec::from_iter(terms.split(' '))),
        None => AddRule::new(RuleAction::Lend).who(sent.all("again").first()),
    };
    context.call(rule).await?;
    Ok(context.done("/rules", context.locale.say("page-rules-added")))
}

async fn end(context: PageContext, id: String) -> PageResult {
    context.call(RemoveRule { id }).await?;
    Ok(context.done("/rules", context.locale.say("rules-ended")))
}

async fn keep(context: PageContext, id: String) -> PageResult {
    context.call(KeepRuleLoan { id }).await?;
    Ok(context.done("/", context.locale.say("rules-kept")))
}

/// Returns a news item for each loan by a rule, until the person keeps or revokes it.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (loans, locale) = (reader.items(ListRuleLoans::new()).await?, &reader.locale);
    let item = |loan: &RuleLoanJson| {
        let (peer, selectors, grant) = (&loan.peer, texts(&loan.selectors), &loan.grant);
        let (things, day) = (mention(locale, &selectors), loan.at);
        let line = locale.say(msg!("page-rules-lent-what", things, purpose = purpose(locale, &loan.purpose), day));
        let actions = html! {
            @if loan.active {
                a.button href=(take_back_path(peer, &loan.selectors)) { (locale.say("page-rules-take-back")) }
            }
            form method="post" action=(reader.to(&format!("/rules/keep/{grant}"))) {
                button.second { (locale.say("page-rules-keep")) }
            }
            (locale.link("/rules", "page-rules"))
        };
        let end = if loan.active { locale.until(time(&loan.until)) } else { locale.say("rules-loan-over") };
        // Each loan has a link of its own, so that each is notified.
        Item::new(Rank::ByRule, locale.about("page-rules-lent", peer), format!("{}#{grant}", company_path(peer)), line)
            .end(end)
            .actions(actions)
            .notice(locale.text(msg!("page-rules-lent", peer)), locale.text("page-rules-notice"))
    };
    Ok(loans.iter().map(item).collect())
}

/// Renders the warnings about an ask, which go above the question.
pub fn flags(locale: &Locale, flags: &[AskFlagJson]) -> Markup {
    html! {
        @if !flags.is_empty() {
            section.note {
                h2 { (locale.say("page-rules-flags")) }
                @for flag in flags {
                    @let things = html! { b { (mention_own(locale, &texts(&flag.selectors))) } };
                    p { (locale.say(msg!(format!("rules-beyond-{}", flag.beyond), things))) }
                }
            }
        }
    }
}
