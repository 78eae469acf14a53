//! Reads ISO 20022 statements (camt.053), reports (camt.052) and notices (camt.054) of any version.
//!
//! Each booked `Ntry` becomes a transaction. A batch is one movement on the account, and has its
//! parts as fields.

use allod_protocol::model::value::{Date, Decimal};

use super::{
    Encoded, Format, Hints, ImportError, Reason,
    cell_parsing::plain_number,
    csv::entries::{Entries, Entry},
    limits::BATCH_PARTS_MAX,
    markup::{Document, Tree},
    references::{self, Differing, Overlaps, is_reference},
    text::decode,
};

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with('<')
        && ["camt.052", "camt.053", "camt.054", "<BkToCstmr"]
            .iter()
            .any(|mark| text.contains(mark))
}

pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<Encoded, ImportError> {
    let document = Document::parse(&decode(bytes).0)?;
    let mut entries = Entries::of_payments(bytes);
    let mut overlaps = Overlaps::default();
    let statements = document.root().all(&["Stmt", "Rpt", "Ntfctn"]);
    for (number, statement) in (0..).zip(&statements) {
        let account = statement.text("Acct/Id");
        let balances = statement.all(&["Bal"]);
        let find_balance = |codes: &[&str]| {
            balances
                .iter()
                .copied()
                .find(|balance| codes.contains(&balance.text("Tp")))
        };
        let mut sum = find_balance(&["OPBD", "PRCD"]).and_then(amount);

        for booking in statement.all(&["Ntry"]) {
            if !matches!(booking.text("Sts"), "BOOK" | "") {
                entries.skip(booking.line(), Reason::Pending {});
                continue;
            }

            sum = sum.and_then(|sum| sum.plus(amount(booking)?));
            let entry = payment(booking, account, &mut entries);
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
            && amount(closing) != sum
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
        Differing::TwoPayments
    } else {
        Differing::SaysNothing
    };
    references::identify(&mut imported.records, differing);
    Ok(imported)
}

fn amount(part: Tree<'_>) -> Option<Decimal> {
    signed(part.text("Amt"), part.text("CdtDbtInd"))
}

fn signed(magnitude: &str, direction: &str) -> Option<Decimal> {
    // Only the direction counts. A bank that also writes a minus does not mean the opposite.
    let magnitude = plain_number(magnitude.trim_start_matches('-'))?;
    match direction {
        "DBIT" => Some(magnitude.negated()),
        "CRDT" => Some(magnitude),
        _ => None,
    }
}

/// Converts an `Ntry`. It reports the parts of a batch that are too many to become fields.
fn payment(part: Tree<'_>, account: &str, entries: &mut Entries) -> Entry {
    let day = |path| part.text(path).get(..10).and_then(Date::parse);
    let codes = ["BkTxCd/Fmly/Cd", "BkTxCd/SubFmlyCd", "Purp/Cd"]
        .map(|path| part.text(path))
        .join(" ");
    let codes = if codes.trim().is_empty() {
        part.text("BkTxCd/Prtry/Cd")
    } else {
        codes.as_str()
    };
    let direction = part.text("CdtDbtInd");
    let currency = part.first("Amt").attribute("Ccy");
    let is_reversal = matches!(part.text("RvslInd"), "true" | "1");
    let mut entry = Entry::on(part.line());

    entry
        .day("date", day("BookgDt").or_else(|| day("ValDt")))
        .day("value_date", day("ValDt"))
        .number("amount", amount(part))
        .text("currency", currency)
        .text("account", account)
        .text("description", &remittance(part))
        .text("booking_text", part.text("AddtlNtryInf"))
        .text("bank_reference", part.text("AcctSvcrRef"))
        .text("type_code", codes)
        .text("reversal", if is_reversal { "yes" } else { "" });

    // A reversal names the parties of the payment that it undoes.
    let other_party = |direction: &str| {
        if (direction == "DBIT") == is_reversal {
            "Dbtr"
        } else {
            "Cdtr"
        }
    };
    let batch = part.all(&["TxDtls"]);
    if let [details] = batch[..] {
        let party = other_party(direction);
        entry
            .text("counterparty", details.text(&format!("{party}/Nm")))
            .text(
                "ultimate_counterparty",
                details.text(&format!("Ultmt{party}/Nm")),
            )
            .text(
                "counterparty_account",
                details.text(&format!("{party}Acct/Id")),
            )
            .text("counterparty_bank", details.text(&format!("{party}Agt")))
            .text("reference", details.text("CdtrRefInf/Ref"))
            .text("end_to_end_id", details.text("EndToEndId"))
            .text("mandate", details.text("MndtId"))
            .text("details", details.text("AddtlTxInf"));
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
            details.first("AmtDtls/TxAmt/Amt"),
            details.first("AmtDtls/InstdAmt/Amt"),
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
            .number(&field("amount"), signed(own_amount.own_text(), direction))
            .text(&field("currency"), foreign_currency)
            .text(&field("counterparty"), details.text(&format!("{party}/Nm")))
            .text(
                &field("counterparty_account"),
                details.text(&format!("{party}Acct/Id")),
            )
            .text(&field("description"), &remittance(*details))
            .text(&field("mandate"), details.text("MndtId"));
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

fn remittance(part: Tree<'_>) -> String {
    let lines = part
        .all(&["Ustrd"])
        .into_iter()
        .flat_map(Tree::leaves)
        .map(|leaf| leaf.text.trim());
    lines.collect::<Vec<_>>().join(" ")
}
