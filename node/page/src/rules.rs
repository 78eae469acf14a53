//! The screen of rules, the news items for their loans, and the warnings above an ask.

use allod_api::{
    AddRule, AskFlagJson, KeepRuleLoan, ListPeers, ListRuleCandidates, ListRuleLoans, ListRules,
    OptionalWord, PeerJson, RemoveRule, RuleAction, RuleCandidateJson, RuleJson, RuleLoanJson,
    Text, Url,
};
use allod_client::ClientError;
use allod_messages::fields::{kind_label, purpose};
use allod_protocol::{model::purpose::Purpose, step::command::PeerState, wire::body::NodeKind};
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        Choice, FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Tab,
        as_strs, bdi, companies_navigation, company_path, list_held_details, list_own_details,
        parts::*, peer_mention, revoke_path, timestamp_of,
    },
};

/// The things that the form offers to refuse.
const REFUSABLE_SELECTORS: [&str; 7] = [
    "contact/me/phone",
    "contact/me/email",
    "contact/me/birthday",
    "contact/*",
    "identity",
    "account",
    "transaction",
];
/// The purposes that people call ads.
const ADS: [&str; 2] = ["DirectMarketing", "TargetedAdvertising"];

pub fn routes() -> Routes {
    Routes::new()
        .get_post("/rules", all, add)
        .post("/rules/{id}/end", end)
        .post("/rules/keep/{id}", keep)
}

async fn all(context: PageContext) -> PageResult {
    let rules = context.list_first_page(ListRules::new()).await?;
    let (lending, refusing): (Vec<_>, Vec<_>) = rules
        .iter()
        .partition(|rule| rule.action == RuleAction::Lend);
    let peers = context.list_first_page(ListPeers::new()).await?;
    let candidates = context.list_first_page(ListRuleCandidates::new()).await?;
    let without_rule = candidates
        .iter()
        .filter(|one| rules.iter().all(|rule| rule.who.as_ref() != Some(&one.who)));
    let peer_of = |one: &RuleCandidateJson| peers.iter().find(|peer| peer.peer == one.who);
    let offered: Vec<_> = without_rule
        .filter_map(|one| Some((peer_of(one)?, &one.selectors[..])))
        .collect();
    let title = match (refusing.len(), lending.len()) {
        (0, 0) => say("rules-none"),
        (no, yes) => say(msg!("page-rules-title", no, yes)),
    };

    context.screen(Tab::Companies, "page-rules").show(html! {
        div.top { h1 { (title) } (companies_navigation("/rules")) (lead_line("page-rules-lead")) }
        section.part {
            (subheading("rules-refuses")) (listed(&context, &refusing)) (refuse_form(&context, &peers))
        }
        section.part {
            (subheading("rules-lends"))
            (listed(&context, &lending))
            (muted_paragraph(if lending.is_empty() && offered.is_empty() { "page-rules-lend-first" } else { "page-rules-today" }))
            @if !offered.is_empty() { (lend_form(&context, &offered)) }
        }
    })
}

fn thing(what: &str) -> Markup {
    match what.matches('/').count() {
        _ if what == "contact/*" => say("page-rules-what-contacts"),
        0 if REFUSABLE_SELECTORS.contains(&what) => say(format!("page-rules-what-{what}")),
        0 => bdi(&kind_label(&locale(), what)),
        1 => bdi(what),
        _ => list_own_details(&[what]),
    }
}

fn purposes(terms: &[&str]) -> Markup {
    if terms == ADS {
        return say("page-rules-ads");
    }
    either(terms.iter().map(|term| purpose(&locale(), term)))
}

fn either(parts: impl Iterator<Item = Markup>) -> Markup {
    html! {
        @for (place, part) in parts.enumerate() {
            @if place > 0 { " " (say("page-rules-or")) " " } (part)
        }
    }
}

/// Names a rule, such as "Toits d’Avril" or "Whoever asks for your phone".
fn name(rule: &RuleJson, peer: fn(&str) -> Markup) -> Markup {
    let what = &rule.what;
    let terms = as_strs(&rule.purposes);
    let things = if what.is_empty() {
        say("page-rules-something")
    } else {
        either(what.iter().map(|what| thing(what)))
    };
    let wish = html! { (things) " " (purposes(&terms)) };
    match rule.who.as_deref() {
        Some(who) if what.is_empty() && terms.is_empty() => peer(who),
        Some(who) => say(msg!("page-rules-when", peer = peer(who), wish)),
        None if rule.relationship.is_some() => say("rules-stranger"),
        None => say(msg!("page-rules-whoever", wish)),
    }
}

