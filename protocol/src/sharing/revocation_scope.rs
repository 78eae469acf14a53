//! What a revocation covers if it names a peer and some selectors (`docs/protocol/lending.md`
//! §10.9).
//!
//! The command that revokes and its preview both use [`RevocationScope`], so that they agree.

use crate::{
    model::{path::Selector, postal},
    peer::{case::Case, relationship::Relationship},
    sharing::{grant::Grant, suspended},
    step::{
        command::Direction,
        tx::{StepResult, Tx},
    },
};

/// The selectors that a revocation ends in the grants to one peer.
pub(crate) struct RevocationScope {
    /// What it names, with the lines of the home address in place of [`postal::WHOLE`]. None stands
    /// for everything.
    pub(crate) named: Vec<Selector>,
    /// The same, with the other lines of each address.
    with_lines: Vec<Selector>,
}

impl RevocationScope {
    pub(crate) fn load(
        tx: &Tx<'_>,
        peer: &Relationship,
        selectors: &[Selector],
    ) -> StepResult<Self> {
        let named = expand_whole_address(tx, peer, selectors)?;
        let with_lines = with_other_lines(tx, peer, &named)?;
        Ok(Self { named, with_lines })
    }

    /// Whether it ends this selector in every grant that has it.
    pub(crate) fn ends_in_all_grants(&self, lent: &Selector) -> bool {
        self.named.is_empty() || self.with_lines.contains(lent)
    }

    /// The lines of the home address that it ends in this grant, because it names them in the
    /// record that fills them. One line of an address brings the others.
    pub(crate) fn lines_ended_in(&self, tx: &Tx<'_>, grant: &Grant) -> StepResult<Vec<Selector>> {
        let mut lines = revocable_selectors(tx, grant)?;
        lines.retain(|lent| grant.source_selector(lent) != *lent);

        let is_named = |line: &Selector| self.named.contains(&grant.source_selector(line));
        let names_address = lines
            .iter()
            .any(|line| is_named(line) && postal::is_in_named_address(line, &lines));
        if !names_address {
            lines.retain(is_named);
        }
        Ok(lines)
    }
}

/// The columns under which a peer is lent the fields among these selectors. Such a field can only
/// be revoked with its whole column.
pub(crate) fn columns_covering(
    tx: &Tx<'_>,
    peer: &Relationship,
    selectors: &[Selector],
) -> StepResult<Vec<Selector>> {
    let mut columns = Vec::new();
    for grant in Grant::load_all_with(tx, peer.id)? {
        for lent in revocable_selectors(tx, &grant)? {
            let covers = |selector: &Selector| match selector {
                Selector::Field(path) => lent != *selector && lent.covers(path),
                Selector::Column { .. } => false,
            };
            if selectors.iter().any(covers) && !columns.contains(&lent) {
                columns.push(lent);
            }
        }
    }
    Ok(columns)
}

/// `selectors`, with the other lines of each address that one of them is a line of, and that a
/// grant to this peer lends or would lend when resumed.
fn with_other_lines(
    tx: &Tx<'_>,
    peer: &Relationship,
    selectors: &[Selector],
) -> StepResult<Vec<Selector>> {
    let mut all = selectors.to_vec();
    for grant in Grant::load_all_with(tx, peer.id)? {
        let lent = revocable_selectors(tx, &grant)?;
        for line in selectors {
            if lent.contains(line) && postal::is_in_named_address(line, &lent) {
                let is_beside = |other: &&Selector| postal::are_of_one_address(line, other);
                all.extend(lent.iter().filter(is_beside).cloned());
            }
        }
    }
    Ok(all)
}

/// Replaces [`postal::WHOLE`] with the lines of the home address, unless the peer is lent a field
/// that has this path.
fn expand_whole_address(
    tx: &Tx<'_>,
    peer: &Relationship,
    selectors: &[Selector],
) -> StepResult<Vec<Selector>> {
    let mut expanded = selectors.to_vec();
    if !selectors.iter().any(postal::is_whole) {
        return Ok(expanded);
    }

    for grant in Grant::load_all_with(tx, peer.id)? {
        if revocable_selectors(tx, &grant)?
            .iter()
            .any(postal::is_whole)
        {
            return Ok(expanded);
        }
    }

    expanded.retain(|selector| !postal::is_whole(selector));
    expanded.extend(postal::own_selectors());
    Ok(expanded)
}

/// The selectors that we can still take back of this grant, whether it runs or is suspended.
fn revocable_selectors(tx: &Tx<'_>, grant: &Grant) -> StepResult<Vec<Selector>> {
    if grant.direction != Direction::Given {
        return Ok(Vec::new());
    }
    if grant.is_revocable() {
        return Ok(grant.live_selectors().cloned().collect());
    }

    let selectors = suspended::load_selectors(tx, grant)?;
    Ok(selectors)
}
