//! The tasks that read records, asks and grants. None of them writes.

use crate::{
    dispatch::kinds::Body,
    exchanges::{quote_requests, threads},
    model::{
        id::RelationshipId,
        path::{FieldPath, Kind, RecordPath, Selector},
        postal,
        purpose::Purpose,
        refusal::Refusal,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{case::Case, relationship::Relationship},
    record,
    sharing::{
        ask::Ask,
        gift,
        grant::{Grant, check_terms},
        lent_address, usage,
    },
    step::{
        command::{
            AskDirection, AskState, AskView, EntryView, ExportedRecord, FieldView, GrantView,
            Listing, OnMissingField, Page, UsedView,
        },
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Lists all versions of a field, newest first.
#[derive(Debug)]
pub struct History {
    /// The field whose versions to list.
    pub path: FieldPath,
    /// The page to list.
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
    /// Only the records of this kind. `None` lists all.
    pub kind: Option<Kind>,
    /// The page to list.
    pub page: Page,
}

impl Task for Export {
    type Output = Listing<ExportedRecord>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let tx = &*tx;
        let kind = self.kind.as_ref();
        threads::export(tx, kind, &self.page, || {
            let mut listing = record::export(tx, kind, &self.page)?;
            for exported in &mut listing.items {
                gift::acceptance::annotate_export(tx, exported)?;
            }
            quote_requests::add_to_export(tx, kind, &mut listing)?;
            Ok(listing)
        })
    }
}

/// Reads an ask. If it is open and to us, it also reads the values that granting it would send.
#[derive(Debug)]
pub struct AskDetail {
    /// The ask's id, or an unambiguous prefix of it.
    pub ask: String,
}

impl Task for AskDetail {
    type Output = (AskView, Vec<FieldView>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let ask = Ask::find_by_prefix(tx, &self.ask)?;
        let relationship = Relationship::load(tx, ask.relationship)?;
        let ask = ask.effective_in(relationship.state);

        let values = if ask.direction == AskDirection::In && ask.state == AskState::Open {
            let selectors: Vec<_> = ask.selectors().cloned().collect();
            let peer = Some(relationship.id);
            let address = lent_address::resolve(tx, peer, Some(&ask.purpose), &selectors, None)?;
            super::preview(tx, peer, &address, &selectors, OnMissingField::Skip)?
        } else {
            Vec::new()
        };
        Ok((ask.view(&relationship.petname), values))
    }
}

/// Finds the address that a yes lends to a web shop's ask about an order, unless she must choose one.
#[derive(Debug)]
pub struct OrderAddress {
    /// The ask's id, or an unambiguous prefix of it.
    pub ask: String,
}

impl Task for OrderAddress {
    type Output = Option<RecordPath>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let ask = Ask::find_by_prefix(tx, &self.ask)?;
        match &ask.order {
            Some(number) => Ok(lent_address::of_order(tx, ask.relationship, number)?),
            None => Ok(None),
        }
    }
}

/// Reads the exact values that a peer would get under these selectors, or that anybody would if no
/// peer is named.
#[derive(Debug)]
pub struct Preview {
    /// The peer's name or id.
    pub peer: Option<String>,
    /// The selectors of the grant that is being considered.
    pub selectors: Vec<Selector>,
    /// Whether a field that can't be lent is skipped or refused.
    pub missing: OnMissingField,
    /// Its purpose, by which an address is proposed.
    pub purpose: Option<Purpose>,
    /// The record whose address it lends, in place of the proposed one.
    pub address: Option<RecordPath>,
}

impl Task for Preview {
    type Output = Vec<FieldView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        check_terms(&self.selectors, None, None, tx.wall())?;
        let peer = resolve_peer(tx, self.peer.as_deref())?;
        let purpose = self.purpose.as_ref();
        let address = match self.address {
            // An address that was removed is still that of its grants.
            Some(record) if record.kind.as_str() == postal::ADDRESS_KIND => record,
            chosen => lent_address::resolve(tx, peer, purpose, &self.selectors, chosen)?,
        };
        super::preview(tx, peer, &address, &self.selectors, self.missing)
    }
}

/// The id of the peer of this name, if a name is given.
fn resolve_peer(tx: &Tx<'_>, name: Option<&str>) -> StepResult<Option<RelationshipId>> {
    match name {
        Some(name) => Ok(Some(Relationship::resolve(tx, name)?.id)),
        None => Ok(None),
    }
}

/// Reads the one grant whose id has this prefix.
#[derive(Debug)]
pub struct ReadGrant(pub String);

impl Task for ReadGrant {
    type Output = GrantView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<GrantView> {
        let grant = Grant::find_by_prefix(tx, &self.0)?;
        Ok(super::grant_view(tx, &grant)?.ok_or(Refusal::NoSuchGrant { id: self.0 })?)
    }
}

/// Reads a grant with its entries in both directions and the uses in them, oldest first. Of the
/// peer's log it reads only the last 64 KiB.
#[derive(Debug)]
pub struct GrantDetail {
    /// The grant's id, or an unambiguous prefix of it.
    pub grant: String,
}

impl Task for GrantDetail {
    type Output = (GrantView, Vec<EntryView>, Vec<UsedView>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let grant = Grant::find_by_prefix(tx, &self.grant)?;
        let relationship = Relationship::load(tx, grant.relationship)?;
        let view = super::grant_view(tx, &grant)?.ok_or(Refusal::NoSuchGrant { id: self.grant })?;

        let mut entries = Vec::new();
        let mut positions = Vec::new();
        for (log, direction, first) in super::latest::bounded_log_ranges(tx, &relationship)? {
            let concerns_grant = |_, body: &Body| body.concerns(grant.id);
            let found = super::list_log_entries(
                tx,
                &relationship,
                (log, direction),
                first,
                concerns_grant,
            )?;
            positions.extend(found.iter().map(|entry| (log, entry.seq)));
            entries.extend(found);
        }
        entries.compact_sort_by_key(|entry| entry.at);

        let mut used = usage::listing::list_in_entries(tx, relationship.id, &positions)?;
        used.retain(|used| used.grant == view.grant);
        Ok((view, entries, used))
    }
}

/// Lists the uses of grants, one peer after the other. Each page is in the order of time.
#[derive(Debug)]
pub struct ListUses {
    /// Only the uses of the grants with the peer of this name or id.
    pub peer: Option<String>,
    /// Only the uses from this time on. With it, a page may be short or empty although more follow.
    pub since: Option<Timestamp>,
    /// The page to list.
    pub page: Page,
}

impl Task for ListUses {
    type Output = Listing<UsedView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let peer = resolve_peer(tx, self.peer.as_deref())?;
        Ok(usage::listing::list_page(tx, peer, self.since, &self.page)?)
    }
}

/// Lists the grants under which a field is or was lent, as [`super::field_access`] does.
#[derive(Debug)]
pub struct AccessField {
    /// The field.
    pub path: FieldPath,
}

impl Task for AccessField {
    type Output = Vec<GrantView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        Ok(super::field_access(tx, &self.path)?)
    }
}