fn listed(context: &PageContext, rules: &[&RuleJson]) -> Markup {
    let line = |rule: &&RuleJson| {
        let name = name(rule, bdi);
        let lends = &rule.selectors;
        let day = rule.last;
        html! {
            div.row {
                h3.name { (self::name(rule, peer_mention)) }
                form.end method="post" action=(
                    context.form_action(Url::new("/rules").segment(&rule.rule).literal_segment("end"))
                ) {
                    (secondary_button(with_screen_reader_text("page-rules-end", name)))
                }
            }
            p {
                @if !lends.is_empty() {
                    (msg!("page-rules-gets", things = list_held_details(lends))) " "
                } @else if rule.action == RuleAction::Lend {
                    (say("page-rules-idle")) " "
                }
                (msg!("page-rules-answered", count = rule.answered, peer = rule.last_peer.as_text(), day))
            }
            @for waiting in &rule.waiting {
                @let ask = Url::new("/asks").segment(&waiting.ask);
                (bold_line(msg!("page-rules-waiting", peer = peer_mention(&waiting.peer))))
                @let decline = say_about("page-rules-waiting-no", &waiting.peer);
                (context.confirmation_form(ask.clone().literal_segment("why"), &[], decline, ask, "page-ask-see"))
            }
        }
    };
    html! { @if !rules.is_empty() { (ledger(rules, line)) } }
}

fn refuse_form(context: &PageContext, peers: &[PeerJson]) -> Markup {
    let peers = peers
        .iter()
        .filter(|peer| peer.state != PeerState::Closed && !peer.kind.is(NodeKind::Agent));
    let fields = html! {
        div.field {
            label for="no" { (with_hint("page-rules-who", "page-rules-who-hint")) }
            select #no name="no" required {
                option value="" { (say("page-rules-choose")) }
                @for peer in peers {
                    option value={ "who " (peer.id) } { (peer.peer) }
                }
                optgroup label=(say_text("page-rules-by-thing")) {
                    @for what in REFUSABLE_SELECTORS { option value={ "what " (what) } { (thing(what)) } }
                }
                optgroup label=(say_text("page-rules-by-purpose")) {
                    option value={ "for " (ADS.join(" ")) } { (purposes(&ADS)) }
                    @for term in Purpose::all().filter(|term| !ADS.contains(term)) {
                        option value={ "for " (term) } { (purposes(&[term])) }
                    }
                }
            }
        }
    };

    context.drawer_form(
        "page-rules-refuse",
        "/rules",
        "page-rules-refuse-do",
        fields,
    )
}

fn lend_form(context: &PageContext, offered: &[(&PeerJson, &[String])]) -> Markup {
    let fields = html! {
        fieldset.part {
            (legend("page-rules-which"))
            (paragraph("rules-limits"))
            div.choices {
                @for (peer, selectors) in offered {
                    @let id = &peer.id;
                    @let hint = html! {
                        (msg!("page-rules-gets", things = list_held_details(selectors))) " "
                        (identity(peer))
                    };
                    (Choice::radio("again", id, id).required(true).label_with_title(bdi(&peer.peer), hint))
                }
            }
        }
    };
    context.drawer_form("page-rules-lend", "/rules", "page-rules-lend-do", fields)
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let refuse = AddRule::new(RuleAction::Refuse);
    let rule = match sent.value("no").split_once(' ') {
        Some(("who", who)) => refuse.who(who),
        Some(("what", what)) => refuse.what([what]),
        Some((_, terms)) => refuse.purposes(Vec::from_iter(terms.split(' '))),
        None => AddRule::new(RuleAction::Lend).who(sent.values("again").first()),
    };
    context.call(rule).await?;
    Ok(context.redirect_with_success("/rules", "page-rules-added"))
}

async fn end(context: PageContext, id: String) -> PageResult {
    context.call(RemoveRule { id }).await?;
    Ok(context.redirect_with_success("/rules", "rules-ended"))
}

async fn keep(context: PageContext, id: String) -> PageResult {
    context.call(KeepRuleLoan { id }).await?;
    Ok(context.redirect_with_success("/", "rules-kept"))
}

/// Returns a news item for each loan by a rule, until the person keeps or revokes it.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let loans = reader.list_first_page(ListRuleLoans::new()).await?;
    let item = |loan: &RuleLoanJson| {
        let peer = &loan.peer;
        let grant = &loan.grant;
        let things = list_held_details(&loan.selectors);
        let day = loan.at;
        let line = msg!(
            "page-rules-lent-what",
            things,
            purpose = purpose(&locale(), &loan.purpose),
            day
        );

        let actions = html! {
            @if loan.active {
                (button_to(revoke_path(peer, &loan.selectors), "page-rules-take-back"))
            }
            form method="post" action=(reader.form_action(format!("/rules/keep/{grant}"))) {
                button.plain[loan.active] { (say("page-rules-keep")) }
            }
            (link_to("/rules", "page-rules"))
        };

        let end = if loan.active {
            locale().until(timestamp_of(&loan.until))
        } else {
            say("rules-loan-over")
        };

        // Each loan has a link of its own, so that each is notified.
        NewsItem::new(
            Rank::ByRule,
            say_about("page-rules-lent", peer),
            format!("{}#{grant}", company_path(peer)),
            line,
        )
        .trailing_text(end)
        .further_actions(actions)
        .without_done_button()
        .notification(msg!("page-rules-lent", peer), "page-rules-notice")
    };
    Ok(loans.iter().map(item).collect())
}

/// Renders the warnings about an ask, which go above the question.
pub fn flags(flags: &[AskFlagJson]) -> Markup {
    html! {
        @if !flags.is_empty() {
            section.note {
                (subheading("page-rules-flags"))
                @for flag in flags {
                    p { (msg!(format!("rules-beyond-{}", flag.beyond), things = bold(list_own_details(&flag.selectors)))) }
                }
            }
        }
    }
}
