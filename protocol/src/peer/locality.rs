//! Where a person dials the private addresses that a company names
//! (`docs/protocol/connections.md` §7.4).
//!
//! A shop on its own Wi-Fi has only such addresses. In any other network they would let it probe
//! her machines, so they count only where it has answered at one.

use crate::{
    model::{
        address::parse_multiaddr,
        local_network::{LocalPlace, Locality, PrivateAddresses},
    },
    peer::relationship::{Relationship, Side},
    step::tx::Tx,
};

impl Locality {
    /// That of a company that has just paired with a person, over a link that leads to `place`.
    pub(crate) fn after_pairing(company: &Relationship, place: Option<&LocalPlace>) -> Self {
        let Some(place) = place else {
            return Self::Remote;
        };
        if company.side == Side::Scanner {
            return Self::Local(place.clone());
        }

        // It has called us from a port at which it does not listen. A host that it does not name
        // is probably our own router, which has forwarded a call from outside.
        let host = |address: &str| parse_multiaddr(address).map(|address| address.host);
        let mut named = company.their_profile.addresses.iter();
        match named.find(|address| host(address) == host(&place.address)) {
            Some(address) => Self::Local(LocalPlace {
                address: address.clone(),
                network: place.network.clone(),
            }),
            None => Self::Remote,
        }
    }
}

/// Whether a dial carries a revocation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DialPurpose {
    Routine,
    Revocation,
}

impl Relationship {
    /// Sets where a company that we have just connected with may be dialled. `place` is the private
    /// address from which its card came.
    pub(crate) fn set_first_place(&mut self, place: Option<&LocalPlace>) {
        self.locality = Locality::after_pairing(self, place);
    }

    /// The private address at which a company has last answered.
    pub(crate) fn local_address(&self) -> Option<&String> {
        match &self.locality {
            Locality::Local(place) => Some(&place.address),
            Locality::Unrestricted | Locality::Remote => None,
        }
    }

    /// The private addresses that a dial of this peer may try. A revocation may try the last one
    /// in more networks, since we may have failed to recognise its own.
    pub(crate) fn private_addresses(&self, purpose: DialPurpose) -> PrivateAddresses {
        let network = match &self.locality {
            Locality::Unrestricted => return PrivateAddresses::Any,
            Locality::Remote => None,
            Locality::Local(place) => Some(place.network.clone()),
        };
        let address = self
            .local_address()
            .filter(|_| purpose == DialPurpose::Revocation)
            .cloned();
        PrivateAddresses::Only { network, address }
    }

    /// Stores that a company has answered at this place.
    pub(crate) fn set_place(&mut self, tx: &mut Tx<'_>, place: &LocalPlace) {
        let locality = Locality::Local(place.clone());
        if self.locality != Locality::Unrestricted && self.locality != locality {
            self.locality = locality;
            self.save(tx);
        }
    }
}
