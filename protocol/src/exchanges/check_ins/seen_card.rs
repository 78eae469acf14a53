//! A card that a person has fetched, and what it means for her: which company it is, and what she
//! lends it already.
//!
//! The engine keeps nothing of it. Her interface holds a token, which is verified at each use.

use serde::{Deserialize, Serialize};

use super::previews::{lent_already, shown_ask};
use crate::{
    model::{
        checkout::{Checkout, CheckoutState},
        codec::Coded,
        id::{AskId, RelationshipId},
        limits::{CARD_LIFETIME, CARD_LIFETIME_FOR_REGULARS},
        refusal::Refusal,
        relay::RelayUrl,
    },
    peer::{
        card_key, company_key, domain,
        pairing::{
            self,
            card_check::SiteKey,
            checkout_link::ListedCheckout,
            invitation::{Scanned, parse_scanned},
        },
        petname,
        relationship::Relationship,
    },
    sharing::grant::hex,
    step::{
        command::{AskDirection, PeerState, PreviewView},
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{card::Card, extras::DomainProof},
};

/// What was fetched for one scan.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Fetched {
    text: String,
    #[serde(with = "serde_bytes")]
    filed: Vec<u8>,
    site: SiteKey,
    listed: Option<ListedCheckout>,
    state: Option<CheckoutState>,
    /// The relays of the code that she has accepted.
    pub(crate) relays: Vec<RelayUrl>,
    /// Tells this scan from every other.
    pub(super) nonce: [u8; 16],
}

impl Coded for Fetched {}

/// A verified card.
pub(crate) struct SeenCard {
    pub(crate) fetched: Fetched,
    pub(crate) scanned: Scanned,
    pub(crate) card: Card,
    /// Present exactly if the card is a checkout's.
    pub(crate) checkout: Option<Checkout>,
}

/// How a person stands with the company of a card.
pub(crate) enum Acquaintance {
    Stranger,
    /// Her relationship has proven the card's key.
    Regular(Relationship),
    /// Her relationship has proven only the company's lasting key, which the thief of a backup has
    /// too.
    Unproven(Relationship),
    /// The company has never answered the opening of this relationship, and can't be expected to.
    /// A tap ends it, and connects anew.
    Lost(Relationship),
}

impl SeenCard {
    /// Reads the `token` of a [`PreviewView`].
    pub(crate) fn from_token(token: &str) -> Result<Self, Refusal> {
        let parse_byte = |digits: &[u8]| u8::from_str_radix(str::from_utf8(digits).ok()?, 16).ok();
        let bytes: Option<Vec<u8>> = token.as_bytes().chunks(2).map(parse_byte).collect();
        let fetched = bytes.and_then(|bytes| Fetched::decode(&bytes).ok());
        let seen = fetched.and_then(|fetched| Self::verify(fetched).ok());
        seen.ok_or(Refusal::PreviewDamaged {})
    }

    fn verify(fetched: Fetched) -> Result<Self, Refusal> {
        let scanned = parse_scanned(&fetched.text)?;
        let card = scanned.open_card(&fetched.filed, fetched.site)?;

        let checkout = fetched.listed.as_ref().and_then(|listed| {
            Checkout::verify(&scanned, &card, fetched.site, listed, fetched.state.clone())
        });
        let claims_checkout = card.body.preview.checkout || fetched.state.is_some();
        if claims_checkout && checkout.is_none() {
            return Err(Refusal::CheckoutUnverified {});
        }

        Ok(Self {
            fetched,
            scanned,
            card,
            checkout,
        })
    }

