//! `rules`: lists, adds and ends rules, and tells what they lent.

use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::{AskFlagJson, RuleAction, RuleJson, RuleLoanJson};
use crate::{
    cli::{
        Session, answers,
        arguments::Page,
        ending::Done,
        forms,
        listing::{Listing, Paging},
        screen::Screen,
    },
    client::Url,
    messages::Facts,
    nouns::{peers::shown, watching::verbs::revoke_line},
};

#[derive(Args, Debug)]
pub struct RulesArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    page: Page,
}

#[derive(Subcommand, Debug)]
enum Action {
    Add(AddArgs),
    Remove { rule: String },
    Keep { grant: String },
}

#[derive(Args, Debug)]
struct AddArgs {
    action: RuleAction,
    who: Option<String>,
    #[arg(long)]
    purpose: Vec<String>,
    #[arg(long, value_name = "PATH")]
    what: Vec<String>,
}

pub async fn rules(session: &Session, args: RulesArgs) -> Done {
    let (url, done) = match args.action {
        None => return list(session, &args.page).await,
        Some(Action::Add(args)) => return add(session, args).await,
        Some(Action::Remove { rule }) => (Url::new("/v1/rules").part(&rule).word("remove"), "rules-ended"),
        Some(Action::Keep { grant }) => (Url::new("/v1/grants").part(&grant).word("keep"), "rules-kept"),
    };
    session.screen.json_or_say(&session.post(&url, json!({})).await?, done, &Facts::none())
}

async fn add(session: &Session, args: AddArgs) -> Done {
    let screen = &session.screen;
    let new = json!({ "action": args.action, "who": args.who, "purposes": args.purpose, "what": args.what });
    let Some(rule) = screen.json_or::<RuleJson>(&session.post(&Url::new("/v1/rules"), new).await?)? else {
        return Ok(());
    };
    screen.properties(&COLUMNS.into_iter().zip(row(screen, &rule)).take(5).collect::<Vec<_>>())?;
    if let Some(who) = rule.who.filter(|_| rule.action == RuleAction::Lend) {
        screen.print(&shown::unproven_of(session, &who).await)?;
        screen.say("rules-limits", &Facts::none())?;
    }
    screen.say("rules-added", &Facts::none().text("id", rule.rule))
}

const COLUMNS: [&str; 6] =
    ["rules-column-rule", "rules-column-does", "column-peer", "column-what", "column-purpose", "rules-column-answered"];

fn row(screen: &Screen, rule: &RuleJson) -> [String; 6] {
    let or = |text: String, id| if text.is_empty() { screen.word(id) } else { text };
    let (does, things, no_things, no_purpose) = match rule.action {
        RuleAction::Refuse => ("rules-refuses", &rule.what, "rules-anything", "rules-any-purpose"),
        RuleAction::Lend => ("rules-lends", &rule.selectors, "rules-nothing", "rules-same-purpose"),
    };
    [
        forms::text(&rule.rule),
        screen.word(does),
        or(forms::text(&rule.who), if rule.relationship.is_some() { "rules-stranger" } else { "rules-anybody" }),
        or(forms::things(screen, things), no_things),
        or(rule.purposes.iter().map(|purpose| screen.purpose(purpose)).collect::<Vec<_>>().join(", "), no_purpose),
        rule.answered.to_string(),
    ]
}

async fn list(session: &Session, page: &Page) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/rules"));
    if !screen.is_json() {
        for loan in answers::items::<RuleLoanJson>(&session.get(&url.clone().word("loans")).await?)? {
            let facts = Facts::none()
                .text("peer", &loan.peer)
                .text("things", forms::things(screen, &loan.selectors))
                .text("when", screen.time(&loan.at))
                .text("line", revoke_line(&loan.peer, &loan.selectors))
                .text("id", loan.grant.chars().take(10).collect::<String>());
            screen.say("rules-lent", &facts)?;
            screen.say(if loan.active { "watching-take-back" } else { "rules-loan-over" }, &facts)?;
            screen.say("rules-keep", &facts)?;
            screen.print("")?;
        }
    }
    Listing { url, paging: Paging::Here, columns: COLUMNS, row: &row, empty: "rules-none" }.show(session, page).await
}

/// Says what stands out in an ask.
pub fn note_flags(screen: &Screen, flags: &[AskFlagJson]) {
    for flag in flags {
        let facts = Facts::none().text("things", forms::things(screen, &flag.selectors));
        screen.note(&screen.text(&format!("rules-beyond-{}", flag.beyond), &facts));
    }
}
