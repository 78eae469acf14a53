//! Moves the address that a person chose for a peer into each loan to that peer.
//!
//! A loan that named none would deliver her home.

use allod_protocol::step::store::StoreResult;
use serde::Deserialize;

use super::{
    layouts::{HOME, RecordPath, Selector},
    relationships::petname_of,
};
use crate::{
    fields::{Case, Id, NewRow, OldRow, Time},
    report::Loss,
    rows::Rows,
};

const CHOICES: &[u8] = &[0xc8];
const DELIVERED: &[u8] = &[0xc9];
const GIVEN: Case = 0;
const LINES: [&str; 7] = [
    "street",
    "address_extra",
    "post_office_box",
    "postcode",
    "city",
    "region",
    "country",
];

/// The chosen record, and the `once` loans from before that choice, each with its own.
type Choice<'a> = (RecordPath<'a>, Vec<(Id, RecordPath<'a>)>);
/// The loans from before the last choice, each with the records that it has delivered.
type Delivered<'a> = Vec<(Id, Vec<RecordPath<'a>>)>;

#[derive(Deserialize)]
struct Grant<'a> {
    id: Id,
    relationship: Id,
    direction: Case,
    _ask: Option<Id>,
    /// Each with when it was revoked, whether it was purged, and its epoch.
    #[serde(borrow)]
    selectors: Vec<(Selector<'a>, Option<Time>, bool, u32)>,
    _purpose: &'a str,
    _mode: Case,
    _period_and_lease: (Time, Option<Time>, Option<u64>),
    _reads_per_hour: u32,
    _agreement: [u8; 32],
    _ended: Option<(Case, Time)>,
    _purge: (Case, Option<Time>),
    _backfill: Vec<(u16, Option<RecordPath<'a>>)>,
    _deliveries: (Vec<u64>, u64, Option<Time>),
    _uses: (Option<Time>, u64),
    _reads: (u64, u32, u32),
    _shown_id: Id,
    _revoked_in: Option<(Id, u64)>,
    _lost: Vec<u16>,
    _gifts: (u64, bool),
    _retention: Case,
    _posted_at: Option<Time>,
    _order: (bool, u64),
    _recipients: Vec<Recipient<'a>>,
    _granted_in: Option<(Id, u64)>,
}

#[derive(Deserialize)]
struct Recipient<'a> {
    #[serde(borrow)]
    _name_and_site: [&'a str; 2],
    _selectors_and_passed: [Vec<Selector<'a>>; 2],
    _passed_at: Option<Time>,
}

pub(super) fn convert(rows: &mut Rows<'_>) -> StoreResult<()> {
    rows.for_each(CHOICES, &mut |rows, key, choice| {
        rows.delete(key);
        convert_peer(rows, &key[1..], &choice.read()?)
    })?;
    rows.delete_where(DELIVERED, |_| true)
}

/// The row of the address that she chose for a peer. It begins with the record's path.
pub(super) fn choice_for(rows: &Rows<'_>, peer: Id) -> StoreResult<Option<OldRow>> {
    rows.get(&[CHOICES, &peer].concat())
}

fn convert_peer(rows: &mut Rows<'_>, peer: &[u8], choice: &Choice<'_>) -> StoreResult<()> {
    let (chosen, lent_once) = choice;
    let delivered = rows.get(&[DELIVERED, peer].concat())?;
    let delivered: Delivered<'_> = delivered.as_ref().map_or(Ok(Vec::new()), OldRow::read)?;

    // Whether each loan of an address names the chosen one.
    let mut matches = Vec::new();
    let mut has_delivered_another = false;
    for table in *b"GH" {
        rows.for_each(&[&[table], peer].concat(), &mut |rows, key, old| {
            let mut fields = old.fields();
            let (grant, bytes) = fields.span::<Grant<'_>>()?;
            fields.finish()?;
            if grant.direction != GIVEN || home_lines(&grant).next().is_none() {
                return Ok(());
            }

            // A suspended loan would have gone on with the chosen address.
            let is_over = table == b'H' && !rows.has_any(&[b"s", &key[1..]].concat())?;
            let past = delivered.iter().find(|(id, _)| *id == grant.id);
            let past = past.map_or([].as_slice(), |(_, records)| records);
            let once = lent_once.iter().find(|(id, _)| *id == grant.id);
            let address = past
                .last()
                .filter(|_| is_over)
                .or(once.map(|(_, record)| record))
                .unwrap_or(chosen);
            matches.push(address == chosen);
            has_delivered_another |= past.iter().any(|record| record != address);

            if *address != HOME {
                let mut new = NewRow::new();
                new.copy(bytes);
                new.put(Some(address));
                rows.put(key, new);
                move_followers(rows, &grant, *address)?;
            }
            Ok(())
        })?;
    }

    let Some(peer) = petname_of(rows, peer)? else {
        return Ok(());
    };
    if has_delivered_another {
        let peer = peer.clone();
        rows.losses.push(Loss::EarlierAddress { peer });
    }
    // A new loan starts from the address of an earlier one, or else from her home.
    if *chosen != HOME && (matches.is_empty() || matches.contains(&false)) {
        rows.losses.push(Loss::Address { peer });
    }
    Ok(())
}

fn home_lines<'a>(grant: &Grant<'a>) -> impl Iterator<Item = &'a str> {
    grant
        .selectors
        .iter()
        .filter_map(|(selector, ..)| match selector {
            Selector::Field(HOME, field) if LINES.contains(field) => Some(*field),
            _ => None,
        })
}

/// A loan was listed under the line of her home, and now is under the line that it delivers.
fn move_followers(
    rows: &mut Rows<'_>,
    grant: &Grant<'_>,
    address: RecordPath<'_>,
) -> StoreResult<()> {
    for line in home_lines(grant) {
        let [former, key] = [HOME, address].map(|(kind, id)| {
            let selector = rows.tag("selector", format!("{kind}/{id}/{line}").as_bytes());
            [b"I", selector.as_slice(), &grant.id].concat()
        });
        if let Some(old) = rows.get(&former)? {
            let (_, index, not_after): (Id, u16, Option<Time>) = old.read()?;
            let is_lent_as_home = true;
            rows.delete(&former);
            rows.put(
                &key,
                NewRow::of((grant.relationship, index, not_after, is_lent_as_home)),
            );
        }
    }
    Ok(())
}
