//! The schema `allod_store`, and every statement about it.
//!
//! A shard's `position` grows with each commit. A takeover and a commit both change the shard's
//! row, so PostgreSQL puts them in one order. Each statement about `sealed` names one shard.

/// The version of the schema, and of the rows in it, that this program writes and reads.
pub(super) const VERSION: i32 = allod_upgrade::CURRENT.postgres;

/// The shard's row changes with each commit, so its page is left mostly empty and the vault lies
/// outside it.
pub(super) const TABLES: &str = "
    CREATE TABLE allod_store.format (version int NOT NULL, proof bytea NOT NULL);
    CREATE TABLE allod_store.shard (
        shard int PRIMARY KEY CHECK (shard BETWEEN 0 AND 255), state text NOT NULL, writer uuid,
        position bigint NOT NULL, vault bytea NOT NULL, settings bytea NOT NULL, \
            notice bytea) WITH (fillfactor = 10);
    CREATE TABLE allod_store.sealed (shard int, key bytea, value bytea NOT NULL, \
        PRIMARY KEY (shard, key))
        WITH (fillfactor = 90);
    ALTER TABLE allod_store.sealed ALTER value SET STORAGE EXTERNAL;
    CREATE TABLE allod_store.company (name text PRIMARY KEY, version bigint NOT NULL, \
        value bytea NOT NULL)";

/// Whether the schema exists, and whether its tables do.
pub(super) const EXISTING_PARTS: &str = "
    SELECT EXISTS (SELECT FROM pg_namespace WHERE nspname = 'allod_store'),
        to_regclass('allod_store.format') IS NOT NULL";
pub(super) const VERSIONS: &str = "SELECT version FROM allod_store.format";
pub(super) const PROOF: &str = "SELECT proof FROM allod_store.format";

pub(super) const SHARDS: &str =
    "SELECT shard, state, writer::text, position, notice FROM allod_store.shard ORDER BY shard";
pub(super) const VAULT: &str = "SELECT vault FROM allod_store.shard WHERE shard = $1";
pub(super) const SETTINGS: &str = "SELECT settings FROM allod_store.shard WHERE shard = $1";
pub(super) const ADD_SHARD: &str = "
    INSERT INTO allod_store.shard (shard, state, position, vault, settings) \
        VALUES ($1, 'filling', 0, $2, $3)
    ON CONFLICT DO NOTHING RETURNING shard";
pub(super) const REPLACE_SETTINGS: &str =
    "UPDATE allod_store.shard SET settings = $2 WHERE shard = $1 AND state = 'filling'";
pub(super) const COUNT: &str = "SELECT count(*) FROM allod_store.sealed WHERE shard = $1";

/// `$3` is the position that stood still, and `$4` the next one. It may be sent again.
pub(super) const TAKE_OVER: &str = "
    UPDATE allod_store.shard SET writer = $2::text::uuid, position = $4, state = $6, notice = NULL
    WHERE shard = $1 AND (position = $3 AND state = $5 OR position = $4 \
        AND writer = $2::text::uuid) RETURNING vault";

/// `$3` is the next position. It may be sent again, and returns no row to a writer that is fenced.
/// Each deleted key is looked up by itself, since without statistics the planner would read the
/// whole shard for `key = ANY(…)`.
///
/// An equal value is not written again. A lost attempt may arrive just before the next commit,
/// which would miss a row that it deletes if that row had moved.
pub const COMMIT: &str = "
    WITH fence AS (
        UPDATE allod_store.shard SET position = $3, vault = coalesce($7, vault), \
            notice = coalesce($8, notice),
            state = coalesce($9, state)
        WHERE shard = $1 AND writer = $2::text::uuid AND position IN ($3::bigint - 1, $3) \
            RETURNING shard),
    put AS (
        INSERT INTO allod_store.sealed SELECT shard, k, v \
            FROM fence, unnest($4::bytea[], $5::bytea[]) x(k, v)
        ON CONFLICT (shard, key) DO UPDATE SET value = excluded.value \
            WHERE sealed.value <> excluded.value),
    gone AS (
        DELETE FROM allod_store.sealed WHERE ctid = ANY(ARRAY(
            SELECT (SELECT ctid FROM allod_store.sealed WHERE shard = $1 AND key = k)
            FROM fence, unnest($6::bytea[]) k)))
    SELECT FROM fence";

/// Lets a standby take over at once.
pub(super) const RELEASE: &str =
    "UPDATE allod_store.shard SET writer = NULL WHERE shard = $1 AND writer = $2::text::uuid";

/// Up to `$6` rows from `$4` to before `$5`, and the keys on either side. It returns no row to a
/// writer that is fenced.
pub(super) const READ: &str = "
    SELECT r.keys, r.values,
        (SELECT key FROM allod_store.sealed WHERE shard = $1 AND key < $4 \
            ORDER BY key DESC LIMIT 1),
        (SELECT key FROM allod_store.sealed WHERE shard = $1 AND key >= $5 ORDER BY key LIMIT 1)
    FROM allod_store.shard, (
        SELECT array_agg(key) AS keys, array_agg(value) AS values FROM (
            SELECT key, value FROM allod_store.sealed WHERE shard = $1 AND key >= $4 AND key < $5
            ORDER BY key LIMIT $6) x) r
    WHERE shard = $1 AND writer = $2::text::uuid AND position = $3";