    /// Finds out how she stands with its company, and keeps of the card what she can rely on.
    ///
    /// # Errors
    /// [`Refusal::CodeOutdated`] if the company has replaced the card's key, and
    /// [`Refusal::CardExpired`] if the company could no longer act on it.
    pub(crate) fn acquaintance(&mut self, tx: &Tx<'_>) -> StepResult<Acquaintance> {
        let key = self.card.card_key();
        if let Some(peer) = card_key::find_former_owner(tx, &key)? {
            return Err(Refusal::CodeOutdated { peer: peer.petname }.into());
        }

        let company_keys = Vec::from_iter(self.card.keys.iter().map(|proof| proof.key));
        let acquaintance = match card_key::find_company(tx, &key)? {
            Some(peer) if self.has_outlived_opening(&peer) => Acquaintance::Lost(peer),
            Some(peer) => Acquaintance::Regular(peer),
            None => match company_key::find_company(tx, &company_keys)? {
                Some(peer) if self.has_replaced_key_of_opening(tx, &peer) => {
                    Acquaintance::Lost(peer)
                }
                Some(peer) if self.is_site_against(tx, &peer)? => Acquaintance::Stranger,
                Some(peer) => return Ok(Acquaintance::Unproven(peer)),
                None => Acquaintance::Stranger,
            },
        };

        let lifetime = match &acquaintance {
            Acquaintance::Regular(peer) => {
                self.drop_unproven_parts(tx, peer)?;
                CARD_LIFETIME_FOR_REGULARS
            }
            _ => CARD_LIFETIME,
        };
        if tx.wall().since(self.card.body.preview.at) > lifetime {
            return Err(Refusal::CardExpired { peer: self.name() }.into());
        }
        Ok(acquaintance)
    }

