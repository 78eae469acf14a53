//! What the person enters at their bank to pay a bill, and the QR code that enters it for them.

use allod_text::{account::Account, iban, untrusted::plain};

/// The limits of EPC069-12, the European Payments Council's QR code for a SEPA credit transfer.
const NAME_MAX_CHARS: usize = 70;
const TEXT_MAX_CHARS: usize = 140;
const UNITS_MAX_DIGITS: usize = 9;
const CODE_MAX_BYTES: usize = 331;

json_structs! {
    /// The transfer that pays what is left of a bill.
    #[derive(Clone, Default)]
    pub struct TransferJson {
        payee: String,
        /// An IBAN, or the account in its country's form, such as `Sort code 20-45-77 / 41928365`.
        account: String,
        /// The BIC of its bank, if the bill states one.
        bic?: Option<String>,
        /// What the bill asks to be quoted, or else its number.
        reference?: Option<String>,
        /// Above zero, with two decimals.
        amount: String,
        /// Empty if the bill names none.
        currency: String,
        /// The text of the QR code that banking apps scan (EPC069-12). Only a transfer in euros to
        /// an IBAN of SEPA has one, and outside the EEA only with a `bic`.
        epc_code?: Option<String>,
    }
}

impl TransferJson {
    /// Describes a transfer of `amount`, which is written like `84.50`. An empty `bic` or
    /// `reference` is none. Returns `None` unless the amount is above zero, or if the account is a
    /// Swiss one that takes no transfer with this reference.
    #[must_use]
    pub fn new(
        payee: &str,
        account: &Account,
        bic: &str,
        reference: &str,
        amount: &str,
        currency: &str,
    ) -> Option<Self> {
        if amount.starts_with('-') || !amount.contains(|digit| ('1'..='9').contains(&digit)) {
            return None;
        }

        let is_qr_iban = iban::is_qr_iban(account.number());
        let qr_reference = iban::parse_qr_reference(reference);
        let reference = if is_qr_iban {
            &qr_reference?
        } else {
            reference
        };

        let mut transfer = Self {
            bic: iban::parse_bic(bic),
            payee: one_line(payee, NAME_MAX_CHARS),
            account: account.to_string(),
            reference: Some(one_line(reference, TEXT_MAX_CHARS)).filter(|text| !text.is_empty()),
            amount: amount.to_owned(),
            currency: currency.to_owned(),
            epc_code: None,
        };
        if !is_qr_iban {
            transfer.epc_code = account.sepa_iban().and_then(|iban| transfer.to_epc(iban));
        }
        Some(transfer)
    }

    /// Writes version 002 of the code, in UTF-8.
    fn to_epc(&self, iban: &str) -> Option<String> {
        let (units, cents) = self.amount.split_once('.')?;
        let is_amount = units.len() <= UNITS_MAX_DIGITS && cents.len() <= 2;
        let bic = self.bic.as_deref().unwrap_or_default();
        let lacks_bic = bic.is_empty() && iban::needs_bic(iban);
        if self.currency != "EUR" || self.payee.is_empty() || !is_amount || lacks_bic {
            return None;
        }

        let reference = self.reference.as_deref().unwrap_or_default();
        let remittance = match iban::parse_creditor_reference(reference) {
            Some(structured) => structured,
            None => format!("\n{reference}"),
        };
        let Self { payee, amount, .. } = self;
        let code = format!("BCD\n002\n1\nSCT\n{bic}\n{payee}\n{iban}\nEUR{amount}\n\n{remittance}");
        Some(code.trim_end().to_owned()).filter(|code| code.len() <= CODE_MAX_BYTES)
    }
}

/// A stranger's text without line breaks, which would let it write the code's other fields.
fn one_line(text: &str, max_chars: usize) -> String {
    let words = Vec::from_iter(text.split_whitespace());
    plain(&words.join(" ")).chars().take(max_chars).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const IBAN: &str = "DE89370400440532013000";

    fn code(payee: &str, account: &str, reference: &str, currency: &str) -> Option<String> {
        let account = Account::parse(account).unwrap();
        let transfer = TransferJson::new(payee, &account, "", reference, "84.50", currency);
        transfer.unwrap().epc_code
    }

    #[test]
    fn the_code_has_each_value_on_its_own_line_whatever_a_stranger_prints() {
        let head = format!("BCD\n002\n1\nSCT\n\nMüller FR76\n{IBAN}\nEUR84.50");
        for (reference, rest) in [
            ("R 204\r\nEUR9", "\n\n\nR 204 EUR9"),
            ("RF18 5390 0754 7034", "\n\nRF18539007547034"),
            ("", ""),
        ] {
            let written = code("Müller\nFR76", IBAN, reference, "EUR");
            assert_eq!(written, Some(format!("{head}{rest}")));
        }
    }

    #[test]
    fn a_swiss_account_needs_its_bic_for_a_code_and_a_qr_iban_its_reference() {
        let transfer = |iban, bic, reference| {
            let account = Account::parse(iban).unwrap();
            TransferJson::new("Lund", &account, bic, reference, "5.00", "EUR")
        };
        let code = |bic| {
            transfer("CH9300762011623852957", bic, "7")
                .unwrap()
                .epc_code
        };
        assert_eq!(code(""), None);
        assert!(code("POFICHBE").unwrap().contains("SCT\nPOFICHBE\nLund"));

        let qr_iban = "CH3430808004471220913";
        assert!(transfer(qr_iban, "", "70412").is_none());
        let with_reference = transfer(qr_iban, "", "000000000000447100000704124").unwrap();
        assert_eq!(
            with_reference.reference.unwrap(),
            "00 00000 00000 44710 00007 04124"
        );
    }

    #[test]
    fn only_euros_to_an_iban_of_sepa_have_a_code() {
        assert_eq!(code("Roux", IBAN, "", "CHF"), None);
        assert_eq!(code("Roux", "20-45-77 41928365", "", "EUR"), None);
        assert_eq!(code("Roux", "TR330006100519786457841326", "", "EUR"), None);

        let account = Account::parse(IBAN).unwrap();
        for amount in ["0.00", "-5.00"] {
            assert!(TransferJson::new("Roux", &account, "", "", amount, "EUR").is_none());
        }
    }
}
