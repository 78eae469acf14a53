//! Questions about how to read a table, its rows in words, and what an import left out.
//!
//! The terminal and the page ask the same questions, and the answers form a map.

use allod_api::{
    ImportedJson, placeholder_id,
    table::{Column, ColumnSample, Payment, ReadingSum, TableMap, Topic, Understood},
};
use allod_messages::{
    Lang, Message, Messages, figures::find_group_name, letter_format::long_date, locale::Locale,
    plain,
};
use allod_protocol::model::value::Decimal;
use strum::{EnumString, IntoEnumIterator, IntoStaticStr};

/// The node's refusal of a table that it cannot read without a guess.
pub const UNSURE: &str = "node-import-unsure";
/// The answer that names no column.
const NO_COLUMN: &str = "0";
/// The length of a column's example cell, in characters.
const EXAMPLE_MAX_CHARS: usize = 24;

/// What the cells of a column hold.
#[derive(Clone, Copy, PartialEq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum CellContent {
    Days,
    Numbers,
    Currencies,
    Text,
    Nothing,
}

impl CellContent {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// The case that a word names.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

/// One question, in the reader's language.
pub struct Question {
    pub topic: Topic,
    pub text: String,
    /// Each answer and its label. An answer is a word, a column's position, or a value of the
    /// direction column.
    pub options: Vec<(String, String)>,
    /// The answers by which the table is read now.
    pub chosen: Vec<String>,
}

impl Question {
    /// Whether the answer is a column. A wrong column is obvious from the rows, so the guess may be
    /// offered as the default.
    pub const fn is_column(&self) -> bool {
        self.topic.answers().is_empty() && !matches!(self.topic, Topic::Out)
    }
}

/// The map that says how a table was understood, guesses included.
pub fn map_of(table: &Understood) -> TableMap {
    TableMap::parse(&table.map).unwrap_or_default()
}

/// Whether the rows of a table are taken for payments.
pub fn is_payments(map: &TableMap) -> bool {
    map.kind
        .as_ref()
        .is_some_and(|kind| kind.as_str() == "transaction")
}

/// Whether the rows of a table are taken for the readings of a meter.
pub fn is_readings(map: &TableMap) -> bool {
    map.kind
        .as_ref()
        .is_some_and(|kind| kind.as_str() == "consumption")
}

/// The index of the column that `map` uses for a topic, if any. The debit column stands in for the
/// amount, and the description for the counterparty.
fn chosen_column(table: &Understood, map: &TableMap, topic: Topic) -> Option<usize> {
    let index_of = |field: &str| table.column_index(map.column(field)?);
    match topic {
        Topic::Amount => index_of("amount").or_else(|| index_of("debit")),
        Topic::Counterparty => index_of("counterparty").or_else(|| index_of("description")),
        other => index_of(&other.key()),
    }
}

/// A column as a person finds it in the file: by its title, or else by its position.
pub fn column_name(index: usize, column: &ColumnSample, lang: Lang) -> String {
    if column.title.is_empty() {
        return Messages::of(lang).text(msg!("table-column", number = index + 1));
    }
    plain(&column.title)
}

/// Returns all questions that apply to the table as it is read now.
pub fn questions(table: &Understood, lang: Lang) -> Vec<Question> {
    let map = map_of(table);
    let mut questions = Vec::new();
    for topic in Topic::iter() {
        let Some(choices) = choices_for(table, &map, topic, lang) else {
            continue;
        };
        if !choices.options.is_empty() {
            questions.push(Question {
                topic,
                text: Messages::of(lang).text(question_id(topic, &map)),
                options: choices.options,
                chosen: choices.chosen,
            });
        }
    }
    questions
}

/// The id of the question about a topic.
fn question_id(topic: Topic, map: &TableMap) -> &'static str {
    let is_meter = is_readings(map);
    match topic {
        Topic::Date if is_meter => "table-ask-reading-date",
        Topic::Amount if is_meter => "table-ask-reading-amount",
        Topic::Direction if is_meter => "table-ask-reading-direction",
        Topic::Out if is_meter => "table-ask-reading-out",
        Topic::Kind => "table-ask-kind",
        Topic::Date => "table-ask-date",
        Topic::Days => "table-ask-days",
        Topic::Counterparty => "table-ask-counterparty",
        Topic::Amount => "table-ask-amount",
        Topic::Credit => "table-ask-credit",
        Topic::Direction => "table-ask-direction",
        Topic::Out => "table-ask-out",
        Topic::Signs => "table-ask-signs",
        Topic::Credits => "table-ask-credits",
        Topic::Decimal => "table-ask-decimal",
        Topic::Unit => "table-ask-unit",
        Topic::Fee => "table-ask-fee",
        Topic::Currency => "table-ask-currency",
        Topic::Supply => "table-ask-supply",
        Topic::Values => "table-ask-values",
        Topic::Measure => "table-ask-measure",
    }
}

