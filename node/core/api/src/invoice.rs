//! An invoice that a shop sends through Allod, in the terms of EN 16931, and the fields of its
//! record.

use allod_protocol::model::value::{Date, Scalar, Value};
use allod_text::{iban, untrusted::plain};
use data_encoding::BASE64;
use rust_decimal::{Decimal, RoundingStrategy};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::file_format::is_pdf;

/// The largest original. In Base64 it fits a request of 1 MiB.
pub const ORIGINAL_MAX_BYTES: usize = 700 << 10;
/// The fields that hold the original, since one value holds 256 KiB.
pub const ORIGINAL_FIELDS: [&str; 3] = ["file", "file_2", "file_3"];
const PIECE_BYTES: usize = 240 << 10;
pub const NUMBER_MAX_CHARS: usize = 40;
pub const NAME_MAX_CHARS: usize = 200;
pub const NOTE_MAX_CHARS: usize = 2_000;
pub const LINES_MAX: usize = 200;

/// An invoice, a correction or a credit note. Amounts are decimal numbers as text, such as
/// `"86.40"`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Invoice {
    /// BT-1, such as `2026/0042`. It has 40 characters at most, and is used once.
    pub number: String,
    /// BT-2, as `2026-12-31`.
    pub issue_date: String,
    /// BT-9.
    pub due_date: Option<String>,
    /// BT-5, such as `EUR`.
    pub currency: String,
    /// BT-25: the number of the invoice that this one replaces, or credits if its total is
    /// negative.
    pub preceding_invoice: Option<String>,
    /// BG-25, 200 at most.
    #[serde(default)]
    pub lines: Vec<InvoiceLine>,
    /// BT-110. It is computed from the lines unless given.
    pub vat_total: Option<String>,
    /// BT-112, negative for a credit note. With lines it may be left out, and must otherwise be
    /// their sum with VAT.
    pub total_with_vat: Option<String>,
    /// BT-113: what was paid already.
    pub paid_amount: Option<String>,
    /// BT-84: the IBAN to pay.
    pub payment_account: Option<String>,
    /// BT-22, 2,000 characters at most.
    pub note: Option<String>,
    /// The invoice as a PDF or in XML, in Base64. It has 700 KiB at most before it is encoded.
    pub original: Option<String>,
}

/// One line of an invoice.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvoiceLine {
    /// BT-153, 200 characters at most.
    pub name: String,
    /// BT-129.
    pub quantity: Option<String>,
    /// BT-131: the amount of the whole line without VAT.
    pub net_amount: String,
    /// BT-152, in per cent.
    pub vat_rate: Option<String>,
}

/// The member of an [`Invoice`] that is wrong, and what it must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvoiceError(pub &'static str, pub &'static str);

const MUST_BE_AMOUNT: &str = "must be a decimal number as text, such as \"86.40\"";
const MUST_BE_DATE: &str = "must be a day such as 2026-12-31";

impl Invoice {
    /// The id of its record. An id holds no slash or space, which many numbers have.
    #[must_use]
    pub fn id(&self) -> String {
        self.number.trim().replace(
            |letter: char| !letter.is_alphanumeric() && !"._".contains(letter),
            "-",
        )
    }

    /// The fields of its record.
    ///
    /// # Errors
    /// The first member that is wrong.
    pub fn to_fields(&self) -> Result<Vec<(&'static str, Value)>, InvoiceError> {
        let number = checked_number("number", &self.number)?;
        let issued = checked_date("issue_date", &self.issue_date)?;
        let due = self
            .due_date
            .as_deref()
            .map(|due| checked_date("due_date", due))
            .transpose()?;
        let Totals { lines, vat, total } = self.totals()?;
        let paid = optional_amount("paid_amount", self.paid_amount.as_deref())?;

        if self.currency.len() != 3 || !self.currency.bytes().all(|byte| byte.is_ascii_uppercase())
        {
            return Err(InvoiceError("currency", "must be a code such as EUR"));
        }

        if self
            .note
            .as_ref()
            .is_some_and(|note| note.chars().count() > NOTE_MAX_CHARS)
        {
            return Err(InvoiceError("note", "has more than 2,000 characters"));
        }

        let parse_iban =
            |text| iban::parse(text).ok_or(InvoiceError("payment_account", "must be an IBAN"));
        let account = self
            .payment_account
            .as_deref()
            .map(parse_iban)
            .transpose()?;
        let preceding = self
            .preceding_invoice
            .as_deref()
            .map(|number| checked_number("preceding_invoice", number))
            .transpose()?;

        let texts = [
            ("number", Some(number)),
            ("date", Some(issued)),
            ("due", due),
            ("total", Some(format_with_cents(total))),
            ("vat", vat.map(format_with_cents)),
            ("payable", paid.map(|paid| format_with_cents(total - paid))),
            ("currency", Some(self.currency.clone())),
            ("iban", account),
            ("refers_to", preceding),
            ("text", self.note.clone()),
        ];

        let mut fields: Vec<_> = texts
            .into_iter()
            .filter_map(|(name, text)| Some((name, Value::text(text?))))
            .collect();
        if !lines.is_empty() {
            fields.push(("lines", Value::List(lines)));
        }

        fields.extend(self.original_fields()?);
        Ok(fields)
    }

