//! Handlers for notices, and for the list of kinds that a node reads, which let different versions
//! work together.

use crate::{
    dispatch::kinds::Body,
    exchanges::{breach, threads},
    model::id::GrantId,
    peer::{
        capabilities::{self, Capabilities},
        domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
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
    let extras = Extras::of(domain::tell(tx, peer)?.as_ref()).with_some(sets::tell(tx, peer.id)?);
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
    let speaks = Body::spoken();
    let extras = peer.add_home(tx, extras.with(&speaks))?;
    log::append_with(tx, peer, first, &extras, None)?;
    Capabilities {
        told: speaks,
        ..Capabilities::of(tx, peer.id)?
    }
    .save(tx, peer.id);
    Ok(())
}

/// Appends our list if it differs from the one last sent to the peer.
pub(crate) fn tell_if_changed(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    let row = Capabilities::of(tx, peer.id)?;
    let speaks = Body::spoken();
    if row.told != speaks && peer.may_be_told() {
        log::append(tx, peer, &speaks, None)?;
        Capabilities {
            told: speaks,
            ..row
        }
        .save(tx, peer.id);
    }
    Ok(())
}

impl EntryHandler for Speaks {
    type Row = ();
    const LINES: Lines = &[("log-speaks", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        Ok(capabilities::heard(tx, peer.id, entry.body().clone())?)
    }
}

impl EntryHandler for Notice {
    type Row = ();
    const LINES: Lines = &[
        ("log-too-old", &["seq"]),
        ("log-dropped", &["seq"]),
        ("log-message-dropped", &[]),
        ("log-breach", &["selectors", "text"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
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
                too_old: Some(tx.wall()),
                ..Capabilities::of(tx, peer.id)?
            }
            .save(tx, peer.id);
        }
        watch_event::of_peer(tx, peer, "notice");
        threads::heard(tx, peer.id, entry.body())?;
        Ok(breach::heard(tx, peer, entry.body())?)
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        Ok(match self {
            Self::TooOld { sequence, .. } => LogLine::new("log-too-old").fact("seq", sequence),
            Self::Dropped {
                kind: threads::Said::KIND,
                ..
            } => LogLine::new("log-message-dropped"),
            Self::Dropped { sequence, .. } => LogLine::new("log-dropped").fact("seq", sequence),
            Self::Breach { touched, text, .. } => {
                names.of_grants("log-breach", touched)?.fact("text", text)
            }
        })
    }

    fn concerns(&self, grant: GrantId) -> bool {
        let Self::Breach { touched, .. } = self else {
            return false;
        };
        touched.iter().any(|(named, _)| *named == grant)
    }
}
