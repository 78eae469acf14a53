//! Tells a peer what this program reads: with the first entry of a log, and again after an update.

use crate::{
    log,
    relationship::Relationship,
    tx::{Stop, Tx},
    vocabulary::Vocabulary,
    wire::{body::Body, extras::Extras},
};

/// Appends the first entry of a log, with our list.
pub fn begin_log(tx: &mut Tx<'_>, peer: &Relationship, first: &Body) -> Result<(), Stop> {
    let told = Body::spoken();
    log::append_with(tx, peer, first, &Extras::of(Some(&told)), None)?;
    Vocabulary { told, ..Vocabulary::of(tx, peer.id)? }.save(tx, peer.id);
    Ok(())
}

/// Appends our list if the peer was last told another one.
pub(crate) fn tell_if_changed(tx: &mut Tx<'_>, peer: &Relationship) -> Result<(), Stop> {
    let (row, told) = (Vocabulary::of(tx, peer.id)?, Body::spoken());
    if row.told != told && peer.may_be_told() {
        log::append(tx, peer, &Body::Speaks(told.clone()), None)?;
        Vocabulary { told, ..row }.save(tx, peer.id);
    }
    Ok(())
}
