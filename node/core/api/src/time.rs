//! A time in an answer.

use std::fmt;

use allod_protocol::model::{time::Timestamp, value::Moment};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error};
use utoipa::ToSchema;

/// A time in RFC 3339, in UTC and to the millisecond.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, ToSchema)]
#[schema(value_type = String, format = DateTime)]
pub struct Time(pub Timestamp);

impl Time {
    /// The end of the year 9999. A peer can put any date on its entries, and a later one is written
    /// as this.
    const LAST: Timestamp = Timestamp::from_millis(253_402_300_799_999);

    /// `None` for a time that never comes.
    #[must_use]
    pub fn unless_never(at: Timestamp) -> Option<Self> {
        (at <= Self::LAST).then_some(Self(at))
    }

    /// `None` if an older node did not send this time.
    #[must_use]
    pub fn known(self) -> Option<Timestamp> {
        (self.0 != Timestamp::NEVER).then_some(self.0)
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&allod_text::time_text::format_sortable(self.0))
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        if text.is_empty() {
            return Ok(Self(Timestamp::NEVER));
        }

        let moment =
            Moment::parse(&text).ok_or_else(|| D::Error::custom("expected a time in RFC 3339"))?;
        let millis = u64::try_from(moment.as_micros() / 1_000).unwrap_or(0);
        Ok(Self(Timestamp::from_millis(millis)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_time_that_a_peer_claims_can_be_written_and_read() {
        let cases = [
            (0, "1970-01-01T00:00:00.000Z"),
            (1_795_525_320_007, "2026-11-24T13:02:00.007Z"),
            (u64::MAX, "9999-12-31T23:59:59.999Z"),
        ];
        for (millis, text) in cases {
            let at = Timestamp::from_millis(millis);
            assert_eq!(serde_json::json!(Time(at)), text);
            assert_eq!(
                serde_json::from_value::<Time>(text.into()).unwrap().known(),
                Some(at.min(Time::LAST))
            );
        }
    }

    #[test]
    fn times_sort_as_texts() {
        let times: Vec<String> = [
            1_795_507_200_000,
            1_795_507_200_820,
            1_795_507_200_822,
            1_795_507_201_000,
            1_795_507_260_001,
        ]
        .map(|millis| Time(Timestamp::from_millis(millis)).to_string())
        .to_vec();
        assert_eq!(times[1], "2026-11-24T08:00:00.820Z");
        assert!(times.is_sorted(), "{times:?}");
        assert_eq!(Time::unless_never(Timestamp::NEVER), None);
    }
}
