//! What the tasks of a running market share.

use std::{hash::Hash, sync::Arc};

use allod_protocol::peer::domain::{Claim, Found};

use crate::{
    config::Config,
    lookups::{Lookup, Lookups},
    outside::Outside,
    refusal::Answer,
    store::Store,
};

pub(crate) struct Context {
    pub(crate) config: Config,
    pub(crate) outside: Arc<dyn Outside>,
    pub(crate) store: Store,
}

/// The fetches of sellers' files, by domain and key.
pub(crate) type Proofs = Lookups<(String, [u8; 32]), Found>;

impl Context {
    /// Asks a seller's domain about its key, on behalf of `asker`. A yes is in the database before it is returned.
    pub(crate) fn prove(&self, proofs: &Proofs, claim: &Claim, asker: impl Hash) -> Answer<Lookup<Found>> {
        let (outside, store, asked) = (Arc::clone(&self.outside), self.store.clone(), claim.clone());
        let fetch = async move {
            match outside.domain(asked.clone()).await {
                Found::Named => {
                    let noted = store.change(move |ledger| ledger.note_proof(&asked, Found::Named)).await;
                    noted.map_or(Found::NoAnswer, |()| Found::Named)
                }
                other => other,
            }
        };
        proofs.start(((claim.domain.clone(), claim.key), &claim.domain), asker, self.outside.now(), fetch)
    }
}
