//! ISO 20022 camt.053, and the camt.052 of the same shape: each booked `Ntry` becomes a transaction.

use allod_protocol::value::{Date, Decimal};

use super::{
    Format, Hints, ImportError, Imported, Reason,
    csv::entries::{Entries, Entry},
    markup::{Document, Tree},
    text::decode,
    written::plain_number,
};

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with('<') && (text.contains("camt.053") || text.contains("camt.052"))
}

pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<Imported, ImportError> {
    let document = Document::parse(&decode(bytes).0)?;
    let mut entries = Entries::of_payments(bytes);
    for statement in document.root().all(&["Stmt", "Rpt"]) {
        let (account, balances) = (statement.text("Acct/Id"), statement.all(&["Bal"]));
        let balance = |codes: &[&str]| balances.iter().copied().find(|balance| codes.contains(&balance.text("Tp")));
        let mut sum = balance(&["OPBD", "PRCD"]).and_then(amount);
        for part in statement.all(&["Ntry"]) {
            if !matches!(part.text("Sts"), "BOOK" | "") {
                entries.skip(part.line(), Reason::Pending {});
                continue;
            }
            sum = sum.and_then(|sum| sum.plus(amount(part)?));
            entries.push(payment(part, account))?;
        }
        if let Some(closing) = balance(&["CLBD"]).filter(|closing| sum.is_some() && amount(*closing) != sum) {
            entries.skip(closing.line(), Reason::BalancesUnrelated {});
        }
    }
    if let Some(line) = document.broken_at {
        entries.skip(line, Reason::CutOff {});
    }
    entries.finish(Format::Camt)
}

fn amount(part: Tree<'_>) -> Option<Decimal> {
    let size = plain_number(part.text("Amt"))?;
    match part.text("CdtDbtInd") {
        "DBIT" => Some(size.negated()),
        "CRDT" => Some(size),
        _ => None,
    }
}

fn payment(part: Tree<'_>, account: &str) -> Entry {
    let day = |path| part.text(path).get(..10).and_then(Date::parse);
    let lines = part.all(&["Ustrd"]).into_iter().flat_map(Tree::leaves).map(|leaf| leaf.text.trim());
    let codes = ["BkTxCd/Fmly/Cd", "BkTxCd/SubFmlyCd", "Purp/Cd"].map(|path| part.text(path));
    let mut entry = Entry::on(part.line());
    entry
        .day("date", day("BookgDt").or_else(|| day("ValDt")))
        .day("value_date", day("ValDt"))
        .number("amount", amount(part))
        .text("currency", part.first("Amt").attribute("Ccy"))
        .text("account", account)
        .text("description", &lines.collect::<Vec<_>>().join(" "))
        .text("booking_text", part.text("AddtlNtryInf"))
        .text("type_code", &codes.join(" "))
        .text("bank_reference", part.text("AcctSvcrRef"));
    // A batch is one movement on the account, and has no single other side.
    if let [details] = part.all(&["TxDtls"])[..] {
        // A reversal names the parties of the payment that it undoes.
        let we_paid = (part.text("CdtDbtInd") == "DBIT") != (part.text("RvslInd") == "true");
        let other = if we_paid { "Cdtr" } else { "Dbtr" };
        entry
            .text("counterparty", details.text(&format!("{other}/Nm")))
            .text("counterparty_account", details.text(&format!("{other}Acct/Id")))
            .text("counterparty_bank", details.text(&format!("{other}Agt")))
            .text("reference", details.text("CdtrRefInf/Ref"))
            .text("end_to_end_id", details.text("EndToEndId"))
            .text("mandate", details.text("MndtId"));
    }
    entry
}
