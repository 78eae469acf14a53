//! The categories of spending, and how merchant category codes translate into them.

/// What money can be spent on.
pub const ALL: [&str; 19] = [
    "groceries",
    "restaurants",
    "shopping",
    "home",
    "energy",
    "phone",
    "transport",
    "travel",
    "health",
    "care",
    "leisure",
    "education",
    "insurance",
    "taxes",
    "loans",
    "bank",
    "services",
    "giving",
    "cash",
];
/// Money that was sent to somebody for an unknown purpose.
pub const TRANSFERS: &str = "transfers";
/// The repayment of a card whose own payments are not known.
pub const CARD: &str = "card";
/// A payment about which nothing is known.
pub const OTHER: &str = "other";

/// The category with exactly this id: one of [`ALL`], [`TRANSFERS`], [`CARD`] or [`OTHER`].
#[must_use]
pub fn from_id(id: &str) -> Option<&'static str> {
    ALL.into_iter()
        .chain([TRANSFERS, CARD, OTHER])
        .find(|category| *category == id)
}

/// The category for a merchant category code of ISO 18245. Codes for transfers and for "anything
/// else" have none.
#[must_use]
pub fn from_merchant_code(code: u16) -> Option<&'static str> {
    Some(match code {
        742 | 4119 | 5047 | 5122 | 5912 | 5975 | 5976 | 8011..=8099 => "health",
        780 | 1520..=1799 | 4214 | 4225 | 5200..=5261 | 5712..=5719 | 6513 | 7342 | 7349 | 7641 => {
            "home"
        }
        3000..=3350 | 3501..=3999 | 4411 | 4511 | 4582 | 4722 | 4723 | 7011 | 7012 | 7033 => {
            "travel"
        }
        3351..=3500
        | 4011..=4112
        | 4121
        | 4131
        | 4784
        | 4789
        | 5511..=5552
        | 5571
        | 7511..=7549 => "transport",
        4215
        | 4816
        | 5734
        | 5817
        | 7210..=7221
        | 7251..=7261
        | 7276
        | 7311..=7339
        | 7361..=7395 => "services",
        7622..=7631 | 7699 | 8111 | 8911 | 8931 | 9402 => "services",
        4812..=4815 | 4821 => "phone",
        4900 | 5983 => "energy",
        5300 | 5411..=5499 | 5921 => "groceries",
        5811..=5814 => "restaurants",
        5977 | 7230 | 7297 | 7298 => "care",
        4899 | 5735 | 5815 | 5816 | 5818 | 5994 | 7032 | 7800..=7802 | 7829..=7999 => "leisure",
        5309..=5399
        | 5611..=5699
        | 5722..=5733
        | 5931..=5950
        | 5964
        | 5965
        | 5970..=5973
        | 5992..=5995 => "shopping",
        5960 | 6300 | 6381 | 6399 => "insurance",
        6010 | 6011 => "cash",
        8211..=8299 | 8351 => "education",
        8398 | 8651 | 8661 => "giving",
        9222 | 9311 | 9399 => "taxes",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::payee::trades::category_of_heading;

    #[test]
    fn codes_and_headings_lead_to_known_categories() {
        assert!(
            (0..10_000)
                .filter_map(from_merchant_code)
                .all(|category| ALL.contains(&category))
        );
        for (heading, category) in [
            ("5411", Some("groceries")),
            ("0742", Some("health")),
            ("4829", None),
            ("care", Some("care")),
            ("Alimentation & restauration", None),
            ("Bills & Utilities", None),
            ("Gas/Automotive", Some("transport")),
            ("Santé", Some("health")),
            ("Miete", Some("home")),
            ("Sonstiges", None),
        ] {
            assert_eq!(category_of_heading(heading), category, "{heading}");
        }
    }
}
