//! The tasks that read records, asks and grants. None of them writes.

use crate::{
    exchanges::{threads, wishes},
    model::{
        path::{FieldPath, Kind, Selector},
        refusal::Refusal,
    },
    peer::{case::Case, relationship::Relationship},
    record,
    sharing::{
        ask::Ask,
        gift,
        grant::{Grant, check_terms},
        usage,
    },
    step::{
        command::{
            AskDirection, AskState, AskView, EntryView, ExportedRecord, FieldView, GrantView, Listing, Missing, Page,
            UsedView,
        },
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Lists all versions of a field, newest first.
#[derive(Debug)]
pub struct History {
    pub path: FieldPath,
    pub page: Page,
}

impl Task for History {
    type Output = Listing<FieldView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        record::history(tx, &self.path, &self.page)
    }
}

/// Lists whole records with their values.
#[derive(Debug)]
pub struct Export {
    pub kind: Option<Kind>,
    pub page: Page,
}

impl Task for Export {
    type Output = Listing<ExportedRecord>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let (tx, kind) = (&*tx, self.kind.as_ref());
        threads::export(tx, kind, &self.page, || {
            let mut listing = record::export(tx, kind, &self.page)?;
            listing.items.iter_mut().try_for_each(|exported| gift::acceptance::mark(tx, exported))?;
            wishes::add_to_export(tx, kind, &mut listing)?;
            Ok(listing)
        })
    }
}

/// Reads an ask, and the values that would leave.
#[derive(Debug)]
pub struct AskDetail {
    pub ask: String,
}

impl Task for AskDetail {
    type Output = (AskView, Vec<FieldView>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let ask = Ask::named(tx, &self.ask)?;
        let relationship = Relationship::load(tx, ask.relationship)?;
        let ask = ask.shown_in(relationship.state);
        let values = if ask.direction == AskDirection::In && ask.state == AskState::Open {
            super::preview(tx, Some(relationship.id), &Vec::from_iter(ask.selectors().cloned()), Missing::Skipped)?
        } else {
            Vec::new()
        };
        Ok((ask.view(&relationship.petname), values))
    }
}

/// Reads the exact values that a peer would get under these selectors, or that anybody would if no peer is named.
#[derive(Debug)]
pub struct Preview {
    pub peer: Option<String>,
    pub selectors: Vec<Selector>,
    pub missing: Missing,
}

impl Task for Preview {
    type Output = Vec<FieldView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        check_terms(&self.selectors, None, None, tx.wall())?;
        let peer = self.peer.map(|peer| Relationship::named(tx, &peer)).transpose()?;
        super::preview(tx, peer.map(|peer| peer.id), &self.selectors, self.missing)
    }
}

/// Reads a grant with its uses, and with its entries of both ways, oldest first.
#[derive(Debug)]
pub struct GrantDetail {
    pub grant: String,
}

impl Task for GrantDetail {
    type Output = (GrantView, Vec<EntryView>, Vec<UsedView>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let grant = Grant::named(tx, &self.grant)?;
        let relationship = Relationship::load(tx, grant.relationship)?;
        let shown = super::grant(tx, &grant)?.ok_or(Refusal::NoSuchGrant { id: self.grant })?;
        let mut entries = super::entries_of(tx, &relationship, |_, body| body.concerns(grant.id))?;
        entries.sort_by_key(|entry| entry.at);
        Ok((shown, entries, usage::list(tx, &relationship, Some(grant.id))?))
    }
}

/// Lists the uses of grants, oldest first. The cursor is the number of lines to skip.
#[derive(Debug)]
pub struct Used {
    pub peer: Option<String>,
    pub page: Page,
}

impl Task for Used {
    type Output = Listing<UsedView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut all = Vec::new();
        for relationship in &Relationship::named_or_all(tx, self.peer.as_deref())? {
            all.extend(usage::list(tx, relationship, None)?);
        }
        all.sort_by_key(|used| used.at);
        let start = self.page.after.and_then(|after| after.parse().ok()).unwrap_or(0);
        let total = all.len();
        let items = Vec::from_iter(all.into_iter().skip(start).take(self.page.limit));
        let reached = start + items.len();
        Ok(Listing { items, next: (reached < total).then(|| reached.to_string()) })
    }
}

/// Lists the grants under which a field is or was lent, as [`super::access`] does.
#[derive(Debug)]
pub struct AccessField {
    pub path: FieldPath,
}

impl Task for AccessField {
    type Output = Vec<GrantView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Ok(super::access(tx, &self.path)?)
    }
}
