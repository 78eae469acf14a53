//! Storage and parsing of invitations (`docs/PROTOCOL.md` §5).

use std::mem::discriminant;

use allod_crypto::{
    limits::INVITATION_V1_ADDRESSES_MAX,
    pairing::{CounterCode, DialAddress, Invitation, InvitationError, MarketBox, Transport},
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        address::{any_is_open_to_all, dial_address, multiaddr},
        codec::Coded,
        id::RelationshipId,
        limits::MARKETS_MAX,
        market::{BoxAddress, BoxName, IntentId, MarketUrl},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{arrival::PlannedAsk, domain::Claim, platform::Platform},
    wire::extras::Account,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum InvitationState {
    Open,
    Used,
    Cancelled,
}

#[derive(Serialize, Deserialize)]
pub(super) struct InvitationRow {
    pub(super) state: InvitationState,
    pub(super) expires: Timestamp,
    #[serde(with = "serde_bytes")]
    pub(super) raw: Vec<u8>,
    /// Empty once the invitation is used or cancelled.
    #[serde(with = "serde_bytes")]
    pub(super) secrets: Vec<u8>,
    pub(super) account: Option<Account>,
    pub(super) customer: Option<String>,
    /// Gone once the invitation is used or cancelled.
    pub(super) ask: Option<Box<PlannedAsk>>,
    /// The relationship that it led to.
    pub(super) relationship: Option<RelationshipId>,
    /// Set if a choice of an offer made it.
    pub(super) awaited: Option<Awaited>,
}

impl Coded for InvitationRow {}

impl InvitationRow {
    /// The markets at which it names a box.
    pub(super) fn markets(&self) -> Vec<MarketUrl> {
        Invitation::from_bytes(&self.raw)
            .map(|ours| Scanned::Invitation(ours).named_markets())
            .unwrap_or_default()
    }
}

/// The only scanner that an invitation admits, and the wish that waits for it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Awaited {
    pub(crate) seller: Claim,
    pub(crate) wish: IntentId,
}

/// What an invitation says about whoever uses it.
#[derive(Debug, Default)]
pub struct Invitee {
    pub account: Option<String>,
    pub customer: Option<String>,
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
    Invitation(Invitation),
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
        addresses.iter().map(multiaddr).collect()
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

    /// The boxes at which this platform calls its maker. It needs none if it can dial an address
    /// that is open to all.
    #[must_use]
    pub fn boxes(&self, platform: Platform) -> Vec<BoxAddress> {
        if any_is_open_to_all(&self.addresses_for(platform)) {
            Vec::new()
        } else {
            self.named_boxes()
        }
    }

    /// The boxes at which its maker can be called: one a market, and at most [`MARKETS_MAX`].
    #[must_use]
    pub fn named_boxes(&self) -> Vec<BoxAddress> {
        let all = match self {
            Self::Invitation(invitation) => invitation.boxes(),
            Self::Code(code) => code.boxes(),
        };
        let mut usable: Vec<BoxAddress> = Vec::new();
        for MarketBox { market, name } in all {
            if let Ok(market) = MarketUrl::try_from(market.clone())
                && usable.len() < MARKETS_MAX
                && usable.iter().all(|known| known.market != market)
            {
                usable.push(BoxAddress {
                    market,
                    name: BoxName(*name),
                });
            }
        }
        usable
    }

    /// The markets at which its maker listens.
    pub(crate) fn named_markets(&self) -> Vec<MarketUrl> {
        self.named_boxes()
            .into_iter()
            .map(|one| one.market)
            .collect()
    }

    /// All the markets that accepting it may contact, then and later.
    #[must_use]
    pub fn markets(&self, platform: Platform) -> Vec<MarketUrl> {
        self.boxes(platform)
            .into_iter()
            .map(|one| one.market)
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
/// A refusal that says whether the text is no invitation, cut short, damaged, or from a newer
/// version.
pub fn read_invitation(text: &str) -> Result<Scanned, Refusal> {
    let found = Invitation::find(text)
        .map(Scanned::Invitation)
        .or_else(|error| match CounterCode::find(text) {
            Ok(code) => Ok(Scanned::Code(code)),
            Err(InvitationError::CutShort) if error == InvitationError::Damaged => {
                Err(InvitationError::CutShort)
            }
            Err(_) => Err(error),
        });
    found.map_err(|error| match error {
        InvitationError::NotAnInvitation { begins } => Refusal::NotAnInvitation { begins },
        InvitationError::CutShort => Refusal::InvitationCut {},
        InvitationError::Damaged => Refusal::InvitationDamaged {},
        InvitationError::Newer { version } => Refusal::InvitationNewer {
            version: u64::from(version),
        },
        InvitationError::TooLong => Refusal::NotAnInvitation {
            begins: text.trim().chars().take(12).collect(),
        },
    })
}

/// Picks the addresses to print: the first name, IPv4 and IPv6 address of each transport, since the
/// scanner may be able to use only one of them. If that gives only one, the next address is added.
pub(super) fn to_name(addresses: &[String]) -> Vec<DialAddress> {
    let sort = |address: &DialAddress| (discriminant(&address.host), address.transport);
    let mut chosen = Vec::new();
    let mut others = Vec::new();
    for address in addresses.iter().filter_map(|text| dial_address(text)) {
        let is_first = chosen.iter().all(|known| sort(known) != sort(&address));
        if is_first { &mut chosen } else { &mut others }.push(address);
    }

    others.truncate(INVITATION_V1_ADDRESSES_MAX.saturating_sub(chosen.len()));
    chosen.extend(others);
    // QUIC comes first, because its handshake is hybrid.
    chosen.sort_by_key(|address| address.transport != Transport::Quic);
    chosen
}
