//! The one door: a verified entry becomes something to act on here, or nowhere.
//!
//! Whether the other side *signed* an entry was settled by [`crate::log::receive`]; whether it *may* say that is settled here, from the
//! relationship's state and from whom the grant or ask belongs to. What is signed and not allowed stays in the log, and is not acted upon.

use allod_crypto::Zeroizing;

use crate::{
    ask::Ask,
    command::{AskState, Direction, PeerState},
    grant::Grant,
    incarnation,
    log::Verified,
    relationship::Relationship,
    store::StoreFault,
    time::Timestamp,
    tx::Tx,
    wire::{
        body::{
            Answered, AskEnd, Asked, Body, Cells, Granted, KeysChanged, Profile, Purged, Read, Rekey, RekeyStep,
            Resumed, Revoked, Served, Used,
        },
        extras::{Extras, Speaks},
        notice::Notice,
    },
};

/// Something that the other side said and may say: made by [`authorize`] alone.
#[derive(Debug)]
pub struct Authorized<T> {
    body: T,
    extras: Extras,
    at: Timestamp,
    sequence: u64,
    payload: Option<Zeroizing<Vec<u8>>>,
}

impl<T> Authorized<T> {
    /// What it says.
    #[must_use]
    pub fn body(&self) -> &T {
        &self.body
    }

    /// The extras at the end of its body.
    #[must_use]
    pub fn extras(&self) -> &Extras {
        &self.extras
    }

    /// When its writer says that it was written.
    #[must_use]
    pub fn at(&self) -> Timestamp {
        self.at
    }

    /// Its place in the log.
    #[must_use]
    pub fn sequence(&self) -> u64 {
        self.sequence
    }

    /// Its delivery, if that came with it.
    #[must_use]
    pub fn payload(&self) -> Option<&[u8]> {
        self.payload.as_ref().map(|payload| payload.as_slice())
    }
}

/// What to act on, each with the row that allows it.
#[derive(Debug)]
pub enum Order {
    Paired(Authorized<Profile>),
    Profile(Authorized<Profile>),
    Asked(Authorized<Asked>),
    Answered(Authorized<Answered>, Box<Ask>),
    Granted(Authorized<Granted>),
    Keys(Authorized<KeysChanged>, Box<Grant>),
    Cells(Authorized<Cells>, Box<Grant>),
    Revoked(Authorized<Revoked>, Box<Grant>),
    /// Its `Granted` came after we closed, so nothing of it was ever held.
    RevokedUnheld(Authorized<Revoked>),
    Purged(Authorized<Purged>, Box<Grant>),
    GaveBack(Box<Grant>),
    Read(Authorized<Read>, Box<Grant>),
    Served(Authorized<Served>, Box<Grant>),
    Used(Authorized<Used>),
    Notice(Authorized<Notice>),
    Speaks(Authorized<Speaks>),
    #[cfg(test)]
    Greeted(crate::made_up::Greeted),
    Rekey(Authorized<Rekey>),
    Closed(Authorized<()>),
    Resumed(Authorized<Resumed>),
    Doubt(crate::wire::doubt::Doubt),
    /// A kind of a newer version: kept, shown, not acted upon.
    Unknown,
}

