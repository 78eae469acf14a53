//! A transport that dials each connection with a new libp2p key and from a new port.
//!
//! This keeps two companies from recognising a customer by either. The other side sees each such
//! connection as a separate peer. Our side must too, because libp2p spreads requests over all
//! connections of one peer id, while a session is bound to its connection. So a dialled connection
//! gets an alias here, which is new for each connection. It contains the hash of the key that the
//! listener showed, so that a dial of an announced address can tell who has answered.

use std::{
    pin::Pin,
    task::{Context, Poll},
};

use allod_crypto::sha256;
use allod_platform::rng;
use futures::{FutureExt, TryFutureExt, future::BoxFuture};
use libp2p::{
    Multiaddr, PeerId, Transport,
    core::transport::{DialOpts, ListenerId, TransportError, TransportEvent},
    identity::Keypair,
    multihash::Multihash,
};
use rand_core::Rng;

/// Listens with one transport, and makes another for each dial.
pub(super) struct FreshKeys<T> {
    listening: T,
    own_id: PeerId,
    make_transport: Box<dyn Fn(&Keypair) -> T + Send>,
}

impl<T> FreshKeys<T> {
    pub(super) fn new(
        listening_key: &Keypair,
        make: impl Fn(&Keypair) -> T + Send + 'static,
    ) -> Self {
        Self {
            listening: make(listening_key),
            own_id: listening_key.public().to_peer_id(),
            make_transport: Box::new(make),
        }
    }
}

impl<T, M> Transport for FreshKeys<T>
where
    T: Transport<Output = (PeerId, M)> + Unpin,
    T::Dial: Send + 'static,
{
    type Output = T::Output;
    type Error = T::Error;
    type ListenerUpgrade = T::ListenerUpgrade;
    type Dial = BoxFuture<'static, Result<T::Output, T::Error>>;

    fn listen_on(
        &mut self,
        id: ListenerId,
        address: Multiaddr,
    ) -> Result<(), TransportError<Self::Error>> {
        self.listening.listen_on(id, address)
    }

    fn remove_listener(&mut self, id: ListenerId) -> bool {
        self.listening.remove_listener(id)
    }

    fn dial(
        &mut self,
        address: Multiaddr,
        options: DialOpts,
    ) -> Result<Self::Dial, TransportError<Self::Error>> {
        let dial = (self.make_transport)(&Keypair::generate_ed25519()).dial(address, options)?;
        // Our own id is left as it is, so that libp2p notices a node that dials itself.
        let own = self.own_id;
        let anonymize = move |(peer, muxer)| {
            let id = if peer == own { own } else { alias(&peer) };
            (id, muxer)
        };
        Ok(dial.map_ok(anonymize).boxed())
    }

    fn poll(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<TransportEvent<Self::ListenerUpgrade, Self::Error>> {
        Pin::new(&mut self.get_mut().listening).poll(cx)
    }
}

/// The hash by which an announcement names the key of its listener.
pub(super) fn key_hash(listener: &PeerId) -> [u8; 16] {
    let hash = sha256(&[b"allod/announcement/listener/1", &listener.to_bytes()]);
    *hash.first_chunk().expect("SHA-256 has 32 bytes")
}

/// Whether the dialled connection with this alias leads to the listener with this key hash.
pub(super) fn is_alias_of(alias: &PeerId, key_hash: &[u8; 16]) -> bool {
    let alias: &Multihash<64> = alias.as_ref();
    alias.digest().starts_with(key_hash)
}

/// A peer id of the listener's key hash and 16 random bytes.
fn alias(listener: &PeerId) -> PeerId {
    const IDENTITY_HASH_CODE: u64 = 0;
    let mut digest = [0; 32];
    digest[..16].copy_from_slice(&key_hash(listener));
    rng().fill_bytes(&mut digest[16..]);

    let multihash = Multihash::wrap(IDENTITY_HASH_CODE, &digest).expect("it holds 64 bytes");
    PeerId::from_multihash(multihash).expect("a peer id may be any 42 bytes")
}