    /// Validates the lines, and returns them as text with the VAT and the total. What the invoice
    /// does not state is computed. A stated total may differ from the sum of the lines by a cent
    /// for each line.
    fn totals(&self) -> Result<Totals, InvoiceError> {
        let vat = optional_amount("vat_total", self.vat_total.as_deref())?;
        let total = optional_amount("total_with_vat", self.total_with_vat.as_deref())?;
        if self.lines.is_empty() {
            let total = total.ok_or(InvoiceError("total_with_vat", MUST_BE_AMOUNT))?;
            return Ok(Totals {
                lines: Vec::new(),
                vat,
                total,
            });
        }

        let bad_line = InvoiceError(
            "lines",
            "must be at most 200, each with a name and with decimal numbers as text",
        );
        let mut lines = Vec::new();
        let mut net = Decimal::ZERO;
        let mut tax = Decimal::ZERO;
        for line in &self.lines {
            let number = |text: &Option<String>| {
                optional_amount("lines", text.as_deref()).map_err(|_| bad_line)
            };
            let line_net = parse_amount("lines", &line.net_amount).map_err(|_| bad_line)?;
            let rate = number(&line.vat_rate)?;
            let is_valid_rate =
                rate.is_none_or(|rate| (Decimal::ZERO..=Decimal::ONE_HUNDRED).contains(&rate));
            if !is_valid_rate
                || !(1..=NAME_MAX_CHARS).contains(&line.name.trim().chars().count())
                || lines.len() == LINES_MAX
            {
                return Err(bad_line);
            }

            net += line_net;
            tax += line_net * rate.unwrap_or_default() / Decimal::ONE_HUNDRED;
            let count = number(&line.quantity)?
                .map(|count| format!("{} × ", count.normalize()))
                .unwrap_or_default();
            let rate = rate
                .map(|rate| format!(" + {} %", rate.normalize()))
                .unwrap_or_default();
            lines.push(Scalar::Text(format!(
                "{count}{}: {}{rate}",
                plain(line.name.trim()),
                format_with_cents(line_net)
            )));
        }

        let vat_or_computed =
            vat.unwrap_or(tax.round_dp_with_strategy(2, RoundingStrategy::MidpointAwayFromZero));
        let sum = net + vat_or_computed;

        // A program may round the VAT of each line.
        if total.is_some_and(|total| (total - sum).abs() > Decimal::new(lines.len() as i64, 2)) {
            return Err(InvoiceError(
                "total_with_vat",
                "is not the sum of the lines and their VAT",
            ));
        }

        let total = total.unwrap_or(sum);
        Ok(Totals {
            lines,
            vat: Some(vat.unwrap_or(total - net)),
            total,
        })
    }

    /// The fields that hold the original in pieces, and its file name.
    fn original_fields(&self) -> Result<Vec<(&'static str, Value)>, InvoiceError> {
        let Some(encoded) = &self.original else {
            return Ok(Vec::new());
        };

        let invalid = InvoiceError(
            "original",
            "must be a PDF or XML file of at most 700 KiB, in Base64",
        );
        let bytes = BASE64
            .decode(encoded.as_bytes())
            .ok()
            .filter(|bytes| bytes.len() <= ORIGINAL_MAX_BYTES)
            .ok_or(invalid)?;
        let is_xml = bytes
            .strip_prefix(b"\xEF\xBB\xBF")
            .unwrap_or(&bytes)
            .trim_ascii_start()
            .starts_with(b"<");
        let extension = if is_pdf(&bytes) {
            "pdf"
        } else if is_xml {
            "xml"
        } else {
            return Err(invalid);
        };

        let pieces = bytes
            .chunks(PIECE_BYTES)
            .map(|piece| Value::Scalar(Scalar::Bytes(piece.to_vec())));
        let name = (
            "file_name",
            Value::text(format!("{}.{extension}", self.id())),
        );
        Ok(ORIGINAL_FIELDS
            .into_iter()
            .zip(pieces)
            .chain([name])
            .collect())
    }
}

