//! Decides whether a card is that of what a person has scanned (`docs/protocol/counter-codes.md`
//! §6.4).
//!
//! Nothing here touches the store, so a phone can show a request before its engine has loaded. The
//! caller fetches the card and the domain's file, and the engine checks both again.

use allod_crypto::pairing::{CounterCode, fingerprint};
use serde::{Deserialize, Serialize};

use super::invitation::Scanned;
use crate::{
    model::refusal::Refusal,
    wire::card::{Card, CardAddress, CardContent, CardSecret, FiledCard, filing_key},
};

/// What a company's domain has said of its card key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SiteKey {
    /// There is no domain, or it did not answer.
    Unknown,
    /// It has no file, or the file names no card key.
    Missing,
    /// Its file names this card key.
    Named([u8; 32]),
}

impl Scanned {
    /// The domain that is printed in a code. Its file can be fetched together with the card.
    #[must_use]
    pub fn domain(&self) -> Option<&str> {
        match self {
            Self::Code(code) => code.identity().domain.as_deref(),
            Self::Invitation(_) => None,
        }
    }

    /// Where its card is filed. A code's domain may name a newer key than the printed one.
    ///
    /// # Errors
    /// [`Refusal::NoPreview`] for a person's invitation, and [`Refusal::CodeNotOfSite`] if the
    /// code's domain names no card key.
    pub fn card_address(&self, site: SiteKey) -> Result<CardAddress, Refusal> {
        match self {
            Self::Invitation(invitation) if invitation.has_card() => Ok(CardAddress {
                key: filing_key(invitation).public().to_bytes(),
                name: invitation.name(),
            }),
            Self::Invitation(_) => Err(Refusal::NoPreview {}),
            Self::Code(code) => {
                let key = match (self.domain(), site) {
                    (Some(domain), SiteKey::Missing) => return Err(not_of_site(domain)),
                    (Some(_), SiteKey::Named(key)) => key,
                    _ => code.identity().card_key.to_bytes(),
                };
                let name = code.name();
                Ok(CardAddress { key, name })
            }
        }
    }

    /// Verifies and opens the filed card that was fetched for it. `site` is the answer of
    /// [`Self::domain`] or, if there is none, of the domain that the card names.
    ///
    /// # Errors
    /// Why the code can't be used. An invitation without a valid card is [`Refusal::NoPreview`],
    /// and its handshake then tells more.
    pub fn open_card(&self, filed: &[u8], site: SiteKey) -> Result<Card, Refusal> {
        let address = self.card_address(site)?;
        match self {
            Self::Code(code) => open_card_of_code(code, address, filed, site),
            Self::Invitation(invitation) => {
                let card = open_filed(filed, address, &CardSecret::of_invitation(invitation)).ok();
                card.filter(|card| {
                    card.body.preview.invitation.is_some() && card.body.entrance.is_none()
                })
                .ok_or(Refusal::NoPreview {})
            }
        }
    }
}

fn open_card_of_code(
    code: &CounterCode,
    address: CardAddress,
    filed: &[u8],
    site: SiteKey,
) -> Result<Card, Refusal> {
    let identity = code.identity();
    let card = open_filed(filed, address, &CardSecret::of_code(&identity.id))?;

    // Whoever has only the company's website can name his own card key, but lacks this one.
    let mut company_keys = card.keys.iter().map(|proof| fingerprint(&proof.key));
    let is_of_company = company_keys.any(|key| key == identity.company);
    let is_of_code = card.body.preview.invitation.is_none() && card.body.entrance.is_some();
    if !is_of_company || !is_of_code || card.card_key() != address.key {
        return Err(Refusal::CodeNotProved {});
    }

    // Only a domain that was asked can be shown as verified, so the card may claim no other.
    let claimed = card.domain.as_ref().map(|proof| proof.domain.as_str());
    match (identity.domain.as_deref(), claimed) {
        (Some(printed), Some(claimed)) if printed != claimed => Err(not_of_site(printed)),
        (None, Some(claimed))
            if ![SiteKey::Unknown, SiteKey::Named(address.key)].contains(&site) =>
        {
            Err(not_of_site(claimed))
        }
        _ => Ok(card),
    }
}

/// Opens the card that was filed at this address, and that was made for its name.
fn open_filed(filed: &[u8], address: CardAddress, secret: &CardSecret) -> Result<Card, Refusal> {
    let filed = FiledCard::verify(filed)
        .filter(|filed| filed.filing.address == address)
        .ok_or(Refusal::CodeNotProved {})?;

    match filed.filing.content {
        CardContent::Withdrawn => Err(Refusal::CodeWithdrawn {}),
        CardContent::Full => Err(Refusal::CounterBusy {}),
        CardContent::Sealed(sealed) => Card::open(&sealed, secret)
            .filter(|card| card.body.preview.scanned == address.name)
            .ok_or(Refusal::CodeNotProved {}),
    }
}

fn not_of_site(domain: &str) -> Refusal {
    Refusal::CodeNotOfSite {
        site: domain.to_owned(),
    }
}
