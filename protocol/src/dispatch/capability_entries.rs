//! Handlers for notices, and for the list of kinds that a node reads, which let different versions
//! work together.

use crate::{
    dispatch::kinds::Body,
    exchanges::{breach, threads},
    model::id::GrantId,
    peer::{
        arrival::Arrival,
        capabilities,
        capabilities::Capabilities,
        card_key, company_key, domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::clauses::sets,
    step::{
        command::EventKind,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{
        body::Paired,
        extras::{Extras, Speaks},
        kind::{Draft, EntryKind},
        notice::Notice,
    },
};

/// Appends the first entry of our log to a newly paired peer. It carries the proofs of our domain
/// and our keys, the sets of terms that we accept, and the number of a customer who came by an
/// opening, as far as we have these.
pub(crate) fn begin_log(tx: &mut Tx<'_>, peer: &Relationship, first: &Paired) -> StepResult<()> {
    let extras = Extras::from_option(domain::announce(tx, peer)?.as_ref())
        .with_optional(company_key::announce(tx, peer)?)
        .with_optional(card_key::announce(tx, peer)?)
        .with_optional(Arrival::admission(tx, peer)?)
        .with_optional(sets::mark_announced(tx, peer.id)?);
    begin_log_with(tx, peer, first, extras)
}

/// Appends the first entry of a log of ours, after a pairing or a restore. Besides `extras`, the
/// entry carries the list of entry kinds that we read, our live key (a signing key that is in no
/// backup) and our mailboxes at relays. The list is recorded as sent to this peer.
pub fn begin_log_with(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    first: impl Into<Draft>,
    extras: Extras,
) -> StepResult<()> {
    let speaks = Body::supported_kinds();
    let extras = peer.add_home_extras(tx, extras.with(&speaks))?;
    log::append_with_extras(tx, peer, first, &extras, None)?;
    Capabilities {
        announced: speaks,
        ..Capabilities::load_or_default(tx, peer.id)?
    }
    .save(tx, peer.id);
    Ok(())
}

/// Appends the list of entry kinds that this program reads to our log, if it differs from the list
/// last sent to the peer, as after an update. A pending or frozen relationship gets nothing.
pub(crate) fn announce_if_changed(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    let row = Capabilities::load_or_default(tx, peer.id)?;
    let speaks = Body::supported_kinds();
    if row.announced != speaks && peer.may_notify() {
        log::append(tx, peer, &speaks, None)?;
        Capabilities {
            announced: speaks,
            ..row
        }
        .save(tx, peer.id);
    }
    Ok(())
}

impl EntryHandler for Speaks {
    type Row = ();
    const LINES: LogMessages = &[("log-speaks", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Always allows the entry, since any peer may announce which kinds it reads.
    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Stores the list of entry kinds that the peer reads.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        Ok(capabilities::set_peer_capabilities(
            tx,
            peer.id,
            entry.body().clone(),
        )?)
    }
}

impl EntryHandler for Notice {
    type Row = ();
    const LINES: LogMessages = &[
        ("log-too-old", &["seq"]),
        ("log-dropped", &["seq"]),
        ("log-message-dropped", &[]),
        ("log-breach", &["selectors", "text"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Always allows the entry, since a notice changes no grant.
    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Notifies watchers of a peer's notice, and stores what it reports: that the peer's program is
    /// too old, that the peer dropped a message of ours, or a data breach.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        if matches!(entry.body(), Self::TooOld { .. }) {
            Capabilities {
                reported_too_old_at: Some(tx.wall()),
                ..Capabilities::load_or_default(tx, peer.id)?
            }
            .save(tx, peer.id);
        }
        watch_event::emit_for_peer(tx, peer, EventKind::Notice);
        threads::handle_notice(tx, peer.id, entry.body())?;
        Ok(breach::store_notice(tx, peer, entry.body())?)
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(match self {
            Self::TooOld { sequence, .. } => LogLine::new("log-too-old").fact("seq", sequence),
            Self::Dropped {
                kind: threads::MessageEntry::KIND,
                ..
            } => LogLine::new("log-message-dropped"),
            Self::Dropped { sequence, .. } => LogLine::new("log-dropped").fact("seq", sequence),
            Self::Breach { touched, text, .. } => names
                .multi_grant_line("log-breach", touched)?
                .fact("text", text),
        })
    }

    /// Whether this is the notice of a data breach that affects `grant`.
    fn concerns_grant(&self, grant: GrantId) -> bool {
        let Self::Breach { touched, .. } = self else {
            return false;
        };
        touched.iter().any(|(named, _)| *named == grant)
    }
}
