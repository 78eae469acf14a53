//! Puts the question about a sender and its evidence into words, for the page and the command line.

use allod_api::{MailingListJson, OddBillJson, Sender, SenderJson, SenderKind, Standing};
use allod_messages::{Message, accounts::print_accounts};
use allod_runtime::http_client::host_of;

use crate::bills::terms;

/// Asks whether a sender is the suggested company, or states the answer.
#[must_use]
pub fn question(sender: &SenderJson) -> Message {
    let name = &sender.company;
    if sender.asks_terms {
        return msg!("senders-ask-terms", name);
    }

    let Some(address) = &sender.address else {
        let count = sender.documents;
        return match (sender.standing, sender.kind) {
            (Standing::Scam, _) => msg!("senders-scam-in-name", name),
            (Standing::Confirmed, _) => msg!("senders-are-from", name, count),
            (_, SenderKind::File) => msg!("senders-ask-files", name, count),
            _ => msg!("senders-ask-mails", name, count),
        };
    };

    if let Some((_, service)) = address.split_once(" via @") {
        return match sender.standing {
            Standing::Scam => msg!("senders-scam-in-name", name),
            Standing::Confirmed => msg!("senders-is-through", name, service),
            Standing::Unanswered => {
                msg!(
                    "senders-ask-through",
                    name,
                    service,
                    count = sender.documents
                )
            }
        };
    }

    match (sender.standing, sender.kind) {
        (Standing::Scam, _) => msg!("senders-scam-from", address),
        (Standing::Confirmed, _) => msg!("senders-is", address, name),
        (_, SenderKind::Connected) => msg!("senders-ask-connected", name),
        _ => msg!("senders-ask", address, name),
    }
}

/// What speaks against an unanswered sender, the worst first.
#[must_use]
pub fn warnings(sender: &SenderJson) -> Vec<Message> {
    let name = &sender.company;
    let mut warnings = Vec::new();
    if let Some(usual) = &sender.usual_sender {
        warnings.push(msg!("documents-warning-imitation", name, usual));
    }
    if sender.account_changed {
        warnings.push(msg!("documents-warning-account", name));
    }
    if sender.demands_transfer {
        warnings.push(msg!("documents-warning-demand", name));
    }
    warnings
}

/// What else is known about an unanswered sender.
#[must_use]
pub fn evidence(sender: &SenderJson) -> Vec<Message> {
    let name = &sender.company;
    let mut evidence = Vec::new();
    if sender.asks_terms {
        return evidence;
    }

    if sender.payments > 0 {
        evidence.push(msg!("senders-payments", name, count = sender.payments));
    } else {
        evidence.push(msg!("senders-no-payments", name));
    }

    match sender.kind {
        SenderKind::Mail => {}
        SenderKind::Service => evidence.push("senders-by-service".into()),
        SenderKind::UnconfirmedMail if sender.address.is_some() => {
            evidence.push("senders-by-saved-mail".into());
        }
        SenderKind::UnconfirmedMail => evidence.push("documents-warning-unconfirmed".into()),
        SenderKind::Connected => evidence.push(msg!("senders-by-connection", name)),
        SenderKind::File => evidence.push("senders-by-file".into()),
    }
    if !sender.odd_bills.is_empty() {
        evidence.push("senders-odd-stays".into());
    }
    evidence
}

/// The terms that a yes to this sender confirms.
#[must_use]
pub fn terms_of(sender: &SenderJson) -> Vec<Message> {
    let is_direct_debit = sender.direct_debit_guessed.then_some(sender.direct_debit);
    terms(
        is_direct_debit,
        sender.currency.as_deref(),
        sender.month_first,
    )
}

/// Says which other account a bill names, or else that it demands a transfer.
#[must_use]
pub fn odd_account(bill: &OddBillJson) -> Message {
    if bill.iban.is_empty() {
        return "senders-odd-demand".into();
    }
    msg!("senders-odd-account", accounts = print_accounts(&bill.iban))
}

/// The accounts on its first bill, as they are printed.
#[must_use]
pub fn accounts(sender: &SenderJson) -> Option<String> {
    sender.iban.as_deref().map(print_accounts)
}

/// The host of a sender's unsubscribe link. Returns `None` if it has no such link, or if the
/// person's mail provider did not authenticate the sender.
pub fn unsubscribe_site(sender: &Sender) -> Option<MailingListJson> {
    if !sender.proven {
        return None;
    }
    let host = host_of(&sender.unsubscribe)?;
    Some(MailingListJson {
        sender: sender.sender.clone(),
        host,
    })
}

#[cfg(test)]
mod tests {
    use allod_messages::{Lang, locale::Locale};

    use super::*;

    #[test]
    fn a_sender_at_an_invoicing_service_is_asked_about_by_name_and_service() {
        allod_messages::install(&[crate::CATALOGUE]);
        let sender = SenderJson {
            kind: SenderKind::Service,
            standing: Standing::Unanswered,
            address: Some("jardinsdanjou via @pennylane.com".to_owned()),
            company: "Jardins".to_owned(),
            documents: 1,
            ..SenderJson::default()
        };
        assert_eq!(
            Locale::new(Lang::English).text(question(&sender)),
            "Did Jardins send this through pennylane.com?"
        );
    }

    #[test]
    fn one_bill_with_another_account_does_not_make_its_sender_suspect() {
        let mut sender = SenderJson {
            suspect: true,
            odd_bills: vec![OddBillJson::default()],
            ..SenderJson::default()
        };
        assert!(!sender.is_suspect_itself());

        sender.usual_sender = Some("school.example".to_owned());
        assert!(sender.is_suspect_itself());
    }
}
