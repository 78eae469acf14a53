//! Writes customers as CSV for a spreadsheet: with commas in English, and with semicolons in
//! French.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_api::{LentValueJson, ListedCustomerJson, ListedLoanJson};
use allod_messages::{
    Lang,
    customers::{labels, purpose_name},
    fields,
    locale::{Locale, timestamp_of},
    plain,
};
use allod_protocol::model::{
    path::Selector,
    postal::{self, Line},
    value::Type,
};
use allod_text::{address::Address, untrusted::escape_formulas};
use itertools::Itertools;

/// The most columns of values. Customers choose what they lend, and the rarest fields share one
/// more column.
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

/// A table of customers that becomes a CSV file. All rows stay in memory, since the last one can
/// add a column.
pub struct Sheet {
    locale: Locale,
    rows: Vec<CustomerLine>,
}

/// One customer's line.
struct CustomerLine {
    /// The cells under [`HEADINGS`].
    fixed_cells: [String; 7],
    /// The lent address in its country's order. Its lines have columns too.
    address: String,
    /// The text of the lent values, by their selectors.
    values: BTreeMap<String, String>,
}

impl Sheet {
    pub const fn new(locale: Locale) -> Self {
        Self {
            locale,
            rows: Vec::new(),
        }
    }

    pub const fn row_count(&self) -> usize {
        self.rows.len()
    }

    /// Adds a customer's row.
    pub fn add(&mut self, customer: &ListedCustomerJson) {
        let locale = &self.locale;
        let yes_or_no = |yes: bool| locale.text(if yes { "page-yes" } else { "page-no" });
        let since = timestamp_of(&customer.since).and_then(|since| locale.local_date(since));
        let mut grants = customer.lent.iter().map(|grant| {
            let is_incomplete = customer.has_incomplete_address(&grant.purpose);
            self.format_grant(grant, is_incomplete)
        });

        let fixed_cells = [
            customer.who.name.clone(),
            yes_or_no(customer.who.self_named),
            customer.who.customer.clone().unwrap_or_default(),
            customer.who.person.clone(),
            since.map(|day| day.to_string()).unwrap_or_default(),
            yes_or_no(customer.connected),
            grants.join(" | "),
        ];
        let values = self.format_values(customer);
        self.rows.push(CustomerLine {
            fixed_cells,
            address: self.format_address(customer),
            values,
        });
    }

    /// The customer's address in one line. It is empty if only single lines are lent.
    fn format_address(&self, customer: &ListedCustomerJson) -> String {
        for grant in &customer.lent {
            let own = Vec::from_iter(grant.selectors.iter().filter_map(|text| text.parse().ok()));
            let street = Selector::Field(Line::Street.path_in(&postal::home()));
            let values = grant
                .values
                .iter()
                .filter(|lent| fields::is_own_detail(&lent.selector))
                .map(|lent| (&lent.selector, self.format_value(lent)));

            let address = Address::from_fields(values);
            if postal::is_in_named_address(&street, &own) && !address.is_empty() {
                return address.one_line(self.locale.lang());
            }
        }
        String::new()
    }

    /// The fields of a grant, followed by its purpose and the date of its values. An address that
    /// lacks a line is called incomplete.
    fn format_grant(&self, grant: &ListedLoanJson, is_incomplete: bool) -> String {
        let locale = &self.locale;
        let mut purpose = purpose_name(locale, &grant.purpose);
        if let Some(day) = timestamp_of(&grant.as_of).and_then(|at| locale.local_date(at)) {
            purpose = format!("{purpose}, {} {day}", locale.text("customers-as-of"));
        }
        if is_incomplete && fields::is_incomplete_address(&grant.selectors) {
            purpose = format!("{purpose}, {}", locale.text("address-incomplete"));
        }
        format!(
            "{} ({purpose})",
            labels(locale, &grant.selectors).join(", ")
        )
    }

    /// The text of one cell for each selector that a customer lends.
    fn format_values(&self, customer: &ListedCustomerJson) -> BTreeMap<String, String> {
        let mut by_selector = BTreeMap::<&str, Vec<String>>::new();
        for lent in customer.lent.iter().flat_map(|grant| &grant.values) {
            let texts = by_selector.entry(&lent.selector).or_default();
            let text = self.format_value(lent);
            // Two grants may hold the same field, but a column may really repeat a value.
            let is_column = lent.selector.contains("/*/");
            if is_column || !texts.contains(&text) {
                texts.push(text);
            }
        }

        by_selector
            .into_iter()
            .map(|(selector, texts)| (selector.to_owned(), truncate_cell(&texts.join(" | "))))
            .collect()
    }