/// The rows of each range from `$4` to before `$5`, up to its limit in `$6`. A value of more than
/// `$7` bytes is left out. It returns no row to a writer that is fenced, or unless the position is
/// from `$3` to `$8`.
pub(super) const READ_RANGES: &str = "
    SELECT r.keys, r.values FROM allod_store.shard, (
        SELECT array_agg(key) AS keys, \
            array_agg(CASE WHEN octet_length(value) <= $7 THEN value END) AS values
        FROM unnest($4::bytea[], $5::bytea[], $6::bigint[]) x(first, beyond, most), LATERAL (
            SELECT key, value FROM allod_store.sealed WHERE shard = $1 AND key >= first \
                AND key < beyond
            ORDER BY key LIMIT most) y) r
    WHERE shard = $1 AND writer = $2::text::uuid AND position BETWEEN $3 AND $8";

/// Counts up to `$6` rows from `$4` to before `$5`. It returns no row to a writer that is fenced.
pub(super) const COUNT_RANGE: &str = "
    SELECT (SELECT count(*) FROM (
        SELECT FROM allod_store.sealed WHERE shard = $1 AND key >= $4 AND key < $5 LIMIT $6) x)
    FROM allod_store.shard WHERE shard = $1 AND writer = $2::text::uuid AND position = $3";

/// Stops a shard that is behind the position `$2`, for every node. It may be sent again. A shard
/// that is being filled stays so, since a restore would make a part of its rows ready.
pub(super) const MARK_WENT_BACK: &str = "
    UPDATE allod_store.shard SET state = 'went_back', writer = NULL
    WHERE shard = $1 AND position < $2 AND state <> 'filling'";

pub(super) const SIZE: &str = "SELECT pg_total_relation_size('allod_store.sealed')";

/// Only earlier versions have added rows to the table `company`.
pub(super) const PUBLISHED_CHANGES: &str =
    "SELECT coalesce(sum(version), 0)::bigint FROM allod_store.company";
pub(super) const EMPTY_PUBLISHED: &str = "
    WITH emptied AS (UPDATE allod_store.company SET value = '' WHERE value <> '') SELECT 1";

/// Replaces all that the secret seals, unless a shard has moved on from the positions `$2`. The
/// positions grow, so that a takeover which has begun misses.
pub(super) const REPLACE_SECRET: &str = "
    WITH locked AS (SELECT shard, position FROM allod_store.shard FOR UPDATE),
    idle AS (
        SELECT FROM (SELECT coalesce(array_agg(position ORDER BY shard), '{}') AS positions \
            FROM locked) x
        WHERE positions = $2::bigint[]),
    shards AS (
        UPDATE allod_store.shard s \
            SET vault = x.vault, settings = x.settings, notice = NULL, position = s.position + 1
        FROM idle, unnest($1::int[], $3::bytea[], $4::bytea[]) x(shard, vault, settings) \
            WHERE s.shard = x.shard),
    emptied AS (UPDATE allod_store.company SET value = '' FROM idle)
    UPDATE allod_store.format SET proof = $5 FROM idle RETURNING version";

/// The statements of an upgrade, which share one transaction.
pub(super) const UPGRADE_VERSION: &str =
    "UPDATE allod_store.format SET version = $2 WHERE version = $1 RETURNING version";
/// Fences the last writer of a shard, unless it has moved on from the position `$2`.
pub(super) const UPGRADE_SHARD: &str = "
    UPDATE allod_store.shard SET writer = NULL, notice = NULL, position = position + 1
    WHERE shard = $1 AND position = $2 RETURNING vault";
pub(super) const UPGRADE_READ: &str = "
    SELECT key, value FROM allod_store.sealed WHERE shard = $1 AND key > $2 AND key < $3
    ORDER BY key LIMIT $4";
/// Deletes each row whose value is null, and writes the others.
pub(super) const UPGRADE_WRITE: &str = "
    WITH x AS (SELECT * FROM unnest($2::bytea[], $3::bytea[]) x(k, v)),
    put AS (
        INSERT INTO allod_store.sealed SELECT $1, k, v FROM x WHERE v IS NOT NULL
        ON CONFLICT (shard, key) DO UPDATE SET value = excluded.value)
    DELETE FROM allod_store.sealed WHERE ctid = ANY(ARRAY(
        SELECT (SELECT ctid FROM allod_store.sealed WHERE shard = $1 AND key = k)
        FROM x WHERE v IS NULL))";

/// A role without `pg_monitor` sees the replicas, but not how they follow.
pub(super) const REPLICAS: &str = "
    SELECT count(*), count(*) FILTER (WHERE sync_state IN ('sync', 'quorum')),
        count(*) FILTER (WHERE sync_state IS NULL),
        current_setting('synchronous_standby_names') <> '', current_setting('fsync')::bool
    FROM pg_stat_replication";
