//! The `rules` command, which lists, adds and ends rules, and reports what they lent.

use allod_api::{
    AddRule, AskFlagJson, KeepRuleLoan, ListRuleLoans, ListRules, RemoveRule, RuleAction, RuleJson,
};
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::{
    breaches::revoke_line,
    peers::shown,
    terminal::{
        Done, PagingArgs, Row, Session,
        arguments::ListingArgs,
        forms::{name_things, safe_text},
        notes::Notes,
        screen::{is_json, notice, print, print_properties, purpose_name, say, translate},
    },
};

commands! {
    Rules(ListingArgs<Action>) => rules,
        Notes::items::<RuleJson>().example("allod rules add refuse --purpose marketing");
}

#[derive(Subcommand)]
pub enum Action {
    Add(AddArgs),
    Remove { rule: String },
    Keep { grant: String },
}

#[derive(Args)]
pub struct AddArgs {
    action: RuleAction,
    who: Option<String>,
    #[arg(long)]
    purpose: Vec<String>,
    #[arg(long, value_name = "PATH")]
    what: Vec<String>,
}

async fn rules(session: &Session, args: ListingArgs<Action>) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(Action::Add(args)) => add(session, args).await,
        Some(Action::Remove { rule }) => session.order(RemoveRule::new(rule), "rules-ended").await,
        Some(Action::Keep { grant }) => session.order(KeepRuleLoan::new(grant), "rules-kept").await,
    }
}

async fn add(session: &Session, args: AddArgs) -> Done {
    let request = AddRule {
        action: args.action,
        who: args.who,
        purposes: args.purpose,
        what: args.what,
    };
    let rule = session.answer(request).await?;
    // The last cell counts the asks that the rule has answered, which are none yet.
    print_properties(&row(&rule)[..5])?;

    if let Some(who) = rule.who
        && rule.action == RuleAction::Lend
    {
        print(&shown::unproven_of(session, &who).await)?;
        say("rules-limits")?;
    }

    say(msg!("rules-added", id = rule.rule))?;
    for waiting in &rule.waiting {
        say(msg!(
            "rules-waiting",
            peer = &waiting.peer,
            id = &waiting.ask
        ))?;
    }
    Ok(())
}

fn row(rule: &RuleJson) -> Row {
    let (action, selectors, no_selectors, no_purpose) = match rule.action {
        RuleAction::Refuse => (
            "rules-refuses",
            &rule.what,
            "rules-anything",
            "rules-any-purpose",
        ),
        RuleAction::Lend => (
            "rules-lends",
            &rule.selectors,
            "rules-nothing",
            "rules-same-purpose",
        ),
    };
    let no_peer = if rule.relationship.is_some() {
        "rules-stranger"
    } else {
        "rules-anybody"
    };
    let purposes = rule
        .purposes
        .iter()
        .map(|purpose| purpose_name(purpose))
        .join(", ");

    row! {
        "rules-column-rule" => rule.rule,
        "rules-column-does" => translate(action),
        "column-peer" => or_placeholder(safe_text(&rule.who), no_peer),
        "column-what" => or_placeholder(name_things(selectors), no_selectors),
        "column-purpose" => or_placeholder(purposes, no_purpose),
        "rules-column-answered" => rule.answered,
    }
}

/// Replaces an empty text with the message `placeholder_id`.
fn or_placeholder(text: String, placeholder_id: &str) -> String {
    if text.is_empty() {
        translate(placeholder_id)
    } else {
        text
    }
}

/// Lists the grants that rules have made, and then the rules.
async fn list(session: &Session, page: &PagingArgs) -> Done {
    if !is_json() {
        for grant in session.call(ListRuleLoans::new()).await?.items {
            let facts = facts!(
                peer = &grant.peer,
                things = name_things(&grant.selectors),
                when = grant.at,
                line = revoke_line(&grant.peer, &grant.selectors),
                id = &grant.grant
            );
            let advice = if grant.active {
                "watching-take-back"
            } else {
                "rules-loan-over"
            };

            say(msg!("rules-lent", ..facts))?;
            say(msg!(advice, ..facts))?;
            say(msg!("rules-keep", ..facts))?;
            print("")?;
        }
    }

    session
        .list(ListRules::new(), page)
        .show("rules-none", row)
        .await
}

/// Prints a warning for each unusual part of an ask.
pub fn note_flags(flags: &[AskFlagJson]) {
    for flag in flags {
        let things = name_things(&flag.selectors);
        notice(msg!(format!("rules-beyond-{}", flag.beyond), things));
    }
}
