//! The `request rule` command, which lists, adds and ends rules, and reports what they lent.

use allod_api::{
    AddRule, AskFlag, AskFlagJson, KeepRuleLoan, ListRuleLoans, ListRules, RemoveRule, RuleAction,
    RuleJson, Word, placeholder_id,
};
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::{
    breaches::revoke_command,
    peers::descriptions,
    terminal::{
        CliResult, PagingArgs, Row, Session,
        formatting::{describe_selectors, safe_text},
        screen::{
            eprint_message, is_json, print, print_message, print_properties, purpose_name,
            translate,
        },
    },
};

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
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

pub async fn rules(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(page) => list(session, &page).await,
        Action::Add(args) => add(session, args).await,
        Action::Remove { rule } => {
            session
                .call_and_report(RemoveRule::new(rule), "rules-ended")
                .await
        }
        Action::Keep { grant } => {
            session
                .call_and_report(KeepRuleLoan::new(grant), "rules-kept")
                .await
        }
    }
}

async fn add(session: &Session, args: AddArgs) -> CliResult {
    let request = AddRule {
        action: args.action,
        who: args.who,
        purposes: args.purpose,
        what: args.what,
    };
    let rule = session.call_or_print_json(request).await?;
    // The last cell counts the asks that the rule has answered, which are none yet.
    print_properties(&rule_row(&rule)[..5])?;

    if let Some(who) = rule.who
        && rule.action == RuleAction::Lend
    {
        print(&descriptions::fetch_identity_description(session, &who).await)?;
        print_message("rules-limits")?;
    }

    print_message(msg!("rules-added", id = rule.rule))?;
    for waiting in &rule.waiting {
        print_message(msg!(
            "rules-waiting",
            peer = &waiting.peer,
            id = &waiting.ask
        ))?;
    }
    Ok(())
}

fn rule_row(rule: &RuleJson) -> Row {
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
        "column-what" => or_placeholder(describe_selectors(selectors), no_selectors),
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
async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    if !is_json() {
        for grant in session.call(ListRuleLoans::new()).await?.items {
            let facts = facts!(
                peer = &grant.peer,
                things = describe_selectors(&grant.selectors),
                when = grant.at,
                line = revoke_command(&grant.peer, &grant.selectors),
                id = &grant.grant
            );
            let advice = if grant.active {
                "watching-take-back"
            } else {
                "rules-loan-over"
            };

            print_message(msg!("rules-lent", ..facts))?;
            print_message(msg!(advice, ..facts))?;
            print_message(msg!("rules-keep", ..facts))?;
            print("")?;
        }
    }

    session
        .unpaged_listing(ListRules::new(), page)
        .print("rules-none", rule_row)
        .await
}

/// Prints a warning for each unusual part of an ask.
pub fn warn_of_flags(flags: &[AskFlagJson]) {
    for flag in flags {
        let things = describe_selectors(&flag.selectors);
        eprint_message(msg!(flag_id(&flag.beyond), things));
    }
}

fn flag_id(flag: &Word<AskFlag>) -> String {
    let id = match flag {
        Word::Known(AskFlag::Purpose) => "rules-beyond-purpose",
        Word::Known(AskFlag::Before) => "rules-beyond-before",
        Word::Unknown(word) => return placeholder_id("rules-beyond", word),
    };
    id.to_owned()
}
