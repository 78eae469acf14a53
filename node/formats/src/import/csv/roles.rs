//! Finds the date, amount, direction, payee and currency columns that no map or title names.
//!
//! A column counts as found if the cells leave no choice, or if the running balance proves it.
//! Otherwise the likeliest one is taken for the preview, and its topic is marked as unsure.

use allod_protocol::model::{
    schema::Schema,
    value::{Decimal, Type},
};
use csv::StringRecord;

use super::{
    balance,
    columns::{Column, Columns, DAYS, Seen, is_money},
    map::Topic,
    money::{Amounts, Money, is_zero, magnitude},
    table::{PAYMENT_TEXTS, READING_TOLD_BY, Table},
};
use crate::import::{
    ImportError,
    cell_parsing::Numbers,
    words::{WORDS, Way},
};

/// The most numeric columns and rows that are searched for a running balance. The work is cubic in
/// the columns.
const PROOF_COLUMNS_MAX: usize = 10;
const PROOF_ROWS_MAX: usize = 40;

/// Parses a cell's number before the table's decimal separator is decided.
fn number(columns: &Columns, row: &StringRecord, index: usize) -> Option<Decimal> {
    let format = columns[index].numbers.or(Numbers::with_point('.'));
    let amount = format.amount(row.get(index)?)?;
    Some(amount.signed())
}

fn size(columns: &Columns, row: &StringRecord, index: usize) -> Option<Decimal> {
    number(columns, row, index)
        .filter(|value| !is_zero(*value))
        .map(magnitude)
}

