//! The `me` command, which asks for the person's details in their language and stores them where
//! companies ask for them.

use allod_api::{FieldJson, Items, ReadFields, SetFields, SetItemJson, value_text};
use allod_client::ClientError;
use allod_messages::Lang;
use allod_protocol::model::{path::Kind, refusal::Code, schema::Schema};
use clap::Args;
use itertools::Itertools;
use serde_json::Value;

use crate::terminal::{
    Consent, Explained, Session, answers, asking,
    error::Done,
    forms::say_told,
    row::print_table,
    screen::{end_if_json, lang, note, notice, print, say, translate},
};

/// The person's own card.
const CARD: &str = "contact/me";
/// The fields that companies ask for most, in the order in which people give them.
const DETAILS: [&str; 7] = [
    "name", "street", "postcode", "city", "country", "phone", "email",
];

#[derive(Args)]
pub struct MeArgs {
    #[arg(long)]
    change: bool,
}

/// Shows the person's details. At a terminal it first asks for them, if some are missing or
/// `--change` is given.
pub async fn me(session: &Session, args: MeArgs) -> Done {
    let card = card(session).await?;
    end_if_json(&card)?;
    let mut card = answers::items(&card)?;

    let is_incomplete = DETAILS.iter().any(|field| value(&card, field).is_none());
    if asking::has_terminal() && (args.change || is_incomplete) {
        if ask(session, &card).await? {
            card = answers::items(&self::card(session).await?)?;
        }
    } else if args.change {
        Consent::default().required()?;
    }
    show(&card)
}

/// The fields of the person's own card; none if it does not exist yet.
async fn card(session: &Session) -> Done<Value> {
    match session.try_json(ReadFields::new([CARD])).await {
        Err(ClientError::Answered(error)) if error.code == Code::NotFound => {
            answers::to_json(&Items::<Value>::from_iter([]))
        }
        answer => answer.explained(session),
    }
}

fn value(card: &[FieldJson], field: &str) -> Option<String> {
    let path = format!("{CARD}/{field}");
    let item = card.iter().find(|item| item.path == path);
    item.map(|item| value_text(&item.value))
        .filter(|value| !value.trim().is_empty())
}

/// What a detail is called in the reader's language.
fn label(name: &str) -> String {
    let schema = Schema::of(&Kind::parse("contact").expect("a name")).expect("it is built in");
    let field = schema
        .fields
        .iter()
        .find(|field| field.name.as_str() == name)
        .expect("the schema has all of these");
    match lang() {
        Lang::English => field.en.clone(),
        Lang::French => field.fr.clone(),
    }
}

/// Asks for each detail and writes the new ones. Returns whether any was written.
async fn ask(session: &Session, card: &[FieldJson]) -> Done<bool> {
    notice("me-begins");
    let mut changes = Vec::new();
    for field in DETAILS {
        let current = value(card, field);
        let label = label(field);
        let question = match &current {
            Some(current) => translate(msg!("me-ask-again", value = current, label)),
            None => translate(msg!("me-ask", label)),
        };
        let answer = asking::line(question).await?;
        let answer = answer.trim();
        if !answer.is_empty() && current.as_deref() != Some(answer) {
            changes.push(SetItemJson::new(format!("{CARD}/{field}"), answer));
        }
    }

    if changes.is_empty() {
        return Ok(false);
    }

    let answer = session.call(SetFields::new(changes)).await?;
    print("")?;
    say_told(&answer.told)?;
    Ok(true)
}

fn show(card: &[FieldJson]) -> Done {
    let (present, missing): (Vec<_>, Vec<_>) = DETAILS
        .into_iter()
        .partition(|field| value(card, field).is_some());
    if present.is_empty() {
        return say("me-nothing");
    }
    print_table(present, |field| {
        row! {
            "column-detail" => label(field),
            "column-value" => value(card, field),
            "column-path" => format!("{CARD}/{field}"),
        }
    })?;

    note("");
    if !missing.is_empty() {
        notice(msg!(
            "me-lacking",
            details = missing.into_iter().map(label).join(", ")
        ));
    }
    notice("me-next");
    Ok(())
}
