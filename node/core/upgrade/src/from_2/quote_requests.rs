//! Converts quote requests: their proxies lose their logins, and a chosen offer gets its address.

use allod_protocol::step::store::StoreResult;
use serde::Deserialize;

use super::{
    addresses,
    layouts::{DomainClaim, HOME, MailboxAddress, RecordPath},
    secrets,
};
use crate::{
    fields::{Case, Fields, Id, NewRow, OldRow, Opaque, Time},
    rows::Rows,
};

type Decimal = (i128, u8);
/// An answer, its least and greatest value, and its only one.
type Criterion<'a> = (&'a str, [Option<Decimal>; 2], Option<Scalar<'a>>);
type FieldPath<'a> = (RecordPath<'a>, &'a str);

#[derive(Deserialize)]
enum Scalar<'a> {
    Text { _value: &'a str },
    Integer { _value: i128 },
    Decimal { _value: Decimal },
    Boolean { _value: bool },
    Date { _value: (i16, u8, u8) },
    Instant { _value: i64 },
    Bytes { _value: &'a [u8] },
}

/// From `id` to `published`.
#[derive(Deserialize)]
struct Request<'a> {
    _id: Id,
    _text: &'a str,
    _category: Case,
    _area: Option<&'a str>,
    _price_max: Option<(Decimal, &'a str)>,
    _added_and_until: [Time; 2],
    _terms: Option<&'a str>,
    _ended: Option<Time>,
    _published: Option<Need<'a>>,
}

#[derive(Deserialize)]
struct Need<'a> {
    _category: Case,
    _area: &'a str,
    _last_day: u16,
    _tells: Vec<(Case, Scalar<'a>)>,
    _says: &'a str,
}

#[derive(Deserialize)]
struct Offer<'a> {
    _name: &'a str,
    _category: Case,
    _areas: Vec<&'a str>,
    _issued_and_until: [Time; 2],
    _prices: (&'a str, Decimal, Decimal, Option<Decimal>),
    _zone: &'a str,
    _rates: Vec<(Hours, u8, Decimal)>,
    _requires: Vec<Criterion<'a>>,
    _facts: Vec<(&'a str, Scalar<'a>)>,
    _asks: Vec<FieldPath<'a>>,
    _purpose: &'a str,
    _keeps_s: u64,
    _terms: Vec<&'a str>,
}

#[derive(Deserialize)]
enum Hours {
    Between { _minutes: [u16; 2] },
    Meter,
}

#[derive(Deserialize)]
enum OfferSource<'a> {
    Typed {
        _from: &'a str,
        _is_current: bool,
    },
    Peer {
        relationship: Id,
        _offer: (Id, bool, bool),
    },
    Relay {
        _seller: DomainClaim<'a>,
        _inbox: (&'a [u8], Vec<MailboxAddress<'a>>),
        _offer: (Opaque, bool, Option<&'a str>),
    },
}

pub(super) fn convert(rows: &mut Rows<'_>) -> StoreResult<()> {
    rows.convert_each(b"(", convert_request)
}

fn convert_request(rows: &mut Rows<'_>, key: &[u8], old: &OldRow) -> StoreResult<NewRow> {
    let mut old = old.fields();
    let mut new = NewRow::new();
    new.copy(old.pass::<Request<'_>>()?);

    let is_published: bool = old.read()?;
    new.put(is_published);
    if is_published {
        new.copy(old.pass::<([Opaque; 2], &[u8])>()?);
        let mailboxes: Vec<(&str, Option<&str>, bool, Option<&str>)> = old.read()?;
        let mailboxes = mailboxes
            .into_iter()
            .map(|(relay, proxy, is_posted, cursor)| {
                let proxy = proxy.map(|url| secrets::without_login(rows, key, relay, url));
                (relay, proxy, is_posted, cursor)
            });
        new.put(Vec::from_iter(mailboxes));
    }

    new.copy(old.pass::<Vec<[Id; 2]>>()?);
    let has_deal: bool = old.read()?;
    new.put(has_deal);
    if has_deal {
        convert_deal(rows, old, &mut new)?;
    }
    Ok(new)
}

fn convert_deal(rows: &Rows<'_>, mut old: Fields<'_>, new: &mut NewRow) -> StoreResult<()> {
    let ((_, _, source, _, _), bytes) =
        old.span::<(Id, Offer<'_>, OfferSource<'_>, Time, Vec<FieldPath<'_>>)>()?;
    new.copy(bytes);

    let choice = match source {
        OfferSource::Peer { relationship, .. } => addresses::choice_for(rows, relationship)?,
        OfferSource::Typed { .. } | OfferSource::Relay { .. } => None,
    };
    match &choice {
        Some(choice) => new.copy(choice.fields().pass::<RecordPath<'_>>()?),
        None => new.put(HOME),
    }
    new.copy(old.rest());
    Ok(())
}
