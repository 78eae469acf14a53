//! Finds the running grants that a new one would overlap, so that the person can decide about them.
//!
//! A new grant never changes an older one. She may still believe that her narrower choice now holds
//! for these fields, so she is told which grants go on.

use crate::{
    model::{
        path::{RecordPath, Selector},
        postal,
        purpose::Purpose,
        sorting::CompactSort,
        time::Timestamp,
    },
    operations::view,
    peer::{case::Case, relationship::Relationship},
    sharing::{
        grant::{Grant, overlap},
        lent_address,
    },
    step::{
        command::{GrantView, Mode},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Lists our running grants to a peer that share a field with a new grant and outlast it, oldest
/// first. A grant outlasts the new one if it ends later, if it is kept up to date while the new one
/// is not, or if it goes on lending another address for the same purpose. The loan of an order is
/// never listed, since its parcel needs it.
#[derive(Clone, Debug)]
pub struct ListOlderGrants {
    /// The peer's name or id.
    pub peer: String,
    /// What the new grant lends.
    pub selectors: Vec<Selector>,
    /// Its purpose, if that is a known one.
    pub purpose: Option<Purpose>,
    /// When it ends, if ever.
    pub until: Option<Timestamp>,
    /// How it lends.
    pub mode: Mode,
    /// The record whose address it lends, in place of the proposed one.
    pub address: Option<RecordPath>,
}

impl Task for ListOlderGrants {
    type Output = Vec<GrantView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = Relationship::resolve(tx, &self.peer)?.id;
        let address = match &self.address {
            Some(record) => record.clone(),
            None => lent_address::proposed(tx, Some(peer), self.purpose.as_ref())?,
        };

        let mut grants = Grant::load_open_with(tx, peer)?;
        grants.retain(|older| {
            older.is_lending(tx.wall())
                && older.mode != Mode::Give
                && older.parcel.is_none()
                && self.is_outlasted_by(older, &address)
        });
        grants.compact_sort_by_key(|grant| (grant.not_before, grant.id));

        let mut views = Vec::new();
        for grant in &grants {
            views.extend(view::grant_view(tx, grant)?);
        }
        Ok(views)
    }
}

impl ListOlderGrants {
    fn is_outlasted_by(&self, older: &Grant, address: &RecordPath) -> bool {
        let shared: Vec<&Selector> = older
            .live_selectors()
            .filter(|lent| self.selectors.iter().any(|new| overlap(lent, new)))
            .collect();
        if shared.is_empty() {
            return false;
        }

        let end = self.until.unwrap_or(Timestamp::NEVER);
        let ends_later = older.not_after.unwrap_or(Timestamp::NEVER) > end;
        let stays_current = self.mode == Mode::Once && older.mode != Mode::Once;
        let has_other_address = shared.into_iter().any(postal::selects_home_line)
            && self.purpose.as_ref() == Some(&older.purpose)
            && older.address_record() != *address;
        ends_later || stays_current || has_other_address
    }
}
