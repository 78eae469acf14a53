//! Check-ins: a person's one tap on the preview of a company's code or invitation
//! (`docs/protocol/counter-codes.md` §6.7).
//!
//! Her entry returns the signed preview to the company, and both sides make the ask from it. So she
//! answers exactly what she saw, without waiting for the company.

pub(crate) mod cards;
mod order_ask;
pub(crate) mod orders;
mod previews;
pub(crate) mod receipt;
pub(crate) mod seen_card;
pub(crate) mod tap;

use std::time::Duration;

use allod_crypto::Role;
use serde::{Deserialize, Serialize};

use crate::{
    back_office::{feed::ActivityKind, queue},
    model::{
        codec::Coded,
        id::InvitationId,
        limits::{CARD_RETENTION, OPEN_ASKS_MAX, PENDING_LIFETIME},
        time::Timestamp,
    },
    peer::{
        arrival::Arrival,
        budget::{Budget, ROW_BYTES},
        card_key,
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogMessages},
        pairing::card_source::CardSource,
        relationship::Relationship,
        subject, watch_event,
    },
    sharing::{ask, ask::Ask, terms::by_card},
    step::{
        command::{AskDirection, EventKind, PeerState, WatchEvent},
        store::StoreResult,
        table::Key,
        tx::{Note, StepResult, Tx},
    },
    wire::{
        opening::commit_to,
        preview::{CheckedIn, ShownAsk},
    },
};

pub use self::{
    order_ask::contact_details_for,
    orders::TakeParcelCode,
    receipt::{ListOwnCheckIns, ShowOwnCheckIn},
    seen_card::{ReadCard, ReadPreview},
};

/// A check-in that is older than this on arrival has waited for us, even if we seem to have run.
/// The computer may have slept. It is longer than most clocks are wrong.
const LATE_AFTER: Duration = Duration::from_secs(300);
/// The counter shows at most one check-in of a customer in this time.
const SHOWN_EVERY: Duration = Duration::from_secs(60);

/// When a customer's last check-in was shown, or came with her pairing.
#[derive(Serialize, Deserialize)]
struct LastCheckIn(Timestamp);

impl Coded for LastCheckIn {}

impl EntryHandler for CheckedIn {
    type Row = ();
    const LINES: LogMessages = &[("log-checked-in", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    /// Allows the entry if our present card key signed its preview, and not long ago. A former key
    /// does not count, since a thief could write asks in our name with it.
    fn authorize(&self, tx: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        let is_allowed = subject::is_company(tx)?
            && card_key::own_key(tx)? == Some(self.proof.key)
            && tx.wall().since(self.preview.at) <= CARD_RETENTION
            && self.proof.is_signed_for(&self.preview.tag(), Role::Inviter);
        Ok(is_allowed.then_some(()))
    }

    /// Opens the preview's ask, shows the visit at the counter, and uses up an invitation.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let body = entry.body();
        let preview = &body.preview;
        if Budget::Asks.charge(tx, peer, ROW_BYTES)?.is_none() {
            return Ok(());
        }
        if entry.at() < tx.started_at || tx.wall().since(entry.at()) > LATE_AFTER {
            tx.late_check_ins.push((peer.id, entry.at()));
        }

        // Another shard may have issued the card.
        if let ShownAsk::Here {
            terms: Some(terms), ..
        } = &preview.ask
        {
            by_card::note_offered(tx, &terms.clauses)?;
        }

        let mut arrival = Arrival::load_or_default(tx, peer.id)?;
        let mut came_by_it = false;
        if let Some(by_code) = &mut arrival.by_code {
            came_by_it = by_code.name == preview.scanned;
            if body
                .nonce
                .is_some_and(|nonce| commit_to(&nonce) == by_code.commitment)
            {
                by_code.nonce = body.nonce;
            }
        }
        arrival.ask = match preview.ask {
            ShownAsk::Follows => {
                CardSource::find(tx, &preview.scanned)?.and_then(|found| found.ask)
            }
            ShownAsk::Nothing | ShownAsk::Here { .. } => None,
        };
        arrival.save(tx, peer.id);
        ask::send_invitation_ask(tx, peer)?;
        open_ask(tx, peer, body, entry.at())?;

        // Without her part of the six words, there is nothing to compare.
        let invitation = preview
            .invitation
            .filter(|_| !arrival.words(peer).is_empty());
        if let Some(invitation) = invitation {
            tx.note(Note::InvitationClaimed(invitation, peer.id));
        }
        // Somebody who orders online does not wait at the counter.
        if preview.checkout {
            return Ok(());
        }
        let has_just_paired = came_by_it && tx.wall().since(peer.since) < PENDING_LIFETIME;
        Ok(show_visit(tx, peer, invitation, has_just_paired)?)
    }
}

/// Stores the ask of our preview, narrowed to what a check-in at the time `at` has opened. It does
/// nothing if she has used its id before, or is over a limit.
fn open_ask(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    body: &CheckedIn,
    at: Timestamp,
) -> StoreResult<()> {
    let whole = previews::shown_ask(&body.preview, (peer.id, body.ask), AskDirection::Out, at);
    let Some(mut ask) = whole.and_then(|ask| previews::narrow(ask, &body.open)) else {
        return Ok(());
    };
    // Her clock must not decide where it stands in our lists.
    ask.at = at.min(tx.wall());

    if Ask::find(tx, peer.id, ask.id)?.is_some()
        || peer.state != PeerState::Paired
        || ask::count_open(tx, peer.id, AskDirection::Out)? >= OPEN_ASKS_MAX
    {
        return Ok(());
    }
    if Budget::Asks
        .charge(tx, peer, ask::budget_weight(&ask))?
        .is_some()
    {
        ask.insert(tx)?;
    }
    Ok(())
}

/// Tells the counter and the watchers that a customer is here, unless they have just been told.
/// The check-in with which she paired is no return. Watchers hear of every invitation.
fn show_visit(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    invitation: Option<InvitationId>,
    has_just_paired: bool,
) -> StoreResult<()> {
    let key = Key::last_check_in(peer.id);
    let now = tx.wall();
    let last: Option<LastCheckIn> = tx.get(&key)?;
    let is_repeated = last
        .as_ref()
        .is_some_and(|LastCheckIn(at)| (*at..at.after(SHOWN_EVERY)).contains(&now));

    if !is_repeated {
        if last.is_some() || !has_just_paired {
            queue::record_visit(tx, peer.id, ActivityKind::Returned)?;
            tx.put(&key, &LastCheckIn(now));
        } else {
            // Her pairing is shown, and must not hide a return that follows at once.
            tx.put(&key, &LastCheckIn(Timestamp::from_millis(0)));
        }
    }
    if !is_repeated || invitation.is_some() {
        tx.notify_watchers(WatchEvent {
            id: invitation.map(|id| id.to_full_string()),
            ..watch_event::about_peer(peer, EventKind::CheckedIn, now)
        });
    }
    Ok(())
}
