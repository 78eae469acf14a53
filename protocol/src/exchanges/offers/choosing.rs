//! What a seller does when it is chosen: by a stranger's sealed choice, and then by their entry.

use std::time::Duration;

use allod_crypto::{XWingSecret, pairing::Invitation};

use super::{
    entries::Chosen,
    own::{Audience, OwnOffer, SellerRow},
};
use crate::{
    model::{path::Selector, relay::truncate_hash},
    peer::{
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        relationship::Relationship,
        watch_event,
    },
    sharing::{
        ask::{self, Ask},
        clauses::sets,
        recipients,
        terms::promised,
    },
    step::{
        command::{EventKind, Lending, Mode, PeerState},
        store::StoreResult,
        tx::{StepError, StepResult, Tx},
    },
    wire::{
        offer::Offer,
        post::{Choice, Post},
    },
};

/// Decrypts a post in which a stranger chooses one of our offers, and returns their invitation to
/// pair. Returns `None` if the post is invalid, the offer is unknown or has ended, or it is a quote
/// that was already chosen.
///
/// An invitation with an address is refused, since anybody could make us dial into our own network
/// with it.
pub(crate) fn open_choice(tx: &Tx<'_>, post: &[u8]) -> StoreResult<Option<Invitation>> {
    let Some((receiver, _)) = SellerRow::load_or_default(tx)?.secrets else {
        return Ok(None);
    };
    let Ok(Post::Choice(envelope)) = Post::decode(post) else {
        return Ok(None);
    };
    let Some(choice) = Choice::open(&envelope, XWingSecret::from_bytes(receiver.bytes())) else {
        return Ok(None);
    };
    let Some(own) = OwnOffer::find_by_post_id(tx, truncate_hash(choice.offer).into())? else {
        return Ok(None);
    };

    let is_taken =
        !matches!(own.audience, Audience::Everybody) && !own.chosen_by(tx, 1)?.is_empty();
    let is_available = own.ending(tx.wall()).is_none() && !is_taken;
    Ok(Invitation::from_bytes(&choice.invitation)
        .ok()
        .filter(|invitation| is_available && invitation.addresses().is_empty()))
}

/// Finds the offer that a choice names, by its own id or by that of its post.
fn find_chosen_offer(tx: &Tx<'_>, body: &Chosen) -> StoreResult<Option<OwnOffer>> {
    match OwnOffer::find(tx, body.offer)? {
        Some(own) => Ok(Some(own)),
        None => OwnOffer::find_by_post_id(tx, body.offer),
    }
}

/// Asks a customer who chose `offer` to let us pass some of its fields on to our recipients, the
/// third parties that we have declared for its purpose. An offer names no recipients, so the grant
/// that follows a choice allows none.
fn ask_for_recipients(tx: &mut Tx<'_>, peer: &Relationship, offer: &Offer) -> StepResult<()> {
    const ASK_INTERVAL: Duration = Duration::from_secs(86_400);

    let mut selectors: Vec<_> = offer.asks.iter().cloned().map(Selector::Field).collect();
    let named = recipients::narrow_to_selectors(
        &recipients::load_for_purpose(tx, offer.purpose.as_str())?,
        &selectors,
    );
    selectors.retain(|selector| {
        named
            .iter()
            .any(|recipient| recipient.selectors.contains(selector))
    });

    // A customer who chooses again and again must not fill our store with asks.
    let is_repeated = |ask: &Ask| {
        ask.is_ours() && ask.recipients == named && tx.wall().since(ask.at) < ASK_INTERVAL
    };
    if named.is_empty()
        || peer.state != PeerState::Paired
        || Ask::load_all_with(tx, peer.id)?.iter().any(is_repeated)
    {
        return Ok(());
    }

    let until = Some(tx.wall().after(Duration::from_secs(offer.keeps_s)));
    let mode = Mode::default_for(&selectors);
    let purpose = offer.purpose.clone();
    let lending = Lending {
        peer: peer.id.into(),
        selectors,
        purpose,
        until,
        mode,
        terms: None,
    };

    match tx.with_savepoint(|tx| {
        ask::create(
            tx,
            peer,
            &lending,
            &[],
            Some(offer.name.as_str()),
            None,
            None,
        )
    }) {
        // Failing here would block the peer's log.
        Ok(_) | Err(StepError::Refused(_)) => Ok(()),
        Err(error) => Err(error),
    }
}

impl EntryHandler for Chosen {
    type Row = ();
    const LINES: LogMessages = &[("log-chosen", &[]), ("log-choice-ended", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        let is_open_to_peer = |own: &OwnOffer| match own.audience {
            Audience::Peer { relationship, .. } => relationship == peer.id,
            Audience::Everybody | Audience::Stranger { .. } => true,
        };
        Ok(find_chosen_offer(tx, self)?
            .filter(is_open_to_peer)
            .map(drop))
    }

    /// Records that the customer chose the offer, and promises to sign its terms. If `stands` is
    /// false, the customer has cancelled, and the choice and the promise are deleted.
    ///
    /// A choice that arrives after the offer has ended is recorded too, since the customer's grant
    /// may follow. But no terms are signed for it.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let Some(own) = find_chosen_offer(tx, entry.body())? else {
            return Ok(());
        };

        let key = own.choosers_key().join(peer.id.as_bytes());
        if !entry.body().stands {
            if tx.has(&key)? {
                tx.delete(&key);
                watch_event::emit_for_case(tx, peer, EventKind::OfferUnchosen, own.id);
            }
            return Ok(promised::delete(tx, peer.id)?);
        }
        if !tx.has(&key)? {
            tx.put(&key, &tx.wall());
            watch_event::emit_for_case(tx, peer, EventKind::OfferChosen, own.id);
        }
        if own.ending(tx.wall()).is_some() {
            return Ok(());
        }

        ask_for_recipients(tx, peer, &own.offer)?;
        let mut texts: Vec<_> = own
            .offer
            .terms
            .iter()
            .filter_map(|code| sets::predefined(code))
            .map(|set| set.clauses)
            .collect();
        if let Audience::Peer { terms, .. } = own.audience {
            texts.extend(terms);
        }
        promised::promise(tx, peer, texts)
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new(if self.stands {
            "log-chosen"
        } else {
            "log-choice-ended"
        }))
    }
}
