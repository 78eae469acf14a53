//! Every operation that [`Client::call`](crate::Client::call) takes, with its answer.
//!
//! An operation is a struct. Its `new` takes the required fields, and each optional field has a
//! setter of its name: `ListGrants::new().peer("Shop")`. A `&str` fills a `String`, an array of
//! them fills a `Vec<String>`, and `Some` need not be written. The type `Answer` of its
//! [`Request`] says what comes back. Each answer implements `Serialize`, so
//! `println!("{:#}", json!(answer))` shows it.
//!
//! The [first page](crate#operations) lists the operations that most programs need.

pub use allod_api::*;
pub use allod_protocol::{
    model::{purpose::Purpose, refusal::Code, time::Timestamp, value::Type},
    step::command::{Delivery, GrantState, Mode, NodeKind, PurgeState},
};
pub use serde_json::{Value, json};
