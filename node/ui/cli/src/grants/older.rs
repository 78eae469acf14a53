//! Tells a person of the older loans that outlast the one she is about to make, and offers to end
//! them.

use allod_api::{GrantJson, ListOlderLoans};
use allod_messages::{fields::groups_of_selectors, locale::Locale};
use itertools::Itertools;

use crate::{
    passing_on::join_names,
    terminal::{
        CliResult, Consent, Session,
        prompt::ask_yes_no,
        screen::{eprint_message, lang, purpose_name},
    },
};

/// Names each such loan, and returns the ids of those that she wants to end. `--yes` ends none.
pub async fn offer_to_end(
    session: &Session,
    request: ListOlderLoans,
    consent: Consent,
) -> CliResult<Vec<String>> {
    if !consent.has_human_reader() {
        return Ok(Vec::new());
    }

    choose_among(&session.call(request).await?.items, consent).await
}

/// Like [`offer_to_end`], for loans that the node has listed already.
pub async fn choose_among(older: &[GrantJson], consent: Consent) -> CliResult<Vec<String>> {
    let mut ending = Vec::new();
    for loan in older {
        eprint_loan(loan);
        if !consent.will_prompt() {
            eprint_message(msg!("grant-take-back", grant = &loan.grant));
        } else if ask_yes_no("older-loan-end-ask").await? {
            ending.push(loan.grant.clone());
        }
    }
    Ok(ending)
}

fn eprint_loan(loan: &GrantJson) {
    let groups = groups_of_selectors(&Locale::new(lang()), &loan.selectors);
    let facts = facts!(
        peer = &loan.peer,
        things = groups.iter().map(|group| &group.label).join(", "),
        purpose = purpose_name(&loan.purpose)
    );
    eprint_message(match loan.until {
        None => msg!("older-loan-no-end", ..facts),
        until => msg!("older-loan-until", until, ..facts),
    });
    if !loan.recipients.is_empty() {
        eprint_message(msg!(
            "older-loan-passed",
            names = join_names(&loan.recipients)
        ));
    }
}
