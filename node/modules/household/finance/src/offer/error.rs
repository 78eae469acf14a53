//! Why an offer's file is refused.

use allod_runtime::failure::{Failure, NodeRefusal};
use strum::IntoStaticStr;

/// What is wrong, and where.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the offer's member \"{member}\" is refused: {}", fault.as_str())]
pub struct OfferError {
    /// Such as `price.rates[0].from`. It is empty for the whole file.
    pub member: String,
    pub fault: Fault,
    /// The line for [`Fault::Json`], the limit for [`Fault::Text`] and [`Fault::List`], and what
    /// may be written for [`Fault::Unknown`] and [`Fault::Word`].
    pub detail: String,
}

impl OfferError {
    pub(super) fn for_whole_file(fault: Fault, detail: String) -> Self {
        Self {
            member: String::new(),
            fault,
            detail,
        }
    }
}

/// What a member should have been.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Fault {
    Json,
    TooLarge,
    Missing,
    Unknown,
    Repeated,
    Object,
    List,
    Text,
    Word,
    Number,
    Integer,
    Boolean,
    Currency,
    /// The price names no amount.
    NoAmount,
    Area,
    Zone,
    Time,
    /// A rate has both a range and the meter's hours.
    Hours,
    Days,
    Valid,
    Keeps,
    Path,
    Criterion,
}

impl Fault {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl From<OfferError> for Failure {
    fn from(error: OfferError) -> Self {
        NodeRefusal::BadOffer {
            member: error.member,
            fault: error.fault.as_str().to_owned(),
            detail: error.detail,
        }
        .into()
    }
}
