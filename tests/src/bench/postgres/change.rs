//! What a customer's change costs a company, from its arrival until it is durable in PostgreSQL.
//!
//! A twin of the company takes the same changes on sled. The floor is the twin's time outside its
//! commits, and the time that a plain client needs to send the twin's writes to another shard, with
//! the store's own statement.

use std::{
    sync::mpsc::{self, Sender},
    time::{Duration, Instant},
};

use allod_protocol::step::{
    command,
    store::{Batch, Row, Store, StoreFault, View},
};
use allod_store::{
    EngineName,
    postgres::{COMMIT, PostgresStore},
};
use tokio::runtime::Runtime;
use tokio_postgres::{Client, NoTls, Statement};

use super::company::Company;
use crate::bench::{
    fixtures,
    measure::{Seconds, Series, Spread, print, verdict},
    memory_pair::{Pair, Who, item, path},
    node::Dir,
};

const RECORDS: usize = 1_000;
const CHANGES: usize = 600;
const WRITER: &str = "00000000-0000-0000-0000-000000000001";

pub(super) fn measure(company: &Company) {
    let mut original = fixtures::with_records(RECORDS, 20);
    let dir = Dir::new();
    let (told, commits) = mpsc::channel();
    fixtures::lend_column(&mut original);
    let shard = company.shard();
    for number in [0, 1] {
        shard
            .database()
            .add_shard(number, &[], &[])
            .expect("the server runs");
    }
    shard
        .seize(&shard.database().load_shards().expect("the server runs")[0])
        .expect("nobody else writes");
    let sled = allod_store::open(
        EngineName::Sled,
        &dir.at("sled"),
        allod_store::IfMissing::Create,
    )
    .expect("the directory is empty");
    let stores: [Box<dyn Store>; 2] = [
        Box::new(PostgresStore::new(shard)),
        Box::new(Timed { store: sled, told }),
    ];
    let mut pairs =
        stores.map(|store| Pair::of(original.person.copied(), original.company.over(store)));
    pairs.iter_mut().for_each(Pair::settle);
    let mut plain = Plain::connect(company);
    for (batch, _) in commits.try_iter() {
        plain.commit(&batch);
    }

    let mut series = Series::default();
    let mut engine = Vec::new();
    let mut statements = Vec::new();
    for number in 0..CHANGES {
        let field = path(&format!("{}/amount", fixtures::record(number)));
        let [figure, mut twin] = pairs.each_mut().map(|pair| {
            let set = command::Set {
                items: vec![item(field.clone(), "changed")],
                about: Vec::new(),
            };
            pair.company_busy = Duration::ZERO;
            pair.command(Who::Person, set).expect("it is her own field");
            pair.company_busy
        });
        let mut sent = Duration::ZERO;
        for (batch, took) in commits.try_iter() {
            twin -= took;
            sent += plain.commit(&batch);
        }
        assert!(!sent.is_zero(), "the change arrives");

        series.push(sent + twin, figure, 1);
        engine.push(twin.as_secs_f64());
        statements.push(sent.as_secs_f64());
    }
    let engine = Spread::of(engine).median;
    let statement = Spread::of(statements).median;
    let most = 1.5 * statement + engine;
    let met = verdict(&[(series.figure().median, most)]);
    let most = Seconds(most);
    let goal = format!(
        "goal 1.5 x {} + {} = {most}: {met}",
        Seconds(statement),
        Seconds(engine)
    );
    print(
        "POSTGRES a durable change",
        "",
        &series,
        format_args!("{goal}"),
    );
}

/// A store that reports each batch, with the time that it took.
struct Timed {
    store: Box<dyn Store>,
    told: Sender<(Batch, Duration)>,
}

impl View for Timed {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        self.store.get(key)
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        self.store.scan(prefix, after, limit)
    }
}

impl Store for Timed {
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        let began = Instant::now();
        self.store.commit(batch)?;
        let _ = self.told.send((batch.clone(), began.elapsed()));
        Ok(())
    }

    fn check(&self) -> Result<(), StoreFault> {
        self.store.check()
    }

    fn size_bytes(&self) -> u64 {
        self.store.size_bytes()
    }

    fn engine(&self) -> &'static str {
        self.store.engine()
    }
}

/// The writer of shard 1.
struct Plain {
    runtime: Runtime,
    client: Client,
    statement: Statement,
    position: i64,
}

impl Plain {
    fn connect(company: &Company) -> Self {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .expect("a runtime");
        let connected = runtime.block_on(async {
            let (client, connection) = tokio_postgres::connect(&company.postgres.url(), NoTls).await?;
            tokio::spawn(connection);
            // Without the store's settings the statement would be planned each time, and the floor
            // would be too high.
            let begin = format!(
                "SET plan_cache_mode = force_generic_plan; SET enable_seqscan = off; SET enable_bitmapscan = off;
                SET jit = off; UPDATE allod_store.shard SET writer = '{WRITER}', position = 0 WHERE shard = 1"
            );
            client.batch_execute(&begin).await?;
            client.prepare(COMMIT).await.map(|statement| (client, statement))
        });
        let (client, statement) = connected.expect("the server runs");

        Self {
            runtime,
            client,
            statement,
            position: 0,
        }
    }

    fn commit(&mut self, batch: &Batch) -> Duration {
        let (keys, values): (Vec<_>, Vec<_>) = batch
            .writes()
            .filter_map(|(key, value)| Some((key, value?)))
            .unzip();
        let deleted = Vec::from_iter(
            batch
                .writes()
                .filter(|(_, value)| value.is_none())
                .map(|(key, _)| key),
        );
        let no_bytes = None::<&[u8]>;
        let no_text = None::<&str>;
        let began = Instant::now();
        self.position += 1;

        let sent = self.runtime.block_on(self.client.query_one(
            &self.statement,
            &[
                &1_i32,
                &WRITER,
                &self.position,
                &keys,
                &values,
                &deleted,
                &no_bytes,
                &no_bytes,
                &no_text,
            ],
        ));
        sent.expect("it is the shard's writer");
        began.elapsed()
    }
}
