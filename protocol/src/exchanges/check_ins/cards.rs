//! Issues a company's cards (`docs/protocol/counter-codes.md` §6.4).
//!
//! No card is stored. Each is made from the present state, for a relay or for a scanner who has
//! dialled us.

use allod_crypto::{Role, SigningIdentity};

use super::order_ask::{contact_details_for, is_contact_detail};
use crate::{
    model::{
        codec::Coded,
        id::{AskId, RelationshipId},
        limits::{CARD_MAX_BYTES, CARD_TERMS_MAX, RECIPIENTS_MAX},
        path::Selector,
    },
    peer::{
        arrival::PlannedAsk,
        card_key, company_key, domain,
        pairing::{
            card_source::CardSource, checkout_settings, invitation_mailboxes, prekeys::Prekeys,
        },
    },
    sharing::{ask::Ask, clauses::sets, recipients, terms},
    step::{command::Recipient, shard, store::StoreResult, tx::Tx},
    wire::{
        card::{Card, CardAddress, CardBody, CardContent, CardTerms, Entrance, FiledCard, Filing},
        extras::Speaks,
        preview::{PreviewBody, ShownAsk},
    },
};

/// What a card says of the running node.
pub(crate) struct Issuer {
    pub(crate) name: String,
    pub(crate) addresses: Vec<String>,
    pub(crate) speaks: Speaks,
    /// Whether its disk is too full for new customers.
    pub(crate) is_full: bool,
}

impl Issuer {
    /// Issues the card of a code or an invitation, under each key that it is filed by.
    pub(crate) fn issue(
        &self,
        tx: &mut Tx<'_>,
        source: &CardSource,
    ) -> StoreResult<Vec<FiledCard>> {
        let content = if source.is_withdrawn {
            CardContent::Withdrawn
        } else if source.invitation.is_none() && (self.is_full || shard::is_later(tx)?) {
            CardContent::Full
        } else {
            CardContent::Sealed(self.make_card(tx, source)?.seal(&source.secret, tx.rng))
        };

        let shard = shard::load_number(tx)?.unwrap_or_default();
        let file = |key: &SigningIdentity| {
            let filing = Filing {
                address: CardAddress {
                    key: key.public().to_bytes(),
                    name: source.name,
                },
                shard,
                issued: tx.wall(),
                until: source.until,
                content: content.clone(),
            };
            FiledCard::sign(filing, key)
        };
        Ok(source.filing_keys.iter().map(file).collect())
    }

    /// Makes and signs a card. An ask that does not fit follows the check-in instead.
    fn make_card(&self, tx: &mut Tx<'_>, source: &CardSource) -> StoreResult<Card> {
        let ask = match &source.ask {
            Some(planned) if planned.until.is_none_or(|until| until > tx.wall()) => {
                show_ask(tx, planned.clone(), source)?
            }
            _ => ShownAsk::Nothing,
        };

        let card = self.sign_card(tx, source, ask)?;
        if card.encoded_len() <= CARD_MAX_BYTES {
            return Ok(card);
        }
        self.sign_card(tx, source, ShownAsk::Follows)
    }

    fn sign_card(&self, tx: &mut Tx<'_>, source: &CardSource, ask: ShownAsk) -> StoreResult<Card> {
        let terms = accept_terms(tx, &ask)?;
        let preview = PreviewBody {
            scanned: source.name,
            at: tx.wall(),
            name: self.name.clone(),
            invitation: source.invitation,
            account: source.account.clone(),
            accepted_terms: sets::announced(tx)?.unwrap_or_default(),
            ask,
            checkout: source.is_checkout,
        };
        let entrance = match source.invitation {
            None => Some(self.make_entrance(tx)?),
            Some(_) => None,
        };
        let body = CardBody {
            proof: card_key::prove(tx, &preview.tag(), Role::Inviter)?,
            preview,
            entrance,
        };

        let tag = body.tag();
        Ok(Card {
            keys: company_key::prove_card(tx, &tag)?,
            domain: domain::sign_proof(tx, &tag, Role::Inviter)?,
            terms,
            body,
        })
    }

    fn make_entrance(&self, tx: &mut Tx<'_>) -> StoreResult<Entrance> {
        let mailboxes = invitation_mailboxes::ensure_opening_mailboxes(tx)?;
        Ok(Entrance {
            prekey: Prekeys::ensure_current(tx)?.to_bytes(),
            addresses: self.addresses.clone(),
            mailboxes: mailboxes.iter().map(|own| own.address()).collect(),
            counter: invitation_mailboxes::counter_mailboxes(tx)?,
            speaks: self.speaks.clone(),
        })
    }
}

/// A planned ask as a card shows it. Its duration counts from each customer's tap.
fn show_ask(
    tx: &mut Tx<'_>,
    mut planned: PlannedAsk,
    source: &CardSource,
) -> StoreResult<ShownAsk> {
    let lasts = planned.duration.take();
    if source.is_checkout {
        let carriers = recipients::load_for_purpose(tx, planned.purpose.as_str())?;
        planned.required.extend(contact_details_for(&carriers));
    }

    // Who scans is not known, and the ask is not stored.
    let mut ask = Ask::from_planned(tx, RelationshipId::from_bytes([0; 16]), planned)?;
    ask.id = AskId::from_bytes([0; 16]);
    if source.is_checkout {
        name_invoices(tx, &mut ask)?;
    }

    Ok(ShownAsk::Here {
        asked: Box::new(ask.to_body()),
        lasts_ms: lasts.map(|lasts| u64::try_from(lasts.as_millis()).unwrap_or(u64::MAX)),
        recipients: recipients::to_extra(&ask.recipients, ask.selectors()),
        terms: ask.terms,
    })
}

/// Adds the company's own invoices to the recipients of its checkout's ask, if it has chosen that.
fn name_invoices(tx: &Tx<'_>, ask: &mut Ask) -> StoreResult<()> {
    let has_invoices = checkout_settings::load(tx)?.is_some_and(|settings| settings.has_invoices);
    let place = ask
        .recipients
        .binary_search_by_key(&Recipient::INVOICE, |recipient| recipient.name.as_str());

    if has_invoices
        && ask.recipients.len() < RECIPIENTS_MAX
        && let Err(place) = place
        && let Some(site) = domain::own_name(tx)?
    {
        let is_on_invoice = |selector: &&Selector| !is_contact_detail(selector);
        let selectors = ask.selectors().filter(is_on_invoice).cloned().collect();
        let invoices = Recipient::new(Recipient::INVOICE.to_owned(), site, selectors);
        ask.recipients.insert(place, invoices);
    }
    Ok(())
}

/// Signs our acceptance of the ask's own terms, and of the sets that we sign automatically.
fn accept_terms(tx: &mut Tx<'_>, ask: &ShownAsk) -> StoreResult<Vec<CardTerms>> {
    let mut texts = Vec::new();
    if let ShownAsk::Here {
        terms: Some(terms), ..
    } = ask
    {
        texts.push(terms.clauses.clone());
    }
    texts.extend(sets::load_accepted(tx)?.into_iter().map(|set| set.clauses));

    texts
        .iter()
        .take(CARD_TERMS_MAX)
        .map(|clauses| terms::by_card::accept_in_advance(tx, clauses))
        .collect()
}