/// Finds the amount columns and the balance column, if the balance follows from the amounts in most
/// rows.
pub(super) fn proven(columns: &Columns, sample: &[StringRecord]) -> Option<(Amounts, usize)> {
    let rows = &sample[..sample.len().min(PROOF_ROWS_MAX)];
    let numeric: Vec<(usize, Values)> = (0..columns.len())
        .filter(|index| columns[*index].seen.are_figures())
        .take(PROOF_COLUMNS_MAX)
        .map(|index| {
            (
                index,
                rows.iter().map(|row| number(columns, row, index)).collect(),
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
            if amount_columns.takes(*balance_index) {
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
            let (consistent, steps) = balance::holding(lines);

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
) -> Vec<(Amounts, Values)> {
    let mut candidates = Vec::new();
    for (index, values) in numeric {
        let single = Amounts::Together {
            amount: *index,
            way: None,
        };
        let negated = values.iter().map(|value| value.map(Decimal::negated));
        candidates.push((single, values.clone()));
        candidates.push((single, negated.collect()));
    }

    for &(debit, _) in numeric {
        for &(credit, _) in numeric {
            if !take_turns(columns, rows, debit, credit) {
                continue;
            }

            let split = Amounts::Apart {
                debit: Some(debit),
                credit: Some(credit),
            };
            let amounts = rows.iter().map(|row| {
                let money_out = size(columns, row, debit).map(Decimal::negated);
                money_out.or(size(columns, row, credit))
            });
            candidates.push((split, amounts.collect()));
        }
    }
    candidates
}

/// Whether both columns have amounts, and never in the same row.
fn take_turns(columns: &Columns, rows: &[StringRecord], first: usize, second: usize) -> bool {
    let has_amount = |row: &StringRecord, index| size(columns, row, index).is_some();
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
    /// Returns `None` if the column can't be the one.
    fn rate(column: &Column, has_negative_amounts: bool) -> Option<Self> {
        let values = column.seen.values();
        let is_titled = column.is_direction();

        // `-` without `+` is a blank, and `C` alone may be "cleared".
        let dash_counts = is_titled || values.iter().any(|value| value == "+");
        let count = |direction| {
            values
                .iter()
                .filter(|value| dash_counts || *value != "-")
                .filter(|value| Way::of_column(value) == Some(direction))
                .count()
        };
        let outgoing = count(Way::Out);
        let incoming = count(Way::In);
        let has_both_directions = outgoing > 0 && incoming > 0;
        let is_meaningful = is_titled
            || has_both_directions
            || values.iter().any(|value| value.chars().count() > 1);
        let field = column.name.as_ref().map(|name| name.as_str());
        let is_text = matches!(field, Some("description" | "counterparty"));
        if outgoing + incoming == 0 || !is_meaningful || is_text {
            return None;
        }

        // A word such as `Credit` in every row may be the type of the card.
        let are_markers = values.iter().all(|value| Way::of(value).is_some());
        let marks_some_rows = column.seen.blank > 0 && are_markers;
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
        if let Some(money) = &self.money {
            money.are_decimals(&mut self.columns);
        }
        self.columns
            .agree(&mut self.map, &self.sample, &mut self.unsure);

        self.when = match self.schema {
            // Named records need no date.
            Some(schema) if !schema.key.is_empty() => None,
            Some(_) => DAYS.iter().find_map(|field| self.columns.of(field)),
            None => self
                .columns
                .iter()
                .position(|column| column.seen.are_days()),
        };
        if self.money.is_some() {
            self.states = (0..self.columns.len())
                .filter(|index| self.is_status_column(*index))
                .collect();
        }
        self.told_by = self.find_identifying_columns();
        Ok(())
    }

    fn assign_fields(&mut self) -> Result<(), ImportError> {
        self.columns.follow(&self.map, self.schema)?;
        if let Some(schema) = self.schema {
            self.columns.name_known(schema, &self.map);
            if is_money(schema) {
                self.find_payment_columns(schema)?;
            } else if schema.key.is_empty() && !self.columns.have_days() {
                self.columns.infer(schema, "date", Seen::are_days);
            }
            if schema.kind.as_str() == "consumption" {
                self.find_meter(schema);
            }
        }

        self.columns.name_rest(self.schema, &self.map);
        Ok(())
    }

    /// Whether a column says if a payment is booked, pending or cancelled.
    fn is_status_column(&self, index: usize) -> bool {
        let column = &self.columns[index];
        let is_text = PAYMENT_TEXTS
            .iter()
            .chain(&["category", "date"])
            .any(|field| self.columns.of(field) == Some(index));
        let is_status =
            |value: &String| WORDS.cells.is_undone(value) || WORDS.cells.is_pending(value);
        let has_status = column.seen.values().iter().any(is_status);
        WORDS.columns.state.contains(&column.plain) || (has_status && !is_text)
    }

    fn find_identifying_columns(&self) -> Vec<usize> {
        let indices_of = |fields: &[&str]| -> Vec<usize> {
            fields
                .iter()
                .filter_map(|field| self.columns.of(field))
                .collect()
        };
        match (&self.money, self.schema) {
            (Some(_), _) => {
                let texts = indices_of(&PAYMENT_TEXTS);
                if texts.is_empty() {
                    self.columns.longest_text().into_iter().collect()
                } else {
                    texts
                }
            }
            (None, Some(schema)) if schema.kind.as_str() == "consumption" => {
                indices_of(&READING_TOLD_BY)
            }
            (None, _) => Vec::new(),
        }
    }

    fn find_payment_columns(&mut self, schema: &Schema) -> Result<(), ImportError> {
        self.find_date(schema);
        let Some(mut amounts) = self.find_amounts(schema)? else {
            self.unsure.insert(Topic::Amount);
            return Ok(());
        };

        let mut ways = Vec::new();
        if let Amounts::Together { way, .. } = &mut amounts {
            *way = self.find_direction()?;
            ways = way.map(|way| self.ways_of(way)).unwrap_or_default();
        }

        let fee = self.columns.of("fee").filter(|fee| !amounts.takes(*fee));
        self.money = Some(Money { amounts, fee, ways });
        self.find_payee(schema, amounts);
        self.find_currency(schema);
        Ok(())
    }

    /// Marks these topics as unsure if the map does not answer them and some column could be the
    /// answer.
    pub(super) fn ask_columns(&mut self, topics: &[Topic]) {
        for topic in topics {
            let may_answer = |(index, column): (usize, &Column)| match topic {
                _ if self.takes(index) => false,
                Topic::Credit => {
                    column.seen.are_figures()
                        && column
                            .name
                            .as_ref()
                            .is_none_or(|name| name.as_str() != "balance")
                }
                _ => {
                    (1..=4).contains(&column.seen.values().len())
                        && !column.seen.fit(Type::Date)
                        && !column.seen.may_be_money()
                        && !column.seen.are_currencies()
                        && column.seen.values().len() < column.seen.filled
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
    fn free(&self, qualifies: impl Fn(&Column) -> bool) -> Vec<usize> {
        let all = self.columns.iter().enumerate();
        all.filter(|(_, column)| column.name.is_none() && qualifies(column))
            .map(|(index, _)| index)
            .collect()
    }

    /// The index of the column that the map names for a field. Fails if the table lacks it.
    fn mapped(&self, field: &str) -> Result<Option<usize>, ImportError> {
        match self.map.column(field) {
            Some(column) if self.map.has_column(field) => self.columns.mapped(column).map(Some),
            _ => Ok(None),
        }
    }

    /// Finds the date column. Statements without titles have the booking date before the value
    /// date.
    fn find_date(&mut self, schema: &Schema) {
        if self.columns.have_days() {
            return;
        }

        let days = self.free(|column| column.seen.are_days());
        let likely = self.free(|column| column.seen.fit(Type::Date));
        let titled = self.columns.titled_as(schema, "date");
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
    fn find_amounts(&mut self, schema: &Schema) -> Result<Option<Amounts>, ImportError> {
        let titled = self.columns.of("amount");
        let debit = self.mapped("debit")?;
        let credit = self.mapped("credit")?;
        let by_map = match (debit, credit) {
            (None, None) => self
                .mapped("amount")?
                .map(|amount| Amounts::Together { amount, way: None }),
            _ => Some(Amounts::Apart {
                debit: debit.or(self.mapped("amount")?),
                credit,
            }),
        };

        if let (Some(Amounts::Apart { .. }), Some(titled)) = (by_map, titled) {
            self.columns[titled].name = None;
            self.columns[titled].is_amount = false;
            self.map.set_column("amount", None);
        }

        let find_numeric = |names: &[String]| {
            let fits = |index: &usize| {
                self.columns[*index].seen.filled == 0
                    || self.columns[*index].seen.fit(Type::Decimal)
            };
            self.columns.named(names).filter(fits)
        };
        let by_titles = match (
            titled,
            find_numeric(&WORDS.columns.debit),
            find_numeric(&WORDS.columns.credit),
        ) {
            (Some(amount), ..) => Some(Amounts::Together { amount, way: None }),
            (None, None, None) => None,
            (None, debit, credit) => Some(Amounts::Apart { debit, credit }),
        };

        let amounts = match (by_map, by_titles) {
            (None, Some(amounts)) => Some(self.checked(amounts)),
            (Some(amounts), _) => {
                if let Some((confirmed, balance)) = proven(&self.columns, &self.sample)
                    && confirmed == amounts
                {
                    self.columns.assign(balance, schema, "balance");
                }
                Some(amounts)
            }
            (None, None) => self.by_cells(schema),
        };

        if let Some(Amounts::Together { amount, .. }) = amounts {
            self.columns.assign(amount, schema, "amount");
        }
        Ok(amounts)
    }

    /// Checks the amount columns that the titles name. They are unsure if another column competes
    /// or holds the other amounts.
    fn checked(&mut self, amounts: Amounts) -> Amounts {
        let columns = &self.columns;
        let rows = &self.sample[..];
        let mut others = self.free(|column| column.seen.are_figures());
        others.retain(|index| !amounts.takes(*index));
        let find_complement = |own: usize| {
            let holds_money = |other: &usize| {
                columns[*other].seen.may_be_money()
                    && !columns[*other].has_word(&WORDS.cells.balance)
            };
            let has_amounts =
                |other: &usize| rows.iter().any(|row| size(columns, row, *other).is_some());
            let never_overlaps = |other: &usize| {
                rows.iter().all(|row| {
                    size(columns, row, own)
                        .and(size(columns, row, *other))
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
            Amounts::Together { amount: debit, .. }
            | Amounts::Apart {
                debit: Some(debit),
                credit: None,
            } => find_complement(debit).map(|credit| (debit, credit)),
            Amounts::Apart {
                debit: None,
                credit: Some(credit),
            } => find_complement(credit).map(|debit| (debit, credit)),
            Amounts::Apart { .. } => None,
        };

        if let Some((debit, credit)) = pair {
            if let Amounts::Together { amount, .. } = amounts {
                self.columns[amount].name = None;
            }
            self.unsure.extend([Topic::Amount, Topic::Credit]);
            return Amounts::Apart {
                debit: Some(debit),
                credit: Some(credit),
            };
        }

        let Amounts::Together { amount, .. } = amounts else {
            return amounts;
        };

        // A foreign and a billed amount may both be present. A gross amount differs from the net
        // one by the fee.
        let competes = |other: &usize| {
            let differs = |row: &StringRecord| {
                size(columns, row, *other)
                    .is_some_and(|other| Some(other) != size(columns, row, amount))
            };
            columns[*other].has_word(&WORDS.columns.amount) && rows.iter().any(differs)
        };
        let is_net = columns[amount].is_net() && columns.of("fee").is_some();
        if !is_net
            && others.iter().any(competes)
            && proven(columns, rows).is_none_or(|(proven, _)| proven != amounts)
        {
            self.unsure.insert(Topic::Amount);
        }
        amounts
    }

    /// The amounts of a table whose titles do not name them.
    fn by_cells(&mut self, schema: &Schema) -> Option<Amounts> {
        if let Some((amounts, balance)) = proven(&self.columns, &self.sample) {
            self.columns.assign(balance, schema, "balance");
            if matches!(amounts, Amounts::Apart { .. }) {
                // A card's balance would prove the two columns in the opposite roles.
                self.unsure.extend([Topic::Amount, Topic::Credit]);
            }
            return Some(amounts);
        }

        let columns = &self.columns;
        let rows = &self.sample[..];
        let numbers = self.free(|column| column.seen.are_figures());
        let money = self.free(|column| column.seen.are_figures() && column.seen.may_be_money());
        let likely = if money.is_empty() { &numbers } else { &money };
        let likely = &likely[..likely.len().min(PROOF_COLUMNS_MAX)];
        let has_minus = |index: &&usize| {
            rows.iter()
                .any(|row| number(columns, row, **index).is_some_and(Decimal::is_negative))
        };

        let Some(&amount) = likely.iter().find(has_minus).or(likely.first()) else {
            // A statement without payments has no cells that could confirm a title.
            return columns
                .titled_as(schema, "amount")
                .map(|amount| Amounts::Together { amount, way: None });
        };

        let other = likely
            .iter()
            .copied()
            .find(|other| take_turns(columns, rows, amount, *other));
        if let Some(other) = other {
            let count = |index: usize| {
                rows.iter()
                    .filter_map(|row| size(columns, row, index))
                    .count()
            };
            let is_debit = has_minus(&&amount) || count(amount) >= count(other);
            let (debit, credit) = if is_debit {
                (amount, other)
            } else {
                (other, amount)
            };
            self.unsure.extend([Topic::Amount, Topic::Credit]);
            return Some(Amounts::Apart {
                debit: Some(debit),
                credit: Some(credit),
            });
        }

        if likely.len() > 1 || (numbers.len() > 1 && !has_minus(&&amount)) {
            self.unsure.insert(Topic::Amount);
        }
        Some(Amounts::Together { amount, way: None })
    }

    /// Finds the direction column by its values, whatever its title.
    fn find_direction(&mut self) -> Result<Option<usize>, ImportError> {
        if self.map.column("direction").is_some() || self.map.signs.is_some() {
            return self.mapped("direction");
        }

        let columns = &self.columns;
        let amount = columns.of("amount");
        let is_signed = |row: &StringRecord| {
            amount
                .and_then(|amount| number(columns, row, amount))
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

    /// Returns the direction of each value of the direction column, and adds the values to the
    /// map's lists.
    fn ways_of(&mut self, index: usize) -> Vec<(String, Way)> {
        let values = self.columns[index].seen.values();
        let is_listed = |list: &Option<Vec<String>>, value: &str| {
            list.iter()
                .flatten()
                .any(|listed| listed.trim().to_lowercase() == value.to_lowercase())
        };
        let direction_of = |value: &str| match (&self.map.out, &self.map.r#in) {
            (out, _) if is_listed(out, value) => Some(Way::Out),
            (_, incoming) if is_listed(incoming, value) => Some(Way::In),
            (Some(_), None) => Some(Way::In),
            (None, Some(_)) => Some(Way::Out),
            _ => Way::of_column(value),
        };
        let directions: Vec<_> = values
            .iter()
            .map(|value| (value.clone(), direction_of(value)))
            .collect();
        if values.is_empty() && self.columns[index].seen.filled > 0 {
            self.unsure.insert(Topic::Direction);
        }

        // A list that fits no value is mistyped, or was made for another table.
        let is_unused = self.map.r#in.is_none()
            && self.map.out.as_ref().is_some_and(|out| !out.is_empty())
            && directions.len() > 1
            && directions
                .iter()
                .all(|(_, direction)| *direction == Some(Way::In));
        if is_unused || directions.iter().any(|(_, direction)| direction.is_none()) {
            self.unsure.insert(Topic::Out);
        }

        let directions: Vec<_> = directions
            .into_iter()
            .map(|(value, direction)| (value, direction.unwrap_or(Way::Out)))
            .collect();
        for (list, list_direction) in [(&mut self.map.out, Way::Out), (&mut self.map.r#in, Way::In)]
        {
            let new = directions.iter().filter(|(value, direction)| {
                *direction == list_direction && !is_listed(list, value)
            });
            let new: Vec<_> = new.map(|(value, _)| value.clone()).collect();
            list.get_or_insert_default().extend(new);
        }
        directions
    }

    /// Finds the column that names the other party, or else one that describes the payment.
    fn find_payee(&mut self, schema: &Schema, amounts: Amounts) {
        let way = match amounts {
            Amounts::Together { way, .. } => way,
            Amounts::Apart { .. } => None,
        };
        let mut texts = self.free(|column| column.seen.are_texts());
        texts.retain(|index| ![way, self.identifier].contains(&Some(*index)));
        let columns = &self.columns;
        let is_filled = |field: &str| {
            columns
                .of(field)
                .is_some_and(|index| columns[index].seen.filled > 0)
        };

        let titled = texts.iter().copied().find(|index| {
            let column = &columns[*index];
            // A name that is the same in every row, or comes next to a payee column, is the account
            // holder's.
            let has_own_title = columns
                .of("counterparty")
                .is_some_and(|own| columns[own].plain != "counterparty");
            let is_holder = has_own_title || column.seen.is_constant() && is_filled("description");
            let is_payee = column.has_word(&WORDS.columns.payee)
                && !column.has_word(&WORDS.columns.not_a_name);
            (is_payee || WORDS.columns.name.contains(&column.plain) && !is_holder)
                && !column.seen.are_accounts()
        });

        if let Some(titled) = titled
            && self.map.column("counterparty").is_none()
            && !is_filled("counterparty")
        {
            if let Some(empty) = self.columns.of("counterparty") {
                self.columns[empty].name = None;
            }
            self.columns.assign(titled, schema, "counterparty");
        }

        let has_text = PAYMENT_TEXTS
            .iter()
            .any(|field| self.columns.of(field).is_some());
        if self.map.column("counterparty").is_some()
            || self.map.has_column("description")
            || self.hints.about.is_some()
        {
            return;
        }

        // A description that never changes describes the account.
        let column = |index: &usize| &self.columns[*index];
        let is_description_constant = self.columns.of("counterparty").is_none()
            && self
                .columns
                .of("description")
                .is_some_and(|own| column(&own).seen.is_constant());
        let varying = texts
            .iter()
            .copied()
            .filter(|index| is_description_constant && !column(index).seen.is_constant());
        if let Some(longest) = varying.max_by_key(|index| column(index).seen.letters) {
            self.columns.assign(longest, schema, "counterparty");
            self.unsure.insert(Topic::Counterparty);
        }
        if has_text {
            return;
        }

        let rank = |index: &usize| {
            (
                self.columns[*index].seen.values().len() != 1,
                self.columns[*index].seen.letters,
            )
        };
        if let Some(longest) = texts.iter().copied().max_by_key(rank) {
            self.columns.assign(longest, schema, "description");
            if self.columns.have_titles() && texts.len() > 1 {
                self.unsure.insert(Topic::Counterparty);
            }
        }
    }

    /// Finds the currency column. Of several, it prefers the one right after the amount, and then
    /// one that never changes.
    fn find_currency(&mut self, schema: &Schema) {
        if self.map.column("currency").is_some() {
            return;
        }

        let others = self.free(|column| column.seen.are_currencies());
        let values = |index: usize| self.columns[index].seen.values();
        let own = self.columns.of("currency").or(others.first().copied());
        let differs = |other: &usize| own.is_some_and(|own| values(own) != values(*other));
        let is_constant = |index: &usize| values(*index).len() == 1;
        let is_titled = self.columns.of("currency").is_some();

        // A titled currency belongs to the titled amount, which may not be the one that is taken.
        let is_amount_in_doubt = self.unsure.contains(&Topic::Amount) || self.map.has_amounts();
        let is_unsure = others.iter().any(differs) && (!is_titled || is_amount_in_doubt);
        let candidates = || own.iter().chain(&others).copied();
        let follows_amount = |index: &usize| {
            index
                .checked_sub(1)
                .is_some_and(|before| self.takes(before))
        };
        let guess = if is_unsure {
            candidates()
                .find(follows_amount)
                .or_else(|| candidates().find(is_constant))
                .or(own)
        } else {
            own
        };

        if let Some(titled) = self.columns.of("currency") {
            self.columns[titled].name = None;
        }
        if let Some(guess) = guess {
            self.columns.assign(guess, schema, "currency");
        }
        if is_unsure {
            self.unsure.insert(Topic::Currency);
        }
    }
}
