//! Caches the relationships and their loans for the register, and reloads only those that a commit
//! has touched.
//!
//! Reading a thousand takes longer than a screen may. It is kept with the books, so `lock` drops
//! it. What is stored is always current, but a peer's `online`, `via`, `due` and the like may be
//! old, and the register must not show them.

use std::collections::{BTreeMap, HashMap};

use allod_app::{
    peers,
    server::{Api, Reply},
};
use allod_finance::Books;
use allod_protocol::{
    model::id::RelationshipId,
    step::{
        command,
        command::{GrantView, PeerView},
    },
};
use itertools::Itertools;
use tokio::sync::Mutex;

#[derive(Default)]
struct Cache {
    /// `None` until everything has been read.
    revision: Option<u64>,
    peers: BTreeMap<RelationshipId, PeerView>,
    /// `None` until somebody asks for them.
    loans: Option<HashMap<RelationshipId, Vec<GrantView>>>,
}

/// All relationships, by petname.
pub async fn peers(api: &Api, books: &Books) -> Reply<Vec<PeerView>> {
    let shared = books.get_or_derive(|_| Mutex::<Cache>::default());
    let mut cache = shared.lock().await;
    cache.refresh(api).await?;
    Ok(cache
        .peers
        .values()
        .sorted_by_key(|peer| &peer.peer)
        .cloned()
        .collect())
}

/// All grants that the person gave, in any state.
pub async fn loans(api: &Api, books: &Books) -> Reply<Vec<GrantView>> {
    let shared = books.get_or_derive(|_| Mutex::<Cache>::default());
    let mut cache = shared.lock().await;
    cache.refresh(api).await?;
    if cache.loans.is_none() {
        // A peer that is renamed just now is missed here, and read again next time.
        let ids: HashMap<_, _> = cache
            .peers
            .values()
            .map(|peer| (&peer.peer, peer.id))
            .collect();
        let loans = peers::load_given_grants(api, None)
            .await?
            .into_iter()
            .filter_map(|loan| Some((*ids.get(&loan.peer)?, loan)));
        cache.loans = Some(loans.into_group_map());
    }

    Ok(cache
        .loans
        .iter()
        .flat_map(HashMap::values)
        .flatten()
        .cloned()
        .collect())
}

impl Cache {
    /// The revision moves last, so that work which fails or is cancelled is done again.
    async fn refresh(&mut self, api: &Api) -> Reply<()> {
        let (revision, touched) = api.event_buffer().changes.touched_since(self.revision);
        match touched {
            Some(touched) => {
                for id in touched {
                    self.read_again(api, id).await?;
                }
            }
            None => {
                let peers = api.output(command::Peers {}).await?;
                self.peers = peers.into_iter().map(|peer| (peer.id, peer)).collect();
                self.loans = None;
            }
        }

        self.revision = Some(revision);
        Ok(())
    }

    async fn read_again(&mut self, api: &Api, id: RelationshipId) -> Reply<()> {
        let peer = api.find(command::Peer { name: id.long() }).await?;
        match (&mut self.loans, &peer) {
            (Some(loans), Some(_)) => {
                drop(loans.insert(id, peers::load_given_grants(api, Some(id.long())).await?))
            }
            (Some(loans), None) => drop(loans.remove(&id)),
            (None, _) => {}
        }

        match peer {
            Some(peer) => self.peers.insert(id, peer),
            None => self.peers.remove(&id),
        };
        Ok(())
    }
}
