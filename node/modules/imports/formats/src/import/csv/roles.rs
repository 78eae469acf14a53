//! Finds the date, amount, direction and currency columns that no map or title names.
//!
//! A column counts as found if the cells leave no choice, or if the running balance proves it.
//! Otherwise the likeliest one is taken for the preview, and its topic is marked as unsure.

use allod_api::table::Topic;
use allod_protocol::model::{
    schema::Schema,
    value::{Decimal, Type},
};
use allod_text::vocabulary::{Direction, WORDS};
use csv::StringRecord;

use super::{
    balance,
    columns::{CellStats, Column, Columns, DATE_FIELDS, is_payment_schema},
    money::{AmountColumns, AmountReader, is_zero, magnitude},
    table::{PAYMENT_TEXT_FIELDS, READING_KEY_FIELDS, Table},
};
use crate::import::{ImportError, cell_parsing::NumberFormat};

/// The most numeric columns and rows that are searched for a running balance. The work is cubic in
/// the columns.
const PROOF_COLUMNS_MAX: usize = 10;
const PROOF_ROWS_MAX: usize = 40;

/// Parses a cell's number before the table's decimal separator is decided.
fn parse_number(columns: &Columns, row: &StringRecord, index: usize) -> Option<Decimal> {
    let format = columns[index]
        .number_format
        .or(NumberFormat::with_point('.'));
    let amount = format.parse_amount(row.get(index)?)?;
    Some(amount.signed())
}

/// The absolute value of the number in a row's column `index`, or `None` if it is zero or not a
/// number.
fn non_zero_magnitude(columns: &Columns, row: &StringRecord, index: usize) -> Option<Decimal> {
    parse_number(columns, row, index)
        .filter(|value| !is_zero(*value))
        .map(magnitude)
}

/// Looks for a column that is the running balance of some amount columns. Returns those amount
/// columns and the index of the balance, if the amounts explain at least three quarters of its
/// changes in the first rows.
pub(super) fn find_by_running_balance(
    columns: &Columns,
    sample: &[StringRecord],
) -> Option<(AmountColumns, usize)> {
    let rows = &sample[..sample.len().min(PROOF_ROWS_MAX)];
    let numeric: Vec<(usize, Values)> = (0..columns.len())
        .filter(|index| columns[*index].may_hold_amounts())
        .take(PROOF_COLUMNS_MAX)
        .map(|index| {
            (
                index,
                rows.iter()
                    .map(|row| parse_number(columns, row, index))
                    .collect(),
            )
        })
        .collect();

    let mut best = None;
    let mut best_score = (0, 0);
    for (amount_columns, amounts) in amount_candidates(columns, rows, &numeric) {
        let non_zero = amounts
            .iter()
            .flatten()
            .filter(|amount| !is_zero(**amount))
            .count();
        for (balance_index, balances) in &numeric {
            if amount_columns.includes(*balance_index) {
                continue;
            }

            let lines = amounts
                .iter()
                .zip(balances)
                .filter_map(|(amount, balance)| {
                    Some(balance::Line {
                        line: 0,
                        account: "",
                        amount: (*amount)?,
                        balance: *balance,
                    })
                });
            let (consistent, steps) = balance::count_consistent(lines);

            // No balance confirms the first row, so between two consistent candidates the one with
            // more amounts wins.
            let score = (consistent, non_zero);
            if consistent > 0 && score > best_score && consistent * 4 >= steps * 3 {
                best_score = score;
                best = Some((amount_columns, *balance_index));
            }
        }
    }
    best
}

/// One number for each row, where it has one.
type Values = Vec<Option<Decimal>>;

/// Lists each way to read amounts from the `numeric` columns: one column with either sign, or two
/// that alternate.
fn amount_candidates(
    columns: &Columns,
    rows: &[StringRecord],
    numeric: &[(usize, Values)],
) -> Vec<(AmountColumns, Values)> {
    let mut candidates = Vec::new();
    for (index, values) in numeric {
        let single = AmountColumns::Single {
            amount: *index,
            direction: None,
        };
        let negated = values.iter().map(|value| value.map(Decimal::negated));
        candidates.push((single, values.clone()));
        candidates.push((single, negated.collect()));
    }

    for &(debit, _) in numeric {
        for &(credit, _) in numeric {
            if !are_alternating(columns, rows, debit, credit) {
                continue;
            }

            let split = AmountColumns::Split {
                debit: Some(debit),
                credit: Some(credit),
            };
            let amounts = rows.iter().map(|row| {
                let money_out = non_zero_magnitude(columns, row, debit).map(Decimal::negated);
                money_out.or(non_zero_magnitude(columns, row, credit))
            });
            candidates.push((split, amounts.collect()));
        }
    }
    candidates
}

