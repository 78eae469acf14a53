//! One table under its header: from rows to records.

use allod_protocol::{
    limits::FIELDS_PER_RECORD_MAX,
    path::{FieldName, Kind, RecordPath},
    schema::Schema,
    value::{Date, Scalar, Type, Value},
};
use csv::StringRecord;

use super::{
    balance::{self, Verdict},
    columns::{Column, Columns, DAYS, Seen},
    header::is_money,
    identity::{self, RowDraft, letters},
    map::{TableMap, plain_title},
    money::{Money, Paid, Signs},
    rows::Row,
};
use crate::import::{
    Collected, Hints, ImportError, ImportItem, Position, Reason,
    digest::{Content, Digest},
    too_many_fields,
    words::{WORDS, is_currency, measure},
    written::{instant, without_hour},
};

/// The texts that identify a payment together with its date and amount, best first.
pub(super) const PAYMENT_TEXTS: [&str; 5] = ["description", "counterparty", "booking_text", "reference", "note"];
/// The fields that identify a reading. Its value is not among them, since it may be corrected later.
pub(super) const READING_TOLD_BY: [&str; 6] = ["from", "to", "date", "meter", "commodity", "direction"];
/// The suffix of the extra field that keeps a date cell's full text when it includes a time.
const AS_WRITTEN: &str = "_text";

/// Facts from the lines above the header, which apply to all rows.
#[derive(Default)]
pub(super) struct Above {
    account: Option<String>,
    currency: Option<String>,
}

/// A table whose columns are known.
pub(super) struct Table<'k> {
    kind: &'k Kind,
    schema: Option<&'static Schema>,
    pub(super) columns: Columns,
    pub(super) money: Option<Money>,
    /// The column that dates each row.
    pub(super) when: Option<usize>,
    /// The column that says whether a payment took place.
    pub(super) state: Option<usize>,
    pub(super) identifier: Option<usize>,
    about: Option<usize>,
    /// The columns by which rows are told apart.
    pub(super) told_by: Vec<usize>,
    above: Above,
}

impl Above {
    /// Takes in a line such as `Konto;DE12…` or `Devise : EUR`.
    pub(super) fn read(&mut self, cells: &StringRecord) {
        let parts: Vec<&str> =
            cells.iter().flat_map(|cell| cell.split(':')).map(str::trim).filter(|part| !part.is_empty()).collect();
        for pair in parts.windows(2) {
            let label = plain_title(pair[0]);
            if WORDS.columns.account.contains(&label) && pair[1].bytes().any(|byte| byte.is_ascii_digit()) {
                self.account.get_or_insert_with(|| crate::import::budget::label(pair[1]));
            }
            let currency = measure(pair[1]).filter(|measure| is_currency(measure));
            if let Some(currency) = currency.filter(|_| WORDS.columns.currency.contains(&label)) {
                self.currency.get_or_insert_with(|| currency.to_owned());
            }
        }
    }
}

