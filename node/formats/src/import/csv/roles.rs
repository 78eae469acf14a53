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
    columns::{Column, Columns},
    map::Topic,
    money::{Amounts, Money, is_zero},
    table::{PAYMENT_TEXTS, Table},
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
    Some(
        columns.0[index]
            .numbers
            .or(Numbers::with_point('.'))
            .amount(row.get(index)?)?
            .signed(),
    )
}

fn size(columns: &Columns, row: &StringRecord, index: usize) -> Option<Decimal> {
    let number = number(columns, row, index).filter(|number| !is_zero(*number))?;
    Some(if number.is_negative() {
        number.negated()
    } else {
        number
    })
}

/// Finds the amount columns and the balance column, if the balance follows from the amounts in most
/// rows.
pub(super) fn proven(columns: &Columns, sample: &[StringRecord]) -> Option<(Amounts, usize)> {
    let rows = &sample[..sample.len().min(PROOF_ROWS_MAX)];
    let all = (0..columns.0.len())
        .filter(|index| columns.0[*index].seen.are_figures())
        .take(PROOF_COLUMNS_MAX);
    let cells =
        |read: &dyn Fn(&StringRecord) -> Option<Decimal>| rows.iter().map(read).collect::<Vec<_>>();
    let all: Vec<_> = all
        .map(|index| (index, cells(&|row| number(columns, row, index))))
        .collect();
    let mut choices = Vec::new();

    for (amount, numbers) in &all {
        let amounts = Amounts::Together {
            amount: *amount,
            way: None,
        };
        choices.push((amounts, numbers.clone()));
        choices.push((
            amounts,
            numbers
                .iter()
                .map(|number| number.map(Decimal::negated))
                .collect(),
        ));
    }

    for (debit, credit) in all
        .iter()
        .flat_map(|(debit, _)| all.iter().map(move |(credit, _)| (*debit, *credit)))
    {
        let amount = |row: &StringRecord| {
            size(columns, row, debit)
                .map(Decimal::negated)
                .or(size(columns, row, credit))
        };
        if take_turns(columns, rows, debit, credit) {
            choices.push((
                Amounts::Apart {
                    debit: Some(debit),
                    credit: Some(credit),
                },
                cells(&amount),
            ));
        }
    }

    let mut best = ((0, 0), None);
    for (amounts, numbers) in &choices {
        for (at, balances) in all.iter().filter(|(at, _)| !amounts.takes(*at)) {
            let line = |(amount, balance): (&Option<Decimal>, &Option<Decimal>)| {
                Some(balance::Line {
                    line: 0,
                    account: "",
                    amount: (*amount)?,
                    balance: *balance,
                })
            };
            let (holding, links) = balance::holding(numbers.iter().zip(balances).filter_map(line));

            // No balance confirms the first row, so between two consistent readings the one with
            // more amounts wins.
            let score = (
                holding,
                numbers
                    .iter()
                    .flatten()
                    .filter(|number| !is_zero(**number))
                    .count(),
            );

            if holding > 0 && score > best.0 && holding * 4 >= links * 3 {
                best = (score, Some((*amounts, *at)));
            }
        }
    }
    best.1
}

/// Whether both columns have amounts, and never in the same row.
fn take_turns(columns: &Columns, rows: &[StringRecord], one: usize, other: usize) -> bool {
    let has = |row: &StringRecord, index| size(columns, row, index).is_some();
    [one, other]
        .iter()
        .all(|index| rows.iter().any(|row| has(row, *index)))
        && !rows.iter().any(|row| has(row, one) && has(row, other))
}