    /// Drops the domain and the terms of an invitation's card, unless they are by keys that her
    /// relationship knows. Whoever has seen the invitation can file its card again with his own.
    fn drop_unproven_parts(&mut self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<()> {
        let identify = |proof: &DomainProof| (proof.domain.clone(), proof.key);
        let is_proven = company_key::has_key(tx, peer.id, &self.card.keys[0].key)?
            && self.card.domain.as_ref().map(identify) == peer.their_domain.as_ref().map(identify);
        if self.card.body.preview.invitation.is_some() && !is_proven {
            self.card.domain = None;
            self.card.terms.clear();
        }
        Ok(())
    }

    /// Whether the company has lost the key to which her unanswered opening went. Its website must
    /// name this card's key. If she knows of none, three days without an answer must do.
    fn has_replaced_key_of_opening(&self, tx: &Tx<'_>, peer: &Relationship) -> bool {
        let Some(known) = &peer.their_domain else {
            return peer.is_opening_overdue(tx.wall());
        };
        let claimed = self.card.domain.as_ref().map(|proof| &proof.domain);
        peer.opening.is_some() && claimed == Some(&known.domain) && self.is_key_named_by_site()
    }

    /// Whether the site that this peer claims has never vouched for it, and vouches for this card.
    /// The peer may then be the thief of a backup, who must not keep her from the company.
    fn is_site_against(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
        let (Some(standing), Some(claimed)) = (domain::status(tx, peer)?, &self.card.domain) else {
            return Ok(false);
        };
        Ok(standing.state == domain::State::Denied
            && standing.domain == claimed.domain
            && self.is_key_named_by_site())
    }

    fn is_key_named_by_site(&self) -> bool {
        self.fetched.site == SiteKey::Named(self.card.card_key())
    }

    /// Whether this card shows that the company has run for days without answering her opening, or
    /// she has restored a backup that can't repeat the opening.
    fn has_outlived_opening(&self, peer: &Relationship) -> bool {
        let is_restored = peer.opening.is_some() && peer.state == PeerState::Restored;
        is_restored || peer.is_opening_overdue(self.card.body.preview.at)
    }

    /// The id that a new relationship gets. It follows from this scan under a key of our own, so
    /// that values can be filled in for it beforehand.
    pub(crate) fn new_person(&self, tx: &Tx<'_>) -> RelationshipId {
        tx.invitation_tag(&self.fetched.nonce).into()
    }

    /// Refuses a check-in that would link her to an account other than the `agreed` one. Whoever
    /// asked the company for an invitation can pass it on, and confirms its words without her.
    pub(crate) fn check_account(
        &self,
        peer: &Relationship,
        agreed: Option<&str>,
    ) -> Result<(), Refusal> {
        match &self.card.body.preview.account {
            Some(account) if Some(account.0.as_str()) != agreed => Err(Refusal::AccountNotAgreed {
                peer: peer.petname.clone(),
                account: account.0.clone(),
            }),
            _ => Ok(()),
        }
    }

    /// What the company calls itself, without what could pass for our own judgement.
    pub(crate) fn name(&self) -> String {
        petname::clean_name(&self.card.body.preview.name)
    }

    /// The card as the person sees it.
    fn view(mut self, tx: &Tx<'_>) -> StepResult<PreviewView> {
        let (known, unproven) = match self.acquaintance(tx)? {
            Acquaintance::Regular(peer) => (Some(peer), None),
            Acquaintance::Unproven(peer) => (None, Some(peer.petname)),
            Acquaintance::Stranger | Acquaintance::Lost(_) => (None, None),
        };
        let person = match &known {
            Some(peer) => peer.id,
            None => self.new_person(tx),
        };
        let known = known.map(|peer| peer.petname);
        let name = self.name();

        let body = &self.card.body.preview;
        let id = AskId::from_bytes(self.fetched.nonce);
        let ask = shown_ask(body, (person, id), AskDirection::In, tx.wall());
        let lent = match &ask {
            Some(ask) if known.is_some() => lent_already(tx, ask, None)?,
            _ => Vec::new(),
        };
        let domain = match &self.card.domain {
            Some(proof) if domain::is_claim_valid(proof, tx.wall()) => {
                Some((proof.domain.clone(), proof.key))
            }
            _ => None,
        };
        if self.checkout.is_some() && (ask.is_none() || domain.is_none()) {
            return Err(Refusal::CheckoutUnverified {}.into());
        }

        Ok(PreviewView {
            checkout: self.checkout.clone(),
            token: hex(&self.fetched.encode()),
            person,
            ask: ask
                .as_ref()
                .map(|ask| ask.view(known.as_ref().unwrap_or(&name))),
            clauses: ask.and_then(|ask| ask.terms).map(|terms| terms.clauses),
            name,
            known,
            unproven,
            is_invitation: body.invitation.is_some(),
            account: body.account.clone().map(|account| account.0),
            domain,
            is_card_key_named: self.is_key_named_by_site(),
            accepted_terms: body.accepted_terms.0.clone(),
            lent,
        })
    }
}

/// Verifies the card of a company's code or invitation, and shows what it asks for. It contacts
/// nobody, and stores nothing.
///
/// # Errors
/// Those of [`Scanned::open_card`], and a refusal of a card that is our own or too old.
/// [`Refusal::CheckoutUnverified`] if card or link is a checkout's, and its site does not list it.
#[derive(Debug)]
pub struct ReadCard {
    /// A text that contains the code or invitation, and the state if it is a checkout's link.
    pub text: String,
    /// The filed card, from a relay or from [`crate::step::command::FetchCard`].
    pub filed: Vec<u8>,
    /// What its domain has said, as [`Scanned::open_card`] takes it.
    pub site: SiteKey,
    /// The checkout in that domain's file, if the file also names the domain's key of the card.
    pub checkout: Option<ListedCheckout>,
    /// The relays that our person has accepted. Those count that the code names.
    pub relays: Vec<RelayUrl>,
}

impl Task for ReadCard {
    type Output = PreviewView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PreviewView> {
        let scanned = parse_scanned(&self.text)?;
        pairing::check_scanned(tx, &scanned)?;

        let mut relays = scanned.named_relays();
        relays.retain(|relay| self.relays.contains(relay));
        let fetched = Fetched {
            text: scanned.to_text(),
            filed: self.filed,
            site: self.site,
            listed: self.checkout,
            state: CheckoutState::find(&self.text),
            relays,
            nonce: tx.random_bytes(),
        };
        SeenCard::verify(fetched)?.view(tx)
    }
}

/// Shows a preview again, as things stand now. It contacts nobody.
#[derive(Debug)]
pub struct ReadPreview {
    /// The `token` of its view.
    pub token: String,
}

impl Task for ReadPreview {
    type Output = PreviewView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<PreviewView> {
        SeenCard::from_token(&self.token)?.view(tx)
    }
}