impl<'k> Table<'k> {
    /// Assigns a field to each column, whose cells must have been observed. Fails if the user has to decide.
    pub(super) fn new(
        mut columns: Columns,
        kind: &'k Kind,
        map: Option<&TableMap>,
        above: Above,
        hints: &Hints<'_>,
    ) -> Result<Self, ImportError> {
        let schema = Schema::of(kind);
        if let Some(map) = map {
            columns.follow(map, schema)?;
        }
        if let Some(schema) = schema {
            columns.name_known(schema);
        }
        if let Some(schema) = schema.filter(|schema| schema.key.is_empty() && !columns.have_days()) {
            columns.infer(schema, "date", Seen::are_days);
        }
        let mut money = None;
        if let Some(schema) = schema.filter(|schema| is_money(schema)) {
            let apart = Money::apart(&columns, map)?;
            if let Some(amount) = columns.of("amount").filter(|_| apart.is_some()) {
                // The user's map names other columns for the amounts.
                columns.0[amount].name = None;
            }
            columns.infer_money(schema, apart.is_some())?;
            money = apart.or_else(|| Money::together(&columns));
            columns.infer_text(schema);
        }
        columns.name_rest(schema);
        if let Some(money) = &money {
            money.are_decimals(&mut columns);
        }
        columns.agree(map)?;
        let when = match schema {
            // Named records need no date.
            Some(schema) if !schema.key.is_empty() => None,
            Some(_) => DAYS.iter().find_map(|field| columns.of(field)),
            None => columns.0.iter().position(|column| column.seen.are_days()),
        };
        let id = map.and_then(|map| map.columns.iter().find(|(name, _)| name.is_id()));
        let state = columns.0.iter().position(|column| WORDS.columns.state.contains(&column.plain));
        let state = state.filter(|_| money.is_some());
        let identifier = match id {
            Some((_, column)) => Some(columns.mapped(column)?),
            None => columns.identifier(),
        };
        let about = hints
            .about
            .map(|title| columns.titled(title).ok_or_else(|| ImportError::NoColumn { column: title.to_owned() }));
        let of = |fields: &[&str]| fields.iter().filter_map(|field| columns.of(field)).collect::<Vec<_>>();
        let told_by = match (&money, schema) {
            (Some(_), _) => {
                let texts = of(&PAYMENT_TEXTS);
                if texts.is_empty() { columns.longest_text().into_iter().collect() } else { texts }
            }
            (None, Some(schema)) if schema.kind.as_str() == "consumption" => of(&READING_TOLD_BY),
            (None, _) => Vec::new(),
        };
        Ok(Self { kind, schema, about: about.transpose()?, columns, money, when, state, identifier, told_by, above })
    }

    /// The titles of the columns, each with the field that it became.
    pub(super) fn into_names(self) -> Vec<(String, FieldName)> {
        let name = |(index, column): (usize, &Column)| {
            let name = column.name.clone().expect("all columns are named");
            (column.title.clone(), if self.takes(index) { field_name("amount") } else { name })
        };
        self.columns.0.iter().enumerate().map(name).collect()
    }

    /// Whether a column's cells go into the amount.
    pub(super) fn takes(&self, column: usize) -> bool {
        self.money.as_ref().is_some_and(|money| money.takes(column))
    }

    /// The day of a row, if that column tells one.
    pub(super) fn day(&self, cells: &StringRecord, column: usize) -> Option<String> {
        let (cell, Column { days, century, .. }) = (cells.get(column)?, &self.columns.0[column]);
        let day = days.date(without_hour(cell).0, century.or(Some(20))).map(|day| day.to_string());
        day.or_else(|| instant(cell)?.to_string().get(..10).map(str::to_owned))
    }

