//! The `rules` command, which lists, adds and ends rules, and reports what they lent.

use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::{RuleAction, RuleJson, RuleLoanJson};
use crate::{
    api::json::AskFlagJson,
    cli::{Done, Page, Pages, Row, Screen, Session, answers, forms},
    client::Url,
    features::{peers::shown, watching::commands::revoke_line},
    messages::Facts,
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
    session.order(&url, json!({}), done, &Facts::none()).await
}

async fn add(session: &Session, args: AddArgs) -> Done {
    let screen = &session.screen;
    let new = json!({ "action": args.action, "who": args.who, "purposes": args.purpose, "what": args.what });
    let Some(rule) = screen.json_or::<RuleJson>(&session.post(&Url::new("/v1/rules"), new).await?)? else {
        return Ok(());
    };
    screen.properties(&row(screen, &rule)[..5])?;
    if let Some(who) = rule.who.filter(|_| rule.action == RuleAction::Lend) {
        screen.print(&shown::unproven_of(session, &who).await)?;
        screen.say("rules-limits", &Facts::none())?;
    }
    screen.say("rules-added", &Facts::none().text("id", rule.rule))?;
    for waiting in &rule.waiting {
        screen
            .say("rules-waiting", &Facts::none().text("peer", &waiting.peer).text("id", forms::short(&waiting.ask)))?;
    }
    Ok(())
}

fn row(screen: &Screen, rule: &RuleJson) -> Row {
    let or = |text: String, id| if text.is_empty() { screen.word(id) } else { text };
    let (does, things, no_things, no_purpose) = match rule.action {
        RuleAction::Refuse => ("rules-refuses", &rule.what, "rules-anything", "rules-any-purpose"),
        RuleAction::Lend => ("rules-lends", &rule.selectors, "rules-nothing", "rules-same-purpose"),
    };
    vec![
        ("rules-column-rule", forms::text(&rule.rule)),
        ("rules-column-does", screen.word(does)),
        (
            "column-peer",
            or(forms::text(&rule.who), if rule.relationship.is_some() { "rules-stranger" } else { "rules-anybody" }),
        ),
        ("column-what", or(forms::things(screen, things), no_things)),
        (
            "column-purpose",
            or(rule.purposes.iter().map(|purpose| screen.purpose(purpose)).collect::<Vec<_>>().join(", "), no_purpose),
        ),
        ("rules-column-answered", rule.answered.to_string()),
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
                .text("id", forms::short(&loan.grant));
            screen.say("rules-lent", &facts)?;
            screen.say(if loan.active { "watching-take-back" } else { "rules-loan-over" }, &facts)?;
            screen.say("rules-keep", &facts)?;
            screen.print("")?;
        }
    }
    Pages::whole(session, url, page).show(row, "rules-none").await
}

/// Prints a warning for each unusual part of an ask.
pub fn note_flags(screen: &Screen, flags: &[AskFlagJson]) {
    for flag in flags {
        let facts = Facts::none().text("things", forms::things(screen, &flag.selectors));
        screen.note(&screen.text(&format!("rules-beyond-{}", flag.beyond), &facts));
    }
}
