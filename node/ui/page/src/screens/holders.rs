//! Counts the companies that hold one of the person's details without a loan.

use allod_api::{CompanyJson, FieldJson, HoldJson, Text, data_categories::matches_query};
use allod_text::time_text::parse_rfc3339;

use crate::framework::timestamp_of;

/// How many companies have a value, may have it, or are known only from before it changed.
#[derive(Clone, Copy, Default)]
pub struct Holders {
    pub sure: usize,
    pub maybe: usize,
    pub earlier: usize,
}

/// Counts the companies that hold one of the person's fields.
pub fn holders_among(companies: &[CompanyJson], field: &FieldJson) -> Holders {
    let mut holders = Holders::default();
    for company in companies {
        let mut holds = company.holds.iter();
        match holds.find(|hold| matches_query(&hold.what, &field.path)) {
            Some(hold) if has_earlier_value(company, hold, field) => holders.earlier += 1,
            Some(hold) if hold.sure => holders.sure += 1,
            Some(_) => holders.maybe += 1,
            None => {}
        }
    }
    holders
}

/// Whether the company is only known to have a value that the field had before.
fn has_earlier_value(company: &CompanyJson, hold: &HoldJson, field: &FieldJson) -> bool {
    if hold.is_email_from_mail() {
        let is_other = |address: &str| {
            !address.is_empty() && !address.eq_ignore_ascii_case(field.value.as_text())
        };
        return company.mail.iter().all(|sender| is_other(&sender.to));
    }
    field.version > 1 && timestamp_of(&field.at) > hold.since.as_deref().and_then(parse_rfc3339)
}