    /// Reads one row.
    pub(super) fn draft(&self, row: &Row, collected: &mut Collected) -> Option<RowDraft> {
        let (place, columns) = (row.place(), &self.columns.0);
        let lacking = columns.get(row.cells.len()..).unwrap_or_default();
        if lacking.iter().any(|column| column.seen.filled > 0 && column.seen.blank == 0) {
            let (cells, columns) = (row.cells.len() as u64, columns.len() as u64);
            collected.skip(place.clone(), Reason::ShortRow { cells, columns });
        }
        let mut fields = Vec::with_capacity(columns.len() + 2);
        for (index, (column, cell)) in columns.iter().zip(&row.cells).enumerate() {
            if cell.trim().is_empty() || self.takes(index) {
                continue;
            }
            let name = column.name.as_ref().expect("all columns are named");
            let value = column.value(cell);
            let is_text = value.kind_of() == Type::Text;
            let is_wanted = matches!(column.value_type, Some(Type::Date | Type::Decimal));
            if is_text && is_wanted && WORDS.cells.is_nothing(cell) {
                continue;
            }
            if is_text && is_wanted {
                collected.skip(place.clone(), Reason::StaysText { column: column.title.clone() });
            }
            if column.value_type == Some(Type::Date) && !is_text && without_hour(cell).1 {
                let written = format!("{name}{AS_WRITTEN}");
                if self.columns.of(&written).is_none() {
                    fields.push((field_name(&written), Value::text(cell.trim().to_owned())));
                }
            }
            if let Some(value) = collected.checked(value, &place, &column.title) {
                fields.push((name.clone(), value));
            }
        }
        let paid = self.money.as_ref().and_then(|money| money.of(columns, &row.cells));
        if let Some(money) = self.money.as_ref().filter(|_| paid.is_none()) {
            let written = money.cells(&row.cells).next().map(str::trim);
            if let Some(cell) = written {
                collected.skip(place.clone(), Reason::StaysText { column: "amount".to_owned() });
                fields.push((field_name("amount"), Value::text(cell.to_owned())));
            }
        }
        self.complete(&mut fields, paid.as_ref(), &row.cells);
        // The amount is added later. Unused room in 100,000 rows is tens of megabytes.
        fields.shrink_to(fields.len() + usize::from(paid.is_some()));
        if fields.len() + usize::from(paid.is_some()) > FIELDS_PER_RECORD_MAX {
            // The row is skipped here, before it uses up an id.
            collected.skip(place, too_many_fields(fields.len()));
            return None;
        }
        let cell = |column: usize| row.cells.get(column).map(str::trim).filter(|cell| !cell.is_empty());
        let account = self.columns.of("account").and_then(cell).or(self.above.account.as_deref());
        let identifier =
            self.identifier.and_then(|column| Some((columns[column].plain.clone(), cell(column)?.to_owned())));
        Some(RowDraft {
            line: row.line,
            paid,
            amount: None,
            day: self.when.and_then(|column| self.day(&row.cells, column)),
            account: account.map(letters).unwrap_or_default(),
            told_by: self.told_by(&row.cells),
            given: identifier,
            about: self.about.and_then(cell).map(str::to_owned),
            content: self.content(&row.cells),
            fields,
        })
    }

    /// A payment is identified by its best text, and a reading by its meter and time.
    fn told_by(&self, cells: &StringRecord) -> Option<String> {
        let mut texts = self.told_by.iter().filter_map(|column| cells.get(*column)).map(letters);
        match &self.money {
            Some(_) => Some(texts.find(|text| !text.is_empty()).unwrap_or_default()),
            None if self.told_by.is_empty() => None,
            None => Some(texts.collect::<Vec<_>>().join("|")),
        }
    }

    /// Fills in a missing date, currency, unit or account, also from the column titles and the lines above the table.
    fn complete(&self, fields: &mut Vec<(FieldName, Value)>, paid: Option<&Paid>, cells: &StringRecord) {
        let lacks = |fields: &[(FieldName, Value)], name: &str| fields.iter().all(|(field, _)| field.as_str() != name);
        let mut add = |name: &str, value: Option<Value>| {
            if let Some(value) = value.filter(|_| lacks(fields, name)) {
                fields.push((field_name(name), value));
            }
        };
        let text = |text: &str| Value::text(text.to_owned());
        if let Some(money) = &self.money {
            let day = self.when.and_then(|when| self.day(cells, when)).and_then(|day| Date::parse(&day));
            add("date", day.map(|day| Value::Scalar(Scalar::Date(day))));
            let currency = paid.and_then(Paid::currency).filter(|measure| is_currency(measure));
            let currency = currency.or_else(|| money.titled_currency(&self.columns)).or(self.above.currency.as_deref());
            add("currency", currency.map(text));
            add("account", self.above.account.as_deref().map(text));
        } else if self.schema.is_some_and(|schema| schema.fields.iter().any(|field| field.name.as_str() == "unit")) {
            let unit = |column: usize| {
                let written = self.columns.0[column].numbers.amount(cells.get(column)?)?.measure;
                written.or_else(|| self.columns.0[column].measure())
            };
            add("unit", self.columns.of("amount").and_then(unit).map(text));
        }
    }

