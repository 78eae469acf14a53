//! The engine's part of Web Push (`docs/protocol/reach.md` §27.5): which of our posts are news, and
//! at which of our mailboxes a phone asks to be woken.

use std::{ops::RangeInclusive, time::Duration};

use crate::{
    dispatch::kinds::{self, Body},
    exchanges::threads,
    model::{
        relay::{MailboxSecret, RelayAccess},
        time::Timestamp,
    },
    peer::{case::Case, log, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::{EventKind, Mode, NodeKind, WatchEvent},
        effect::Urgency,
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{body::AskEnd, notice::Notice},
};

/// How long before a loan lapses its lender is reminded. The first that is still ahead counts.
const REMINDER_LEADS: [Duration; 2] =
    [Duration::from_secs(7 * 86_400), Duration::from_secs(86_400)];
/// A reminder is on the hour, so that it does not tell a relay the second of a contact.
const HOUR_MS: u64 = 3_600_000;

/// How urgent a post is that carries these entries of our log for the first time. No company is
/// woken, so a relay does not learn which posts to one are news.
pub(crate) fn urgency_of(
    tx: &Tx<'_>,
    peer: &Relationship,
    sequences: RangeInclusive<u64>,
) -> StoreResult<Urgency> {
    if peer.their_profile.kind == NodeKind::Company {
        return Ok(Urgency::Routine);
    }

    let own_log = log::load_own(tx, peer)?.log;
    for sequence in sequences {
        if let Some((_, body)) = kinds::load_body(tx, peer, own_log, sequence)?
            && is_news(&body)
        {
            return Ok(Urgency::News);
        }
    }
    Ok(Urgency::Routine)
}

/// Whether an entry is a message, a request, an answer, a gift, the report of a leak, or the
/// warning that somebody else uses the reader's name.
fn is_news(body: &Body) -> bool {
    match body {
        Body::Said(_) | Body::Asked(_) | Body::RightAnswered(_) | Body::Doubt(_) => true,
        Body::Notice(notice) => matches!(notice, Notice::Breach { .. }),
        Body::Answered(answered) => answered.end == AskEnd::Declined,
        Body::Granted(granted) => granted.mode == Mode::Give,
        _ => false,
    }
}

/// Returns whether an event is news from a peer that is not muted. An app that runs out of sight
/// collects its posts, so it has to show the notification itself.
#[derive(Debug)]
pub struct IsNews(pub WatchEvent);

impl IsNews {
    /// The events that can be news.
    pub const EVENTS: [EventKind; 6] = [
        EventKind::Message,
        EventKind::Asked,
        EventKind::RightAnswered,
        EventKind::Breach,
        EventKind::Granted,
        EventKind::Doubt,
    ];
}

impl Task for IsNews {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        let Self(event) = self;
        let Some(petname) = &event.peer else {
            return Ok(false);
        };
        let peer = Relationship::resolve(tx, petname)?;
        if !Self::EVENTS.contains(&event.event) || threads::is_muted(tx, peer.id)? {
            return Ok(false);
        }

        match &event.grant {
            Some(id) if event.event == EventKind::Granted => {
                Ok(Grant::find_by_prefix(tx, id)?.mode == Mode::Give)
            }
            _ => Ok(true),
        }
    }
}

/// One of our mailboxes for a peer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PushMailbox {
    /// The relay that has it.
    pub relay: RelayAccess,
    /// The secret that opens it.
    pub secret: MailboxSecret,
    /// Whether our person has muted the peer.
    pub is_muted: bool,
    /// When to remind our person that a loan to the peer lapses unless she opens the app. A loan
    /// that ends before its lease does needs no reminder.
    pub remind_at: Option<Timestamp>,
}

/// Lists the open mailboxes of all relationships. It reads every relationship, so it is for phones.
#[derive(Debug)]
pub struct ListPushMailboxes;

impl Task for ListPushMailboxes {
    type Output = Vec<PushMailbox>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<PushMailbox>> {
        let mut mailboxes = Vec::new();
        for peer in Relationship::load_all(tx)? {
            let is_muted = threads::is_muted(tx, peer.id)?;
            let remind_at = first_lapse(tx, &peer)?.and_then(|at| reminder_for(at, tx.wall()));
            mailboxes.extend(peer.mailboxes.own_relays.iter().map(|relay| PushMailbox {
                relay: relay.clone(),
                secret: MailboxSecret::derive(&peer.mailbox_seed(), &relay.url),
                is_muted,
                remind_at,
            }));
        }
        Ok(mailboxes)
    }
}

/// The first end of a lease that would cut one of our loans to this peer short.
fn first_lapse(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Timestamp>> {
    let last_contact = log::load_peer(tx, peer)?.last_contact();
    let mut loans = Grant::load_open_with(tx, peer.id)?;
    loans.retain(|loan| loan.is_lending(tx.wall()));

    let mut lapses = Vec::new();
    for loan in &loans {
        lapses.extend(loan.own_lapse(tx, last_contact)?);
    }
    Ok(lapses.into_iter().min())
}

fn reminder_for(lapse: Timestamp, now: Timestamp) -> Option<Timestamp> {
    REMINDER_LEADS
        .into_iter()
        .map(|lead| Timestamp::from_millis(lapse.before(lead).as_millis() / HOUR_MS * HOUR_MS))
        .find(|at| *at > now)
}
