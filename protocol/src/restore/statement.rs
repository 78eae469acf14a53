//! What goes on: each side states it once, and what only one of them knows ends, or is said again by entries like any other.
//!
//! A statement can only end things, or ask for what is lent anyway: nobody has to be believed.

use crate::{
    case::Case,
    cases,
    command::{Direction, PeerState},
    grant::Grant,
    grant_case::lend_on,
    happening,
    id::GrantId,
    log,
    relationship::Relationship,
    said::{AfterEnd, Authorized, Lines, LogLine, Names, Said},
    speaks,
    store::StoreFault,
    tx::{Stop, Tx},
    vocabulary,
    wire::{
        body::{Closed, Resumed},
        statement::GRANT,
    },
};

/// Whether both new logs have their first entries, and the other side's is a statement: nothing else ends the waiting.
pub(crate) fn has_begun(tx: &Tx<'_>, relationship: &Relationship) -> Result<bool, StoreFault> {
    Ok(stated(tx, relationship)?.is_some() && log::own(tx, relationship)?.next > 1)
}

/// The statement that the other side's log begins with.
pub(super) fn stated(tx: &Tx<'_>, relationship: &Relationship) -> Result<Option<Resumed>, StoreFault> {
    log::kept_as(tx, relationship, log::theirs(tx, relationship)?.log, 1)
}

/// The other side says what it knows to go on. What it does not know any more ends here; what it never heard of, and we lend, it is told
/// again. Where we are the ones who were put back, nothing is lent until our person says so.
pub(crate) fn resumed(tx: &mut Tx<'_>, relationship: &mut Relationship, said: &Resumed) -> Result<(), Stop> {
    let put_back = relationship.state == PeerState::Restored;
    let begins = log::own(tx, relationship)?.next == 1;

    // Ours stands first in our new log, and says what we knew before anything of this ended.
    if begins {
        let statement = cases::statement(tx, relationship.id)?;
        speaks::begin_log(tx, relationship, &statement)?;
    }
    cases::resume(tx, relationship, said)?;
    if begins && relationship.state == PeerState::Closed {
        log::append(tx, relationship, &Closed {}, None)?;
    }
    if begins {
        happening::of_peer(tx, relationship, "peer_restored");
    }
    if put_back && !lends(tx, relationship)? {
        relationship.state = PeerState::Paired;
        relationship.save(tx);
    }
    Ok(())
}

/// Whether anything is lent to a peer.
fn lends(tx: &Tx<'_>, relationship: &Relationship) -> Result<bool, StoreFault> {
    let grants = Grant::open_with(tx, relationship.id)?;
    Ok(grants.iter().any(|grant| grant.direction == Direction::Given && grant.is_active(tx.wall())))
}

/// Our person says that what is lent to a peer goes on: with fresh keys, and all of it is due.
pub(crate) fn go_on(tx: &mut Tx<'_>, relationship: &mut Relationship) -> Result<Vec<Grant>, Stop> {
    relationship.state = PeerState::Paired;
    relationship.save(tx);
    crate::rights::parcel::release(tx, relationship)?;
    let mut going = Vec::new();
    for mut grant in Grant::open_with(tx, relationship.id)? {
        if grant.direction == Direction::Given && grant.is_active(tx.wall()) {
            lend_on(tx, relationship, &mut grant)?;
            going.push(grant);
        }
    }
    happening::of_peer(tx, relationship, "resumed");
    Ok(going)
}

impl Said for Resumed {
    type Row = ();
    const LINES: Lines = &[("log-resumed", &[])];
    const AFTER_END: AfterEnd = AfterEnd::UnlessFrozen;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> Result<Option<()>, StoreFault> {
        Ok(Some(()))
    }

    fn apply(said: &Authorized<Self>, (): (), peer: &mut Relationship, tx: &mut Tx<'_>) -> Result<(), Stop> {
        vocabulary::heard(tx, peer.id, said.extras().get().unwrap_or_default())?;
        resumed(tx, peer, said.body())
    }

    fn line(&self, _: &Names<'_, '_>) -> Result<LogLine, StoreFault> {
        Ok(LogLine::new("log-resumed"))
    }

    fn concerns(&self, grant: GrantId) -> bool {
        self.open.iter().any(|open| open.case == GRANT && open.id == *grant.as_bytes())
    }
}
