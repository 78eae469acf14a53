//! Counts the companies that hold one of the person's details without a loan.

use allod_api::{CompanyJson, FieldJson, KnownBy, Text, data_categories::matches_query};
use allod_formats::time_text::parse_rfc3339;

use crate::framework::timestamp_of;

/// How many companies have a value, may have it, or are known only from before it changed.
#[derive(Clone, Copy, Default)]
pub struct Holders {
    pub sure: usize,
    pub maybe: usize,
    pub earlier: usize,
}

/// Counts the companies in `list` that hold one of the person's fields.
pub fn holders_among(list: &[CompanyJson], field: &FieldJson) -> Holders {
    let mut count = Holders::default();
    let changed = if field.version > 1 {
        timestamp_of(&field.at)
    } else {
        None
    };
    for one in list {
        let Some(hold) = one
            .holds
            .iter()
            .find(|hold| matches_query(&hold.what, &field.path))
        else {
            continue;
        };

        let is_earlier = if hold.by == KnownBy::Mail && hold.what == "email" {
            one.mail.iter().all(|mail| {
                !mail.to.is_empty() && !mail.to.eq_ignore_ascii_case(field.value.as_text())
            })
        } else {
            changed > hold.since.as_deref().and_then(parse_rfc3339)
        };
        *match hold.sure {
            _ if is_earlier => &mut count.earlier,
            true => &mut count.sure,
            false => &mut count.maybe,
        } += 1;
    }
    count
}
