//! The tasks that read records, asks and grants. None of them writes.

use crate::{
    exchanges::{threads, wishes},
    model::{
        path::{FieldPath, Kind, Selector},
        refusal::Refusal,
        time::Timestamp,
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
            AskDirection, AskState, AskView, EntryView, ExportedRecord, FieldView, GrantView,
            Listing, Missing, Page, UsedView,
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
        let tx = &*tx;
        let kind = self.kind.as_ref();
        threads::export(tx, kind, &self.page, || {
            let mut listing = record::export(tx, kind, &self.page)?;
            listing
                .items
                .iter_mut()
                .try_for_each(|exported| gift::acceptance::mark(tx, exported))?;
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
            super::preview(
                tx,
                Some(relationship.id),
                &Vec::from_iter(ask.selectors().cloned()),
                Missing::Skipped,
            )?
        } else {
            Vec::new()
        };
        Ok((ask.view(&relationship.petname), values))
    }
}

/// Reads the exact values that a peer would get under these selectors, or that anybody would if no
/// peer is named.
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
        let peer = self
            .peer
            .map(|peer| Relationship::named(tx, &peer))
            .transpose()?;
        super::preview(tx, peer.map(|peer| peer.id), &self.selectors, self.missing)
    }
}

/// Reads one grant, whose id begins like this.
#[derive(Debug)]
pub struct OneGrant(pub String);

impl Task for OneGrant {
    type Output = GrantView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<GrantView> {
        let grant = Grant::named(tx, &self.0)?;
        Ok(super::grant(tx, &grant)?.ok_or(Refusal::NoSuchGrant { id: self.0 })?)
    }
}

/// Reads a grant with its entries of both ways and the uses in them, oldest first. Of the peer's
/// log it reads only the last 64 KiB.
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

        let mut entries = Vec::new();
        let mut places = Vec::new();
        for (log, direction, first) in super::latest::ours_and_their_end(tx, &relationship)? {
            let found =
                super::entries_of(tx, &relationship, (log, direction), first, |_, body| {
                    body.concerns(grant.id)
                })?;
            places.extend(found.iter().map(|entry| (log, entry.seq)));
            entries.extend(found);
        }
        entries.sort_by_key(|entry| entry.at);

        let mut used = usage::listing::in_entries(tx, relationship.id, &places)?;
        used.retain(|used| used.grant == shown.grant);
        Ok((shown, entries, used))
    }
}

/// Lists the uses of grants, one peer after the other. Each page is in the order of time.
#[derive(Debug)]
pub struct Used {
    pub peer: Option<String>,
    /// With it, a page may be short or empty although more follow.
    pub since: Option<Timestamp>,
    pub page: Page,
}

impl Task for Used {
    type Output = Listing<UsedView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = self
            .peer
            .map(|peer| Relationship::named(tx, &peer))
            .transpose()?;
        Ok(usage::listing::page(
            tx,
            peer.map(|peer| peer.id),
            self.since,
            &self.page,
        )?)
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
