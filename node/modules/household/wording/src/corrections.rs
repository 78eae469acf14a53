//! Describes corrections for the page and the terminal.

use allod_api::{CorrectionJson, CorrectionKind, OWN, Text, Who, Word, placeholder_id};
use allod_messages::{Message, figures::find_group_name, locale::Locale};

/// The name of a category as a person chooses it.
pub fn category_name(locale: &Locale, category: &str) -> String {
    if category == OWN {
        return locale.text("corrections-own");
    }
    find_group_name(locale, category).unwrap_or_else(|| locale.text("corrections-choose"))
}

/// Says what a correction does.
pub fn correction_message(locale: &Locale, correction: &CorrectionJson) -> Message {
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
        message_id(&correction.what),
        name,
        named = u64::from(!name.is_empty()),
        value = &value
    )
}

fn message_id(kind: &Word<CorrectionKind>) -> String {
    let id = match kind.known() {
        Some(CorrectionKind::Merge) => "corrections-did-merge",
        Some(CorrectionKind::Rename) => "corrections-did-rename",
        Some(CorrectionKind::Category) => "corrections-did-category",
        Some(CorrectionKind::Own) => "corrections-did-own",
        Some(CorrectionKind::Payment) => "corrections-did-payment",
        Some(CorrectionKind::Contract) => "corrections-did-contract",
        Some(CorrectionKind::NoContract) => "corrections-did-no_contract",
        Some(CorrectionKind::NoContractAt) => "corrections-did-no_contract_at",
        Some(CorrectionKind::NoCompany) => "corrections-did-no_company",
        Some(CorrectionKind::Leave) => "corrections-did-leave",
        None => return placeholder_id("corrections-did", kind.as_str()),
    };
    id.to_owned()
}

/// The sentences that tell the person what a merge of companies will do, including where requests
/// or letters will go. `who` is the merged company, from the answer to a dry run.
pub fn merge_consequences(who: &Who) -> Vec<Message> {
    let name = &who.company;
    let mut messages = vec![msg!("companies-merge-counts", name)];
    match (&who.peer, who.destination()) {
        (Some(peer), _) => messages.push(msg!("companies-merge-requests", name, peer)),
        (None, Some(to)) if !who.guessed => messages.push(msg!(
            "companies-merge-letters",
            name,
            to = to.replace('\n', ", ")
        )),
        (None, _) => {}
    }
    messages
}
