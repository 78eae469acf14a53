//! Where a person dials the private addresses that a peer names
//! (`docs/protocol/connections.md` §7.4).
//!
//! A shop on its own Wi-Fi or a friend at home has only such addresses. In any other network they
//! would let that network recognise her, and let the peer probe her machines. So they count only
//! where the peer has answered at one.

use crate::{
    model::{
        address::parse_multiaddr,
        local_network::{LocalPlace, Locality, PrivateAddresses},
    },
    peer::{
        relationship::{Relationship, Side},
        relays,
    },
    step::{command::NodeKind, store::StoreResult, tx::Tx},
};

/// Whether a dial carries a revocation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DialPurpose {
    Routine,
    Revocation,
}

impl DialPurpose {
    /// How a dial with a revocation counts. Nothing goes around a relay's proxy, so a node that has one
    /// dials no more than at other times.
    pub(crate) fn for_revocation(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(if relays::uses_proxy(tx)? {
            Self::Routine
        } else {
            Self::Revocation
        })
    }
}

impl Relationship {
    /// Sets where a peer that a person has just connected with may be dialled. `place` is the
    /// private address at the other end of the pairing's link, or that from which a card came.
    pub(crate) fn set_first_place(&mut self, place: Option<&LocalPlace>) {
        self.locality = Locality::Restricted {
            place: place.and_then(|place| self.listener_at(place)),
            allows_tunnels: self.their_profile.kind != NodeKind::Company,
        };
    }

    /// Where the peer listens, if a pairing's link to `place` shows that.
    fn listener_at(&self, place: &LocalPlace) -> Option<LocalPlace> {
        if self.side == Side::Scanner {
            return Some(place.clone());
        }

        // It has called us from a port at which it does not listen. A host that it does not name
        // is probably our own router, which has forwarded a call from outside.
        let host = |address: &str| parse_multiaddr(address).map(|address| address.host);
        let mut named = self.their_profile.addresses.iter();
        let address = named.find(|address| host(address) == host(&place.address))?;
        Some(LocalPlace {
            address: address.clone(),
            network: place.network.clone(),
        })
    }

    /// The private address at which the peer has last answered.
    pub(crate) fn local_address(&self) -> Option<&String> {
        match &self.locality {
            Locality::Restricted { place, .. } => Some(&place.as_ref()?.address),
            Locality::Unrestricted => None,
        }
    }

    /// The private addresses that a dial of this peer may try. A revocation may try the last one
    /// in any network, since no announcement passes a router or a tunnel.
    pub(crate) fn private_addresses(&self, purpose: DialPurpose) -> PrivateAddresses {
        let Locality::Restricted {
            place,
            allows_tunnels,
        } = &self.locality
        else {
            return PrivateAddresses::Any;
        };

        let address = match purpose {
            DialPurpose::Routine => None,
            DialPurpose::Revocation => self.local_address().cloned(),
        };
        PrivateAddresses::Only {
            network: place.as_ref().map(|place| place.network.clone()),
            allows_tunnels: *allows_tunnels,
            address,
        }
    }

    /// Stores that the peer has answered at this place.
    pub(crate) fn set_place(&mut self, tx: &mut Tx<'_>, new_place: &LocalPlace) {
        if let Locality::Restricted { place, .. } = &mut self.locality
            && place.as_ref() != Some(new_place)
        {
            *place = Some(new_place.clone());
            self.save(tx);
        }
    }
}
