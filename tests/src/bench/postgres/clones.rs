//! Fills a company by cloning customers who really paired and lent five fields.
//!
//! A clone has all rows of its original, under fresh ids, routes and hint keys, with a name and a
//! customer number of its own. The node reads its values like anybody's. No engine exists that
//! could connect as a clone.

use std::{collections::BTreeMap, error::Error, pin::pin, time::Duration};

use allod_crypto::{Domain, Padding, Vault, seal_with_prefix};
use allod_protocol::{
    back_office::feed,
    model::{
        id::{GrantId, RelationshipId},
        time::Now,
    },
    peer::{
        case::Case,
        chosen_labels::ChosenLabels,
        relationship::{PeerRef, Relationship},
    },
    sharing::grant::Grant,
    step::{
        store::{Batch, Overlay, Row, StoreFault, View},
        table::{Key, Sealing, Table},
        tx::{Tx, open_row},
    },
};
use allod_store::{
    MemoryStore,
    postgres::{PostgresStore, WatchOutcome},
};
use getrandom::SysRng;
use rand_core::UnwrapErr;
use tokio::runtime::Builder;
use tokio_postgres::{NoTls, binary_copy::BinaryCopyInWriter, types::Type};

use super::company::Company;
use crate::bench::customers::{fill, shop::Shop};

const DROP_INDEX: &str = "ALTER TABLE allod_store.sealed DROP CONSTRAINT sealed_pkey";
const COPY: &str = "COPY allod_store.sealed FROM STDIN (FORMAT binary)";
const ADD_INDEX: &str =
    "ALTER TABLE allod_store.sealed ADD PRIMARY KEY (shard, key); ANALYZE allod_store.sealed";
/// The rows of these tables are made anew for a clone, or do not last. All deadlines of pairings
/// would come at once.
const NOT_COPIED: [Table; 9] = [
    Table::Roster,
    Table::Queue,
    Table::Petnames,
    Table::Feed,
    Table::Activity,
    Table::Invitations,
    Table::Jobs,
    Table::Deadlines,
    Table::LoanChecks,
];

type Id = [u8; 16];

/// A real customer.
struct Original {
    id: RelationshipId,
    grant: GrantId,
    /// The ids of the two logs and of the grant, which keys hold in their scoped form.
    scoped: [Id; 3],
    /// What else must differ between two customers: the routes, and a part of the hint key.
    unique: [Id; 3],
    /// Its rows, opened.
    rows: Vec<Row>,
}

/// The customer number of the n-th clone.
pub fn number(clone: usize) -> String {
    format!("K-{clone:07}")
}

/// Makes the store of a new company, with so many real customers and so many in all.
///
/// # Errors
/// The first pairing or loan that failed.
pub fn make(company: &Company, real: usize, all: usize) -> Result<(), String> {
    let mut shop = Shop::of(company.first());
    fill(&mut shop, real)?;
    shop.node
        .stop()
        .map_err(|ended| format!("the daemon did not stop in order: {ended:?}"))?;
    let shard = company.shard();
    let Ok(WatchOutcome::TakenOver(vault)) = shard.try_take_over() else {
        return Err("the shard was not released".to_owned());
    };

    let vault = Vault::read(&vault)
        .expect("it is a vault")
        .unlock_unprotected()
        .expect("it has no passphrase");
    let stored = PostgresStore::new(shard.clone()).scan(&[], None, usize::MAX);
    shard.release();

    let runtime = Builder::new_current_thread().enable_all().build();
    let runtime = runtime.expect("a runtime needs no thread");
    let stored = stored.map_err(|fault| fault.to_string())?;
    let cloned = runtime.block_on(clone_all(company, &vault, &stored, all - real));
    cloned.map_err(|fault| format!("{fault:?}"))
}

/// Adds the clones' rows with `COPY`, and builds the index afterwards, which is many times faster
/// than commits.
async fn clone_all(
    company: &Company,
    vault: &Vault,
    stored: &[Row],
    count: usize,
) -> Result<(), Box<dyn Error>> {
    let mut rng = UnwrapErr(SysRng);
    let now = Now {
        wall: allod_text::time_text::now(),
        running: Duration::ZERO,
    };
    let nothing = MemoryStore::new();
    let mut all = Batch::new();
    let mut meta = Batch::new();
    for (key, value) in stored {
        all.put(key.clone(), value.clone());
        if is_meta(key) {
            meta.put(key.clone(), value.clone());
        }
    }
    let all = Overlay::new(&nothing, &all);
    let originals = originals(&Tx::new(&all, vault, &mut rng, now), vault, stored)?;

    let (client, connection) = tokio_postgres::connect(&company.postgres.url(), NoTls).await?;
    tokio::spawn(connection);
    let forget_meta = "DELETE FROM allod_store.sealed WHERE key = ANY($1)";
    let meta_keys = Vec::from_iter(meta.writes().map(|(key, _)| key));
    client.execute(forget_meta, &[&meta_keys]).await?;
    client.batch_execute(DROP_INDEX).await?;
    let types = [Type::INT4, Type::BYTEA, Type::BYTEA];
    let mut copy = pin!(BinaryCopyInWriter::new(client.copy_in(COPY).await?, &types));

    for clone in 0..count {
        // A clone's rows depend on no stored row but the feed's head.
        let below = Overlay::new(&nothing, &meta);
        let mut tx = Tx::new(&below, vault, &mut rng, now);
        originals[clone % originals.len()].write_clone(&mut tx, vault, clone)?;
        let (writes, _) = tx.finish();
        for (key, value) in writes.writes() {
            match value {
                Some(value) if is_meta(key) => meta.put(key.to_vec(), value.to_vec()),
                Some(value) => copy.as_mut().write(&[&0, &key, &value]).await?,
                None => {}
            }
        }
    }

    for (key, value) in meta.writes() {
        copy.as_mut().write(&[&0, &key, &value]).await?;
    }
    copy.finish().await?;
    Ok(client.batch_execute(ADD_INDEX).await?)
}

