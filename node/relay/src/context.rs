//! What the tasks of a running relay share.

use std::{collections::BTreeMap, sync::Mutex};
use std::{hash::Hash, sync::Arc};

use allod_protocol::peer::domain::{CheckResult, DomainClaim};
use allod_runtime::domain_file;
use futures::future::BoxFuture;

use crate::{
    config::Config, lookups::DomainKeyLookups, outside::Outside, refusal::RequestResult,
    store::Store, tls::Acceptor,
};

/// The settings, the outside world and the database of a running relay.
pub(crate) struct Context {
    pub(crate) config: Config,
    pub(crate) tls: Acceptor,
    pub(crate) outside: Arc<dyn Outside>,
    pub(crate) store: Store,
    /// How often each push service has answered with each HTTP status since the start.
    pub(crate) push_answers: Mutex<BTreeMap<[String; 2], u64>>,
}

impl Context {
    /// Starts to fetch the file at a seller's domain, and returns a future that says whether the
    /// file names the claimed key. A confirmed claim is stored before the future ends. The fetch is
    /// charged to `asker`, and refused at once if a limit on fetches is reached.
    pub(crate) fn verify_claim(
        &self,
        proofs: &DomainKeyLookups,
        claim: &DomainClaim,
        asker: impl Hash,
    ) -> RequestResult<BoxFuture<'static, CheckResult>> {
        let outside = Arc::clone(&self.outside);
        let domain = claim.domain.clone();
        let fetch = async move { outside.fetch_domain_keys(domain).await.map(Arc::from) };
        let keys = proofs.start(&claim.domain, asker, self.outside.now(), fetch)?;
        let store = self.store.clone();
        let claim = claim.clone();

        Ok(Box::pin(async move {
            let found = domain_file::find_key(keys.await.flatten().as_deref(), &claim.key);
            if found == CheckResult::Named {
                let saving = store.write(move |ledger| ledger.record_proof(&claim, found));
                if saving.await.is_err() {
                    return CheckResult::NoAnswer;
                }
            }
            found
        }))
    }
}
