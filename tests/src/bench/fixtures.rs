//! The records, companies and grants that workloads start from, built in memory and not timed.

use std::{fmt::Write, time::Duration};

use allod_crypto::{AgreementIdentity, RelationshipSecret, SecretKey, SigningIdentity};
use allod_protocol::{
    model::{
        id::{LogId, RouteId},
        path::{FieldName, RecordPath},
        value::Value,
    },
    peer::relationship::{NewRelationship, Relationship, Side},
    step::{
        command::{ImportItem, Mode, NodeKind, PeerState},
        store::Batch,
        tx::Tx,
    },
    wire::body::Profile,
};
use allod_text::time_text;
use getrandom::SysRng;
use rand_core::{Rng, UnwrapErr};

use super::{
    memory_pair::{Pair, Who, column, customer, grant, petname},
    node::Node,
};
use crate::sample_bills::Invoice;

/// Records of one import command: below what one step may write.
const PAGE_RECORDS: usize = 100;

/// A text of so many bytes that no two numbers share.
pub fn text(number: usize, bytes: usize) -> String {
    let mut text = format!("{number:010} ");
    while text.len() < bytes {
        text.push_str("the quick brown fox jumps over the lazy dog ");
    }
    text.truncate(bytes);
    text
}

/// The n-th record.
pub fn record(number: usize) -> RecordPath {
    format!("transaction/t{number:08}")
        .parse()
        .expect("a plain path")
}

/// Records with fields of so many bytes, in pages of one import command each.
pub fn pages(
    records: usize,
    fields: usize,
    value_bytes: usize,
) -> impl Iterator<Item = Vec<ImportItem>> {
    let names: Vec<FieldName> = field_names(fields);
    let item = move |number: usize| {
        let value = |place| Value::text(text(number * 16 + place, value_bytes));
        let fields = names
            .iter()
            .enumerate()
            .map(|(place, name)| (name.clone(), value(place)))
            .collect();
        let mut item = ImportItem::new(record(number), fields);
        // A payment has no identifier, and is known by its day, amount and text.
        item.identity.natural_keys = vec![format!("payment {number}")];
        item
    };
    let mut next = 0;

    std::iter::from_fn(move || {
        let end = (next + PAGE_RECORDS).min(records);
        let page: Vec<ImportItem> = (next..end).map(&item).collect();
        next = end;
        (!page.is_empty()).then_some(page)
    })
}

fn field_names(fields: usize) -> Vec<FieldName> {
    let name = |place| {
        if place == 0 {
            "amount".to_owned()
        } else {
            format!("field{place}")
        }
    };
    (0..fields)
        .map(|place| FieldName::parse(&name(place)).expect("a plain name"))
        .collect()
}

/// The name of one of a thousand shops.
pub fn shop(number: usize) -> String {
    const SYLLABLES: [&str; 10] = [
        "BA", "CHE", "DOR", "FLI", "GRAN", "LU", "MON", "PRE", "SOL", "VAL",
    ];
    [100, 10, 1]
        .map(|place| SYLLABLES[number / place % 10])
        .concat()
        + "NET"
}

/// A bank's file with five columns, and twenty payments a day until today. They go to a thousand
/// shops, of which a few get most. One in twenty is a direct debit, and hardly any two have the
/// same text.
pub fn statement(rows: usize) -> String {
    let mut statement = "date,counterparty,description,amount,currency\n".to_owned();
    let today = time_text::now();
    for row in 0..rows {
        // There are no times before 1970, which is far enough for 400,000 rows.
        let day = &time_text::format_sortable(
            today.before(Duration::from_secs(row as u64 / 20 * 86_400)),
        )[..10];
        let mixed = row * 2_654_435_761 % 4_294_967_291;
        let number = if row % 2 == 0 {
            mixed % 1_000
        } else {
            mixed % 30
        };
        let name = shop(number);
        let euros = mixed % 89 + 1;
        let cents = mixed % 97;
        let label = match number % 20 {
            0 => format!("PRLV SEPA {name} REF {mixed}"),
            _ => format!("CB {name} {}/{} {mixed}", &day[8..], &day[5..7]),
        };
        let _ = writeln!(statement, "{day},{name},{label},-{euros}.{cents:02},EUR");
    }
    statement
}

/// Bills from ten shops of a [`statement`], for one in ten of their newest payments. That is about
/// one bill a month from each.
pub fn bills(statement: &str, count: usize) -> Vec<Invoice> {
    let sellers: Vec<String> = (0..10).map(shop).collect();
    let rows = statement.lines().map(|row| Vec::from_iter(row.split(',')));
    let paid = rows.filter(|cells| sellers.iter().any(|seller| seller == cells[1]));
    let bill = |(number, cells): (usize, Vec<&str>)| {
        let total = cells[3].trim_start_matches('-');
        Invoice::new(cells[1], &format!("F-{number:05}"), cells[0], total)
    };
    paid.step_by(10).take(count).enumerate().map(bill).collect()
}

/// An import, as a command.
pub fn import(items: Vec<ImportItem>) -> allod_imports_engine::commands::Import {
    allod_imports_engine::commands::Import::new(items, "import")
}

/// A person with so many records of one field, and a company that is paired with her.
pub fn with_records(records: usize, value_bytes: usize) -> Pair {
    let mut pair = Pair::in_memory();
    for page in pages(records, 1, value_bytes) {
        pair.person.ask(import(page));
    }
    pair.settle();
    pair.meet(0);
    pair
}

/// The column of all records' amounts.
pub const COLUMN: &str = "transaction/*/amount";

/// The company holds the whole column.
pub fn lend_column(pair: &mut Pair) {
    pair.command(
        Who::Person,
        grant(&petname(0), vec![column(COLUMN)], Mode::Follow),
    )
    .expect("it is lent");
}

/// What the company calls the person.
pub fn owner() -> String {
    customer(0)
}

/// Rows of relationships with peers that do not exist, each with its own keys, made without
/// handshakes.
pub fn relationships(node: &Node, petnames: impl Iterator<Item = String>) -> Batch {
    let vault = node.vault();
    let mut rng = UnwrapErr(SysRng);
    let now = node.now();
    let mut tx = Tx::new(node.view(), &vault, &mut rng, now);
    let secret = || SecretKey::from_bytes(random());
    for petname in petnames {
        let new = NewRelationship {
            side: Side::Inviter,
            petname: petname.clone(),
            their_profile: Profile {
                name: petname,
                kind: NodeKind::Person,
                addresses: Vec::new(),
                hint_topic: 3,
            },
            tag: random(),
            my_route: RouteId::from_bytes(random()),
            their_route: RouteId::from_bytes(random()),
            my_log: LogId::from_bytes(random()),
            their_log: LogId::from_bytes(random()),
            signing: SigningIdentity::from_bytes(&random()),
            agreement: AgreementIdentity::from_bytes(&random()),
            their_verify_key: random(),
            their_static_key: random(),
            keys: RelationshipSecret::next(&secret(), secret(), secret(), b"benchmark")
                .into_key_schedule(),
        };
        let until = now.wall.after(Duration::from_secs(600));
        let mut relationship =
            Relationship::create(&mut tx, new, until).expect("it can be written");
        relationship.confirmed_here = true;
        relationship.confirmed_there = true;
        relationship.state = PeerState::Paired;
        relationship.save(&mut tx);
    }
    tx.finish().0
}

fn random<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    UnwrapErr(SysRng).fill_bytes(&mut bytes);
    bytes
}