/// The possible answers to a question and the present ones, as in [`Question`].
struct Choices {
    options: Vec<(String, String)>,
    chosen: Vec<String>,
}

/// The choices for a topic, or `None` if it does not apply to the table as it is read now.
fn choices_for(table: &Understood, map: &TableMap, topic: Topic, lang: Lang) -> Option<Choices> {
    let labels_id = match topic {
        Topic::Out => return direction_choices(table, map),
        Topic::Date
        | Topic::Counterparty
        | Topic::Amount
        | Topic::Credit
        | Topic::Direction
        | Topic::Currency => {
            return column_choices(table, map, topic, lang);
        }
        Topic::Kind => "table-answers-kind",
        Topic::Days => "table-answers-days",
        Topic::Signs => "table-answers-signs",
        Topic::Credits => "table-answers-credits",
        Topic::Decimal => "table-answers-decimal",
        Topic::Unit => "table-answers-unit",
        Topic::Fee => "table-answers-fee",
        Topic::Supply => "table-answers-supply",
        Topic::Values => "table-answers-values",
        Topic::Measure => "table-answers-measure",
    };

    // The message has one line for each of the topic's words.
    let labels = Messages::of(lang).text(labels_id);
    let options = topic.answers().iter().zip(labels.lines());
    Some(Choices {
        options: options
            .map(|(word, label)| ((*word).to_owned(), label.to_owned()))
            .collect(),
        chosen: vec![map.answer(topic)?],
    })
}

/// Offers the distinct values of the direction column as options. The chosen ones are those that
/// mean "outgoing". Returns `None` if the map has no such column or no such values yet.
fn direction_choices(table: &Understood, map: &TableMap) -> Option<Choices> {
    let index = chosen_column(table, map, Topic::Direction)?;
    let values = table.columns[index].values.iter();
    Some(Choices {
        options: values.map(|value| (value.clone(), plain(value))).collect(),
        chosen: map.out.clone()?,
    })
}

/// Offers the columns that could answer a topic, by their positions from 1. A topic other than the
/// date and the amount also gets the option "no column". Returns `None` if the topic is not asked
/// for this kind of table, or too few columns fit.
fn column_choices(table: &Understood, map: &TableMap, topic: Topic, lang: Lang) -> Option<Choices> {
    let is_asked_of_readings = [Topic::Date, Topic::Amount, Topic::Direction].contains(&topic);
    let is_asked = is_payments(map) || (is_readings(map) && is_asked_of_readings);
    if !is_asked {
        return None;
    }

    let chosen = chosen_column(table, map, topic);
    let mut options = Vec::new();
    for (index, column) in table.columns.iter().enumerate() {
        if chosen == Some(index) || could_answer(table, map, topic, index) {
            options.push(((index + 1).to_string(), column_label(index, column, lang)));
        }
    }
    let options_min = if topic == Topic::Currency { 2 } else { 1 };
    if options.len() < options_min {
        return None;
    }

    if !matches!(topic, Topic::Date | Topic::Amount) {
        let label = Messages::of(lang).text("table-no-column");
        options.insert(0, (NO_COLUMN.to_owned(), label));
    }
    Some(Choices {
        options,
        chosen: vec![chosen.map_or(0, |index| index + 1).to_string()],
    })
}

