//! The new home's side of a move through a relay (`docs/protocol/move.md` §34.3).
//!
//! The new home stores the copy durably, together with an [`Arrival`]. It is then *staged*: it
//! must not run until the relay has taken its mark. A staged home is never deleted on a
//! relay's word, since the old home may have seen its mark and erased itself.

use allod_platform::rng;
use allod_protocol::{
    model::{
        codec::{Coded, DecodeError},
        relay::{NamedBy, Proxy, RelayAccess, RelayUrl},
    },
    operations::relocation::{Mark, MarkKey, MoveCode},
};
use rand_core::Rng;
use serde::{Deserialize, Serialize};

use super::{
    copy::FetchedCopy,
    slot::{Content, Slot, Swap},
};
use crate::{
    failure::{Failure, NodeRefusal},
    http_client::Route,
    relay::client::RelayClient,
    system::{BoxFuture, Environment},
};

/// How many copies are fetched for one code. Only an older program makes a second, when it revokes.
const COPIES_MAX: usize = 3;

/// What a staged home needs to finish its move. It opens no copy, so it is stored unsealed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrival {
    relay: RelayUrl,
    key: MarkKey,
    /// The number of the staged copy.
    copy: u64,
    writer: [u8; 16],
    /// The id of the staged home.
    node: String,
    /// The code's proxy. Only [`Arrival::to_bytes`] stores it.
    #[serde(skip)]
    proxy: Option<Proxy>,
}

impl Coded for Arrival {}

/// The stored form of an arrival whose relay has a proxy. The proxy's login is not stored.
#[derive(Serialize, Deserialize)]
struct ProxiedArrival(Arrival, Proxy);

impl Coded for ProxiedArrival {}

/// The storage of a device that has no running home.
pub trait NewHome: Sync {
    /// Stores a copy and its arrival, durably. `replaced` is the arrival of the staged copy that
    /// gives way to it, if there is one.
    fn stage<'a>(
        &'a self,
        copy: FetchedCopy,
        arrival: &'a Arrival,
        replaced: Option<&'a Arrival>,
    ) -> BoxFuture<'a, Result<(), Failure>>;
}

/// Fetches the home that waits under this code, stages it, and wins its slot. On success the caller
/// removes the arrival and may run the home. `staged` is what an earlier attempt has left.
///
/// # Errors
/// If this device can't use the code's proxy, the relay has no copy, the code is used or cancelled,
/// the copy is unreadable, another home is staged, or as [`Arrival::settle`]. The home may be staged
/// then, and the call can be repeated.
pub async fn receive(
    environment: &'static dyn Environment,
    code: &MoveCode,
    mut staged: Option<Arrival>,
    home: &dyn NewHome,
) -> Result<(), Failure> {
    let key = code.mark_key();
    let outdated = Failure::from(NodeRefusal::RelocationOutdated {});
    let mut fetched_copies = 0;

    loop {
        if let Some(arrival) = staged.as_ref().filter(|arrival| arrival.key == key) {
            // Only the code can have the proxy's login.
            let arrival = Arrival {
                proxy: code.proxy().cloned(),
                ..arrival.clone()
            };
            match arrival.settle(environment).await {
                Err(failure) if failure == outdated && fetched_copies < COPIES_MAX => {}
                outcome => return outcome,
            }
        }

        let (number, copy) = fetch_copy(environment, code).await?;
        fetched_copies += 1;
        let node = copy.about.node_id.clone();
        if staged.as_ref().is_some_and(|arrival| arrival.node != node) {
            return Err(NodeRefusal::RelocationOfAnother {}.into());
        }

        let mut writer = [0; 16];
        rng().fill_bytes(&mut writer);
        let arrival = Arrival {
            relay: code.relay().clone(),
            key: key.clone(),
            copy: number,
            writer,
            node,
            proxy: code.proxy().cloned(),
        };
        home.stage(copy, &arrival, staged.as_ref()).await?;
        staged = Some(arrival);
    }
}

