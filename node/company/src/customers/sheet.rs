//! Writes customers as CSV for a spreadsheet: with commas in English, and with semicolons in
//! French.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_api::{LentValueJson, ListedCustomerJson};
use allod_formats::export::escape_formulas;
use allod_messages::{
    Lang,
    customers::{labels, purpose_name},
    fields,
    locale::{Locale, timestamp_of},
    plain,
};
use allod_protocol::model::value::Type;
use itertools::Itertools;

/// Most columns of values. Customers choose what they lend, and the rarest things share one more
/// column.
const COLUMNS_MAX: usize = 100;
/// Excel refuses a cell of more than 32,767 characters.
const CELL_MAX_CHARS: usize = 32_000;
const HEADINGS: [&str; 7] = [
    "customers-column-name",
    "customers-column-self-named",
    "customers-column-number",
    "customers-column-id",
    "customers-column-since",
    "customers-column-connected",
    "customers-column-lends",
];

/// The rows so far. They are kept until the end, since the last one can bring a new column.
pub struct Sheet {
    locale: Locale,
    rows: Vec<Row>,
}

/// The cells under [`HEADINGS`], and the values by their selectors.
type Row = ([String; 7], Vec<(String, String)>);

impl Sheet {
    pub const fn new(locale: Locale) -> Self {
        Self {
            locale,
            rows: Vec::new(),
        }
    }

    pub const fn rows(&self) -> usize {
        self.rows.len()
    }

    pub fn add(&mut self, one: &ListedCustomerJson) {
        let locale = &self.locale;
        let word = |yes: bool| locale.text(if yes { "page-yes" } else { "page-no" });
        let mut lends = one.lent.iter().map(|loan| {
            let mut purpose = purpose_name(locale, &loan.purpose);
            if let Some(day) = timestamp_of(&loan.as_of).and_then(|at| locale.local_date(at)) {
                purpose = format!("{purpose}, {} {day}", locale.text("customers-as-of"));
            }
            format!("{} ({purpose})", labels(locale, &loan.selectors).join(", "))
        });

        let cells = [
            one.who.name.clone(),
            word(one.who.self_named),
            one.who.customer.clone().unwrap_or_default(),
            one.who.person.clone(),
            timestamp_of(&one.since)
                .and_then(|since| locale.local_date(since))
                .map(|day| day.to_string())
                .unwrap_or_default(),
            word(one.connected),
            lends.join(" | "),
        ];
        let mut values = BTreeMap::<&str, Vec<String>>::new();

        for lent in one.lent.iter().flat_map(|loan| &loan.values) {
            let known = values.entry(&lent.selector).or_default();
            let text = self.text(lent);
            // Two loans may hold the same field.
            if lent.selector.contains("/*/") || !known.contains(&text) {
                known.push(text);
            }
        }

        let values = values
            .into_iter()
            .map(|(selector, texts)| (selector.to_owned(), cut(&texts.join(" | "))));
        self.rows.push((cells, values.collect()));
    }

    fn text(&self, lent: &LentValueJson) -> String {
        let text = || fields::format_untyped(&self.locale, &lent.value);
        match lent.r#type.known() {
            Some(Type::Bytes) => fields::format_value(
                &self.locale,
                &lent.selector,
                lent.r#type.as_str(),
                &lent.value,
            ),
            Some(Type::Decimal) if self.locale.lang() == Lang::French => text().replace('.', ","),
            _ => text(),
        }
    }

    /// The whole file.
    pub fn written(&self) -> String {
        let locale = &self.locale;
        let counts = self
            .rows
            .iter()
            .flat_map(|(_, values)| values)
            .counts_by(|(selector, _)| selector.as_str());
        let mut columns = counts
            .keys()
            .copied()
            .sorted_by_key(|selector| (Reverse(counts[selector]), *selector))
            .collect_vec();
        let has_rest = columns.len() > COLUMNS_MAX;
        columns.truncate(COLUMNS_MAX);

        columns.sort_by_cached_key(|selector| {
            (
                !fields::is_own_detail(selector),
                fields::schema_position(selector),
                *selector,
            )
        });
        let delimiter = if locale.lang() == Lang::French {
            b';'
        } else {
            b','
        };

        // Without this byte order mark, Excel reads UTF-8 as its legacy encoding.
        let start = Vec::from("\u{feff}");
        let mut csv = csv::WriterBuilder::new()
            .delimiter(delimiter)
            .terminator(csv::Terminator::CRLF)
            .from_writer(start);
        let mut write = |cells: Vec<String>| {
            csv.write_record(cells.iter().map(|cell| safe(cell)))
                .expect("all rows are equally long, and in memory");
        };
        let label = |selector: &str| fields::selector_label(locale, selector);
        let mut headings = HEADINGS
            .iter()
            .map(|id| locale.text(id))
            .chain(columns.iter().map(|column| label(column)))
            .collect_vec();
        if has_rest {
            headings.push(locale.text("customers-column-rest"));
        }

        write(headings);
        for (cells, values) in &self.rows {
            let value = |column: &&str| values.iter().find(|(selector, _)| selector == column);
            let own = columns.iter().map(|column| {
                value(column)
                    .map(|(_, text)| text.clone())
                    .unwrap_or_default()
            });
            let rest = values
                .iter()
                .filter(|(selector, _)| !columns.contains(&selector.as_str()));
            let mut rest = rest.map(|(selector, text)| format!("{}: {text}", label(selector)));
            let rest = has_rest.then(|| rest.join(" | "));
            write(cells.iter().cloned().chain(own).chain(rest).collect());
        }
        String::from_utf8(csv.into_inner().unwrap_or_default()).unwrap_or_default()
    }
}

fn cut(text: &str) -> String {
    text.char_indices()
        .nth(CELL_MAX_CHARS)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// A cell that no spreadsheet runs as a formula. An English one splits a French file at its commas.
fn safe(cell: &str) -> String {
    // A plain text has no tabs, so they can stand in for the commas.
    escape_formulas(&plain(&cut(cell)).replace(',', "\t")).replace('\t', ",")
}
