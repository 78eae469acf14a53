//! Reads ISO 20022 statements (camt.053), reports (camt.052) and notices (camt.054) of any version.
//!
//! Each booked `Ntry` becomes a transaction. A batch is one movement on the account, and has its
//! parts as fields.

use allod_api::file_format::Format;
use allod_protocol::model::value::{Date, Decimal};

use super::{
    EncodedImport, Hints, ImportError, Reason,
    cell_parsing::parse_plain_number,
    csv::entries::{Entries, Entry},
    limits::BATCH_PARTS_MAX,
    markup::{Document, Tree},
    references::{self, DifferentReferences, Overlaps, is_reference},
    text::decode,
};

/// Whether a text that begins like this is the XML of a camt statement, report or notice.
pub(super) fn recognises(text: &str) -> bool {
    text.starts_with('<')
        && ["camt.052", "camt.053", "camt.054", "<BkToCstmr"]
            .iter()
            .any(|mark| text.contains(mark))
}

/// Reads a camt file into payments. Entries that are not booked yet, and those that an earlier
/// statement of the file already has, are skipped. A closing balance that doesn't follow from the
/// entries is reported.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let document = Document::parse(&decode(bytes).0)?;
    let mut entries = Entries::for_payments(bytes);
    let mut overlaps = Overlaps::default();
    let statements = document.root().find_all(&["Stmt", "Rpt", "Ntfctn"]);
    for (number, statement) in (0..).zip(&statements) {
        let account = statement.text_at("Acct/Id");
        let balances = statement.find_all(&["Bal"]);
        let find_balance = |codes: &[&str]| {
            balances
                .iter()
                .copied()
                .find(|balance| codes.contains(&balance.text_at("Tp")))
        };
        // The codes mean "opening booked" and "previously closed booked". `CLBD` is "closing
        // booked".
        let mut sum = find_balance(&["OPBD", "PRCD"]).and_then(amount_of);

        for booking in statement.find_all(&["Ntry"]) {
            if !matches!(booking.text_at("Sts"), "BOOK" | "") {
                entries.skip(booking.line(), Reason::Pending {});
                continue;
            }

            sum = sum.and_then(|sum| sum.checked_add(amount_of(booking)?));
            let entry = read_payment(booking, account, &mut entries);
            let key = [
                "bank_reference",
                "account",
                "date",
                "amount",
                "counterparty",
            ]
            .map(|field| entry.get(field));
            let key = key.each_ref().map(String::as_str);
            let [reference, ..] = key;
            if is_reference(reference) && overlaps.is_repeated(key, number) {
                entries.skip(booking.line(), Reason::SameRow {});
            } else {
                entries.push(entry)?;
            }
        }

        if let Some(closing) = find_balance(&["CLBD"])
            && sum.is_some()
            && amount_of(closing) != sum
        {
            entries.skip(closing.line(), Reason::BalancesUnrelated {});
        }
    }

    if let Some(line) = document.broken_at {
        entries.skip(line, Reason::CutOff {});
    }

    let mut imported = entries.finish(Format::Camt)?;
    let are_notices = statements
        .iter()
        .all(|statement| statement.name() == "Ntfctn");
    let differing = if are_notices {
        DifferentReferences::TwoPayments
    } else {
        DifferentReferences::Inconclusive
    };
    references::add_to_identities(&mut imported.records, differing);
    Ok(imported)
}

/// The signed amount of an entry or a balance. A debit is negative.
fn amount_of(part: Tree<'_>) -> Option<Decimal> {
    parse_signed_amount(part.text_at("Amt"), part.text_at("CdtDbtInd"))
}

fn parse_signed_amount(magnitude: &str, direction: &str) -> Option<Decimal> {
    // Only the direction counts. A bank that also writes a minus does not mean the opposite.
    let magnitude = parse_plain_number(magnitude.trim_start_matches('-'))?;
    match direction {
        "DBIT" => Some(magnitude.negated()),
        "CRDT" => Some(magnitude),
        _ => None,
    }
}

