//! The ranges of computed answers, which their computation and their wording share.

/// The lower ends of the age bands.
pub const AGE_BANDS: [i16; 6] = [0, 18, 26, 35, 50, 65];

/// The highest yearly consumption that is reported, in kWh. Above it, few homes would share a
/// value.
pub const YEARLY_MAX_KWH: i64 = 20_000;

/// The highest monthly amount that is reported.
pub const MONTHLY_MAX: i64 = 10_000;

/// The ISO 4217 code for "no currency", which is used if the statements name none.
pub const NO_CURRENCY: &str = "XXX";
