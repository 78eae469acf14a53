//! Basic types that all other layers use: ids, paths, values, times, purposes, limits and refusals.

pub mod address;
pub mod answer;
pub mod audit;
pub mod backoff;
pub mod checkout;
pub mod codec;
pub(crate) mod confusable;
pub mod database;
pub mod id;
pub mod limit;
pub mod limits;
pub mod local_network;
pub mod lookup;
pub mod parcel_code;
pub mod pass;
pub mod path;
pub mod postal;
pub mod purpose;
pub mod refusal;
pub mod relay;
pub mod schema;
pub mod sorting;
pub(crate) mod suggest;
pub mod target;
pub mod time;
pub mod value;
