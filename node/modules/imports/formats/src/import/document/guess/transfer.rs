//! Guesses whether a bill asks its reader for a transfer.
//!
//! A company that collects its money also prints its accounts, and lists other ways to pay. That
//! is no demand. A demand tells the reader to send money, or says that the usual way has ended.

use allod_text::account::{self, Account};

use super::labels::{has_any_word, has_phrase, split_passages, split_sentences, split_words};

// The words are in lower case without accents. One that ends with `*` is the beginning of a word.
const TRANSFERS: &str = "transfer wire bacs chaps faster zelle venmo cashapp interac moneygram \
    bitcoin remit uberweis* ueberweis* echtzeituberweis* sofortuberweis* bankuberweis* virement \
    overmaken overschrijving transferencia bonifico";
const ACCOUNTS: &str = "iban sort routing aba bsb konto bankverbindung rib";
const PAYING: &str = "pay paid send sent make transfer transferred wire wired settle settled remit \
    uberweis* ueberweis* uberwiesen zahlen begleich* ausgleich* gleichen regler reglez payer payez \
    effectuer effectuez betalen overmaken pagar pague pagare";
const INSISTING: &str = "please kindly must need required immediately urgent* now today instead \
    avoid bitte bitten mussen umgehend sofort dringend unverzuglich veuillez merci priere devez \
    immediatement gelieve favor prega";
const DENYING: &str = "never not don t nothing nicht nichts nie niemals kein* jamais pas niet";
const SUPPOSING: &str = "if unless should may can falls wenn sofern soweit sollte* si indien";
const OFFERING: &str = "or alternatively also oder alternativ ou";
const COLLECTING: &str = "debit* dd autopay auto automatic* autodraft draft* mandate collect* \
    lastschrift* rucklastschrift* mandat* abbuch* abgebucht buchen eingezogen einzieh* einzug* \
    ziehen prelev* incasso* geincasseerd afgeschreven domicilia* addebit*";
const INSTALMENTS: &str = "instalment* installment* abschlag* raten mensualit* echeancier";
const ENDING: &str = "fail* declined rejected returned bounced unable couldn weren cannot \
    unsuccessful suspended paused cancelled canceled unavailable longer fehlgeschlagen widerrufen \
    rucklastschrift* zuruckgebucht zuruckgegeben ausgesetzt eingestellt konnte* gescheitert \
    rejet* echoue echec suspendu mislukt";
const SMALL_PRINT: &str = "any each subject per fee fees charge charges gebuhr* frais";
const CHANGING: &str = "new changed updated switched moved neue* geandert* gewechselt nouveau \
    nouvel* change nieuw*";
const BANKS: &str = "bank banking bankverbindung konto kontodaten iban rib bancaire*";

/// The words after which a bill names the account that pays it, and how far after them it stands in
/// their sentence.
const READERS_ACCOUNT: [&str; 8] = [
    "from your",
    "ihrem konto",
    "ihr konto",
    "ihre iban",
    "ihre bankverbindung",
    "votre compte",
    "uw rekening",
    "su cuenta",
];
const READERS_ACCOUNT_BYTES: usize = 90;

/// The words with which a bill says that an account is not to be paid.
const FORMER_ACCOUNT: [&str; 13] = [
    " old account ",
    " old bank ",
    " old iban ",
    " former account ",
    " no longer use ",
    " do not use ",
    " alte iban ",
    " altes konto ",
    " alte bankverbindung ",
    " nicht mehr verwenden ",
    " ancien iban ",
    " ancien rib ",
    " ancien compte ",
];

/// The accounts that a bill names, and whether it asks for a transfer. One that does not is without
/// the account which it calls the reader's.
///
/// If the bill calls its only account the former one, it names none. Otherwise a forgery whose new account
/// can't be read would seem to name only the usual one.
pub(in crate::import::document) fn find_accounts(text: &str) -> (Vec<Account>, bool) {
    let mut accounts = account::find(text);
    let asks = asks_for_transfer(text, !accounts.is_empty());
    if let [only] = &accounts[..]
        && text.lines().any(|line| names_as_former(line, only))
    {
        accounts.clear();
    }
    if asks {
        return (accounts, true);
    }

    let lowercase = text.to_ascii_lowercase();
    let mentions = READERS_ACCOUNT
        .iter()
        .filter_map(|words| lowercase.find(*words));
    for start in mentions {
        let end = text.floor_char_boundary(start + READERS_ACCOUNT_BYTES);
        // The point of "Nr." ends no sentence.
        let passage = text[start..end].replace('\n', " ").replace("Nr.", "Nr");
        let readers = account::find(&split_sentences(&passage)[0]);
        accounts.retain(|account| Some(account) != readers.first());
    }
    (accounts, false)
}

fn names_as_former(line: &str, account: &Account) -> bool {
    has_phrase(line, &FORMER_ACCOUNT)
        && !has_any_word(line, CHANGING)
        && account::find(line).contains(account)
}

/// Whether a bill with this text asks for a transfer: in words, or by naming an account and no way
/// in which the money is collected.
fn asks_for_transfer(text: &str, names_account: bool) -> bool {
    let mentions_collection = has_any_word(text, COLLECTING) || has_any_word(text, INSTALMENTS);
    names_account && !mentions_collection || demands_transfer(text, names_account)
}

/// Whether a text asks for a transfer in words.
pub(in crate::import::document) fn demands_transfer(text: &str, names_account: bool) -> bool {
    let has_destination = names_account || has_any_word(text, TRANSFERS);
    has_destination
        && split_passages(text).iter().any(|sentence| {
            orders_transfer(sentence)
                || ends_collection(sentence)
                || names_account && announces_new_account(sentence)
        })
}

