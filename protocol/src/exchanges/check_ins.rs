//! Check-ins: a person's one tap on the preview of a company's code or invitation
//! (`docs/protocol/counter-codes.md` §6.7).
//!
//! Her entry returns the signed preview to the company, and both sides make the ask from it. So she
//! answers exactly what she saw, without waiting for the company, and any shard can take it.

pub(crate) mod own;
pub mod preview_view;
pub(crate) mod previews;

use std::time::Duration;

use allod_crypto::Role;
use serde::{Deserialize, Serialize};

pub use self::{
    own::{ListOwnCheckIns, ShowOwnCheckIn},
    preview_view::ReadPreview,
    previews::make_preview,
};
use crate::{
    back_office::feed::{self, ActivityKind},
    model::{
        codec::Coded,
        limits::{OPEN_ASKS_MAX, PENDING_LIFETIME},
        time::Timestamp,
    },
    peer::{
        arrival::Arrival,
        budget::{Budget, ROW_BYTES},
        case::Case,
        company_key,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogMessages},
        pairing::looking,
        relationship::Relationship,
        subject,
    },
    sharing::ask,
    step::{
        command::{AskDirection, PeerState, WatchEvent},
        store::StoreResult,
        table::{Key, Table},
        tx::{Note, StepResult, Tx},
    },
    wire::preview::{CheckedIn, PreviewBody, ShownAsk},
};

/// How long a company stands by a preview. It is longer than a scanner keeps trying, and limits
/// for how long the terms in it are signed.
const PREVIEW_LIFETIME: Duration = Duration::from_secs(14 * 86_400);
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

    /// Allows the entry if our present key signed its preview, and not long ago. A former key does
    /// not count, since the thief of a backup could write asks in our name with it.
    fn authorize(&self, tx: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        let is_allowed = subject::is_company(tx)?
            && company_key::own_key(tx)? == Some(self.proof.key)
            && tx.wall().since(self.preview.at) <= PREVIEW_LIFETIME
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
        let CheckedIn { preview, open, .. } = entry.body();
        if Budget::Asks.charge(tx, peer, ROW_BYTES)?.is_none() {
            return Ok(());
        }

        // The preview stands for the ask that would otherwise follow a pairing by a code.
        let mut arrival = Arrival::load_or_default(tx, peer.id)?;
        let came_by_it = arrival
            .by_code
            .as_ref()
            .is_some_and(|code| code.name == preview.scanned);
        arrival.ask = match preview.ask {
            ShownAsk::Follows => looking::planned_ask(tx, &preview.scanned)?,
            ShownAsk::Nothing | ShownAsk::Here { .. } => None,
        };
        arrival.save(tx, peer.id);
        ask::send_invitation_ask(tx, peer)?;
        open_ask(tx, peer, preview, open)?;

        if let Some(invitation) = preview.invitation {
            tx.note(Note::InvitationClaimed(invitation, peer.id));
        }
        let has_just_paired = came_by_it && tx.wall().since(peer.since) < PENDING_LIFETIME;
        Ok(show_visit(tx, peer, preview, has_just_paired)?)
    }
}

/// Stores the ask of our preview, narrowed to the selectors at the indexes `open`. It does nothing
/// if that ask was used before, or if the customer is over a limit.
fn open_ask(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    preview: &PreviewBody,
    open: &[u16],
) -> StoreResult<()> {
    let whole = previews::shown_ask(preview, peer.id, AskDirection::Out);
    let Some(mut ask) = whole.and_then(|ask| previews::narrow(ask, open)) else {
        return Ok(());
    };

    let is_used = tx.has(&Key::table(Table::AskIds).join(ask.id.as_bytes()))?;
    if is_used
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
/// The check-in with which she paired is no return. Watchers hear of every invitation, since it may
/// belong to another shard.
fn show_visit(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    preview: &PreviewBody,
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
            feed::record_activity(tx, peer.id, ActivityKind::Returned, Vec::new())?;
            tx.put(&key, &LastCheckIn(now));
        } else {
            // Her pairing is shown, and must not hide a return that follows at once.
            tx.put(&key, &LastCheckIn(Timestamp::from_millis(0)));
        }
    }
    if !is_repeated || preview.invitation.is_some() {
        tx.notify_watchers(WatchEvent {
            peer: Some(peer.petname.clone()),
            id: preview.invitation.map(|id| id.to_full_string()),
            ..WatchEvent::new("checked_in", now)
        });
    }
    Ok(())
}