/// Converts an `Ntry` of `account` to a payment. The parts of a batch become the fields
/// `split_1.amount` and so on, and parts beyond the limit are reported to `entries`.
fn read_payment(part: Tree<'_>, account: &str, entries: &mut Entries) -> Entry {
    let day = |path| part.text_at(path).get(..10).and_then(Date::parse);
    let codes = ["BkTxCd/Fmly/Cd", "BkTxCd/SubFmlyCd", "Purp/Cd"]
        .map(|path| part.text_at(path))
        .join(" ");
    let codes = if codes.trim().is_empty() {
        part.text_at("BkTxCd/Prtry/Cd")
    } else {
        codes.as_str()
    };
    let direction = part.text_at("CdtDbtInd");
    let currency = part.find("Amt").attribute("Ccy");
    let is_reversal = matches!(part.text_at("RvslInd"), "true" | "1");
    let mut entry = Entry::at_line(part.line());

    entry
        .add_date("date", day("BookgDt").or_else(|| day("ValDt")))
        .add_date("value_date", day("ValDt"))
        .add_number("amount", amount_of(part))
        .add_text("currency", currency)
        .add_text("account", account)
        .add_text("description", &remittance_text(part))
        .add_text("booking_text", part.text_at("AddtlNtryInf"))
        .add_text("bank_reference", part.text_at("AcctSvcrRef"))
        .add_text("type_code", codes)
        .add_text("reversal", if is_reversal { "yes" } else { "" });

    // A reversal names the parties of the payment that it undoes.
    let other_party = |direction: &str| {
        if (direction == "DBIT") == is_reversal {
            "Dbtr"
        } else {
            "Cdtr"
        }
    };
    let batch = part.find_all(&["TxDtls"]);
    if let [details] = batch[..] {
        let party = other_party(direction);
        entry
            .add_text("counterparty", details.text_at(&format!("{party}/Nm")))
            .add_text(
                "ultimate_counterparty",
                details.text_at(&format!("Ultmt{party}/Nm")),
            )
            .add_text(
                "counterparty_account",
                details.text_at(&format!("{party}Acct/Id")),
            )
            .add_text("counterparty_bank", details.text_at(&format!("{party}Agt")))
            .add_text("reference", details.text_at("CdtrRefInf/Ref"))
            .add_text("end_to_end_id", details.text_at("EndToEndId"))
            .add_text("mandate", details.text_at("MndtId"))
            .add_text("details", details.text_at("AddtlTxInf"));
        return entry;
    }

    for (number, details) in (1..).zip(batch.iter().take(BATCH_PARTS_MAX)) {
        let direction = Some(details.child("CdtDbtInd").own_text())
            .filter(|own| !own.is_empty())
            .unwrap_or(direction);

        // From version 3 on, a part has its own amount. Earlier versions list it among others, such
        // as the instructed amount.
        let amounts = [
            details.child("Amt"),
            details.find("AmtDtls/TxAmt/Amt"),
            details.find("AmtDtls/InstdAmt/Amt"),
        ];
        let own_amount = amounts
            .into_iter()
            .find(|own_amount| !own_amount.own_text().is_empty())
            .unwrap_or_default();
        let field = |name: &str| format!("split_{number}.{name}");
        let party = other_party(direction);
        let own_currency = own_amount.attribute("Ccy");
        let foreign_currency = if own_currency == currency {
            ""
        } else {
            own_currency
        };

        entry
            .add_number(
                &field("amount"),
                parse_signed_amount(own_amount.own_text(), direction),
            )
            .add_text(&field("currency"), foreign_currency)
            .add_text(
                &field("counterparty"),
                details.text_at(&format!("{party}/Nm")),
            )
            .add_text(
                &field("counterparty_account"),
                details.text_at(&format!("{party}Acct/Id")),
            )
            .add_text(&field("description"), &remittance_text(*details))
            .add_text(&field("mandate"), details.text_at("MndtId"));
    }

    if let Some(first) = batch.get(BATCH_PARTS_MAX) {
        entries.skip(
            first.line(),
            Reason::BatchParts {
                parts: batch.len() as u64,
                most: BATCH_PARTS_MAX as u64,
            },
        );
    }
    entry
}

/// The free text that the payer wrote: all `Ustrd` elements below `part`, joined by spaces.
fn remittance_text(part: Tree<'_>) -> String {
    let lines = part
        .find_all(&["Ustrd"])
        .into_iter()
        .flat_map(Tree::leaves)
        .map(|leaf| leaf.text.trim());
    lines.collect::<Vec<_>>().join(" ")
}