impl Arrival {
    /// Reads what [`Self::to_bytes`] wrote.
    ///
    /// # Errors
    /// If the bytes are anything else.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, DecodeError> {
        match ProxiedArrival::decode(bytes) {
            Ok(ProxiedArrival(arrival, proxy)) => Ok(Self {
                proxy: Some(proxy),
                ..arrival
            }),
            Err(_) => Self::decode(bytes),
        }
    }

    /// Its stored form on a device that can use a proxy.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        match &self.proxy {
            Some(proxy) => ProxiedArrival(self.clone(), proxy.clone()).encode(),
            None => self.encode(),
        }
    }

    /// Replaces the staged copy at the relay by this home's mark, unless that is done. Success
    /// means that this home may run.
    ///
    /// # Errors
    /// If the relay does not answer, shows another mark or a newer copy, or shows neither a copy
    /// nor a mark.
    pub async fn settle(&self, environment: &'static dyn Environment) -> Result<(), Failure> {
        let slot = self.slot(environment)?;
        let mut content = slot.look().await?;
        if content == Content::Copy(self.copy) {
            if slot.put_mark(self.copy, self.mark()).await? == Swap::Won {
                return Ok(());
            }
            content = slot.look().await?;
        }
        self.require_own_mark(content)
    }

    /// Checks that the relay has this home's mark already, so that it may run. It writes nothing,
    /// since the owner may have gone back to the old device while the relay was down.
    ///
    /// # Errors
    /// As [`Self::settle`], and `NodeRefusal::RelocationUnfinished` if the copy still waits.
    pub async fn confirm(&self, environment: &'static dyn Environment) -> Result<(), Failure> {
        match self.slot(environment)?.look().await? {
            Content::Copy(number) if number == self.copy => {
                Err(NodeRefusal::RelocationUnfinished {}.into())
            }
            content => self.require_own_mark(content),
        }
    }

    /// Like [`Self::settle`], for an owner who says that the old device runs no more. That stands
    /// in for a relay that says nothing, and never against what a relay shows.
    ///
    /// # Errors
    /// If the relay shows that the move was cancelled or used, or has a newer copy.
    pub async fn settle_by_force(
        &self,
        environment: &'static dyn Environment,
    ) -> Result<(), Failure> {
        let decided = [
            NodeRefusal::RelocationCancelled {},
            NodeRefusal::RelocationUsed {},
            NodeRefusal::RelocationOutdated {},
        ]
        .map(Failure::from);
        match self.settle(environment).await {
            Err(failure) if decided.contains(&failure) => Err(failure),
            _ => Ok(()),
        }
    }

    fn require_own_mark(&self, content: Content) -> Result<(), Failure> {
        let refusal = match content {
            Content::Marked(mark) if mark == self.mark() => return Ok(()),
            Content::Marked(mark) => refusal_for(mark),
            Content::Copy(number) if number > self.copy => NodeRefusal::RelocationOutdated {},
            Content::Copy(_) | Content::Empty | Content::Forged => {
                NodeRefusal::RelocationUnconfirmed {
                    relay: self.relay.to_string(),
                }
            }
        };
        Err(refusal.into())
    }

    fn slot(&self, environment: &'static dyn Environment) -> Result<Slot<'_>, Failure> {
        let client = client_for(environment, &self.relay, self.proxy.as_ref())?;
        Ok(Slot::new(client, &self.key))
    }

    fn mark(&self) -> Mark {
        Mark::Arrived {
            copy: self.copy,
            writer: self.writer,
        }
    }
}

/// Reads a code as it was pasted or typed.
///
/// # Errors
/// `NodeRefusal::RelocationBadCode`, which does not repeat the text.
pub fn parse_code(text: &str) -> Result<MoveCode, Failure> {
    Ok(MoveCode::parse(text).ok_or(NodeRefusal::RelocationBadCode {})?)
}

async fn fetch_copy(
    environment: &'static dyn Environment,
    code: &MoveCode,
) -> Result<(u64, FetchedCopy), Failure> {
    let key = code.mark_key();
    let slot = Slot::new(client_for(environment, code.relay(), code.proxy())?, &key);
    let Some(bytes) = slot.fetch().await? else {
        let relay = code.relay().to_string();
        return Err(NodeRefusal::RelocationNotFound { relay }.into());
    };

    match key.verify(&bytes) {
        Some(mark) => Err(refusal_for(mark).into()),
        None => FetchedCopy::from_relay(bytes, code),
    }
}

/// The refusal for a home that finds this mark, and did not write it.
fn refusal_for(mark: Mark) -> NodeRefusal {
    match mark {
        Mark::Arrived { .. } => NodeRefusal::RelocationUsed {},
        Mark::Cancelled => NodeRefusal::RelocationCancelled {},
    }
}

/// The owner has entered this relay and its proxy herself, as parts of the code.
fn client_for(
    environment: &'static dyn Environment,
    relay: &RelayUrl,
    proxy: Option<&Proxy>,
) -> Result<RelayClient, Failure> {
    if let Some(proxy) = proxy {
        let url = proxy.url().unwrap_or(proxy.address());
        let address = proxy.address().to_owned();
        if environment.connect(Route::Proxy(url.to_owned())).is_none() {
            return Err(NodeRefusal::RelocationProxyUnusable { proxy: address }.into());
        }
        if proxy.url().is_none() {
            return Err(NodeRefusal::RelocationProxyLogin { proxy: address }.into());
        }
    }

    let access = RelayAccess {
        url: relay.clone(),
        named_by: NamedBy::Us {
            proxy: proxy.cloned(),
        },
    };
    Ok(RelayClient::new(environment, &access))
}
