//! Storage and parsing of invitations (`docs/protocol/core.md` §5).

use allod_crypto::pairing::{
    CounterCode, DialAddress, Host, Invitation, InvitationError, RelayMailbox, Transport,
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        address::{any_is_open_to_all, network_of, parse_multiaddr, to_multiaddr},
        codec::Coded,
        id::RelationshipId,
        limits::RELAYS_MAX,
        refusal::Refusal,
        relay::{MailboxAddress, MailboxName, QuoteRequestId, RelayUrl},
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{arrival::PlannedAsk, domain::DomainClaim, platform::Platform},
    wire::extras::Account,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum InvitationState {
    Open,
    Used,
    Cancelled,
}

/// One of our invitations. Its secrets are wiped on drop.
#[derive(Serialize, Deserialize)]
pub(super) struct InvitationRow {
    pub(super) state: InvitationState,
    pub(super) expires: Timestamp,
    /// The encoded [`Invitation`].
    #[serde(with = "serde_bytes")]
    pub(super) raw: Vec<u8>,
    /// The encoded secrets of its bundle. Empty once the invitation is used or cancelled.
    #[serde(with = "serde_bytes")]
    pub(super) secrets: Vec<u8>,
    pub(super) account: Option<Account>,
    pub(super) customer: Option<String>,
    /// Gone once the invitation is used or cancelled.
    pub(super) ask: Option<Box<PlannedAsk>>,
    /// The relationship that it led to.
    pub(super) relationship: Option<RelationshipId>,
    /// Set if a choice of an offer made it.
    pub(super) awaited_seller: Option<AwaitedSeller>,
}

impl Coded for InvitationRow {}

impl InvitationRow {
    /// The relays at which it names a mailbox.
    pub(super) fn relays(&self) -> Vec<RelayUrl> {
        match Invitation::from_bytes(&self.raw) {
            Ok(invitation) => Scanned::Invitation(invitation).named_relays(),
            Err(_) => Vec::new(),
        }
    }
}

/// The only scanner that an invitation admits, and the quote request that waits for it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct AwaitedSeller {
    pub(crate) seller: DomainClaim,
    pub(crate) quote_request: QuoteRequestId,
}

/// What an invitation says about whoever uses it.
#[derive(Debug, Default)]
pub struct Invitee {
    /// The label of the customer's account.
    pub account: Option<String>,
    /// The company's own number for the customer, which is never sent.
    pub customer: Option<String>,
    /// The ask that goes out once both sides are paired.
    pub ask: Option<Box<PlannedAsk>>,
}

impl Drop for InvitationRow {
    fn drop(&mut self) {
        use zeroize::Zeroize;
        self.raw.zeroize();
        self.secrets.zeroize();
    }
}

/// What a person scanned or pasted.
#[derive(Debug)]
pub enum Scanned {
    /// An invitation, which serves one attempt.
    Invitation(Invitation),
    /// A company's counter code, which leads to its card.
    Code(CounterCode),
}

