//! The `data me` command, which asks for the person's details in their language and stores them
//! where companies ask for them.

use allod_api::{FieldJson, Items, ReadFields, SetFields, SetItemJson, value_text};
use allod_client::ClientError;
use allod_protocol::model::{path::Kind, postal::LINE_NAMES, refusal::Code, schema::Schema};
use allod_text::address::{Address, Line};
use clap::Args;
use itertools::Itertools;
use serde_json::Value;

use crate::terminal::{
    Consent, ExplainError, Session,
    error::CliResult,
    formatting::print_delivery_statuses,
    prompt, response,
    row::print_table,
    screen::{end_if_json, eprint_line, eprint_message, lang, print, print_message, translate},
};

/// The person's own card.
const CARD: &str = "contact/me";

#[derive(Args)]
pub struct MeArgs {
    #[arg(long)]
    change: bool,
}

/// Shows the person's details. At a terminal it first asks for them, if some are missing or
/// `--change` is given.
pub async fn me(session: &Session, args: MeArgs) -> CliResult {
    let card = fetch_card(session).await?;
    end_if_json(&card)?;
    let mut card = response::parse_items(&card)?;

    let is_incomplete = !missing_details(&card).is_empty();
    if prompt::has_terminal() && (args.change || is_incomplete) {
        if ask_for_details(session, &card).await? {
            card = response::parse_items(&fetch_card(session).await?)?;
        }
    } else if args.change {
        Consent::default().require_obtainable()?;
    }
    print_details(&card)
}

/// The fields of the person's own card; none if it does not exist yet.
async fn fetch_card(session: &Session) -> CliResult<Value> {
    match session.try_call_raw(ReadFields::new([CARD])).await {
        Err(ClientError::Rejected(error)) if error.code == Code::NotFound => {
            response::to_json(&Items::<Value>::from_iter([]))
        }
        answer => answer.explain_error(session),
    }
}

fn find_value(card: &[FieldJson], field: &str) -> Option<String> {
    let path = format!("{CARD}/{field}");
    let item = card.iter().find(|item| item.path == path);
    item.map(|item| value_text(&item.value))
        .filter(|value| !value.trim().is_empty())
}

/// The fields that companies ask for most, in the order in which people give them.
fn details() -> impl Iterator<Item = &'static str> {
    let contact = ["phone", "email"];
    ["name"].into_iter().chain(LINE_NAMES).chain(contact)
}

/// The details that have no value, without the lines that her address does not need.
fn missing_details(card: &[FieldJson]) -> Vec<&'static str> {
    let address = Address::from_fn(|name| find_value(card, name).unwrap_or_default());
    let missing_lines = address.missing();
    let is_missing = |field: &&str| match Line::parse(field) {
        None | Some(Line::Country) => find_value(card, field).is_none(),
        Some(Line::Postcode) if address.country().is_none() => find_value(card, field).is_none(),
        Some(line) => missing_lines.contains(&line),
    };
    details().filter(is_missing).collect()
}

/// What a detail is called in the reader's language.
fn field_label(name: &str) -> String {
    let schema =
        Schema::for_kind(&Kind::parse("contact").expect("a name")).expect("it is built in");
    let field = schema
        .fields
        .iter()
        .find(|field| field.name.as_str() == name)
        .expect("the schema has all of these");
    lang().pick(&field.en, &field.fr).clone()
}

/// Asks for each detail and writes the new ones. Returns whether any was written.
async fn ask_for_details(session: &Session, card: &[FieldJson]) -> CliResult<bool> {
    eprint_message("me-begins");
    let mut changes = Vec::new();
    for field in details() {
        let current = find_value(card, field);
        let label = field_label(field);
        let question = match &current {
            Some(current) => translate(msg!("me-ask-again", value = current, label)),
            None => translate(msg!("me-ask", label)),
        };
        let answer = prompt::ask_line(question).await?;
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
    print_delivery_statuses(&answer.deliveries)?;
    Ok(true)
}

fn print_details(card: &[FieldJson]) -> CliResult {
    let present = Vec::from_iter(details().filter(|field| find_value(card, field).is_some()));
    let missing = missing_details(card);
    if present.is_empty() {
        return print_message("me-nothing");
    }
    print_table(present, |field| {
        row! {
            "column-detail" => field_label(field),
            "column-value" => find_value(card, field),
            "column-path" => format!("{CARD}/{field}"),
        }
    })?;

    eprint_line("");
    if !missing.is_empty() {
        eprint_message(msg!(
            "me-lacking",
            details = missing.into_iter().map(field_label).join(", ")
        ));
    }
    eprint_message("me-next");
    Ok(())
}