/// Lets an entry in, or keeps it out (`None`).
///
/// # Errors
/// [`StoreFault`].
pub fn authorize(tx: &Tx<'_>, relationship: &Relationship, verified: Verified) -> Result<Option<Order>, StoreFault> {
    let extras = verified.extras().clone();
    let (sequence, at, body, payload) = verified.into_parts();
    if !state_allows(tx, relationship, sequence, &body)? {
        return Ok(None);
    }
    let held = |grant| -> Result<Option<Box<Grant>>, StoreFault> {
        let row = Grant::find(tx, relationship.id, grant)?;
        Ok(row.filter(|row| row.direction == Direction::Held).map(Box::new))
    };
    let given = |grant| -> Result<Option<Box<Grant>>, StoreFault> {
        let row = Grant::find(tx, relationship.id, grant)?;
        Ok(row.filter(|row| row.direction == Direction::Given).map(Box::new))
    };
    let order = match body {
        Body::Paired(paired) => Some(Order::Paired(Authorized { body: paired.profile, extras, at, sequence, payload })),
        Body::Profile(profile) => Some(Order::Profile(Authorized { body: profile, extras, at, sequence, payload })),
        Body::Asked(asked) => {
            let known = Ask::find(tx, relationship.id, asked.ask)?.is_some();
            (!known).then_some(Order::Asked(Authorized { body: asked, extras, at, sequence, payload }))
        }
        Body::Answered(answered) => {
            let ask = Ask::find(tx, relationship.id, answered.ask)?.filter(|ask| {
                let ours = ask.direction == Direction::Held;
                ask.state == AskState::Open && ours == (answered.end == AskEnd::Declined)
            });
            ask.map(|ask| Order::Answered(Authorized { body: answered, extras, at, sequence, payload }, Box::new(ask)))
        }
        Body::Granted(granted) => {
            let known = Grant::find(tx, relationship.id, granted.grant)?.is_some();
            (!known).then_some(Order::Granted(Authorized { body: granted, extras, at, sequence, payload }))
        }
        Body::Keys(keys) => {
            held(keys.grant)?.map(|grant| Order::Keys(Authorized { body: keys, extras, at, sequence, payload }, grant))
        }
        Body::Cells(cells) => held(cells.grant)?
            .map(|grant| Order::Cells(Authorized { body: cells, extras, at, sequence, payload }, grant)),
        Body::Revoked(revoked)
            if relationship.state == PeerState::Closed
                && Grant::find(tx, relationship.id, revoked.grant)?.is_none() =>
        {
            Some(Order::RevokedUnheld(Authorized { body: revoked, extras, at, sequence, payload }))
        }
        Body::Revoked(revoked) => held(revoked.grant)?
            .map(|grant| Order::Revoked(Authorized { body: revoked, extras, at, sequence, payload }, grant)),
        Body::Purged(purged) => {
            let grant = match &purged {
                Purged::Selectors { grant, .. } | Purged::Cells { grant, .. } => *grant,
            };
            given(grant)?.map(|grant| Order::Purged(Authorized { body: purged, extras, at, sequence, payload }, grant))
        }
        Body::GaveBack(back) => given(back.grant)?.map(Order::GaveBack),
        Body::Read(read) => {
            given(read.grant)?.map(|grant| Order::Read(Authorized { body: read, extras, at, sequence, payload }, grant))
        }
        Body::Served(served) => held(served.grant)?
            .map(|grant| Order::Served(Authorized { body: served, extras, at, sequence, payload }, grant)),
        Body::Used(used) => Some(Order::Used(Authorized { body: used, extras, at, sequence, payload })),
        Body::Notice(body) => Some(Order::Notice(Authorized { body, extras, at, sequence, payload })),
        Body::Speaks(body) => Some(Order::Speaks(Authorized { body, extras, at, sequence, payload })),
        #[cfg(test)]
        Body::Greeted(body) => Some(Order::Greeted(body)),
        Body::Rekey(rekey) => Some(Order::Rekey(Authorized { body: rekey, extras, at, sequence, payload })),
        Body::Closed(_) => Some(Order::Closed(Authorized { body: (), extras, at, sequence, payload })),
        Body::Resumed(resumed) => Some(Order::Resumed(Authorized { body: resumed, extras, at, sequence, payload })),
        Body::Doubt(doubt) => Some(Order::Doubt(doubt)),
        Body::Unknown { .. } => Some(Order::Unknown),
    };
    Ok(order)
}

/// What each state lets in. Frozen and closed never keep out what takes something back.
pub(crate) fn state_allows(
    tx: &Tx<'_>,
    relationship: &Relationship,
    sequence: u64,
    body: &Body,
) -> Result<bool, StoreFault> {
    let first = matches!(body, Body::Paired(_) | Body::Resumed(_));
    if first != (sequence == 1) {
        return Ok(false);
    }
    if first && matches!(body, Body::Resumed(_)) != incarnation::is_resumed(tx, relationship)? {
        return Ok(false);
    }
    Ok(match relationship.state {
        PeerState::Pending => first || matches!(body, Body::Closed(_)),
        PeerState::Paired | PeerState::Restored => true,
        PeerState::Frozen | PeerState::Closed => match body {
            Body::GaveBack(_) | Body::Revoked(_) | Body::Purged(_) | Body::Closed(_) => true,
            Body::Resumed(_) => relationship.state == PeerState::Closed,
            // A change of keys that was begun goes on, or what is taken back later could not be opened. None begins.
            Body::Rekey(rekey) => !matches!(rekey.step, RekeyStep::Start { .. }),
            Body::Notice(_) | Body::Speaks(_) => true,
            _ => false,
        },
    })
}