    /// The digest of a row, regardless of the order of its columns.
    fn content(&self, cells: &StringRecord) -> Digest {
        let titled = self.columns.0.iter().map(|column| column.plain.as_str()).zip(cells);
        let mut parts: Vec<_> = titled.filter(|(_, cell)| !cell.trim().is_empty()).collect();
        parts.sort_unstable();
        let mut content = Content::default();
        for (title, cell) in parts {
            content.part(title.as_bytes());
            content.part(letters(cell).as_bytes());
        }
        content.finish()
    }

    /// Makes records of all rows, now that they are read.
    pub(super) fn take(&self, mut drafts: Vec<RowDraft>, collected: &mut Collected) -> Result<(), ImportError> {
        let signs = Signs::of(drafts.iter().filter_map(|draft| draft.paid.as_ref()));
        for draft in &mut drafts {
            draft.amount = draft.paid.map(|paid| signs.amount(paid));
            draft.fields.extend(draft.amount.map(|sum| (field_name("amount"), Value::Scalar(Scalar::Decimal(sum)))));
        }
        check_balances(&drafts, collected);
        take_settled(self.kind, drafts, collected)
    }
}

/// Gives rows their ids and identities, and makes records of them.
pub(super) fn take_settled(kind: &Kind, drafts: Vec<RowDraft>, collected: &mut Collected) -> Result<(), ImportError> {
    let (ids, identities) = identity::settle(Schema::of(kind), &drafts);
    for ((draft, id), identity) in drafts.into_iter().zip(ids).zip(identities) {
        let place = Position::Line(draft.line);
        let Some(id) = id else {
            collected.skip(place, Reason::SameRow {});
            continue;
        };
        let record = RecordPath { kind: kind.clone(), id };
        collected.take(ImportItem { record, fields: draft.fields, identity, about: draft.about }, place)?;
    }
    Ok(())
}

fn field_name(name: &str) -> FieldName {
    FieldName::parse(name).expect("this is a name")
}

fn check_balances(drafts: &[RowDraft], collected: &mut Collected) {
    let held = |draft: &RowDraft| {
        draft.fields.iter().find(|(name, _)| name.as_str() == "balance").and_then(|(_, value)| match value {
            Value::Scalar(Scalar::Decimal(balance)) => Some(*balance),
            _ => None,
        })
    };
    let lines = drafts.iter().filter_map(|draft| {
        Some(balance::Line { line: draft.line, account: &draft.account, amount: draft.amount?, balance: held(draft) })
    });
    let lines: Vec<_> = lines.collect();
    match balance::check(&lines) {
        Verdict::Follows => {}
        Verdict::Gaps(lines) => {
            lines.into_iter().for_each(|line| collected.skip(Position::Line(line), Reason::BalanceGap {}));
        }
        Verdict::Unrelated => collected.skip(Position::Line(lines[0].line), Reason::BalancesUnrelated {}),
    }
}

impl Column {
    /// The cell as the column's type, or as text if it does not read as that.
    fn value(&self, cell: &str) -> Value {
        let trimmed = cell.trim();
        let scalar = match self.value_type {
            Some(Type::Decimal) => self.numbers.amount(trimmed).map(|amount| Scalar::Decimal(amount.signed())),
            Some(Type::Integer) => trimmed.parse().ok().map(Scalar::Integer),
            Some(Type::Boolean) => trimmed.to_ascii_lowercase().parse().ok().map(Scalar::Boolean),
            Some(Type::Date) => self.days.date(without_hour(trimmed).0, self.century).map(Scalar::Date),
            Some(Type::Instant) => instant(trimmed).map(Scalar::Instant),
            Some(Type::List) => return Value::List(vec![Scalar::Text(cell.to_owned())]),
            Some(Type::Text | Type::Bytes | Type::Map) | None => None,
        };
        Value::Scalar(scalar.unwrap_or_else(|| Scalar::Text(cell.to_owned())))
    }
}
