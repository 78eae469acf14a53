//! Writes counts as OpenMetrics.
//!
//! Names and labels are `'static`, so that no name of a person, field or system can become one.
//!
//! ```
//! use allod_core::open_metrics::Metrics;
//!
//! let mut metrics = Metrics::default();
//! metrics.gauge("purges_waiting", "People who wait to hear that their copies were dropped", 3);
//!
//! let text = metrics.text();
//! assert!(text.contains("allod_purges_waiting 3\n"));
//! assert!(text.ends_with("# EOF\n"));
//! ```

use prometheus_client::{
    encoding::text,
    metrics::{
        counter::{ConstCounter, Counter},
        family::Family,
        gauge::{ConstGauge, Gauge},
    },
    registry::{Metric, Registry},
};

/// The media type of [`Metrics::text`].
pub const CONTENT_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

type Labels = [(&'static str, &'static str); 1];

/// The counts of one answer. Each name gets the prefix `allod_`.
pub struct Metrics(Registry);

impl Default for Metrics {
    fn default() -> Self {
        Self(Registry::with_prefix("allod"))
    }
}

impl Metrics {
    /// Adds a number that may rise and fall. `help` has no full stop.
    pub fn gauge(&mut self, name: &'static str, help: &'static str, value: u64) {
        self.0.register(name, help, ConstGauge::new(signed(value)));
    }

    /// Adds such a number for each value of a label.
    pub fn gauges(
        &mut self,
        name: &'static str,
        help: &'static str,
        label: &'static str,
        values: &[(&'static str, u64)],
    ) {
        let family = Family::<Labels, Gauge>::default();
        for (label_value, value) in values {
            family
                .get_or_create(&[(label, *label_value)])
                .set(signed(*value));
        }
        self.0.register(name, help, family);
    }

    /// Adds such a number for each shard.
    pub fn shard_gauges(
        &mut self,
        name: &'static str,
        help: &'static str,
        values: impl Iterator<Item = (u8, u64)>,
    ) {
        let family = Family::<[(&'static str, u32); 1], Gauge>::default();
        for (shard, value) in values {
            family
                .get_or_create(&[("shard", shard.into())])
                .set(signed(value));
        }
        self.0.register(name, help, family);
    }

    /// Adds a count since the start. Its name gets the suffix `_total`.
    pub fn total(&mut self, name: &'static str, help: &'static str, value: u64) {
        self.0.register(name, help, ConstCounter::new(value));
    }

    /// Adds a count since the start for each value of a label. Its name gets the suffix `_total`.
    pub fn totals(
        &mut self,
        name: &'static str,
        help: &'static str,
        label: &'static str,
        values: &[(&'static str, u64)],
    ) {
        let family = Family::<Labels, Counter>::default();
        for (label_value, value) in values {
            family
                .get_or_create(&[(label, *label_value)])
                .inc_by(*value);
        }
        self.0.register(name, help, family);
    }

    /// Adds a metric that is kept between answers.
    pub fn add(&mut self, name: &'static str, help: &'static str, metric: impl Metric) {
        self.0.register(name, help, metric);
    }

    /// The whole answer.
    #[must_use]
    pub fn text(&self) -> String {
        let mut encoded = String::new();
        text::encode(&mut encoded, &self.0).expect("writing to a string does not fail");
        encoded
    }

    /// The whole answer, with these counts before those of another one.
    #[must_use]
    pub fn text_before(&self, other: &str) -> String {
        [self.text().trim_end_matches("# EOF\n"), other].concat()
    }
}

fn signed(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}
