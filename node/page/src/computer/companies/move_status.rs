//! Brings what the moving checklist knows to the screens that say who has the address.

use std::collections::HashSet;

use allod_api::{
    ADDRESS_PATH, CompanyJson, HoldJson, KnownBy, MoveTaskState, ShowMove,
    data_categories::matches_query,
};
use allod_text::time_text::{format_sortable, now};

use crate::framework::{PageContext, PageError};

/// The companies that were told of the move, by a letter or by the person.
#[derive(Default)]
pub(super) struct MoveNotices {
    ids: HashSet<String>,
    has_moved: bool,
}

impl MoveNotices {
    pub async fn load(context: &PageContext) -> Result<Self, PageError> {
        let brief = context.call(ShowMove::new().brief(true)).await?;
        if brief.superseded || !(brief.stage.is_pending() || brief.stage.has_moved()) {
            return Ok(Self::default());
        }
        let view = context.call(ShowMove::new()).await?;
        let told = view.in_state(&[MoveTaskState::Sent, MoveTaskState::Told]);
        Ok(Self {
            ids: told.iter().map(|task| task.id.clone()).collect(),
            has_moved: view.stage.has_moved(),
        })
    }

    /// Whether this is the address, and its holder was told.
    pub fn covers(&self, id: &str, hold: &HoldJson) -> bool {
        self.ids.contains(id) && hold.by != KnownBy::Peer && matches_query(&hold.what, ADDRESS_PATH)
    }

    /// After the move, a company that was told has the current address.
    pub fn apply_to(&self, company: &mut CompanyJson) {
        for hold in company
            .holds
            .iter_mut()
            .filter(|hold| self.has_moved && self.covers(&company.who.id, hold))
        {
            hold.sure = true;
            hold.since = Some(format_sortable(now()));
        }
    }

    pub const fn has_moved(&self) -> bool {
        self.has_moved
    }
}
