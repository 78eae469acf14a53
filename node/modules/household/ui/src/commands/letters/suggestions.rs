//! Fills in a letter's number and recipient from confirmed bills, and names each bill.

use allod_api::{AddCompany, ErrorId, ShowSuggestions, SuggestionJson, WriteLetter};
use allod_client::ClientError;

use allod_cli::terminal::{CliResult, Consent, Session, screen::eprint_unless_json};

/// Returns the customer number on the company's confirmed bills, if they have one.
pub async fn find_number(session: &Session, who: &str) -> CliResult<Option<String>> {
    let number = session.call(ShowSuggestions::new(who)).await?.number;
    if let Some(number) = &number {
        eprint_source("letter-number-on-bill", number);
    }
    Ok(number.map(|number| number.value))
}

/// If the letter lacks a confirmed recipient, shows the one that a bill gives, and stores it after
/// the person's yes. `--yes` does not give that answer, since nobody would have seen the address.
pub async fn offer_recipient(
    session: &Session,
    dry_run: &WriteLetter,
    consent: Consent,
) -> CliResult {
    let refusal = match session.try_call_raw(dry_run).await {
        Err(ClientError::Rejected(error)) if error.id == ErrorId::LetterUnconfirmed => error,
        _ => return Ok(()),
    };

    let who = refusal.fact("who");
    let about = refusal.fact("about");
    let mut found = session.call(ShowSuggestions::new(who)).await?;
    if about == "paper" {
        found.email = None;
    }
    let Some(recipient) = found.recipient() else {
        return Ok(());
    };

    eprint_source("letter-recipient-on-bill", recipient);
    if !consent.will_prompt() {
        return Ok(());
    }
    consent.confirm("letter-recipient-ask").await?;

    let company = AddCompany::new(who);
    let value = &recipient.value;
    let request = match (about, &found.email) {
        ("data", Some(_)) => company.email(value),
        ("data", None) => company.address(value),
        (_, Some(_)) => company.contract_email(value),
        (_, None) => company.contract_address(value),
    };
    session.call_raw(request).await.map(drop)
}

fn eprint_source(id: &'static str, suggestion: &SuggestionJson) {
    let value = suggestion.value.replace('\n', ", ");
    eprint_unless_json(msg!(id, value, document = &suggestion.document));
}
