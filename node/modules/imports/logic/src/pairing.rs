//! Lets another module point the payments of a file to those that other files have brought.

use allod_formats::import::Records;
use allod_handlers::server::{Api, Reply};
use allod_runtime::{failure::NodeRefusal, system::BoxFuture};

/// How the payments of one file are paired.
#[derive(Default)]
pub struct Pairing {
    pub file: String,
    /// The person's answer to whether doubtful payments are those of another file.
    pub are_same: Option<bool>,
    /// Whether the file may be read in another way than before. Its rows are then known by their
    /// cells, and their former values say nothing.
    pub is_read_anew: bool,
    /// Whether the person has not seen the file. It then adds nothing to a stored payment.
    pub is_collected: bool,
}

/// The records with each paired payment under the path of its partner. The error asks whether some
/// payments are those of another file.
pub type Paired = Result<Records, NodeRefusal>;

/// How a module pairs payments. Without one, each is stored as it comes.
pub struct PairPayments(pub fn(&Api, Pairing, Records) -> BoxFuture<'_, Reply<Paired>>);

impl Pairing {
    pub async fn apply(self, api: &Api, records: Records) -> Reply<Paired> {
        match api.contributions().last() {
            Some(PairPayments(pair)) => pair(api, self, records).await,
            None => Ok(Ok(records)),
        }
    }
}