impl Scanned {
    /// Where its maker can be dialled, as multiaddrs.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        let addresses = match self {
            Self::Invitation(invitation) => invitation.addresses(),
            Self::Code(code) => code.addresses(),
        };
        addresses.iter().map(to_multiaddr).collect()
    }

    /// The addresses that this platform dials. A phone can dial none.
    #[must_use]
    pub fn addresses_for(&self, platform: Platform) -> Vec<String> {
        if platform == Platform::Phone {
            Vec::new()
        } else {
            self.addresses()
        }
    }

    /// The mailboxes at which a node on this platform calls the maker of the invitation or code.
    /// There are none if it can dial an address that is open to all.
    #[must_use]
    pub fn mailboxes_for(&self, platform: Platform) -> Vec<MailboxAddress> {
        if any_is_open_to_all(&self.addresses_for(platform)) {
            Vec::new()
        } else {
            self.named_mailboxes()
        }
    }

    /// The mailboxes at which its maker can be called: one per relay, and at most [`RELAYS_MAX`].
    #[must_use]
    pub fn named_mailboxes(&self) -> Vec<MailboxAddress> {
        let listed = match self {
            Self::Invitation(invitation) => invitation.mailboxes(),
            Self::Code(code) => code.mailboxes(),
        };
        let mut usable: Vec<MailboxAddress> = Vec::new();
        for RelayMailbox { relay, name } in listed {
            if let Ok(relay) = RelayUrl::try_from(relay.clone())
                && usable.len() < RELAYS_MAX
                && usable.iter().all(|known| known.relay != relay)
            {
                usable.push(MailboxAddress {
                    relay,
                    name: MailboxName(*name),
                });
            }
        }
        usable
    }

    /// The relays at which its maker listens.
    #[must_use]
    pub fn named_relays(&self) -> Vec<RelayUrl> {
        self.named_mailboxes()
            .into_iter()
            .map(|address| address.relay)
            .collect()
    }

    /// All the relays that accepting it may contact, then and later.
    #[must_use]
    pub fn relays_for(&self, platform: Platform) -> Vec<RelayUrl> {
        self.mailboxes_for(platform)
            .into_iter()
            .map(|address| address.relay)
            .collect()
    }

    /// Its text, without whatever stood around it.
    #[must_use]
    pub fn to_text(&self) -> String {
        match self {
            Self::Invitation(invitation) => invitation.to_text().to_string(),
            Self::Code(code) => code.to_text(),
        }
    }
}

/// Finds an invitation in a text, or else a counter code.
///
/// # Errors
/// A refusal that says whether the text is not an invitation, truncated, damaged, or from a newer
/// version.
pub fn parse_scanned(text: &str) -> Result<Scanned, Refusal> {
    let error = match Invitation::find(text) {
        Ok(invitation) => return Ok(Scanned::Invitation(invitation)),
        Err(error) => error,
    };
    let error = match CounterCode::find(text) {
        Ok(code) => return Ok(Scanned::Code(code)),
        // A truncated code looks like a damaged invitation.
        Err(InvitationError::Truncated) if error == InvitationError::Damaged => {
            InvitationError::Truncated
        }
        // Its checksum holds and its version is a code's, so it has the layout from before cards.
        Err(InvitationError::Truncated | InvitationError::Damaged)
            if error == (InvitationError::Newer { version: 3 }) =>
        {
            return Err(Refusal::CodeOlder {});
        }
        Err(_) => error,
    };

    Err(match error {
        InvitationError::NotAnInvitation { begins } => Refusal::NotAnInvitation { begins },
        InvitationError::Truncated => Refusal::InvitationCut {},
        InvitationError::Damaged => Refusal::InvitationDamaged {},
        InvitationError::Newer { version } => Refusal::InvitationNewer {
            version: u64::from(version),
        },
        InvitationError::TooLong => Refusal::NotAnInvitation {
            begins: text.trim().chars().take(12).collect(),
        },
    })
}

/// Picks the addresses that an invitation or a code lists: for each transport, the first host
/// name, every IPv4 address, and the first address in each IPv6 network. The scanner may be able to
/// use only one of them. If that gives only one, the next address is added.
pub(super) fn pick_addresses(addresses: &[String]) -> Vec<DialAddress> {
    let class = |address: &DialAddress| match &address.host {
        Host::Dns(_) => (None, address.transport),
        ip => (Some(network_of(ip)), address.transport),
    };
    let mut chosen = Vec::new();
    let mut others = Vec::new();
    for address in addresses.iter().filter_map(|text| parse_multiaddr(text)) {
        if chosen
            .iter()
            .any(|earlier| class(earlier) == class(&address))
        {
            others.push(address);
        } else {
            chosen.push(address);
        }
    }

    if chosen.len() == 1 {
        chosen.extend(others.into_iter().next());
    }
    // QUIC comes first, because its handshake is hybrid.
    chosen.compact_sort_by_key(|address| address.transport != Transport::Quic);
    chosen
}
