//! The active and suspended grants, grouped by company.

use std::{collections::BTreeMap, sync::Arc};

use allod_api::{GrantJson, Url};
use allod_messages::{
    HtmlExt,
    fields::{is_home_line, is_only_for, source_of, split_path},
    locale::timestamp_of,
};
use allod_protocol::{
    model::{postal::LINE_NAMES, time::Timestamp},
    step::command::{GrantState, Mode},
};
use itertools::Itertools;
use maud::Html;

use super::{
    bdi,
    context::PageContext,
    lapse,
    navigation::revoke_path,
    overview::Overview,
    page_error::PageError,
    parts::{locale, row_link, say},
};

/// The given grants that have not ended.
pub struct OpenGrants {
    /// In the order of their companies' names.
    pub grants: Vec<Arc<GrantJson>>,
    /// A company's page has none.
    overview: Option<Arc<Overview>>,
}

/// What one company holds, under all its open grants together.
pub struct Holding {
    pub peer: String,
    pub selectors: Vec<String>,
    /// When it first loses one of them, or `None` if that has no date.
    first_end: Option<Timestamp>,
    /// The latest end of its grants, or `None` if one has no end.
    last_end: Option<Timestamp>,
    /// When the first of its grants lapses or lapsed, if one does before its end.
    pub lapses: Option<Timestamp>,
}

impl OpenGrants {
    /// Loads all open grants of a person. For a company the result is empty, since it would read
    /// all customers. Its screens must therefore never conclude from it that something is not lent.
    pub async fn load_all(context: &PageContext) -> Result<Self, PageError> {
        if context.is_company() {
            return Ok(Self {
                grants: Vec::new(),
                overview: None,
            });
        }

        let overview = context.load_overview().await?;
        let grants = overview
            .companies
            .values()
            .flat_map(|company| &company.grants)
            .filter(|grant| grant.is_open())
            .cloned()
            .collect();
        Ok(Self {
            grants,
            overview: Some(overview),
        })
    }

    /// Loads the open grants that were given to one peer.
    pub async fn load_for_peer(context: &PageContext, peer: &str) -> Result<Self, PageError> {
        if context.is_company() {
            let grants = context.load_given_grants(Some(peer)).await?.into_iter();
            return Ok(Self {
                grants: grants.filter(GrantJson::is_open).map(Arc::new).collect(),
                overview: None,
            });
        }

        let mut lent = Self::load_all(context).await?;
        lent.grants.retain(|grant| grant.peer == peer);
        Ok(lent)
    }

    /// Returns the grants that are kept up to date. After a change, their holders get the new
    /// value, and the others keep the old one.
    #[must_use]
    pub fn following_changes(&self) -> Self {
        self.filtered(|grant| {
            grant.state == GrantState::Active
                && matches!(grant.mode.known(), Some(Mode::Follow | Mode::Reference))
        })
    }

    /// The grants that lend a value which last changed at this time: all but the copies that were
    /// lent once before it.
    #[must_use]
    pub fn lending_value_of(&self, changed_at: Option<Timestamp>) -> Self {
        self.filtered(|grant| grant.mode != Mode::Once || Some(grant.from.0) >= changed_at)
    }

    fn filtered(&self, is_kept: impl Fn(&GrantJson) -> bool) -> Self {
        let kept = self.grants.iter().filter(|grant| is_kept(grant));
        Self {
            grants: kept.cloned().collect(),
            overview: self.overview.clone(),
        }
    }

    /// The grants that have lent the address in this record once, and so keep it if it changes.
    #[must_use]
    pub fn keeping_address(&self, record: &str) -> Vec<&GrantJson> {
        let street = format!("{record}/street");
        let keeps = |grant: &&GrantJson| {
            grant.mode == Mode::Once && selector_delivering(grant, &street).is_some()
        };
        self.grants.iter().map(Arc::as_ref).filter(keeps).collect()
    }

    /// Splits one company's grants so that each part lends one address at most. The first part also
    /// has all that is no line of the person's address.
    #[must_use]
    pub fn split_by_address(&self) -> Vec<Self> {
        let records = self.address_records();
        if records.len() < 2 {
            return vec![self.narrowed(|_, _| true)];
        }

        let part = |(place, record): (usize, &str)| {
            self.narrowed(|grant, selector| {
                if is_home_line(selector) {
                    grant.address_record() == record
                } else {
                    place == 0
                }
            })
        };
        records.into_iter().enumerate().map(part).collect()
    }

