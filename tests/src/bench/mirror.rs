//! MIRROR: a running company's node fills an empty PostgreSQL database.
//!
//! The floor is a program that holds the same rows in memory and inserts them into the same tables,
//! 1,000 people a commit. The figure runs from `admin mirror set` until the mirror is current, so
//! it includes making the schema.

use std::{
    path::Path,
    time::{Duration, Instant},
};

use allod_harness::{Postgres, until};
use serde_json::json;
use tokio_postgres::{Error, NoTls};

use super::measure::{Series, line, print, verdict};
use crate::real::api::Api;

/// The first fill also notes in the store that each loan is kept, so it is shown apart from the
/// later ones.
const FILLS: [(&str, usize); 2] = [("first fill", 1), ("later fills", 3)];
const FLOOR_TABLES: &str = "
    DROP SCHEMA IF EXISTS plain CASCADE; CREATE SCHEMA plain;
    CREATE TABLE plain.held (LIKE allod.held INCLUDING ALL);
    CREATE TABLE plain.lent (LIKE allod.lent INCLUDING ALL,
        FOREIGN KEY (person, grant_id) REFERENCES plain.held (person, grant_id) ON DELETE CASCADE)";
/// The mirror's rows as arrays, one row for each thousand people.
const BATCHES: &str = "
    WITH batch AS (SELECT person, (row_number() OVER (ORDER BY md5(person)) - 1) / 1000 AS number
        FROM (SELECT DISTINCT person FROM allod.held) p)
    SELECT * FROM
        (SELECT number, array_agg(person), array_agg(grant_id), array_agg(node), array_agg(customer),
            array_agg(purpose), array_agg(ends::text), array_agg(readable_until::text)
        FROM allod.held JOIN batch USING (person) GROUP BY number) h
    JOIN (SELECT number, array_agg(person), array_agg(grant_id), array_agg(kind), array_agg(record),
            array_agg(fields::text)
        FROM allod.lent JOIN batch USING (person) GROUP BY number) l USING (number)";
const HELD: &str = "
    INSERT INTO plain.held SELECT p, g, n, c, u, e::timestamptz, r::timestamptz, false
    FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[])
        x(p, g, n, c, u, e, r)";
const LENT: &str = "
    INSERT INTO plain.lent SELECT p, g, k, r, f::jsonb, now()
    FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[]) x(p, g, k, r, f)";

/// Measures and prints, for the daemon that runs in this home. It must have customers who lend, and
/// no mirror.
///
/// # Panics
/// When the mirror is refused, or does not become current.
pub fn measure(home: &Path, engine: &str) {
    if !Postgres::is_installed() {
        return line(
            "MIRROR",
            engine,
            format_args!("PostgreSQL is not installed"),
        );
    }

    let database = Postgres::start();
    fills(
        &Api::of(home).within(Duration::from_secs(90)),
        &database,
        "MIRROR",
        engine,
        &FILLS,
    );
}

/// Fills the mirror so many times under each heading, and removes it after each time.
pub(super) fn fills(
    api: &Api,
    database: &Postgres,
    name: &str,
    engine: &str,
    fills: &[(&str, usize)],
) {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .expect("a runtime");
    for &(heading, times) in fills {
        let mut series = Series::default();
        let mut people = String::new();
        for _ in 0..times {
            let began = Instant::now();
            let mut mirror = api
                .post("/v1/mirror", &json!({ "url": database.url() }))
                .expect("the mirror is set");
            until("the mirror is current", 600, || {
                mirror["state"] == "current" || {
                    mirror = api.get("/v1/mirror", &[]).expect("there is a mirror");
                    mirror["state"] == "current"
                }
            });
            let figure = began.elapsed();
            people = database.sql("SELECT count(DISTINCT person) FROM allod.lent");
            assert_ne!(people, "0", "nobody lends anything");

            series.push(
                runtime
                    .block_on(plain_batches(database))
                    .expect("the rows are inserted"),
                figure,
                1,
            );
            api.post("/v1/mirror/remove", &json!({}))
                .expect("the mirror is removed");
            database.sql("TRUNCATE allod.held, allod.lent");
        }

        let reached = verdict(&[(series.ratio().median, 3.0)]);
        print(
            &format!("{name} {people} people, {heading}"),
            engine,
            &series,
            format_args!("goal 3: {reached}"),
        );
    }
}

async fn plain_batches(database: &Postgres) -> Result<Duration, Error> {
    let (mut client, connection) = tokio_postgres::connect(&database.url(), NoTls).await?;
    tokio::spawn(connection);
    client.batch_execute(FLOOR_TABLES).await?;
    let columns =
        |row: &tokio_postgres::Row| Vec::from_iter((1..row.len()).map(|index| row.get(index)));
    let batches: Vec<Vec<Vec<Option<String>>>> = client
        .query(BATCHES, &[])
        .await?
        .iter()
        .map(columns)
        .collect();
    let held = client.prepare(HELD).await?;
    let lent = client.prepare(LENT).await?;
    let began = Instant::now();

    for batch in &batches {
        let (loans, records) = batch.split_at(held.params().len());
        let tx = client.transaction().await?;
        tx.execute_raw(&held, loans).await?;
        tx.execute_raw(&lent, records).await?;
        tx.commit().await?;
    }
    Ok(began.elapsed())
}