/// Whether both columns have amounts, and never in the same row.
fn are_alternating(columns: &Columns, rows: &[StringRecord], first: usize, second: usize) -> bool {
    let has_amount = |row: &StringRecord, index| non_zero_magnitude(columns, row, index).is_some();
    [first, second]
        .iter()
        .all(|index| rows.iter().any(|row| has_amount(row, *index)))
        && !rows
            .iter()
            .any(|row| has_amount(row, first) && has_amount(row, second))
}

/// How likely a column is to give the direction of each payment. A greater score is better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct DirectionScore {
    is_certain: bool,
    has_both_directions: bool,
    /// Whether all values are markers such as `DR`, rather than payment types.
    are_markers: bool,
}

impl DirectionScore {
    /// Rates a column as the one that says whether each payment is money in or out. Returns `None`
    /// if it can't be that column. `has_negative_amounts` says that the amounts have signs, which
    /// only a clear column overrides.
    fn rate(column: &Column, has_negative_amounts: bool) -> Option<Self> {
        let values = column.stats.distinct_values();
        let is_titled = column.is_direction();

        // `-` without `+` is a blank, and `C` alone may be "cleared".
        let dash_counts = is_titled || values.iter().any(|value| value == "+");
        let count = |direction| {
            values
                .iter()
                .filter(|value| dash_counts || *value != "-")
                .filter(|value| Direction::from_column_value(value) == Some(direction))
                .count()
        };
        let outgoing = count(Direction::Out);
        let incoming = count(Direction::In);
        let has_both_directions = outgoing > 0 && incoming > 0;
        let is_meaningful = is_titled
            || has_both_directions
            || values.iter().any(|value| value.chars().count() > 1);
        let field = column.field.as_ref().map(|name| name.as_str());
        let is_text = matches!(field, Some("description" | "counterparty"));
        if outgoing + incoming == 0 || !is_meaningful || is_text {
            return None;
        }

        // A word such as `Credit` in every row may be the type of the card.
        let are_markers = values
            .iter()
            .all(|value| Direction::from_marker(value).is_some());
        let marks_some_rows = column.stats.blank > 0 && are_markers;
        let is_certain =
            outgoing + incoming == values.len() && (is_titled || outgoing > 0 || marks_some_rows);

        // Signs take precedence, unless the column clearly distinguishes the two directions.
        let overrides_signs = is_certain && (is_titled || has_both_directions || marks_some_rows);
        if has_negative_amounts && !overrides_signs {
            return None;
        }
        Some(Self {
            is_certain,
            has_both_directions,
            are_markers,
        })
    }
}