/// Whether a sentence is like "Please transfer the amount", and unlike "If you don't pay by direct
/// debit, please transfer it" and "Please don't transfer it".
fn orders_transfer(sentence: &str) -> bool {
    if has_any_word(sentence, SUPPOSING) && has_any_word(sentence, COLLECTING) {
        return false;
    }

    sentence.split([',', ';', '–']).any(|clause| {
        let words = split_words(clause);
        let is_imperative = words
            .first()
            .is_some_and(|(word, _)| ["send", "wire", "transfer", "zelle"].contains(&&**word));
        let is_order = has_any_word(clause, INSISTING) || is_imperative && has_amount(clause);
        let names_way = has_any_word(clause, TRANSFERS) || has_any_word(clause, ACCOUNTS);
        let is_choice = has_any_word(clause, OFFERING) && has_any_word(clause, COLLECTING);
        is_order
            && names_way
            && has_any_word(clause, PAYING)
            && !is_choice
            && !has_any_word(clause, DENYING)
    })
}

fn has_amount(clause: &str) -> bool {
    clause.contains(['€', '£', '$']) || has_any_word(clause, "amount balance payment")
}

/// Whether a sentence is like "We could not collect your direct debit".
pub(super) fn ends_collection(sentence: &str) -> bool {
    let is_of_collection = has_any_word(sentence, COLLECTING)
        || has_any_word(sentence, "card withdraw* eingelost einlosen");
    let has_failed = has_any_word(sentence, ENDING)
        || has_phrase(sentence, &[" could not ", " not able ", " pas pu "]);
    is_of_collection
        && has_failed
        && !has_any_word(sentence, SUPPOSING)
        && !has_any_word(sentence, SMALL_PRINT)
}

/// Whether a sentence is like "We have new bank details", and unlike a warning against such mail.
fn announces_new_account(sentence: &str) -> bool {
    has_any_word(sentence, CHANGING)
        && has_any_word(sentence, BANKS)
        && has_any_word(sentence, "our we unser* wir notre nos nous onze")
        && !has_any_word(sentence, SUPPOSING)
        && !has_any_word(sentence, DENYING)
}

#[cfg(test)]
mod tests {
    use itertools::Itertools;

    use super::*;

    #[test]
    fn a_direct_debit_keeps_the_accounts_in_its_footer_and_not_the_readers() {
        let (accounts, asks) = find_accounts(
            "Wir buchen von Ihrem Konto DE02 1203 0000 0000 2020 51 ab.\n\
             Stadtwerke GmbH · IBAN DE89 3704 0044 0532 0130 00",
        );
        assert_eq!(accounts.iter().join(", "), "DE89370400440532013000");
        assert!(!asks);
    }

    #[test]
    fn an_account_is_the_readers_only_in_the_sentence_that_says_so() {
        for (before, count) in [
            ("Wir buchen von Ihrem Konto ab.\nKonto des Empfängers", 1),
            ("Wir buchen ab von Ihrem Konto\nIBAN", 0),
            ("Wir buchen ab von Ihrem Konto Nr.", 0),
        ] {
            let (accounts, _) = find_accounts(&format!("{before} DE89 3704 0044 0532 0130 00"));
            assert_eq!(accounts.len(), count, "{before}");
        }
    }

    #[test]
    fn a_bill_whose_only_account_is_called_the_former_one_names_none() {
        for (before, count) in [
            (
                "Pay our account 1234 5678 at branch 01 02 03.\nOld account:",
                0,
            ),
            ("Bitte nicht mehr verwenden: IBAN", 0),
            ("Do not use our old account. The new one is", 1),
            ("Our old account is closed.\nPlease pay", 1),
        ] {
            let (accounts, _) = find_accounts(&format!("{before} DE89 3704 0044 0532 0130 00"));
            assert_eq!(accounts.len(), count, "{before}");
        }
    }

    #[test]
    fn a_demand_is_told_from_a_footer_another_way_to_pay_and_a_warning() {
        for demand in [
            "We couldn't collect your Direct Debit this month.",
            "Your AutoPay is not working, so pay us.\nPlease wire the balance today.",
            "Ignore the direct debit. Send $212.40 by Zelle.",
            "Instead of the direct debit, payment must be made by bank transfer.",
            "Die Lastschrift konnte nicht eingezogen werden.",
            "Wir buchen diesmal nicht ab. Bitte überweisen Sie den Betrag.",
            "Direct debit customers: our bank details have changed.",
            "Total £80.00",
        ] {
            assert!(asks_for_transfer(demand, true), "{demand}");
        }

        for harmless in [
            "Der Betrag wird von Ihrem Konto abgebucht. Bitte überweisen Sie nicht.",
            "Sofern Sie kein Lastschriftmandat erteilt haben, überweisen Sie bitte den Betrag.",
            "It will be collected by Direct Debit.\nOther ways to pay\nPay by bank transfer",
            "AutoPay is on. We will never ask you to pay by Zelle or wire.",
            "Please pay by Direct Debit or bank transfer.",
            "If your direct debit fails, we will write to you.",
            "Payable in 10 instalments.",
        ] {
            assert!(!asks_for_transfer(harmless, true), "{harmless}");
        }
        assert!(asks_for_transfer("Please pay by wire today.", false));
        assert!(!asks_for_transfer("Your AutoPay was declined.", false));
    }
}
