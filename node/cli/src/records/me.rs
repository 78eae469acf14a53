//! The `me` command, which asks for the person's details in their language and stores them where companies ask for
//! them.

use allod_api::{FieldJson, Items, ReadFields, SetFields, SetItemJson};
use allod_client::ClientError;
use allod_messages::Lang;
use allod_protocol::model::{path::Kind, refusal::Code, schema::Schema};
use clap::Args;
use serde_json::Value;

use crate::terminal::{Session, answers, asking, error::Done, forms, screen::Screen};

/// The person's own card.
const CARD: &str = "contact/me";
/// The fields that companies ask for most, in the order in which people give them.
const DETAILS: [&str; 7] = ["name", "street", "postcode", "city", "country", "phone", "email"];

#[derive(Args)]
pub struct MeArgs {
    #[arg(long)]
    change: bool,
}

pub async fn me(session: &Session, args: MeArgs) -> Done {
    let card = card(session).await?;
    session.end_if_json(&card)?;
    let mut card = answers::items(&card)?;
    let lacks_some = DETAILS.iter().any(|field| value(&card, field).is_none());
    if asking::has_terminal() && (args.change || lacks_some) {
        if ask(session, &card).await? {
            card = answers::items(&self::card(session).await?)?;
        }
    } else if args.change {
        asking::consent(false).required()?;
    }
    show(session, &card)
}

/// The fields of the person's own card; none if it does not exist yet.
async fn card(session: &Session) -> Done<Value> {
    match session.try_json(ReadFields::new([CARD])).await {
        Err(ClientError::Answered(error)) if error.code == Code::NotFound => {
            answers::to_json(&Items::<Value>::from_iter([]))
        }
        answer => answer.map_err(|error| session.explain(error)),
    }
}

fn value(card: &[FieldJson], field: &str) -> Option<String> {
    let path = format!("{CARD}/{field}");
    let item = card.iter().find(|item| item.path == path.as_str());
    item.map(|item| forms::value(&item.value)).filter(|value| !value.trim().is_empty())
}

/// What a detail is called in the reader's language.
fn label(screen: &Screen, name: &str) -> String {
    let schema = Schema::of(&Kind::parse("contact").expect("a name")).expect("it is built in");
    let field = schema.fields.iter().find(|field| field.name.as_str() == name).expect("the schema has all of these");
    match screen.lang() {
        Lang::English => field.en.clone(),
        Lang::French => field.fr.clone(),
    }
}

/// Asks for each detail and writes the new ones. Returns whether any was written.
async fn ask(session: &Session, card: &[FieldJson]) -> Done<bool> {
    session.notice("me-begins");
    let mut written = Vec::new();
    for field in DETAILS {
        let present = value(card, field);
        let label = label(session, field);
        let question = match &present {
            Some(present) => session.text(msg!("me-ask-again", value = present, label)),
            None => session.text(msg!("me-ask", label)),
        };
        let answer = asking::line(question).await?;
        let answer = answer.trim();
        if !answer.is_empty() && present.as_deref() != Some(answer) {
            written.push(SetItemJson::new(format!("{CARD}/{field}"), answer));
        }
    }
    if written.is_empty() {
        return Ok(false);
    }
    let answer = session.call(SetFields::new(written)).await?;
    session.print("")?;
    session.say_told(&answer.told)?;
    Ok(true)
}

fn show(screen: &Screen, card: &[FieldJson]) -> Done {
    let there: Vec<(&str, String)> =
        DETAILS.into_iter().filter_map(|field| Some((field, value(card, field)?))).collect();
    if there.is_empty() {
        return screen.say("me-nothing");
    }
    screen.print_table(&there, |screen, (field, value)| {
        row! {
            "column-detail" => label(screen, field),
            "column-value" => value,
            "column-path" => format!("{CARD}/{field}"),
        }
    })?;
    let lacking: Vec<String> =
        DETAILS.iter().filter(|field| value(card, field).is_none()).map(|field| label(screen, field)).collect();
    screen.note("");
    if !lacking.is_empty() {
        screen.notice(msg!("me-lacking", details = lacking.join(", ")));
    }
    screen.notice("me-next");
    Ok(())
}
