//! The active and suspended grants, grouped by company.

use std::sync::Arc;

use allod_api::GrantJson;
use allod_messages::{
    fields::{is_only_for, split_path},
    locale::timestamp_of,
};
use allod_protocol::{
    model::time::Timestamp,
    step::command::{GrantState, Mode},
};
use itertools::Itertools;

use super::{context::PageContext, frame::PageError, overview::Overview};

/// What is lent to whom now.
pub struct Lent {
    /// In the order of their companies' names.
    pub grants: Vec<Arc<GrantJson>>,
    /// A company's page has none.
    overview: Option<Arc<Overview>>,
}

/// What one company has.
pub struct Holding {
    pub peer: String,
    pub selectors: Vec<String>,
    /// The latest end of its grants, or `None` if one has no end.
    pub until: Option<Timestamp>,
}

impl Lent {
    /// All that a person lends. For a company this is empty, since it would read all customers. Its
    /// screens must therefore never conclude from it that something is not lent.
    pub async fn all(context: &PageContext) -> Result<Self, PageError> {
        if context.is_company() {
            return Ok(Self {
                grants: Vec::new(),
                overview: None,
            });
        }

        let overview = context.overview().await?;
        let grants = overview
            .companies
            .values()
            .flat_map(|company| &company.grants);
        let grants = grants.filter(|grant| is_running(grant)).cloned().collect();
        Ok(Self {
            grants,
            overview: Some(overview),
        })
    }

    /// All that is lent to one company.
    pub async fn to(context: &PageContext, peer: &str) -> Result<Self, PageError> {
        if context.is_company() {
            let grants = context.given(Some(peer)).await?.into_iter();
            return Ok(Self {
                grants: grants.filter(is_running).map(Arc::new).collect(),
                overview: None,
            });
        }
        let mut lent = Self::all(context).await?;
        lent.grants.retain(|grant| grant.peer == peer);
        Ok(lent)
    }

    /// Returns the grants that are kept up to date. Their companies get a new value, and the others
    /// keep the old one.
    #[must_use]
    pub fn following(&self) -> Self {
        let follows = |grant: &&Arc<GrantJson>| {
            grant.state == GrantState::Active
                && matches!(grant.mode.known(), Some(Mode::Follow | Mode::Reference))
        };
        Self {
            grants: self.grants.iter().filter(follows).cloned().collect(),
            overview: self.overview.clone(),
        }
    }

    /// The company for which the record at this path was filled in, if it is one for a single
    /// company.
    #[must_use]
    pub fn filled_in_for(&self, path: &str) -> Option<&str> {
        if !is_only_for(path) {
            return None;
        }
        let mut companies = self.overview.as_ref()?.companies.iter();
        companies
            .find(|(_, company)| company.id == split_path(path).1)
            .map(|(name, _)| name.as_str())
    }

    /// Whether a `*` of this company can cover the record at this path.
    #[must_use]
    pub fn may_reach(&self, peer: &str, path: &str) -> bool {
        !is_only_for(path) || self.filled_in_for(path) == Some(peer)
    }

    /// Returns the companies that hold a selector matching `is_wanted`.
    pub fn having(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<Holding> {
        let mut holdings = self.by_company();
        holdings.retain(|holding| holding.selectors.iter().any(|selector| is_wanted(selector)));
        holdings
    }

    /// Groups the grants by company, in order of name.
    #[must_use]
    pub fn by_company(&self) -> Vec<Holding> {
        let holding = |grants: &[Arc<GrantJson>]| Holding {
            peer: grants[0].peer.clone(),
            selectors: grants
                .iter()
                .flat_map(|grant| &grant.selectors)
                .unique()
                .cloned()
                .collect(),
            until: last_end(grants),
        };
        self.grants
            .chunk_by(|one, next| one.peer == next.peer)
            .map(holding)
            .collect()
    }

    /// The names of those to whom any loan, also one that has ended, let a company pass on a wanted
    /// selector.
    pub fn recipients(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<&String> {
        let companies = self
            .overview
            .iter()
            .flat_map(|overview| overview.companies.values());
        let all = companies
            .flat_map(|company| &company.grants)
            .flat_map(|grant| &grant.recipients);
        all.filter(|one| one.selectors.iter().any(|it| is_wanted(it)))
            .map(|one| &one.name)
            .unique()
            .collect()
    }

    /// Who has this field, and until when.
    #[must_use]
    pub fn holders(&self, path: &str) -> Vec<(&str, Option<Timestamp>)> {
        let covering = self
            .grants
            .iter()
            .filter(|grant| grant.selectors.iter().any(|one| covers(one, path)));
        let by_peer = covering
            .filter(|grant| self.may_reach(&grant.peer, path))
            .chunk_by(|grant| grant.peer.as_str());
        by_peer
            .into_iter()
            .map(|(peer, grants)| (peer, last_end(grants)))
            .collect()
    }
}

/// The latest end of these grants, or `None` if one has no end.
fn last_end<'g>(grants: impl IntoIterator<Item = &'g Arc<GrantJson>>) -> Option<Timestamp> {
    grants
        .into_iter()
        .map(|grant| timestamp_of(&grant.until))
        .max_by_key(|end| (end.is_none(), *end))?
}

/// Whether a grant has not ended.
pub fn is_running(grant: &GrantJson) -> bool {
    matches!(
        grant.state.known(),
        Some(GrantState::Active | GrantState::Suspended)
    )
}

/// Whether a selector covers a field.
#[must_use]
pub fn covers(selector: &str, path: &str) -> bool {
    selector == path
        || selector.contains('*') && {
            let (kind, id, field) = split_path(selector);
            let (path_kind, _, path_field) = split_path(path);
            (kind, id, field) == (path_kind, "*", path_field)
        }
}
