//! Converts counter codes, invitations and check-ins, from before a code led to a card.
//!
//! A code keeps its ask and its addresses, and gets a new text and a new id.

use std::collections::BTreeMap;

use allod_crypto::{
    pairing::{Invitation, code_name},
    sha256,
};
use allod_protocol::{
    model::address::to_multiaddr, step::store::StoreResult, wire::opening::commit_to,
};
use serde::Deserialize;

use super::{
    layouts::{Clause, DomainClaim, PlannedAsk, RecordPath, Selector},
    relationships::{is_confirmed, petname_of},
};
use crate::{
    fields::{Case, Id, NewRow, OldRow, Opaque, Time, unreadable},
    report::Loss,
    rows::Rows,
};

/// The new id of each code, by its old one.
pub(super) type CodeIds = BTreeMap<Id, Id>;
/// The new name of each code, by its old id.
pub(super) type CodeNames = BTreeMap<Id, Id>;

#[derive(Deserialize)]
struct Code<'a> {
    id: Id,
    /// A version, a key of 32 bytes, the ways to the company and a checksum of 4 bytes.
    raw: &'a [u8],
    _seed: Opaque,
    created_at: Time,
    is_withdrawn: bool,
}

impl Code<'_> {
    fn printed_id(&self) -> StoreResult<Id> {
        let key = self.raw.get(1..).and_then(<[u8]>::first_chunk);
        key.copied().ok_or_else(unreadable)
    }
}

/// Converts a company's codes, and adds their names to `names`.
pub(super) fn convert_codes(rows: &mut Rows<'_>, names: &mut CodeNames) -> StoreResult<CodeIds> {
    let mut ids = CodeIds::new();
    let mut apps = BTreeMap::new();
    rows.for_each(b"x", &mut |rows, key, old| {
        let (id, new) = convert_code(rows, old)?;
        rows.shred(key);
        rows.delete(key);
        rows.put(&[b"x", id.as_slice()].concat(), new);

        let (code, _, _, app): (Code<'_>, Option<PlannedAsk<'_>>, bool, Option<String>) =
            old.read()?;
        ids.insert(code.id, id);
        names.insert(code.id, code_name(&code.printed_id()?));
        apps.extend(app.map(|app| (code.created_at, app)));
        if !code.is_withdrawn {
            rows.losses.push(Loss::Signs);
        }
        Ok(())
    })?;

    // The earlier program kept the app's address with each code.
    if let Some((_, newest)) = apps.pop_last()
        && rows.get(b"M\0app")?.is_none()
    {
        rows.put(b"M\0app", NewRow::of(Some(newest)));
    }
    Ok(ids)
}

/// Converts what either side keeps of invitations and of scanned codes.
pub(super) fn convert_scans(rows: &mut Rows<'_>, names: &CodeNames) -> StoreResult<()> {
    convert_arrivals(rows, names)?;
    drop_unreadable_invitations(rows)?;
    drop_check_ins(rows)
}