/// Whether the cells of the column at `index` fit a topic, such as dates for the date. If no column
/// holds dates or numbers, other columns are accepted in their place.
fn could_answer(table: &Understood, map: &TableMap, topic: Topic, index: usize) -> bool {
    let column = &table.columns[index];
    let holds = |content: CellContent| CellContent::parse(&column.holds) == Some(content);
    let no_column_holds = |content: CellContent| {
        table
            .columns
            .iter()
            .all(|other| other.holds != content.as_str())
    };
    let is_amount = chosen_column(table, map, Topic::Amount) == Some(index);

    match topic {
        Topic::Credit | Topic::Direction if is_amount => false,
        Topic::Date => {
            holds(CellContent::Days)
                || (no_column_holds(CellContent::Days) && !holds(CellContent::Nothing))
        }
        Topic::Amount if holds(CellContent::Nothing) => false,
        Topic::Amount | Topic::Credit => {
            holds(CellContent::Numbers) || no_column_holds(CellContent::Numbers)
        }
        Topic::Direction => {
            !column.values.is_empty()
                && !holds(CellContent::Days)
                && !holds(CellContent::Currencies)
                && (!holds(CellContent::Numbers) || column.values.len() <= 2)
                && !map.has_column("credit")
        }
        Topic::Currency => holds(CellContent::Currencies),
        _ => holds(CellContent::Text),
    }
}

/// A column's name with one of its cells, preferably one that is not zero.
fn column_label(index: usize, column: &ColumnSample, lang: Lang) -> String {
    let name = column_name(index, column, lang);
    let is_zero = |cell: &&String| cell.trim_matches(['0', '.', ',']).is_empty();
    let example = column
        .cells
        .iter()
        .filter(|cell| !cell.is_empty())
        .min_by_key(is_zero);
    match example {
        Some(cell) => {
            let example: String = plain(cell).chars().take(EXAMPLE_MAX_CHARS).collect();
            format!("{name} ({example})")
        }
        None => name,
    }
}

/// Writes an answer into the map, and clears what depended on the previous answer so that it is
/// detected again.
pub fn apply_answer(table: &Understood, map: &mut TableMap, topic: Topic, answers: &[&str]) {
    let first = answers.first().copied().unwrap_or_default();
    let shown_map = map_of(table);
    let is_unchanged =
        |topic| chosen_column(table, map, topic) == chosen_column(table, &shown_map, topic);
    match topic {
        Topic::Kind if map.answer(topic).as_deref() != Some(first) => {
            *map = TableMap {
                header: map.header,
                separator: map.separator,
                ..TableMap::default()
            };
            map.set_answer(topic, first);
        }
        Topic::Out if is_unchanged(Topic::Direction) => {
            let Some(index) = chosen_column(table, map, Topic::Direction) else {
                return;
            };
            let (out, into) = table.columns[index]
                .values
                .iter()
                .cloned()
                .partition(|value| answers.contains(&value.as_str()));
            map.out = Some(out);
            map.r#in = Some(into);
        }
        // The values that were offered belong to a direction column that has since been changed.
        Topic::Out => {}
        Topic::Signs
            if first.is_empty() || map.has_column("credit") || map.has_column("direction") =>
        {
            map.signs = None
        }
        _ if topic.answers().is_empty() => {
            // Positions count from 1, and 0 names no column.
            let position = first.parse::<usize>().ok();
            let index = position.and_then(|position| position.checked_sub(1));
            apply_column_answer(table, map, topic, index);
        }
        _ => map.set_answer(topic, first),
    }
}

/// Makes the column at `index`, or none, the one that the map uses for a topic. It clears the
/// settings that were detected for the previous column, so that they are detected again.
fn apply_column_answer(table: &Understood, map: &mut TableMap, topic: Topic, index: Option<usize>) {
    let amount = chosen_column(table, map, Topic::Amount);
    // The column of the amount can't serve another topic too.
    let index = index.filter(|index| topic == Topic::Amount || amount != Some(*index));
    let column = Some(index.map_or(Column::NONE, |index| table.column_reference(index)));
    let is_unchanged = index == chosen_column(table, map, topic);
    if is_unchanged && index.is_some() {
        return;
    }

    if is_readings(map) {
        map.values = None;
        if topic == Topic::Direction {
            map.out = None;
            map.r#in = None;
        }
        map.set_column(&topic.key(), column);
        return;
    }
    if is_unchanged || !is_payments(map) {
        return;
    }

    match topic {
        Topic::Date => map.days = None,
        Topic::Amount | Topic::Credit | Topic::Direction => {
            map.signs = None;
            map.credits = None;
            map.out = None;
            map.r#in = None;
            map.unit = None;
            map.fee = None;
        }
        _ => {}
    }

    match topic {
        Topic::Amount => {
            let credit = chosen_column(table, map, Topic::Credit);
            set_money_columns(table, map, index, credit);
            map.set_column("currency", None);
        }
        Topic::Credit => set_money_columns(table, map, amount, index),
        Topic::Direction if map.has_column("credit") => {}
        Topic::Counterparty => {
            if index.is_none() || map.column("description") == column.as_ref() {
                map.set_column("description", None);
            }
            map.set_column("counterparty", column);
        }
        _ => map.set_column(&topic.key(), column),
    }
}

