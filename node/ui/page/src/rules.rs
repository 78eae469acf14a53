//! The screen of rules, the news items for their loans, and the warnings above an ask.

use allod_api::{
    AddRule, AskFlag, AskFlagJson, KeepRuleLoan, ListRuleCandidates, ListRuleLoans, ListRules,
    RemoveRule, RuleAction, RuleJson, RuleLoanJson, Text, Url,
};
use allod_client::ClientError;
use allod_messages::fields::purpose;
use allod_protocol::model::purpose::Purpose;
use maud::{Html, ToHtml, html};

use crate::{
    domain::identity,
    framework::{
        Choice, FormData, LINES_PER_PAGE, NewsContext, NewsItem, PageContext, PageError,
        PageResult, Rank, Routes, Tab, as_strs, bdi, company_path, labelled_control,
        list_held_details, list_own_details, overview::Overview, parts::*, peer_mention,
        revoke_path,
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
        .get_post("/rules", rules_screen, add_rule)
        .post("/rules/{id}/end", remove_rule)
        .post("/rules/keep/{id}", keep_loan)
}

async fn rules_screen(context: PageContext) -> PageResult {
    let rules = context.list_first_page(ListRules::new()).await?;
    let overview = context.load_overview().await?;
    let rows_of = |action: RuleAction| {
        let of_action = rules.iter().filter(|rule| rule.action == action);
        rows(of_action.flat_map(|rule| rule_rows(&context, rule)))
    };

    let refusing = Card::new("rules-refuses")
        .part(rows_of(RuleAction::Refuse))
        .part(refuse_form(&context, &overview));
    let lending = Card::new("rules-lends")
        .part(rows_of(RuleAction::Lend))
        .part(lend_form(&context).await?);

    context.screen(Tab::Companies, "page-rules").show(html! {
        (heading("page-rules", "page-rules-lead"))
        (context.companies_tabs("/rules").await?)
        (even_sides(refusing.to_html(), lending.to_html()))
    })
}

/// Names what a rule's selector covers.
fn describe_selector(selector: &str) -> Html {
    match selector {
        "contact/*" => say("page-rules-what-contacts"),
        "identity" => say("page-rules-what-identity"),
        "account" => say("page-rules-what-account"),
        "transaction" => say("page-rules-what-transaction"),
        _ => match selector.matches('/').count() {
            0 => record_kind_name(selector),
            1 => bdi(selector),
            _ => list_own_details(&[selector]),
        },
    }
}

fn describe_purposes(terms: &[&str]) -> Html {
    if terms == ADS {
        return say("page-rules-ads");
    }
    join_with_or(terms.iter().map(|term| purpose(&locale(), term)))
}

fn join_with_or(parts: impl Iterator<Item = Html>) -> Html {
    html! {
        @for (place, part) in parts.enumerate() {
            @if place > 0 { " " (say("page-rules-or")) " " } (part)
        }
    }
}

/// Names a rule, such as "Toits d’Avril" or "Anyone who asks for your phone".
fn describe_rule(rule: &RuleJson, render_peer: fn(&str) -> Html) -> Html {
    let terms = as_strs(&rule.purposes);
    let things = if rule.what.is_empty() {
        say("page-rules-something")
    } else {
        join_with_or(rule.what.iter().map(|selector| describe_selector(selector)))
    };
    let what = html! { (things) " " (describe_purposes(&terms)) };

    match rule.who.as_deref() {
        Some(who) if rule.what.is_empty() && terms.is_empty() => render_peer(who),
        Some(who) => say(msg!("page-rules-when", peer = render_peer(who), what)),
        None if rule.relationship.is_some() => say("rules-stranger"),
        None => say(msg!("page-rules-whoever", what)),
    }
}

/// Renders a rule, and below it each waiting ask that it would have refused.
fn rule_rows(context: &PageContext, rule: &RuleJson) -> Vec<Row> {
    let remove_url = Url::new("/rules")
        .segment(&rule.rule)
        .literal_segment("end");
    let remove = context.post_form(
        remove_url,
        row_button("page-remove", describe_rule(rule, bdi)),
    );

    let mut row = Row::new(describe_rule(rule, peer_mention)).action(remove);
    if !rule.selectors.is_empty() {
        row = row.line(msg!(
            "page-rules-gets",
            things = list_held_details(&rule.selectors)
        ));
    } else if rule.action == RuleAction::Lend {
        row = row.line("page-rules-idle");
    }
    let uses = msg!(
        "page-rules-answered",
        count = rule.answered,
        peer = rule.last_peer.as_text(),
        day = rule.last
    );

    let mut lines = vec![row.line(uses)];
    for waiting in &rule.waiting {
        let ask = Url::new("/asks").segment(&waiting.ask);
        let decline = row_button("label-say-no", bdi(&waiting.peer));
        let row = Row::new(name_link(&ask, &waiting.peer))
            .line("page-rules-waiting")
            .action(context.post_form(ask.literal_segment("why"), decline));
        lines.push(row);
    }
    lines
}

fn refuse_form(context: &PageContext, overview: &Overview) -> Html {
    let companies = overview
        .companies
        .iter()
        .filter(|(_, company)| !company.is_closed && !company.is_device && !company.is_assistant);
    let select = html! {
        select #no name="no" required {
            option value="" { (say("label-choose")) }
            @for (name, company) in companies { option value={ "who " (company.id) } { (name) } }
            optgroup label=(say_text("page-rules-by-thing")) {
                @for what in REFUSABLE_SELECTORS { option value={ "what " (what) } { (describe_selector(what)) } }
            }
            optgroup label=(say_text("page-rules-by-purpose")) {
                option value={ "for " (ADS.join(" ")) } { (describe_purposes(&ADS)) }
                @for term in Purpose::all().filter(|term| !ADS.contains(term)) {
                    option value={ "for " (term) } { (describe_purposes(&[term])) }
                }
            }
        }
    };

    let field = labelled_control("no", &say("page-rules-who"), select);
    context.folded_form("page-rules-add", "/rules", "page-rules-refuse-do", field)
}

