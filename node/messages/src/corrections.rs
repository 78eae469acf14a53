//! Describes corrections for the page and the terminal.

use allod_api::{CorrectionJson, CorrectionKind, OWN, Text, Who};

use crate::{Message, locale::Locale};

/// The name of a category as a person chooses it.
pub fn category_name(locale: &Locale, category: &str) -> String {
    let id = if category == OWN {
        "corrections-own".to_owned()
    } else {
        format!("insights-group-{category}")
    };
    locale.text(if locale.has(&id) {
        &id
    } else {
        "corrections-choose"
    })
}

/// Says what a correction does.
pub fn sentence(locale: &Locale, correction: &CorrectionJson) -> Message {
    let name = &correction.company;
    let value = correction.value.as_text();
    let value = match correction.what.known() {
        Some(CorrectionKind::Category | CorrectionKind::Payment) => category_name(locale, value),
        Some(CorrectionKind::NoContractAt) => locale.money(
            value.parse().unwrap_or_default(),
            correction.currency.as_text(),
        ),
        _ => value.to_owned(),
    };

    msg!(
        format!("corrections-did-{}", correction.what),
        name,
        named = u64::from(!name.is_empty()),
        value = &value
    )
}

/// Returns the effects of a merge. `who` is from the answer to a dry run.
pub fn consequences(who: &Who) -> Vec<Message> {
    let name = &who.company;
    let mut all = vec![msg!("companies-merge-counts", name)];
    match (&who.peer, who.destination()) {
        (Some(peer), _) => all.push(msg!("companies-merge-requests", name, peer)),
        (None, Some(to)) if !who.guessed => all.push(msg!(
            "companies-merge-letters",
            name,
            to = to.replace('\n', ", ")
        )),
        (None, _) => {}
    }
    all
}
