//! Handlers for notices, and for the list of kinds that a node reads, which let different versions
//! work together.

use crate::{
    dispatch::kinds::Body,
    exchanges::{breach, threads},
    model::id::GrantId,
    peer::{
        capabilities::{self, Capabilities},
        domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::clauses::sets,
    step::{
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

/// Appends the first entry of a pairing, with the proof of our domain and the terms that we accept.
pub(crate) fn begin_log(tx: &mut Tx<'_>, peer: &Relationship, first: &Paired) -> StepResult<()> {
    let extras = Extras::from_option(domain::announce(tx, peer)?.as_ref())
        .with_optional(sets::mark_announced(tx, peer.id)?);
    begin_log_with(tx, peer, first, extras)
}

/// Appends the first entry of any log. Beside these extras it gets our list, our live key and our
/// boxes.
pub(crate) fn begin_log_with(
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

/// Appends our list if it differs from the one last sent to the peer.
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

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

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

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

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
        watch_event::emit_for_peer(tx, peer, "notice");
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

    fn concerns_grant(&self, grant: GrantId) -> bool {
        let Self::Breach { touched, .. } = self else {
            return false;
        };
        touched.iter().any(|(named, _)| *named == grant)
    }
}
