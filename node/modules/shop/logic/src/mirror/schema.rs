//! The tables and views of the schema `allod`.
//!
//! Only built-in names enter these statements, and nothing that a customer chose. No view casts a
//! value, since one customer's value of another type would then break the view for everybody.

use allod_protocol::model::{purpose::Purpose, schema::Schema, value::Type};

const VIEW_COMMENT: &str = "Lent, not owned: each row for its purpose only, until it ends or is \
    taken back. Read it, do not copy it.";

/// The member of `lent.fields` that describes a record's address. It is in the same row as the
/// lines, so both change together. No field can have this name.
pub(super) const ADDRESS_MEMBER: &str = "@address";

/// The tables and indexes, each with the statement that creates it.
const TABLES: [(&str, &str); 5] = [
    (
        "writer",
        "CREATE TABLE allod.writer \
         (node text PRIMARY KEY, position bigint NOT NULL, at timestamptz NOT NULL)",
    ),
    (
        "held",
        "CREATE TABLE allod.held (
            person text, grant_id text, node text NOT NULL, customer text, \
            purpose text NOT NULL, ends timestamptz,
            readable_until timestamptz NOT NULL, is_cut boolean NOT NULL, \
            PRIMARY KEY (person, grant_id))",
    ),
    (
        "held_customer",
        "CREATE INDEX held_customer ON allod.held (customer)",
    ),
    (
        "lent",
        "CREATE TABLE allod.lent (
            person text, grant_id text, kind text, record text, \
            fields jsonb NOT NULL, changed_at timestamptz NOT NULL,
            PRIMARY KEY (person, grant_id, kind, record),
            FOREIGN KEY (person, grant_id) REFERENCES allod.held (person, grant_id) \
            ON DELETE CASCADE)",
    ),
    // A B-tree refuses values of more than about 2,700 bytes.
    (
        "lent_email",
        "CREATE INDEX lent_email ON allod.lent USING hash ((fields->>'email'))",
    ),
];

/// The view hides rows whose time is over, so that they disappear even if the node has failed.
const READABLE_QUERY: &str = "
    SELECT h.customer, h.purpose, h.ends, l.kind, l.fields, l.changed_at, \
    l.person, l.grant_id, l.record
    FROM allod.lent l JOIN allod.held h ON h.person = l.person AND h.grant_id = l.grant_id
    WHERE h.readable_until > now() AND (h.ends IS NULL OR h.ends > now())";

/// The grants whose values a restore has paused. They have no rows in `lent`.
const PAUSED_QUERY: &str = "SELECT customer, purpose, ends, person, grant_id FROM allod.held \
    WHERE readable_until = 'epoch'";

/// Each table, index and view with the statements that create it, in the order in which they depend
/// on each other.
pub(super) fn relations() -> Vec<(String, String)> {
    let mut parts =
        Vec::from(TABLES.map(|(name, statement)| (name.to_owned(), statement.to_owned())));
    parts.extend([
        define_view("readable", "", READABLE_QUERY),
        define_view("paused", "", PAUSED_QUERY),
        define_view("label", "", &label_query()),
    ]);

    for schema in Schema::all().iter() {
        let is_newest =
            Schema::for_kind(&schema.kind).is_some_and(|newest| newest.version == schema.version);
        if is_newest {
            parts.push(define_view(schema.kind.as_str(), "", &kind_query(schema)));
        }
    }

    // These are for roles that may see one purpose. Without the barrier, their own conditions could
    // see other rows.
    for (term, short_name) in Purpose::terms_with_short_words() {
        let query = format!("SELECT * FROM allod.contact WHERE purpose = '{term}'");
        parts.push(define_view(
            &format!("contact_{short_name}"),
            "WITH (security_barrier)",
            &query,
        ));
    }
    parts
}

/// The query of the view of addresses. A row that was written before there were labels has none,
/// and counts as incomplete until it is written again.
fn label_query() -> String {
    let address = format!("fields->'{ADDRESS_MEMBER}'");
    format!(
        "SELECT customer, purpose, ends, {address}->>'label' AS label, \
            {address}->>'country_code' AS country_code, \
            {address}->>'incomplete' IS DISTINCT FROM 'false' AS incomplete, \
            changed_at, person, grant_id, kind, record
            FROM allod.readable
            WHERE {address} IS NOT NULL OR fields ?& array['street', 'postcode', 'city']"
    )
}

/// The query of the view for one kind of record, which has a column for each field.
fn kind_query(schema: &Schema) -> String {
    let mut columns = Vec::new();
    for field in schema.fields.iter() {
        // Lists and maps stay JSON, and all other values become text.
        let arrow = if matches!(field.value_type, Type::List | Type::Map) {
            "->"
        } else {
            "->>"
        };
        columns.push(format!("fields{arrow}'{0}' AS \"{0}\"", field.name));
    }

    let columns = columns.join(", ");
    let kind = schema.kind.as_str();
    format!(
        "SELECT customer, purpose, ends, {columns}, changed_at, person, grant_id, record
            FROM allod.readable WHERE kind = '{kind}'"
    )
}

/// The name of a view, with the statements that create it.
fn define_view(name: &str, options: &str, query: &str) -> (String, String) {
    let statements = format!(
        "CREATE VIEW allod.\"{name}\" {options} AS {query}; \
         COMMENT ON VIEW allod.\"{name}\" IS '{VIEW_COMMENT}'"
    );
    (name.to_owned(), statements)
}