/// Renders one page of the choice among the companies that were lent something and have no rule
/// yet.
async fn lend_form(context: &PageContext) -> Result<Html, PageError> {
    // One more than this page shows tells whether another page follows.
    let limit = context.page_offset().saturating_add(LINES_PER_PAGE + 1);
    let request = ListRuleCandidates::new().limit(limit);
    let candidates = context.list_first_page(request).await?;
    if candidates.is_empty() {
        return Ok(html! { div.part { (footnote("page-rules-lend-first")) } });
    }

    let mut choices = Vec::new();
    for candidate in context.current_page(&candidates) {
        let peer = context.load_peer(&candidate.who).await?;
        let gets = msg!(
            "page-rules-gets",
            things = list_held_details(&candidate.selectors)
        );
        let choice = Choice::radio("again", &peer.id, &peer.id)
            .required(true)
            .label_with_title(bdi(&peer.peer), html! { (gets) ". " (identity(&peer)) });
        choices.push(choice);
    }

    let fields = html! {
        (no_default_button())
        (choice_group("label-company", html! { @for choice in choices { (choice) } }))
        (context.pager(candidates.len()))
        (footnote("rules-limits"))
        (secondary_submit("page-rules-lend-do"))
    };
    let form = context.part_form("/rules", fields);
    Ok(form_fold("page-rules-add", context.query.has("skip"), form))
}

async fn add_rule(context: PageContext, sent: FormData) -> PageResult {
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

async fn remove_rule(context: PageContext, id: String) -> PageResult {
    context.call(RemoveRule { id }).await?;
    Ok(context.redirect_with_success("/rules", "rules-ended"))
}

async fn keep_loan(context: PageContext, id: String) -> PageResult {
    context.call(KeepRuleLoan { id }).await?;
    Ok(context.redirect_with_success("/", "rules-kept"))
}

/// Returns a news item for each loan by a rule, until the person keeps or revokes it.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let loans = reader.list_first_page(ListRuleLoans::new()).await?;
    Ok(loans.iter().map(|loan| loan_item(reader, loan)).collect())
}

fn loan_item(reader: &NewsContext, loan: &RuleLoanJson) -> NewsItem {
    let peer = &loan.peer;
    let line = msg!(
        "page-rules-lent-what",
        things = list_held_details(&loan.selectors),
        purpose = purpose(&locale(), &loan.purpose)
    );
    // Each loan has a link of its own, so that each is notified.
    let link = format!("{}#{}", company_path(peer), loan.grant);
    let keep_path = format!("/rules/keep/{}", loan.grant);

    let item = NewsItem::new(Rank::ByRule, bdi(peer), link, line)
        .sent_by(peer)
        .icon(Icon::Settings)
        .without_done_button()
        .notification(msg!("page-rules-lent", peer), "page-rules-notice");
    let item = if loan.active {
        item.action(revoke_path(peer, &loan.selectors), "page-take-back")
            .menu_item(reader.menu_button(keep_path, "page-rules-keep"))
    } else {
        item.tag(Tone::Plain, "label-ended")
            .action_control(reader.post_button(keep_path, "page-rules-keep"))
    };
    item.menu_link("/rules", "page-rules")
}

/// Says in which ways an ask goes beyond the usual. This is the text of the notice on its sheet.
fn describe_flags(flags: &[AskFlagJson]) -> Html {
    html! {
        @for flag in flags {
            @let id = match flag.beyond.known() {
                Some(AskFlag::Before) => "rules-beyond-before",
                Some(AskFlag::Purpose) | None => "rules-beyond-purpose",
            };
            (msg!(id, things = bold(list_own_details(&flag.selectors)))) " "
        }
    }
}

/// Renders the notice about an ask that goes beyond the usual, if it does.
pub fn flags(flags: &[AskFlagJson]) -> Html {
    html! { @if !flags.is_empty() { (Notice::new(Icon::Warning, describe_flags(flags))) } }
}
