//! Caches the relationships and their grants for the register, and reloads only those that a commit
//! has touched.
//!
//! Reading a thousand relationships takes longer than a screen may wait. The cache is attached to
//! the books, so locking the node drops it. Stored values are always current, but a peer's
//! `online`, `via`, `due` and the like may be stale, and the register must not show them.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use allod_finance::Books;
use allod_handlers::{
    peers::load_given_grants,
    server::{Api, Reply},
};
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
struct PeerCache {
    /// `None` until everything has been read.
    revision: Option<u64>,
    peers: BTreeMap<RelationshipId, PeerView>,
    /// The same peers by petname, or `None` if one has been read again since.
    sorted: Option<Arc<[PeerView]>>,
    /// `None` until somebody asks for them.
    grants: Option<HashMap<RelationshipId, Vec<GrantView>>>,
}

/// Loads all relationships, sorted by petname. It returns the same allocation until one of them is
/// touched.
pub async fn load_peers(api: &Api, books: &Books) -> Reply<Arc<[PeerView]>> {
    let shared = books.get_or_derive(|_| Mutex::<PeerCache>::default());
    let mut cache = shared.lock().await;
    cache.refresh(api).await?;

    let PeerCache { peers, sorted, .. } = &mut *cache;
    let sorted = sorted.get_or_insert_with(|| {
        let by_petname = peers.values().sorted_by_key(|peer| &peer.peer);
        by_petname.cloned().collect()
    });
    Ok(Arc::clone(sorted))
}

/// Loads all grants that the person gave, in any state.
pub async fn load_grants(api: &Api, books: &Books) -> Reply<Vec<GrantView>> {
    let shared = books.get_or_derive(|_| Mutex::<PeerCache>::default());
    let mut cache = shared.lock().await;
    cache.refresh(api).await?;
    if cache.grants.is_none() {
        cache.load_all_grants(api).await?;
    }

    let lists = cache.grants.iter().flat_map(HashMap::values);
    Ok(lists.flatten().cloned().collect())
}

impl PeerCache {
    /// Reloads the relationships that commits have touched, or all if those are not known.
    async fn refresh(&mut self, api: &Api) -> Reply<()> {
        let (revision, touched) = api.event_buffer().changes.touched_since(self.revision);
        match touched {
            Some(touched) => {
                for id in touched {
                    self.reload_peer(api, id).await?;
                }
            }
            None => {
                let peers = api.output(command::Peers {}).await?;
                self.peers = peers.into_iter().map(|peer| (peer.id, peer)).collect();
                self.sorted = None;
                self.grants = None;
            }
        }

        // The revision moves last, so that work which fails or is cancelled is done again.
        self.revision = Some(revision);
        Ok(())
    }

    /// Reloads one relationship with its grants, or drops it if it no longer exists.
    async fn reload_peer(&mut self, api: &Api, id: RelationshipId) -> Reply<()> {
        self.sorted = None;
        let Some(peer) = api.find(command::Peer { name: id.into() }).await? else {
            if let Some(grants) = &mut self.grants {
                grants.remove(&id);
            }
            self.peers.remove(&id);
            return Ok(());
        };

        if let Some(grants) = &mut self.grants {
            grants.insert(id, load_given_grants(api, Some(id.into())).await?);
        }
        self.peers.insert(id, peer);
        Ok(())
    }

    async fn load_all_grants(&mut self, api: &Api) -> Reply<()> {
        let ids_by_petname: HashMap<_, _> = self
            .peers
            .values()
            .map(|peer| (&peer.peer, peer.id))
            .collect();

        let mut by_peer: HashMap<_, Vec<_>> = HashMap::new();
        for grant in load_given_grants(api, None).await? {
            // A peer that is renamed just now is missed here, and read again next time.
            if let Some(id) = ids_by_petname.get(&grant.peer) {
                by_peer.entry(*id).or_default().push(grant);
            }
        }
        self.grants = Some(by_peer);
        Ok(())
    }
}