    fn format_value(&self, lent: &LentValueJson) -> String {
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

    /// Writes the whole file.
    pub fn to_csv(&self) -> String {
        let columns = self.choose_columns();
        let delimiter = if self.locale.lang() == Lang::French {
            b';'
        } else {
            b','
        };

        // Without this byte order mark, Excel reads UTF-8 as its legacy encoding.
        let byte_order_mark = Vec::from("\u{feff}");
        let mut csv = csv::WriterBuilder::new()
            .delimiter(delimiter)
            .terminator(csv::Terminator::CRLF)
            .from_writer(byte_order_mark);
        let mut write = |cells: Vec<String>| {
            csv.write_record(cells.iter().map(|cell| escape_cell(cell)))
                .expect("all rows are equally long, and in memory");
        };

        write(self.headings(&columns));
        for line in &self.rows {
            write(self.cells(line, &columns));
        }
        String::from_utf8(csv.into_inner().unwrap_or_default()).unwrap_or_default()
    }

    /// Gives a column to each of the [`COLUMNS_MAX`] selectors that most customers lend.
    fn choose_columns(&self) -> ValueColumns<'_> {
        let counts = self
            .rows
            .iter()
            .flat_map(|line| line.values.keys())
            .counts_by(String::as_str);
        let mut selectors: Vec<&str> = counts.keys().copied().collect();
        selectors.sort_by_key(|selector| (Reverse(counts[selector]), *selector));
        let has_overflow = selectors.len() > COLUMNS_MAX;
        selectors.truncate(COLUMNS_MAX);

        selectors.sort_by_cached_key(|selector| {
            (
                !fields::is_own_detail(selector),
                fields::schema_position(selector),
                *selector,
            )
        });
        ValueColumns {
            has_address: self.rows.iter().any(|line| !line.address.is_empty()),
            selectors,
            has_overflow,
        }
    }

    fn headings(&self, columns: &ValueColumns<'_>) -> Vec<String> {
        let locale = &self.locale;
        let mut headings = HEADINGS.iter().map(|id| locale.text(id)).collect_vec();
        if columns.has_address {
            headings.push(locale.text("customers-column-address"));
        }
        for selector in &columns.selectors {
            headings.push(fields::selector_label(locale, selector));
        }
        if columns.has_overflow {
            headings.push(locale.text("customers-column-rest"));
        }
        headings
    }

    fn cells(&self, line: &CustomerLine, columns: &ValueColumns<'_>) -> Vec<String> {
        let mut cells = line.fixed_cells.to_vec();
        if columns.has_address {
            cells.push(line.address.clone());
        }
        for selector in &columns.selectors {
            cells.push(line.values.get(*selector).cloned().unwrap_or_default());
        }

        if columns.has_overflow {
            let mut overflow = Vec::new();
            for (selector, text) in &line.values {
                if !columns.selectors.contains(&selector.as_str()) {
                    let label = fields::selector_label(&self.locale, selector);
                    overflow.push(format!("{label}: {text}"));
                }
            }
            cells.push(overflow.join(" | "));
        }
        cells
    }
}

/// The columns of lent values, which follow those of [`HEADINGS`].
struct ValueColumns<'a> {
    /// Whether a first column holds the whole address.
    has_address: bool,
    selectors: Vec<&'a str>,
    /// Whether a last column holds the values of all other selectors.
    has_overflow: bool,
}

fn truncate_cell(text: &str) -> String {
    match text.char_indices().nth(CELL_MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Escapes a cell so that no spreadsheet runs it as a formula. An English spreadsheet splits a
/// French file at its commas, so the text after each comma is escaped too.
fn escape_cell(cell: &str) -> String {
    // A plain text has no tabs, so they can stand in for the commas.
    let with_tabs = plain(&truncate_cell(cell)).replace(',', "\t");
    escape_formulas(&with_tabs).replace('\t', ",")
}
