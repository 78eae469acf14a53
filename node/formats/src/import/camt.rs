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
        let balance = |codes: &[&str]| {
            balances
                .iter()
                .copied()
                .find(|balance| codes.contains(&balance.text("Tp")))
        };
        let mut sum = balance(&["OPBD", "PRCD"]).and_then(amount);

        for part in statement.all(&["Ntry"]) {
            if !matches!(part.text("Sts"), "BOOK" | "") {
                entries.skip(part.line(), Reason::Pending {});
                continue;
            }

            sum = sum.and_then(|sum| sum.plus(amount(part)?));
            let entry = payment(part, account, &mut entries);
            let told = [
                "bank_reference",
                "account",
                "date",
                "amount",
                "counterparty",
            ]
            .map(|field| entry.get(field));

            if is_reference(&told[0])
                && overlaps.is_repeated(told.each_ref().map(String::as_str), number)
            {
                entries.skip(part.line(), Reason::SameRow {});
            } else {
                entries.push(entry)?;
            }
        }

        if let Some(closing) =
            balance(&["CLBD"]).filter(|closing| sum.is_some() && amount(*closing) != sum)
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

fn signed(size: &str, direction: &str) -> Option<Decimal> {
    // Only the direction counts. A bank that also writes a minus does not mean the opposite.
    let size = plain_number(size.trim_start_matches('-'))?;
    match direction {
        "DBIT" => Some(size.negated()),
        "CRDT" => Some(size),
        _ => None,
    }
}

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
    let other = |direction: &str| {
        if (direction == "DBIT") == is_reversal {
            "Dbtr"
        } else {
            "Cdtr"
        }
    };
    let batch = part.all(&["TxDtls"]);
    if let [details] = batch[..] {
        let other = other(direction);
        entry
            .text("counterparty", details.text(&format!("{other}/Nm")))
            .text(
                "ultimate_counterparty",
                details.text(&format!("Ultmt{other}/Nm")),
            )
            .text(
                "counterparty_account",
                details.text(&format!("{other}Acct/Id")),
            )
            .text("counterparty_bank", details.text(&format!("{other}Agt")))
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
        let sizes = [
            details.child("Amt"),
            details.first("AmtDtls/TxAmt/Amt"),
            details.first("AmtDtls/InstdAmt/Amt"),
        ];
        let size = sizes
            .into_iter()
            .find(|size| !size.own_text().is_empty())
            .unwrap_or_default();
        let field = |name: &str| format!("split_{number}.{name}");
        let other = other(direction);

        entry
            .number(&field("amount"), signed(size.own_text(), direction))
            .text(
                &field("currency"),
                Some(size.attribute("Ccy"))
                    .filter(|own| *own != currency)
                    .unwrap_or_default(),
            )
            .text(&field("counterparty"), details.text(&format!("{other}/Nm")))
            .text(
                &field("counterparty_account"),
                details.text(&format!("{other}Acct/Id")),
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