fn is_meta(key: &[u8]) -> bool {
    Table::from_key(key) == Some(Table::Meta)
}

fn originals(tx: &Tx<'_>, vault: &Vault, stored: &[Row]) -> Result<Vec<Original>, StoreFault> {
    let mut all = Vec::new();
    let mut owners = BTreeMap::new();
    for peer in Relationship::load_all(tx)? {
        let id = peer.id;
        let grant = Grant::load_open_with(tx, peer.id)?[0].id;
        let keys = &peer.key_sets[0];
        let hint = Key::hint_key(id);
        let (_, hint) = open_row(
            vault,
            hint.as_bytes(),
            &tx.get_raw(&hint)?.expect("it is paired"),
        )?;
        let unique = [
            keys.my_route.into(),
            keys.their_route.into(),
            hint[8..24].try_into().expect("it is sixteen"),
        ];
        let scoped: [Id; 3] = [
            peer.my_first_log.into(),
            peer.their_first_log.into(),
            grant.into(),
        ];
        let marks = scoped
            .map(|scoped| *id.scope(scoped).as_bytes())
            .into_iter()
            .chain([id.into()]);
        owners.extend(marks.map(|mark| (mark, all.len())));

        all.push(Original {
            id,
            grant,
            scoped,
            unique,
            rows: Vec::new(),
        });
    }

    for (key, value) in stored {
        let Some(table) = Table::from_key(key).filter(|table| !NOT_COPIED.contains(table)) else {
            continue;
        };

        let plain = if table.sealing() == Sealing::Raw {
            value.clone()
        } else {
            open_row(vault, key, value)?.1.to_vec()
        };
        let owner = key
            .windows(16)
            .chain(plain.windows(16))
            .find_map(|mark| owners.get(mark));
        if let Some(owner) = owner
            && table != Table::Meta
        {
            all[*owner].rows.push((key.clone(), plain));
        }
    }
    Ok(all)
}

impl Original {
    fn write_clone(&self, tx: &mut Tx<'_>, vault: &Vault, clone: usize) -> Result<(), StoreFault> {
        let mut fresh = |mut id: Id| {
            tx.rng.fill_bytes(&mut id);
            id
        };
        let id = RelationshipId::from(fresh(self.id.into()));
        let shown = GrantId::from(fresh(self.grant.into()));
        let mut changes = Vec::from(self.unique.map(|old| (old, fresh(old))));
        changes.extend(
            self.scoped
                .map(|old| (*self.id.scope(old).as_bytes(), *id.scope(old).as_bytes())),
        );
        changes.push((self.id.into(), id.into()));

        for (key, plain) in &self.rows {
            let table = Table::from_key(key).expect("it was read from one");
            let key = if table == Table::GrantIds {
                Key::shown_grant_id(shown)
            } else {
                Key::from_stored(changed(key, &changes))
            };
            let padding = match table.sealing() {
                Sealing::Raw => {
                    tx.put_raw(&key, plain.clone());
                    continue;
                }
                Sealing::Padded => Padding::Padme,
                Sealing::Unpadded => Padding::None,
            };
            let bucket = vault.bucket(key.bucket());
            let plain = changed(plain, &changes);
            let generation = bucket.generation().to_le_bytes();

            let stored = seal_with_prefix(
                &generation,
                bucket.key(),
                Domain::Row,
                key.as_bytes(),
                &plain,
                padding,
                tx.rng,
            );
            tx.put_raw(&key, stored);
        }

        let mut peer = Relationship::load(tx, id)?;
        let grant = Grant::load_open_with(tx, id)?.remove(0);
        peer.petname = format!("{} {clone}", peer.their_profile.name);
        tx.put(&Key::petname(tx.petname_tag(&peer.petname)), &PeerRef(id));
        tx.put(&Key::relationship(id), &peer);
        Grant {
            shown_id: shown,
            ..grant
        }
        .save(tx);
        ChosenLabels {
            customer: Some(number(clone)),
            ..ChosenLabels::default()
        }
        .save(tx, id)?;
        feed::move_to_end(tx, id)
    }
}

fn changed(bytes: &[u8], changes: &[(Id, Id)]) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    for (old, new) in changes {
        let mut from = 0;
        while let Some(at) = memchr::memmem::find(&bytes[from..], old) {
            from += at + new.len();
            bytes[from - new.len()..from].copy_from_slice(new);
        }
    }
    bytes
}