impl Table<'_> {
    /// Assigns a field to each column, decides the formats of its cells, and finds the columns that
    /// date and identify a row. Fails if a column that the map names is missing.
    pub(super) fn assign_columns(&mut self) -> Result<(), ImportError> {
        self.assign_fields()?;
        if let Some(money) = &self.amount_reader {
            money.mark_amount_columns(&mut self.columns);
        }
        self.columns
            .decide_formats(&mut self.map, &self.sample, &mut self.unsure);

        self.date_column = match self.schema {
            // Named records need no date.
            Some(schema) if !schema.key.is_empty() => None,
            Some(_) => DATE_FIELDS
                .iter()
                .find_map(|field| self.columns.index_of(field)),
            None => self
                .columns
                .iter()
                .position(|column| column.stats.are_dates()),
        };
        if self.amount_reader.is_some() {
            self.status_columns = (0..self.columns.len())
                .filter(|index| self.is_status_column(*index))
                .collect();
        }
        self.identifying_columns = self.find_identifying_columns();
        Ok(())
    }

    /// Assigns a field to each column: by the user's map, then by known titles, then by the cells.
    /// The remaining columns are named after their titles. Fails if a column that the map names is
    /// missing.
    fn assign_fields(&mut self) -> Result<(), ImportError> {
        self.columns.apply_map(&self.map, self.schema)?;
        if let Some(schema) = self.schema {
            self.columns.assign_by_titles(schema, &self.map);
            if is_payment_schema(schema) {
                self.find_payment_columns(schema)?;
            } else if schema.key.is_empty() && !self.columns.have_date_field() {
                self.columns
                    .assign_if_unique(schema, "date", CellStats::are_dates);
            }
            if schema.kind.as_str() == "consumption" {
                self.find_meter(schema);
            }
        }

        self.columns.assign_remaining(self.schema, &self.map);
        Ok(())
    }

    /// Whether a column says if a payment is booked, pending or cancelled.
    pub(super) fn is_status_column(&self, index: usize) -> bool {
        let column = &self.columns[index];
        let is_text = PAYMENT_TEXT_FIELDS
            .iter()
            .chain(&["category", "date"])
            .any(|field| self.columns.index_of(field) == Some(index));
        let is_status =
            |value: &String| WORDS.cells.is_cancelled(value) || WORDS.cells.is_pending(value);
        let has_status = column.stats.distinct_values().iter().any(is_status);
        WORDS.columns.state.contains(&column.plain_title) || (has_status && !is_text)
    }

    /// The columns whose texts identify a row. For payments these are the description and similar
    /// texts, best first, or else the longest text. For readings they are the time, the meter and
    /// what it measures. Other kinds have none.
    fn find_identifying_columns(&self) -> Vec<usize> {
        let indices_of = |fields: &[&str]| -> Vec<usize> {
            fields
                .iter()
                .filter_map(|field| self.columns.index_of(field))
                .collect()
        };
        match (&self.amount_reader, self.schema) {
            (Some(_), _) => {
                let texts = indices_of(&PAYMENT_TEXT_FIELDS);
                if texts.is_empty() {
                    self.columns.find_longest_text().into_iter().collect()
                } else {
                    texts
                }
            }
            (None, Some(schema)) if schema.kind.as_str() == "consumption" => {
                indices_of(&READING_KEY_FIELDS)
            }
            (None, _) => Vec::new(),
        }
    }

    /// Finds the date, amount, direction, fee, payee and currency columns of a table of payments,
    /// and sets `self.amount_reader`. If no amount is found, it only marks that as unsure. Fails if
    /// a column that the map names is missing.
    fn find_payment_columns(&mut self, schema: &Schema) -> Result<(), ImportError> {
        self.find_date(schema);
        let Some(mut amounts) = self.find_amounts(schema)? else {
            self.unsure.insert(Topic::Amount);
            return Ok(());
        };

        let mut ways = Vec::new();
        if let AmountColumns::Single { direction: way, .. } = &mut amounts {
            *way = self.find_direction()?;
            ways = way
                .map(|way| self.classify_direction_values(way))
                .unwrap_or_default();
        }

        let fee = self
            .columns
            .index_of("fee")
            .filter(|fee| !amounts.includes(*fee));
        self.amount_reader = Some(AmountReader {
            columns: amounts,
            fee,
            directions: ways,
        });
        self.find_payee(schema, amounts);
        self.find_currency(schema);
        Ok(())
    }

    /// Marks these topics as unsure if the map does not answer them and some column could be the
    /// answer.
    pub(super) fn ask_for_columns(&mut self, topics: &[Topic]) {
        for topic in topics {
            let may_answer = |(index, column): (usize, &Column)| match topic {
                _ if self.is_consumed(index) => false,
                Topic::Credit => {
                    column.may_hold_amounts()
                        && column
                            .field
                            .as_ref()
                            .is_none_or(|name| name.as_str() != "balance")
                }
                // A direction column has a few short words that repeat.
                _ => {
                    (1..=4).contains(&column.stats.distinct_values().len())
                        && !column.stats.fits_type(Type::Date)
                        && !column.stats.may_be_money()
                        && !column.stats.are_currencies()
                        && column.stats.distinct_values().len() < column.stats.filled
                }
            };
            if self.map.column(&topic.key()).is_none()
                && self.columns.iter().enumerate().any(may_answer)
            {
                self.unsure.insert(*topic);
            }
        }
    }

    /// The columns that have no field yet and qualify.
    pub(super) fn unassigned_columns(&self, qualifies: impl Fn(&Column) -> bool) -> Vec<usize> {
        let all = self.columns.iter().enumerate();
        all.filter(|(_, column)| column.field.is_none() && qualifies(column))
            .map(|(index, _)| index)
            .collect()
    }

    /// The index of the column that the map names for a field. Fails if the table lacks it.
    fn mapped_column(&self, field: &str) -> Result<Option<usize>, ImportError> {
        match self.map.column(field) {
            Some(column) if self.map.has_column(field) => self.columns.resolve(column).map(Some),
            _ => Ok(None),
        }
    }

    /// Assigns the field `date` to a column by its cells, unless a title already gave a date. A
    /// doubtful choice is marked as unsure. The first column of dates is taken, since statements
    /// without titles have the booking date before the value date.
    fn find_date(&mut self, schema: &Schema) {
        if self.columns.have_date_field() {
            return;
        }

        let days = self.unassigned_columns(|column| column.stats.are_dates());
        let likely = self.unassigned_columns(|column| column.stats.fits_type(Type::Date));
        let titled = self.columns.find_by_field_title(schema, "date");
        let is_sure = match days.len() {
            0 => titled.is_some(),
            1 => true,
            _ => !self.columns.have_titles(),
        };
        if let Some(date) = days.first().copied().or(titled).or(likely.first().copied()) {
            self.columns.assign(date, schema, "date");
        }
        if !is_sure {
            self.unsure.insert(Topic::Date);
        }
    }

    /// Finds the amount columns by the map, else by their titles, else by their cells.
    fn find_amounts(&mut self, schema: &Schema) -> Result<Option<AmountColumns>, ImportError> {
        let titled = self.columns.index_of("amount");
        let debit = self.mapped_column("debit")?;
        let credit = self.mapped_column("credit")?;
        let by_map = match (debit, credit) {
            (None, None) => self
                .mapped_column("amount")?
                .map(|amount| AmountColumns::Single {
                    amount,
                    direction: None,
                }),
            _ => Some(AmountColumns::Split {
                debit: debit.or(self.mapped_column("amount")?),
                credit,
            }),
        };

        if let (Some(AmountColumns::Split { .. }), Some(titled)) = (by_map, titled) {
            self.columns[titled].field = None;
            self.columns[titled].is_amount = false;
            self.map.set_column("amount", None);
        }

        let find_numeric = |names: &[String]| {
            let fits = |index: &usize| {
                self.columns[*index].stats.filled == 0
                    || self.columns[*index].stats.fits_type(Type::Decimal)
            };
            self.columns.find_unassigned(names).filter(fits)
        };
        let by_titles = match (
            titled,
            find_numeric(&WORDS.columns.debit),
            find_numeric(&WORDS.columns.credit),
        ) {
            (Some(amount), ..) => Some(AmountColumns::Single {
                amount,
                direction: None,
            }),
            (None, None, None) => None,
            (None, debit, credit) => Some(AmountColumns::Split { debit, credit }),
        };

        let amounts = match (by_map, by_titles) {
            (None, Some(amounts)) => Some(self.check_titled_amounts(amounts)),
            (Some(amounts), _) => {
                if let Some((confirmed, balance)) =
                    find_by_running_balance(&self.columns, &self.sample)
                    && confirmed == amounts
                {
                    self.columns.assign(balance, schema, "balance");
                }
                Some(amounts)
            }
            (None, None) => self.find_amounts_by_cells(schema),
        };

        if let Some(AmountColumns::Single { amount, .. }) = amounts {
            self.columns.assign(amount, schema, "amount");
        }
        Ok(amounts)
    }

    /// Checks the amount columns that were found by their titles, and returns the columns to use.
    ///
    /// If only one was found and another column has money just in the rows where it has none, the
    /// two become debit and credit, and the user is asked. The user is also asked if a second
    /// column is titled as an amount and differs.
    fn check_titled_amounts(&mut self, amounts: AmountColumns) -> AmountColumns {
        let columns = &self.columns;
        let rows = &self.sample[..];
        let mut others = self.unassigned_columns(Column::may_hold_amounts);
        others.retain(|index| !amounts.includes(*index));
        let find_complement = |own: usize| {
            let holds_money = |other: &usize| {
                columns[*other].stats.may_be_money()
                    && !columns[*other].title_has_word(&WORDS.cells.balance)
            };
            let has_amounts = |other: &usize| {
                rows.iter()
                    .any(|row| non_zero_magnitude(columns, row, *other).is_some())
            };
            let never_overlaps = |other: &usize| {
                rows.iter().all(|row| {
                    non_zero_magnitude(columns, row, own)
                        .and(non_zero_magnitude(columns, row, *other))
                        .is_none()
                })
            };

            others
                .iter()
                .copied()
                .filter(holds_money)
                .filter(has_amounts)
                .find(never_overlaps)
        };

        let pair = match amounts {
            AmountColumns::Single { amount: debit, .. }
            | AmountColumns::Split {
                debit: Some(debit),
                credit: None,
            } => find_complement(debit).map(|credit| (debit, credit)),
            AmountColumns::Split {
                debit: None,
                credit: Some(credit),
            } => find_complement(credit).map(|debit| (debit, credit)),
            AmountColumns::Split { .. } => None,
        };

        if let Some((debit, credit)) = pair {
            if let AmountColumns::Single { amount, .. } = amounts {
                self.columns[amount].field = None;
            }
            self.unsure.extend([Topic::Amount, Topic::Credit]);
            return AmountColumns::Split {
                debit: Some(debit),
                credit: Some(credit),
            };
        }

        let AmountColumns::Single { amount, .. } = amounts else {
            return amounts;
        };

        // A foreign and a billed amount may both be present. A gross amount differs from the net
        // one by the fee.
        let competes = |other: &usize| {
            let differs = |row: &StringRecord| {
                non_zero_magnitude(columns, row, *other)
                    .is_some_and(|other| Some(other) != non_zero_magnitude(columns, row, amount))
            };
            columns[*other].title_has_word(&WORDS.columns.amount) && rows.iter().any(differs)
        };
        let is_net = columns[amount].is_net() && columns.index_of("fee").is_some();
        if !is_net
            && others.iter().any(competes)
            && find_by_running_balance(columns, rows).is_none_or(|(proven, _)| proven != amounts)
        {
            self.unsure.insert(Topic::Amount);
        }
        amounts
    }

    /// Finds the amount columns of a table whose titles don't name them. A running balance is the
    /// best evidence. Without one, it takes the likeliest column of numbers, or two that alternate
    /// as debit and credit. A doubtful choice is marked as unsure.
    fn find_amounts_by_cells(&mut self, schema: &Schema) -> Option<AmountColumns> {
        if let Some((amounts, balance)) = find_by_running_balance(&self.columns, &self.sample) {
            self.columns.assign(balance, schema, "balance");
            if matches!(amounts, AmountColumns::Split { .. }) {
                // A card's balance would prove the two columns in the opposite roles.
                self.unsure.extend([Topic::Amount, Topic::Credit]);
            }
            return Some(amounts);
        }

        let columns = &self.columns;
        let rows = &self.sample[..];
        let numbers = self.unassigned_columns(Column::may_hold_amounts);
        let money = self
            .unassigned_columns(|column| column.may_hold_amounts() && column.stats.may_be_money());
        let likely = if money.is_empty() { &numbers } else { &money };
        let likely = &likely[..likely.len().min(PROOF_COLUMNS_MAX)];
        let has_minus = |index: &&usize| {
            rows.iter()
                .any(|row| parse_number(columns, row, **index).is_some_and(Decimal::is_negative))
        };
        let titled = likely
            .iter()
            .find(|index| columns[**index].title_has_word(&WORDS.columns.amount));

        let Some(&amount) = likely.iter().find(has_minus).or(titled).or(likely.first()) else {
            // A statement without payments has no cells that could confirm a title.
            return columns.find_by_field_title(schema, "amount").map(|amount| {
                AmountColumns::Single {
                    amount,
                    direction: None,
                }
            });
        };

        let other = likely
            .iter()
            .copied()
            .find(|other| are_alternating(columns, rows, amount, *other));
        if let Some(other) = other {
            let count = |index: usize| {
                rows.iter()
                    .filter_map(|row| non_zero_magnitude(columns, row, index))
                    .count()
            };
            let is_debit = has_minus(&&amount) || count(amount) >= count(other);
            let (debit, credit) = if is_debit {
                (amount, other)
            } else {
                (other, amount)
            };
            self.unsure.extend([Topic::Amount, Topic::Credit]);
            return Some(AmountColumns::Split {
                debit: Some(debit),
                credit: Some(credit),
            });
        }

        if likely.len() > 1 || (numbers.len() > 1 && !has_minus(&&amount)) {
            self.unsure.insert(Topic::Amount);
        }
        Some(AmountColumns::Single {
            amount,
            direction: None,
        })
    }

    /// Finds the column that says whether each payment is money in or out, by the user's map or
    /// else by its values. A doubtful choice is marked as unsure. Fails if the column that the map
    /// names is missing.
    fn find_direction(&mut self) -> Result<Option<usize>, ImportError> {
        if self.map.column("direction").is_some() || self.map.signs.is_some() {
            return self.mapped_column("direction");
        }

        let columns = &self.columns;
        let amount = columns.index_of("amount");
        let is_signed = |row: &StringRecord| {
            amount
                .and_then(|amount| parse_number(columns, row, amount))
                .is_some_and(Decimal::is_negative)
        };
        let has_negative_amounts = self.sample.iter().any(is_signed);

        // Of equally good columns, the first wins.
        let best = (0..columns.len())
            .filter(|index| Some(*index) != amount)
            .filter_map(|index| {
                Some((
                    DirectionScore::rate(&columns[index], has_negative_amounts)?,
                    index,
                ))
            })
            .rev()
            .max_by_key(|(score, _)| *score);
        let Some((score, index)) = best else {
            return Ok(None);
        };

        if !score.is_certain {
            self.unsure.extend([Topic::Direction, Topic::Out]);
        }
        Ok(Some(index))
    }

    /// Decides for each distinct value of the direction column at `index` whether it means money
    /// out or in, and adds the values to the map's lists. An unknown value is guessed to be money
    /// out, and the user is asked.
    fn classify_direction_values(&mut self, index: usize) -> Vec<(String, Direction)> {
        let values = self.columns[index].stats.distinct_values();
        let is_listed = |list: &Option<Vec<String>>, value: &str| {
            list.iter()
                .flatten()
                .any(|listed| listed.trim().to_lowercase() == value.to_lowercase())
        };
        let direction_of = |value: &str| match (&self.map.out, &self.map.r#in) {
            (out, _) if is_listed(out, value) => Some(Direction::Out),
            (_, incoming) if is_listed(incoming, value) => Some(Direction::In),
            (Some(_), None) => Some(Direction::In),
            (None, Some(_)) => Some(Direction::Out),
            _ => Direction::from_column_value(value),
        };
        let directions: Vec<_> = values
            .iter()
            .map(|value| (value.clone(), direction_of(value)))
            .collect();
        if values.is_empty() && self.columns[index].stats.filled > 0 {
            self.unsure.insert(Topic::Direction);
        }

        // A list that fits no value is mistyped, or was made for another table.
        let is_unused = self.map.r#in.is_none()
            && self.map.out.as_ref().is_some_and(|out| !out.is_empty())
            && directions.len() > 1
            && directions
                .iter()
                .all(|(_, direction)| *direction == Some(Direction::In));
        if is_unused || directions.iter().any(|(_, direction)| direction.is_none()) {
            self.unsure.insert(Topic::Out);
        }

        let directions: Vec<_> = directions
            .into_iter()
            .map(|(value, direction)| (value, direction.unwrap_or(Direction::Out)))
            .collect();
        for (list, list_direction) in [
            (&mut self.map.out, Direction::Out),
            (&mut self.map.r#in, Direction::In),
        ] {
            let new = directions.iter().filter(|(value, direction)| {
                *direction == list_direction && !is_listed(list, value)
            });
            let new: Vec<_> = new.map(|(value, _)| value.clone()).collect();
            list.get_or_insert_default().extend(new);
        }
        directions
    }

    /// Finds the currency column. Of several, it prefers the one right after the amount, and then
    /// one that never changes.
    fn find_currency(&mut self, schema: &Schema) {
        if self.map.column("currency").is_some() {
            return;
        }

        let others = self.unassigned_columns(|column| column.stats.are_currencies());
        let values = |index: usize| self.columns[index].stats.distinct_values();
        let own = self
            .columns
            .index_of("currency")
            .or(others.first().copied());
        let differs = |other: &usize| own.is_some_and(|own| values(own) != values(*other));
        let is_constant = |index: &usize| values(*index).len() == 1;
        let is_titled = self.columns.index_of("currency").is_some();

        // A titled currency belongs to the titled amount, which may not be the one that is taken.
        let is_amount_in_doubt = self.unsure.contains(&Topic::Amount) || self.map.has_amounts();
        let is_unsure = others.iter().any(differs) && (!is_titled || is_amount_in_doubt);
        let candidates = || own.iter().chain(&others).copied();
        let follows_amount = |index: &usize| {
            index
                .checked_sub(1)
                .is_some_and(|before| self.is_consumed(before))
        };
        let guess = if is_unsure {
            candidates()
                .find(follows_amount)
                .or_else(|| candidates().find(is_constant))
                .or(own)
        } else {
            own
        };

        if let Some(titled) = self.columns.index_of("currency") {
            self.columns[titled].field = None;
        }
        if let Some(guess) = guess {
            self.columns.assign(guess, schema, "currency");
        }
        if is_unsure {
            self.unsure.insert(Topic::Currency);
        }
    }
}