    /// The records whose lines these grants lend as those of `contact/me`.
    #[must_use]
    pub fn address_records(&self) -> Vec<&str> {
        self.grants
            .iter()
            .filter(|grant| grant.selectors.iter().any(|line| is_home_line(line)))
            .map(|grant| grant.address_record())
            .unique()
            .collect()
    }

    /// The grants with only the selectors that `is_kept` accepts, and without those that have none.
    fn narrowed(&self, is_kept: impl Fn(&GrantJson, &str) -> bool) -> Self {
        let mut grants = Vec::new();
        for grant in &self.grants {
            let mut narrowed = GrantJson::clone(grant);
            narrowed
                .selectors
                .retain(|selector| is_kept(grant, selector));
            if !narrowed.selectors.is_empty() {
                grants.push(Arc::new(narrowed));
            }
        }
        Self {
            grants,
            overview: self.overview.clone(),
        }
    }

    /// The company for which the record at this path was filled in, if it is one for a single
    /// company.
    #[must_use]
    pub fn exclusive_company(&self, path: &str) -> Option<&str> {
        if !is_only_for(path) {
            return None;
        }

        let (_, record_id, _) = split_path(path);
        let companies = &self.overview.as_ref()?.companies;
        let (name, _) = companies
            .iter()
            .find(|(_, company)| company.id == record_id)?;
        Some(name)
    }

    /// Whether a selector with `*` that this peer holds can cover the record at this path. It never
    /// covers one that was filled in for another company.
    #[must_use]
    pub fn may_cover(&self, peer: &str, path: &str) -> bool {
        !is_only_for(path) || self.exclusive_company(path) == Some(peer)
    }

    /// Returns the holdings that have a selector for which `is_match` is true.
    pub fn holdings_matching(&self, is_match: impl Fn(&str) -> bool) -> Vec<Holding> {
        let mut holdings = self.by_company();
        holdings.retain(|holding| holding.selectors.iter().any(|selector| is_match(selector)));
        holdings
    }

    /// Groups the grants by company, in order of name.
    #[must_use]
    pub fn by_company(&self) -> Vec<Holding> {
        self.grants
            .chunk_by(|grant, next| grant.peer == next.peer)
            .map(Holding::from_grants)
            .collect()
    }

    /// The names of the recipients to whom any grant, even an ended one, lets a company pass on a
    /// detail for which `is_match` is true. It gets the path in the person's own data.
    pub fn recipients(&self, is_match: impl Fn(&str) -> bool) -> Vec<&String> {
        let Some(overview) = &self.overview else {
            return Vec::new();
        };

        let mut names = Vec::new();
        for grant in overview.companies.values().flat_map(|it| &it.grants) {
            for recipient in grant.other_companies() {
                let selectors = recipient.selectors.iter();
                let mut sources =
                    selectors.map(|selector| source_of(selector, grant.address_record()));
                if sources.any(|source| is_match(&source)) && !names.contains(&&recipient.name) {
                    names.push(&recipient.name);
                }
            }
        }
        names
    }

    /// The purposes for which this selector is lent, each with the latest end of its grants.
    #[must_use]
    pub fn purposes(&self, selector: &str) -> Vec<(&str, Option<Timestamp>)> {
        let mut by_purpose = BTreeMap::<&str, Vec<_>>::new();
        for grant in self.grants.iter().filter(|grant| lends(grant, selector)) {
            by_purpose.entry(&grant.purpose).or_default().push(grant);
        }

        by_purpose
            .into_iter()
            .map(|(purpose, grants)| (purpose, last_end(grants)))
            .collect()
    }

    /// The peers that hold a line of the address in this record.
    #[must_use]
    pub fn address_holders(&self, record: &str) -> Vec<&str> {
        let lines = LINE_NAMES.map(|line| format!("{record}/{line}"));
        self.grants
            .iter()
            .filter(|grant| {
                lines
                    .iter()
                    .any(|line| selector_delivering(grant, line).is_some())
            })
            .map(|grant| grant.peer.as_str())
            .dedup()
            .collect()
    }

