//! The parts of a company's gateway that speak to other programs.
//!
//! The routes themselves are in `allod-company`.
//!
//! - [`listener`] opens the gateway's port, with TLS, and [`seats`] decides which connections may stay.
//! - [`shards`] calls the gateways of the company's other nodes.
//! - [`webhook`] tells a company's systems that the feed moved.
//! - [`mirror`] keeps lent values in a company's PostgreSQL.
//! - [`metrics`] writes counts as OpenMetrics.
//!
//! # Example
//!
//! ```
//! use allod_gateway::metrics::Metrics;
//!
//! let mut metrics = Metrics::default();
//! metrics.gauge("purges_waiting", "People who wait to hear that their copies were dropped", 3);
//!
//! let text = metrics.text();
//! assert!(text.contains("allod_purges_waiting 3\n"));
//! assert!(text.ends_with("# EOF\n"));
//! ```

pub mod listener;
pub mod metrics;
pub mod mirror;
pub mod seats;
pub mod shards;
pub mod webhook;
