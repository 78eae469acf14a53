//! Writes counts as OpenMetrics.
//!
//! Names and labels are `'static`, so that no name of a person, field or system can become one.
//!
//! ```
//! use allod_runtime::open_metrics::Metrics;
//!
//! let mut metrics = Metrics::default();
//! metrics.add_gauge("purges_waiting", "People who wait for a confirmed purge", 3);
//!
//! let text = metrics.encode();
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

/// The media type of [`Metrics::encode`].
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
    pub fn add_gauge(&mut self, name: &'static str, help: &'static str, value: u64) {
        self.0
            .register(name, help, ConstGauge::new(saturating_i64(value)));
    }

    /// Adds a gauge, which is a number that may rise and fall, for each value of `label`.
    pub fn add_gauges(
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
                .set(saturating_i64(*value));
        }
        self.0.register(name, help, family);
    }

    /// Adds a gauge for each shard, labelled with the shard's number.
    pub fn add_shard_gauges(
        &mut self,
        name: &'static str,
        help: &'static str,
        values: impl Iterator<Item = (u8, u64)>,
    ) {
        let family = Family::<[(&'static str, u32); 1], Gauge>::default();
        for (shard, value) in values {
            family
                .get_or_create(&[("shard", shard.into())])
                .set(saturating_i64(value));
        }
        self.0.register(name, help, family);
    }

    /// Adds a count since the start. Its name gets the suffix `_total`.
    pub fn add_counter(&mut self, name: &'static str, help: &'static str, value: u64) {
        self.0.register(name, help, ConstCounter::new(value));
    }

    /// Adds a count since the start for each value of a label. Its name gets the suffix `_total`.
    pub fn add_counters(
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

    /// Adds a counter for each pair of values that two labels have had.
    pub fn add_counter_table(
        &mut self,
        name: &'static str,
        help: &'static str,
        labels: [&'static str; 2],
        counts: &std::collections::BTreeMap<[String; 2], u64>,
    ) {
        let family = Family::<Vec<(&'static str, String)>, Counter>::default();
        for (values, count) in counts {
            let row = labels.into_iter().zip(values.clone()).collect();
            family.get_or_create(&row).inc_by(*count);
        }
        self.0.register(name, help, family);
    }

    /// Registers a metric that the caller maintains between requests.
    pub fn add(&mut self, name: &'static str, help: &'static str, metric: impl Metric) {
        self.0.register(name, help, metric);
    }

    /// Returns all metrics in the OpenMetrics text format, ending with `# EOF`.
    #[must_use]
    pub fn encode(&self) -> String {
        let mut encoded = String::new();
        text::encode(&mut encoded, &self.0).expect("writing to a string does not fail");
        encoded
    }

    /// Returns these metrics followed by `other`, which is a complete OpenMetrics text, with only
    /// its `# EOF` at the end.
    #[must_use]
    pub fn encode_before(&self, other: &str) -> String {
        [self.encode().trim_end_matches("# EOF\n"), other].concat()
    }
}

fn saturating_i64(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}