impl Table<'_> {
    pub(super) fn find_roles(&mut self, schema: &Schema) -> Result<(), ImportError> {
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
            let may_be = |(index, column): (usize, &Column)| match topic {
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
                && self.columns.0.iter().enumerate().any(may_be)
            {
                self.unsure.insert(*topic);
            }
        }
    }

    /// The columns that have no field yet and qualify.
    fn free(&self, qualifies: impl Fn(&Column) -> bool) -> Vec<usize> {
        let all = self.columns.0.iter().enumerate();
        all.filter(|(_, column)| column.name.is_none() && qualifies(column))
            .map(|(index, _)| index)
            .collect()
    }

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

    fn find_amounts(&mut self, schema: &Schema) -> Result<Option<Amounts>, ImportError> {
        let titled = self.columns.of("amount");
        let debit = self.mapped("debit")?;
        let credit = self.mapped("credit")?;
        let said = match (debit, credit) {
            (None, None) => self
                .mapped("amount")?
                .map(|amount| Amounts::Together { amount, way: None }),
            _ => Some(Amounts::Apart {
                debit: debit.or(self.mapped("amount")?),
                credit,
            }),
        };

        if let (Some(Amounts::Apart { .. }), Some(titled)) = (said, titled) {
            self.columns.0[titled].name = None;
            self.columns.0[titled].is_amount = false;
            self.map.set_column("amount", None);
        }

        let of_money = |names: &[String]| {
            let fits = |index: &usize| {
                self.columns.0[*index].seen.filled == 0
                    || self.columns.0[*index].seen.fit(Type::Decimal)
            };
            self.columns.named(names).filter(fits)
        };
        let by_titles = match (
            titled,
            of_money(&WORDS.columns.debit),
            of_money(&WORDS.columns.credit),
        ) {
            (Some(amount), ..) => Some(Amounts::Together { amount, way: None }),
            (None, None, None) => None,
            (None, debit, credit) => Some(Amounts::Apart { debit, credit }),
        };

        let amounts = match (said, by_titles) {
            (None, Some(amounts)) => Some(self.checked(amounts)),
            (Some(amounts), _) => {
                if let Some((_, balance)) =
                    proven(&self.columns, &self.sample).filter(|(proven, _)| *proven == amounts)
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
        let rest = |own: usize| {
            let is_money = |other: &usize| {
                columns.0[*other].seen.may_be_money()
                    && !columns.0[*other].has_word(&WORDS.cells.balance)
            };
            let has = |other: &usize| rows.iter().any(|row| size(columns, row, *other).is_some());
            let apart = |other: &usize| {
                rows.iter().all(|row| {
                    size(columns, row, own)
                        .and(size(columns, row, *other))
                        .is_none()
                })
            };

            others
                .iter()
                .copied()
                .filter(is_money)
                .filter(has)
                .find(apart)
        };

        let whole = match amounts {
            Amounts::Together { amount: debit, .. }
            | Amounts::Apart {
                debit: Some(debit),
                credit: None,
            } => rest(debit).map(|credit| (debit, credit)),
            Amounts::Apart {
                debit: None,
                credit: Some(credit),
            } => rest(credit).map(|debit| (debit, credit)),
            Amounts::Apart { .. } => None,
        };

        if let Some((debit, credit)) = whole {
            if let Amounts::Together { amount, .. } = amounts {
                self.columns.0[amount].name = None;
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
            columns.0[*other].has_word(&WORDS.columns.amount) && rows.iter().any(differs)
        };
        let is_net = columns.0[amount].is_net() && columns.of("fee").is_some();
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
        let is_signed = self.sample.iter().any(is_signed);
        let mut found = Vec::new();

        for (index, column) in columns
            .0
            .iter()
            .enumerate()
            .filter(|(index, _)| Some(*index) != amount)
        {
            let values = column.seen.values();
            let is_titled = column.is_direction();
            // `-` without `+` is a blank, and `C` alone may be "cleared".
            let counts = |value: &&String| {
                *value != "-" || is_titled || values.iter().any(|value| value == "+")
            };
            let count = |way| {
                values
                    .iter()
                    .filter(counts)
                    .filter(|value| Way::of_column(value) == Some(way))
                    .count()
            };
            let out = count(Way::Out);
            let into = count(Way::In);
            let is_telling = is_titled
                || out.min(into) > 0
                || values.iter().any(|value| value.chars().count() > 1);
            let are_markers = values.iter().all(|value| Way::of(value).is_some());

            // A word such as `Credit` in every row may be the type of the card.
            let is_sure = out + into == values.len()
                && (is_titled || out > 0 || column.seen.blank > 0 && are_markers);
            let is_text = column
                .name
                .as_ref()
                .is_some_and(|name| matches!(name.as_str(), "description" | "counterparty"));

            // Signs take precedence, unless the column clearly distinguishes the two directions.
            let is_clear =
                is_sure && (is_titled || out.min(into) > 0 || column.seen.blank > 0 && are_markers);
            if out + into > 0 && is_telling && !is_text && (!is_signed || is_clear) {
                found.push(((is_sure, out.min(into) > 0, are_markers), index));
            }
        }

        let best = found.into_iter().rev().max_by_key(|(rank, _)| *rank);
        if best.is_some_and(|((is_sure, ..), _)| !is_sure) {
            self.unsure.extend([Topic::Direction, Topic::Out]);
        }
        Ok(best.map(|(_, index)| index))
    }

    /// Returns the direction of each value of the direction column, and adds the values to the
    /// map's lists.
    fn ways_of(&mut self, index: usize) -> Vec<(String, Way)> {
        let values = self.columns.0[index].seen.values();
        let lists = |list: &Option<Vec<String>>, value: &str| {
            list.iter()
                .flatten()
                .any(|listed| listed.trim().to_lowercase() == value.to_lowercase())
        };
        let said = |value: &str| match (&self.map.out, &self.map.r#in) {
            (out, _) if lists(out, value) => Some(Way::Out),
            (_, into) if lists(into, value) => Some(Way::In),
            (Some(_), None) => Some(Way::In),
            (None, Some(_)) => Some(Way::Out),
            _ => Way::of_column(value),
        };
        let ways: Vec<_> = values
            .iter()
            .map(|value| (value.clone(), said(value)))
            .collect();
        if values.is_empty() && self.columns.0[index].seen.filled > 0 {
            self.unsure.insert(Topic::Direction);
        }

        // A list that fits no value is mistyped, or was made for another table.
        let is_unused = self.map.r#in.is_none()
            && self.map.out.as_ref().is_some_and(|out| !out.is_empty())
            && ways.len() > 1
            && ways.iter().all(|(_, way)| *way == Some(Way::In));
        if is_unused || ways.iter().any(|(_, way)| way.is_none()) {
            self.unsure.insert(Topic::Out);
        }

        let ways: Vec<_> = ways
            .into_iter()
            .map(|(value, way)| (value, way.unwrap_or(Way::Out)))
            .collect();
        for (list, wanted) in [(&mut self.map.out, Way::Out), (&mut self.map.r#in, Way::In)] {
            let new = ways
                .iter()
                .filter(|(value, way)| *way == wanted && !lists(list, value));
            let new: Vec<_> = new.map(|(value, _)| value.clone()).collect();
            list.get_or_insert_default().extend(new);
        }
        ways
    }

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
                .is_some_and(|index| columns.0[index].seen.filled > 0)
        };

        let titled = texts.iter().copied().find(|index| {
            let column = &columns.0[*index];
            // A name that is the same in every row, or comes next to a payee column, is the account
            // holder's.
            let has_own_title = columns
                .of("counterparty")
                .is_some_and(|own| columns.0[own].plain != "counterparty");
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
                self.columns.0[empty].name = None;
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
        let column = |index: &usize| &self.columns.0[*index];
        let is_idle = self.columns.of("counterparty").is_none()
            && self
                .columns
                .of("description")
                .is_some_and(|own| column(&own).seen.is_constant());
        let varying = texts
            .iter()
            .copied()
            .filter(|index| is_idle && !column(index).seen.is_constant());
        if let Some(longest) = varying.max_by_key(|index| column(index).seen.letters) {
            self.columns.assign(longest, schema, "counterparty");
            self.unsure.insert(Topic::Counterparty);
        }
        if has_text {
            return;
        }

        let rank = |index: &usize| {
            (
                self.columns.0[*index].seen.values().len() != 1,
                self.columns.0[*index].seen.letters,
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
        let values = |index: usize| self.columns.0[index].seen.values();
        let own = self.columns.of("currency").or(others.first().copied());
        let differs = |other: &usize| own.is_some_and(|own| values(own) != values(*other));
        let is_constant = |index: &usize| values(*index).len() == 1;
        let is_titled = self.columns.of("currency").is_some();

        // A titled currency belongs to the titled amount, which may not be the one that is taken.
        let is_open = self.unsure.contains(&Topic::Amount) || self.map.has_amounts();
        let is_unsure = others.iter().any(differs) && (!is_titled || is_open);
        let all = || own.iter().chain(&others).copied();
        let is_beside = |index: &usize| {
            index
                .checked_sub(1)
                .is_some_and(|before| self.takes(before))
        };
        let guess = if is_unsure {
            all()
                .find(is_beside)
                .or_else(|| all().find(is_constant))
                .or(own)
        } else {
            own
        };

        if let Some(titled) = self.columns.of("currency") {
            self.columns.0[titled].name = None;
        }
        if let Some(guess) = guess {
            self.columns.assign(guess, schema, "currency");
        }
        if is_unsure {
            self.unsure.insert(Topic::Currency);
        }
    }
}