/// The lines of an invoice as text, with its VAT and its total.
struct Totals {
    lines: Vec<Scalar>,
    vat: Option<Decimal>,
    total: Decimal,
}

/// Validates an invoice number, and returns it trimmed and without unsafe characters. `name` is the
/// invoice's member that an error names.
fn checked_number(name: &'static str, text: &str) -> Result<String, InvoiceError> {
    if !text.contains(char::is_alphanumeric) || text.chars().count() > NUMBER_MAX_CHARS {
        return Err(InvoiceError(name, "must have 1 to 40 characters"));
    }
    Ok(plain(text.trim()))
}

/// Validates a date such as `2026-12-31`. `name` is the invoice's member that an error names.
fn checked_date(name: &'static str, text: &str) -> Result<String, InvoiceError> {
    let date = Date::parse(text).ok_or(InvoiceError(name, MUST_BE_DATE))?;
    Ok(date.to_string())
}

fn optional_amount(
    name: &'static str,
    text: Option<&str>,
) -> Result<Option<Decimal>, InvoiceError> {
    text.map(|text| parse_amount(name, text)).transpose()
}

/// Parses an amount below 10^12 with at most six decimals, so that no sum of such amounts
/// overflows. `name` is the invoice's member that an error names.
fn parse_amount(name: &'static str, text: &str) -> Result<Decimal, InvoiceError> {
    let amount = Decimal::from_str_exact(text)
        .ok()
        .filter(|amount| amount.abs() < 1_000_000_000_000_i64.into());
    amount
        .filter(|amount| amount.scale() <= 6)
        .ok_or(InvoiceError(name, MUST_BE_AMOUNT))
}

/// An amount with at least two decimals. It is never rounded.
#[must_use]
pub fn format_with_cents(mut amount: Decimal) -> String {
    amount.rescale(amount.scale().max(2));
    amount.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_total_follows_from_the_lines_and_a_wrong_member_is_named() {
        let line = |net: &str, rate: &str| InvoiceLine {
            name: "Wine".into(),
            quantity: Some("6".into()),
            net_amount: net.into(),
            vat_rate: Some(rate.into()),
        };
        let good = Invoice {
            number: "2026/0042".into(),
            issue_date: "2026-12-31".into(),
            currency: "EUR".into(),
            lines: vec![line("72", "20"), line("10.05", "5.5")],
            paid_amount: Some("20".into()),
            ..Invoice::default()
        };
        let fields = good.to_fields().unwrap();

        let of = |name| {
            fields
                .iter()
                .find(|(field, _)| *field == name)
                .unwrap()
                .1
                .to_string()
        };
        assert_eq!(
            [good.id(), of("total"), of("vat"), of("payable")],
            ["2026-0042", "97.00", "14.95", "77.00"]
        );

        for (name, wrong) in [
            (
                "number",
                Invoice {
                    number: "/".into(),
                    ..good.clone()
                },
            ),
            (
                "due_date",
                Invoice {
                    due_date: Some("31/12/2026".into()),
                    ..good.clone()
                },
            ),
            (
                "total_with_vat",
                Invoice {
                    total_with_vat: Some("82.05".into()),
                    ..good.clone()
                },
            ),
            (
                "lines",
                Invoice {
                    lines: vec![line("7,2", "20")],
                    ..good.clone()
                },
            ),
            (
                "payment_account",
                Invoice {
                    payment_account: Some("FR76 1234".into()),
                    ..good.clone()
                },
            ),
            (
                "original",
                Invoice {
                    original: Some(BASE64.encode(b"MZ")),
                    ..good
                },
            ),
        ] {
            assert_eq!(wrong.to_fields().unwrap_err().0, name);
        }
    }
}