/// Sets the map's columns with money. If `credit` is a separate column, `amount` is the column of
/// debits. Otherwise `amount` holds all amounts.
fn set_money_columns(
    table: &Understood,
    map: &mut TableMap,
    amount: Option<usize>,
    credit: Option<usize>,
) {
    let amount_column = amount.map(|index| table.column_reference(index));
    match credit {
        Some(credit) if amount != Some(credit) => {
            map.set_column("direction", None);
            map.set_column("amount", None);
            map.set_column("debit", amount_column);
            map.set_column("credit", Some(table.column_reference(credit)));
        }
        _ => {
            map.set_column("amount", amount_column);
            map.set_column("debit", None);
            map.set_column("credit", Some(Column::NONE));
        }
    }
}

/// A payment in words: `12 March 2026`, `Bakery`, `you paid €4.20`.
pub fn describe_payment(payment: &Payment, lang: Lang) -> [String; 3] {
    [
        day_text(&payment.date, lang),
        plain(&payment.payee),
        amount_text(payment, lang),
    ]
}

fn day_text(day: &str, lang: Lang) -> String {
    match day.parse() {
        Ok(day) => long_date(day, lang),
        Err(_) => Messages::of(lang).text("table-no-day"),
    }
}

/// Says how much was paid or received.
fn amount_text(payment: &Payment, lang: Lang) -> String {
    let messages = Messages::of(lang);
    let Some(signed) = Decimal::parse(&payment.amount) else {
        return messages.text("table-no-amount");
    };

    let unsigned = payment.amount.trim_start_matches('-');
    let amount = match unsigned.parse() {
        Ok(number) => Locale::new(lang).money(number, &payment.currency),
        Err(_) => plain(unsigned),
    };
    let id = if signed.is_negative() {
        "table-paid"
    } else {
        "table-received"
    };
    messages.text(msg!(id, amount))
}

/// Each total of a meter's readings as a sentence.
pub fn describe_readings(table: &Understood, lang: Lang) -> Vec<String> {
    table
        .readings
        .iter()
        .map(|sum| reading_sentence(sum, lang))
        .collect()
}

/// A sentence with the total of one quantity that a file's readings add up to, and the days that it
/// covers.
fn reading_sentence(sum: &ReadingSum, lang: Lang) -> String {
    let messages = Messages::of(lang);
    let group = plain(&sum.group).replace('_', "-");
    let locale = Locale::new(lang);
    let number = locale.amount(&sum.amount);
    let from = day_text(&sum.from, lang);
    let to = day_text(&sum.to, lang);
    // This number only selects the sentence for one day or for several.
    let days = if from == to { 1_u64 } else { 2 };

    let what = find_group_name(&locale, &group)
        .unwrap_or_else(|| placeholder_id("insights-group", &group));
    let amount = format!("{number}\u{a0}{}", plain(&sum.unit));
    let guesses = u64::from(sum.assumed);
    messages.text(msg!(
        "table-readings",
        what,
        amount,
        from,
        to,
        days,
        guesses
    ))
}

/// How many payments go each way, as a sentence.
pub fn describe_counts(table: &Understood, lang: Lang) -> String {
    Messages::of(lang).text(msg!(
        "table-counts",
        paid = table.paid,
        received = table.received
    ))
}

/// The sentences that say what an import left out, apart from its skipped parts and its held-back
/// values, which are lists.
pub fn describe_omissions(answer: &ImportedJson) -> Vec<Message> {
    let mut sentences = Vec::new();
    if answer.stay_removed > 0 {
        sentences.push(msg!("import-stay-removed", count = answer.stay_removed));
    }

    for skipped in &answer.skipped_mails {
        sentences.push(msg!(skipped.why.message_id(), where = &skipped.place));
    }
    if let Some(count) = answer.skipped_mails_more {
        sentences.push(msg!("import-and-more", count));
    }

    if let Some(count) = answer.other_documents {
        sentences.push(msg!("import-other-documents", count));
    }
    sentences
}
