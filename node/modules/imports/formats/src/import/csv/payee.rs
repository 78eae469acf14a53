//! Finds the column that says who was paid.
//!
//! A title is not enough: under `Description` some banks write only the type of the payment, and
//! under `Label` nothing at all. So the cells of the known text are compared with those of the
//! unused columns, and the user is asked if one of these says more.

use std::collections::HashSet;

use allod_api::table::Topic;
use allod_protocol::model::schema::Schema;
use allod_text::vocabulary::WORDS;

use super::{
    identity::fold_text,
    money::AmountColumns,
    table::{PAYMENT_TEXT_FIELDS, Table},
};

/// A bank has at most this many words for the types of its payments.
const TYPES_MAX: usize = 24;

/// The letters of a cell without its dates and references, which differ in every row.
fn wording(cell: &str) -> String {
    cell.split_whitespace()
        .filter(|word| !word.contains(|letter: char| letter.is_ascii_digit()))
        .map(fold_text)
        .collect()
}

fn total_bytes(wordings: &HashSet<String>) -> usize {
    wordings.iter().map(String::len).sum()
}

impl Table<'_> {
    /// Assigns the field `counterparty` to the column that names the other party. If no column
    /// holds a text about the payment, the one with the most text becomes the `description`. A
    /// doubtful choice is marked as unsure.
    pub(super) fn find_payee(&mut self, schema: &Schema, amounts: AmountColumns) {
        let way = match amounts {
            AmountColumns::Single { direction: way, .. } => way,
            AmountColumns::Split { .. } => None,
        };
        let mut texts = self.unassigned_columns(|column| column.stats.are_texts());
        texts.retain(|index| {
            ![way, self.identifier_column].contains(&Some(*index)) && !amounts.includes(*index)
        });

        if self.map.column("counterparty").is_none()
            && self.filled_column("counterparty").is_none()
            && let Some(titled) = self.find_titled_payee(&texts)
        {
            self.reassign(titled, schema, "counterparty");
        }

        let is_declined =
            self.map.column("counterparty").is_some() && !self.map.has_column("counterparty");
        if is_declined || self.hints.about.is_some() || self.filled_column("counterparty").is_some()
        {
            return;
        }

        let known = PAYMENT_TEXT_FIELDS
            .iter()
            .find_map(|field| self.filled_column(field));
        let Some(known) = known else {
            return self.guess_description(schema, &texts);
        };

        let is_answered = self.map.has_column("counterparty") || self.map.has_column("description");
        if !is_answered && let Some(richer) = self.find_richer_text(known, &texts) {
            // The description stays, since it identifies the row.
            self.reassign(richer, schema, "counterparty");
            self.unsure.insert(Topic::Counterparty);
        }
    }

    /// The index of the column that is assigned to this field, unless all its cells are empty.
    pub(super) fn filled_column(&self, field: &str) -> Option<usize> {
        self.columns
            .index_of(field)
            .filter(|index| self.columns[*index].stats.filled > 0)
    }

    /// Gives a field to the column at `index`, and takes it from the empty column that has it.
    fn reassign(&mut self, index: usize, schema: &Schema, field: &str) {
        if let Some(empty) = self.columns.index_of(field) {
            self.columns[empty].field = None;
        }
        self.columns.assign(index, schema, field);
    }

    /// The first of the columns `texts` whose title says that it names the other party.
    fn find_titled_payee(&self, texts: &[usize]) -> Option<usize> {
        let columns = &self.columns;
        let has_own_title = columns
            .index_of("counterparty")
            .is_some_and(|own| columns[own].plain_title != "counterparty");
        let has_description = self.filled_column("description").is_some();

        texts.iter().copied().find(|index| {
            let column = &columns[*index];
            // A name that is the same in every row, or comes next to a payee column, is the account
            // holder's.
            let is_holder = has_own_title || column.stats.is_constant() && has_description;
            let is_payee = column.title_has_word(&WORDS.columns.payee)
                && !column.title_has_word(&WORDS.columns.not_a_name);
            (is_payee || WORDS.columns.name.contains(&column.plain_title) && !is_holder)
                && !column.stats.are_accounts()
        })
    }

    /// Makes the column with the most text the `description`, and asks if there was a choice. A map
    /// that names an empty column has not answered that.
    fn guess_description(&mut self, schema: &Schema, texts: &[usize]) {
        let rank = |index: &usize| {
            let stats = &self.columns[*index].stats;
            (stats.distinct_values().len() != 1, stats.total_bytes)
        };
        let Some(longest) = texts.iter().copied().max_by_key(rank) else {
            return;
        };

        self.reassign(longest, schema, "description");
        self.map.set_column("counterparty", None);
        if self.columns.have_titles() && texts.len() > 1 {
            self.unsure.insert(Topic::Counterparty);
        }
    }

    /// Of the columns `texts`, the one that says most, if the column at `known` may hold only the
    /// types of the payments or the name of the account.
    fn find_richer_text(&self, known: usize, texts: &[usize]) -> Option<usize> {
        let known_wordings = self.wordings(known);
        if known_wordings.len() > TYPES_MAX {
            return None;
        }

        let may_name_payee = |index: &usize| {
            let column = &self.columns[*index];
            !column.title_has_word(&WORDS.columns.not_a_name)
                && !column.stats.are_accounts()
                && !self.is_status_column(*index)
        };
        let richer_size = |index: usize| {
            let wordings = self.wordings(index);
            let varies_more = wordings.len() >= 2 * known_wordings.len();
            // A short table repeats nothing, so there the words themselves must show it.
            let says_more = wordings.len() >= known_wordings.len() && self.adds_words(index, known);
            let size = total_bytes(&wordings);
            (size > total_bytes(&known_wordings) && (varies_more || says_more)).then_some(size)
        };

        // The title breaks a tie, since the next export may change the order of the columns.
        texts
            .iter()
            .copied()
            .filter(may_name_payee)
            .filter_map(|index| Some((richer_size(index)?, &self.columns[index].title, index)))
            .max()
            .map(|(_, _, index)| index)
    }

    /// The different wordings in a column's first rows. A text that never changes describes the
    /// account, so its column has none.
    fn wordings(&self, index: usize) -> HashSet<String> {
        if self.columns[index].stats.is_constant() {
            return HashSet::new();
        }
        self.sample
            .iter()
            .filter_map(|row| row.get(index))
            .map(wording)
            .filter(|text| !text.is_empty())
            .collect()
    }

    /// Whether most of the first rows have several words in the column at `index`, which are no
    /// longer form of the text at `known`.
    fn adds_words(&self, index: usize, known: usize) -> bool {
        let adding = self.sample.iter().filter(|row| {
            let cell = row.get(index).unwrap_or_default();
            let known_text = wording(row.get(known).unwrap_or_default());
            cell.trim().contains(' ')
                && (known_text.is_empty() || !wording(cell).contains(&known_text))
        });
        adding.count() * 2 > self.sample.len()
    }
}
