//! Questions about how to read a table, and its rows in words.
//!
//! The terminal and the page ask the same questions, and the answers form a map.

use allod_api::MailingListJson;
use allod_core::http_client::host_of;
use allod_formats::import::{
    Column, ColumnSample, Payment, ReadingSum, TableMap, Topic, Understood, mail::Sender,
};
use allod_protocol::model::value::Decimal;
use strum::{EnumString, IntoEnumIterator, IntoStaticStr};

use crate::{Lang, Messages, letter_format::long_date, locale::Locale, plain};

/// The node's refusal of a table that it cannot read without a guess.
pub const UNSURE: &str = "node-import-unsure";
/// The answer that names no column.
const NONE: &str = "0";
/// The length of a column's example cell, in characters.
const EXAMPLE_MAX: usize = 24;

/// What the cells of a column hold.
#[derive(Clone, Copy, PartialEq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Holds {
    Days,
    Numbers,
    Currencies,
    Text,
    Nothing,
}

impl Holds {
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
        self.topic.words().is_empty() && !matches!(self.topic, Topic::Out)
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

/// Whether they are taken for the readings of a meter.
pub fn is_readings(map: &TableMap) -> bool {
    map.kind
        .as_ref()
        .is_some_and(|kind| kind.as_str() == "consumption")
}

/// The column that answers a topic now.
fn column_of(table: &Understood, map: &TableMap, topic: Topic) -> Option<usize> {
    let of = |field: &str| table.index(map.column(field)?);
    match topic {
        Topic::Amount => of("amount").or_else(|| of("debit")),
        Topic::Counterparty => of("counterparty").or_else(|| of("description")),
        other => of(&other.key()),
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
    let messages = Messages::of(lang);
    let question = |topic: Topic| {
        let (options, chosen) = match topic {
            Topic::Out => {
                let values = &table.columns[column_of(table, &map, Topic::Direction)?].values;
                (
                    values
                        .iter()
                        .map(|value| (value.clone(), plain(value)))
                        .collect(),
                    map.out.clone()?,
                )
            }
            _ if topic.words().is_empty() => columns(table, &map, topic, lang)?,
            _ => {
                let labels = messages.text(format!("table-answers-{}", topic.key()));
                let options = topic.words().iter().zip(labels.lines());
                (
                    options
                        .map(|(word, label)| ((*word).to_owned(), label.to_owned()))
                        .collect(),
                    vec![map.word(topic)?],
                )
            }
        };

        let about = if is_readings(&map) && topic.words().is_empty() {
            "table-ask-reading"
        } else {
            "table-ask"
        };
        Some(Question {
            topic,
            text: messages.text(format!("{about}-{}", topic.key())),
            options,
            chosen,
        })
    };

    Topic::iter()
        .filter_map(question)
        .filter(|question| !question.options.is_empty())
        .collect()
}

type Answers = (Vec<(String, String)>, Vec<String>);

/// The columns that could answer a topic, if there is a choice.
fn columns(table: &Understood, map: &TableMap, topic: Topic, lang: Lang) -> Option<Answers> {
    let chosen = column_of(table, map, topic);
    let amount = column_of(table, map, Topic::Amount);
    let any = |holds: Holds| {
        table
            .columns
            .iter()
            .any(|column| column.holds == holds.as_str())
    };
    let fits = |index: usize, column: &ColumnSample| match (topic, Holds::parse(&column.holds)) {
        _ if chosen == Some(index) => true,
        (Topic::Credit | Topic::Direction, _) if amount == Some(index) => false,
        (Topic::Date, holds) => {
            holds == Some(Holds::Days) || !any(Holds::Days) && holds != Some(Holds::Nothing)
        }
        (Topic::Amount, Some(Holds::Nothing)) => false,
        (Topic::Amount | Topic::Credit, holds) => {
            holds == Some(Holds::Numbers) || !any(Holds::Numbers)
        }
        (Topic::Direction, holds) => {
            !column.values.is_empty()
                && holds != Some(Holds::Days)
                && holds != Some(Holds::Currencies)
                && (holds != Some(Holds::Numbers) || column.values.len() <= 2)
                && !map.has_column("credit")
        }
        (Topic::Currency, holds) => holds == Some(Holds::Currencies),
        (_, holds) => holds == Some(Holds::Text),
    };

    let label = |index: usize, column: &ColumnSample| {
        let example = column.cells.iter().min_by_key(|cell| {
            (
                cell.is_empty(),
                cell.trim_matches(['0', '.', ',']).is_empty(),
            )
        });
        let example = example.filter(|cell| !cell.is_empty());
        let example = example.map(|cell| {
            format!(
                " ({})",
                plain(cell).chars().take(EXAMPLE_MAX).collect::<String>()
            )
        });
        column_name(index, column, lang) + &example.unwrap_or_default()
    };

    let all = table
        .columns
        .iter()
        .enumerate()
        .filter(|(index, column)| fits(*index, column));
    let mut options: Vec<_> = all
        .map(|(index, column)| ((index + 1).to_string(), label(index, column)))
        .collect();
    let is_asked = is_payments(map)
        || is_readings(map) && [Topic::Date, Topic::Amount, Topic::Direction].contains(&topic);
    if !is_asked || options.len() < if topic == Topic::Currency { 2 } else { 1 } {
        return None;
    }

    if !matches!(topic, Topic::Date | Topic::Amount) {
        options.insert(
            0,
            (NONE.to_owned(), Messages::of(lang).text("table-no-column")),
        );
    }

    Some((
        options,
        vec![chosen.map_or(0, |index| index + 1).to_string()],
    ))
}

/// Writes an answer into the map, and clears what depended on the previous answer so that it is
/// detected again.
pub fn answer(table: &Understood, map: &mut TableMap, topic: Topic, answers: &[&str]) {
    let first = answers.first().copied().unwrap_or_default();
    let shown = map_of(table);
    let is_same = |topic| column_of(table, map, topic) == column_of(table, &shown, topic);
    match topic {
        Topic::Kind if map.word(topic).as_deref() != Some(first) => {
            *map = TableMap {
                header: map.header,
                separator: map.separator,
                ..TableMap::default()
            };
            map.set_word(topic, first);
        }
        Topic::Out if is_same(Topic::Direction) => {
            let Some(index) = column_of(table, map, Topic::Direction) else {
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
        Topic::Out => {}
        Topic::Signs
            if first.is_empty() || map.has_column("credit") || map.has_column("direction") =>
        {
            map.signs = None
        }
        _ if topic.words().is_empty() => answer_column(
            table,
            map,
            topic,
            first
                .parse::<usize>()
                .ok()
                .and_then(|position| position.checked_sub(1)),
        ),
        _ => map.set_word(topic, first),
    }
}

fn answer_column(table: &Understood, map: &mut TableMap, topic: Topic, index: Option<usize>) {
    let amount = column_of(table, map, Topic::Amount);
    let index = index.filter(|index| topic == Topic::Amount || amount != Some(*index));
    let column = Some(index.map_or(Column::NONE, |index| table.name(index)));
    if index == column_of(table, map, topic) && column_of(table, map, topic).is_some() {
        return;
    } else if is_readings(map) {
        map.values = None;
        if topic == Topic::Direction {
            map.out = None;
            map.r#in = None;
        }
        return map.set_column(&topic.key(), column);
    } else if index == column_of(table, map, topic) || !is_payments(map) {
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
        Topic::Amount | Topic::Credit => {
            let (out, into) = if topic == Topic::Amount {
                (index, column_of(table, map, Topic::Credit))
            } else {
                (amount, index)
            };
            let into = into.filter(|into| out != Some(*into));
            let [out, into] = [out, into].map(|index| index.map(|index| table.name(index)));
            let (single, debit) = if into.is_some() {
                (None, out)
            } else {
                (out, None)
            };
            if into.is_some() {
                map.set_column("direction", None);
            }

            map.set_column("amount", single);
            map.set_column("debit", debit);
            map.set_column("credit", into.or(Some(Column::NONE)));
            if topic == Topic::Amount {
                map.set_column("currency", None);
            }
        }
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

/// A payment in words: `12 March 2026`, `Bakery`, `you paid €4.20`.
pub fn in_words(payment: &Payment, lang: Lang) -> [String; 3] {
    let messages = Messages::of(lang);
    let day = payment.date.parse().map_or_else(
        |_| messages.text("table-no-day"),
        |day| long_date(day, lang),
    );
    let what = Decimal::parse(&payment.amount).map_or_else(
        || messages.text("table-no-amount"),
        |amount| {
            let size = payment.amount.trim_start_matches('-');
            let written = size
                .parse()
                .map(|size| Locale::new(lang).money(size, &payment.currency));
            let id = if amount.is_negative() {
                "table-paid"
            } else {
                "table-received"
            };
            messages.text(msg!(id, amount = written.unwrap_or_else(|_| plain(size))))
        },
    );
    [day, plain(&payment.payee), what]
}

/// Each total of a meter's readings as a sentence.
pub fn readings(table: &Understood, lang: Lang) -> Vec<String> {
    let messages = Messages::of(lang);
    let day = |day: &str| {
        day.parse().map_or_else(
            |_| messages.text("table-no-day"),
            |day| long_date(day, lang),
        )
    };
    let sentence = |sum: &ReadingSum| {
        let what = messages.text(format!(
            "insights-group-{}",
            plain(&sum.group).replace('_', "-")
        ));
        let amount = format!(
            "{}\u{a0}{}",
            Locale::new(lang).amount(&sum.amount),
            plain(&sum.unit)
        );
        let from = day(&sum.from);
        let to = day(&sum.to);
        let guesses = u64::from(sum.assumed);
        let days = if from == to { 1_u64 } else { 2 };

        messages.text(msg!(
            "table-readings",
            what,
            amount,
            from,
            to,
            days,
            guesses
        ))
    };
    table.readings.iter().map(sentence).collect()
}

/// How many payments go each way, as a sentence.
pub fn counts(table: &Understood, lang: Lang) -> String {
    Messages::of(lang).text(msg!(
        "table-counts",
        paid = table.paid,
        received = table.received
    ))
}

/// The site at which a sender offers to unsubscribe.
pub fn offered_by(sender: &Sender) -> Option<MailingListJson> {
    if !sender.proven {
        return None;
    }
    let host = host_of(&sender.unsubscribe)?;
    Some(MailingListJson {
        sender: sender.sender.clone(),
        host,
    })
}