/// Returns a code's new id and its new row. Every shard comes to the same ones.
fn convert_code(rows: &Rows<'_>, old: &OldRow) -> StoreResult<(Id, NewRow)> {
    let mut old = old.fields();
    let code: Code<'_> = old.read()?;
    let ask_and_is_front = old.pass::<(Option<PlannedAsk<'_>>, bool)>()?;
    let printed_id = code.printed_id()?;
    let id = rows.tag("invitation", &code_name(&printed_id));

    // An invitation lists its ways as the code did, after a version and 72 bytes.
    let ways = code
        .raw
        .get(33..code.raw.len() - 4)
        .ok_or_else(unreadable)?;
    let mut raw = [&[2], [0; 72].as_slice(), ways].concat();
    raw.extend_from_slice(&sha256(&[&raw])[..4]);
    let ways = Invitation::from_bytes(&raw).map_err(|_| unreadable())?;
    let addresses = Vec::from_iter(ways.addresses().iter().map(to_multiaddr));
    let mailboxes = Vec::from_iter(ways.mailboxes().iter().map(|way| (&way.relay, way.name)));

    let withdrawn_at = code.is_withdrawn.then_some(code.created_at);
    let mut new = NewRow::of((
        id,
        printed_id,
        addresses,
        mailboxes,
        code.created_at,
        withdrawn_at,
    ));
    new.copy(ask_and_is_front);
    let is_checkout = false;
    new.put(is_checkout);
    Ok((id, new))
}

/// Both sides kept the same six words. They stay, and stand in for what an opening draws.
fn convert_arrivals(rows: &mut Rows<'_>, names: &CodeNames) -> StoreResult<()> {
    rows.for_each(b"Q", &mut |rows, key, old| {
        if key.len() > 17 {
            return Ok(());
        }

        let mut old = old.fields();
        let ask = old.pass::<Option<PlannedAsk<'_>>>()?;
        let Some((name, words, first_ask)) = old.read::<Option<(Id, Vec<&str>, Option<Id>)>>()?
        else {
            return Ok(());
        };
        let name = names.get(&rows.tag("invitation", &name)).unwrap_or(&name);
        let nonce = sha256(&[b"allod/upgrade/words/1", words.join(" ").as_bytes()]);

        let mut new = NewRow::new();
        new.copy(ask);
        new.put(Some((
            name,
            commit_to(&nonce),
            Some(nonce),
            Some(nonce),
            first_ask,
        )));
        // Words in this field would confirm a pending relationship, as after the choice of an offer.
        new.put(is_confirmed(rows, &key[1..])?.then_some(words));
        rows.put(key, new);
        Ok(())
    })
}

/// No program of format 8 reads the text of an invitation of version 1, which named no mailbox.
fn drop_unreadable_invitations(rows: &mut Rows<'_>) -> StoreResult<()> {
    const OPEN: Case = 0;

    rows.for_each(b"v", &mut |rows, key, old| {
        let (state, expires, raw): (Case, Time, &[u8]) = old.fields().read()?;
        if raw.first() == Some(&1) {
            rows.delete(key);
            if state == OPEN && rows.now < expires {
                rows.losses.push(Loss::Invitation);
            }
        }
        Ok(())
    })
}

/// A check-in of format 2, up to its stage.
#[derive(Deserialize)]
struct CheckIn<'a> {
    peer: Id,
    _preview: (
        Id,
        Opaque,
        Time,
        &'a str,
        Option<Id>,
        Option<&'a str>,
        Vec<&'a str>,
    ),
    _ask: ShownAsk<'a>,
    _proofs: Vec<(Opaque, &'a [u8])>,
    _domain: Option<(DomainClaim<'a>, Time, &'a [u8])>,
    _code: Option<&'a str>,
    _answer: (Time, Vec<Selector<'a>>, Option<Time>, Option<Case>),
    _terms: CheckInTerms<'a>,
    _address: Option<RecordPath<'a>>,
    stage: Case,
}

#[derive(Deserialize)]
enum ShownAsk<'a> {
    Nothing,
    Follows,
    Here {
        #[serde(borrow)]
        _fields: (Id, [Vec<Selector<'a>>; 2]),
        _purpose: ([&'a str; 3], Option<Time>, Case),
        _terms: Option<(Id, Vec<Clause<'a>>)>,
        _recipients: Option<Vec<([&'a str; 2], Vec<u16>)>>,
    },
}

#[derive(Deserialize)]
enum CheckInTerms<'a> {
    Default,
    Named { _name: &'a str },
    Asked,
}

/// A check-in that was sent has its loan, and loses only its receipt.
fn drop_check_ins(rows: &mut Rows<'_>) -> StoreResult<()> {
    const SENT: Case = 2;
    const TRYING: Case = 0;

    rows.for_each(&[0xd0], &mut |rows, key, old| {
        rows.delete(key);
        let check_in: CheckIn<'_> = old.fields().read()?;
        if check_in.stage < SENT {
            let peer = petname_of(rows, &check_in.peer)?;
            rows.losses
                .push(peer.map_or(Loss::Scan, |peer| Loss::CheckIn { peer }));
        }
        Ok(())
    })?;

    if let Some(retries) = rows.get(b"M\0retries")? {
        let mut retries = retries.fields();
        for _ in 0..retries.read::<u64>()? {
            retries.pass::<(&str, [Time; 2], u32)>()?;
            match retries.read()? {
                TRYING => {
                    rows.losses.push(Loss::Scan);
                    break;
                }
                1 => drop(retries.pass::<Id>()?),
                _ => {}
            }
        }
    }
    rows.delete_where(b"M\0retries", |_| true)
}