    /// The screen that takes the address in this record back from a peer. If the peer has another
    /// address too, that screen ends only the loans of this one.
    #[must_use]
    pub fn address_revoke_path(&self, peer: &str, record: &str) -> String {
        let lines = LINE_NAMES.map(|line| format!("{record}/{line}"));
        let to_peer = self.narrowed(|grant, _| grant.peer == peer);
        let mut loans = Vec::new();
        let mut selectors = Vec::new();
        for grant in &to_peer.grants {
            for line in &lines {
                if let Some(selector) = selector_delivering(grant, line) {
                    loans.push(&grant.grant);
                    selectors.push(selector.clone());
                }
            }
        }

        if to_peer.address_records().len() < 2 {
            return revoke_path(peer, &selectors.into_iter().unique().collect_vec());
        }
        let mut url = Url::new("/take-back").with_param("from", peer);
        for loan in loans.into_iter().dedup() {
            url = url.with_param("loan", loan);
        }
        url.as_str().to_owned()
    }

    /// The peers that hold this field, each with the latest end of its grants.
    #[must_use]
    pub fn holders(&self, path: &str) -> Vec<(&str, Option<Timestamp>)> {
        let by_peer = self
            .grants
            .iter()
            .filter(|grant| selector_delivering(grant, path).is_some())
            .filter(|grant| self.may_cover(&grant.peer, path))
            .chunk_by(|grant| grant.peer.as_str());

        by_peer
            .into_iter()
            .map(|(peer, grants)| (peer, last_end(grants)))
            .collect()
    }
}

impl Holding {
    /// Combines the grants of one peer, of which there must be at least one.
    fn from_grants(grants: &[Arc<GrantJson>]) -> Self {
        let selectors = grants.iter().flat_map(|grant| &grant.selectors);
        let selectors = selectors.unique().cloned().collect_vec();
        let first_end = selectors
            .iter()
            .filter_map(|selector| last_end(grants.iter().filter(|grant| lends(grant, selector))))
            .min();

        Self {
            peer: grants[0].peer.clone(),
            selectors,
            first_end,
            last_end: last_end(grants),
            lapses: lapse::first(grants.iter().map(Arc::as_ref)),
        }
    }

    /// Says until when the company has these details. It gives one end only if all of them share it.
    /// After a lapse it says that instead.
    #[must_use]
    pub fn render_end(&self) -> Html {
        if lapse::is_past(self.lapses) {
            return lapse::line(self.lapses);
        }

        let until = locale().until(self.first_end);
        if until.source() == locale().until(self.last_end).source() {
            until
        } else {
            say(msg!("page-until-some", until))
        }
    }

    /// The link that takes back all that the company holds.
    #[must_use]
    pub fn take_back_link(&self) -> Html {
        row_link(
            revoke_path(&self.peer, &[]),
            "page-take-back",
            bdi(&self.peer),
        )
    }
}

/// Whether one of a grant's selectors covers this path.
fn lends(grant: &GrantJson, path: &str) -> bool {
    grant
        .selectors
        .iter()
        .any(|selector| selector_covers(selector, path))
}

/// The selector under which a grant delivers the value at this path. If the grant lends another
/// address in place of the person's home, that address fills the selectors of her home.
fn selector_delivering<'g>(grant: &'g GrantJson, path: &str) -> Option<&'g String> {
    let (kind, id, field) = split_path(path);
    grant
        .selectors
        .iter()
        .find(|selector| match &grant.address {
            Some(record) if is_home_line(selector) => {
                split_path(record) == (kind, id, "") && split_path(selector).2 == field
            }
            _ => selector_covers(selector, path),
        })
}

/// The latest end of these grants, or `None` if one has no end.
fn last_end<'g>(grants: impl IntoIterator<Item = &'g Arc<GrantJson>>) -> Option<Timestamp> {
    let mut latest = None;
    for grant in grants {
        let end = timestamp_of(&grant.until)?;
        latest = latest.max(Some(end));
    }
    latest
}

/// Whether a selector names the field at `path`, by itself or as part of a column.
#[must_use]
pub fn selector_covers(selector: &str, path: &str) -> bool {
    if selector == path {
        return true;
    }
    if !selector.contains('*') {
        return false;
    }

    let (kind, _, field) = split_path(path);
    split_path(selector) == (kind, "*", field)
}
