//! Why an offer's file is refused.

/// What is wrong, and where.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the offer's member \"{member}\" is refused: {}", fault.as_str())]
pub struct OfferError {
    /// Such as `price.rates[0].from`. It is empty for the whole file.
    pub member: String,
    pub fault: Fault,
    /// The line for [`Fault::Json`], the limit for [`Fault::Text`] and [`Fault::List`], and what may be written for
    /// [`Fault::Unknown`] and [`Fault::Word`].
    pub detail: String,
}

impl OfferError {
    pub(super) fn of_file(fault: Fault, detail: String) -> Self {
        Self { member: String::new(), fault, detail }
    }
}

allod_protocol::words! {
    /// What a member should have been.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Fault {
        Json = "json",
        TooLarge = "too-large",
        Missing = "missing",
        Unknown = "unknown",
        Repeated = "repeated",
        Object = "object",
        List = "list",
        Text = "text",
        Word = "word",
        Number = "number",
        Integer = "integer",
        Boolean = "boolean",
        Currency = "currency",
        /// The price names no amount.
        NoAmount = "no-amount",
        Area = "area",
        Zone = "zone",
        Time = "time",
        /// A rate has both a range and the meter's hours.
        Hours = "hours",
        Days = "days",
        Valid = "valid",
        Keeps = "keeps",
        Path = "path",
        Criterion = "criterion",
    }
}
