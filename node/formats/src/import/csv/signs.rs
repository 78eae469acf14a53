//! Decides the signs, unit and fees of a table's amounts, once all its rows are read.
//!
//! Money out is negative, however the table marks it. What the rows do not prove is guessed and
//! marked as unsure.

use allod_protocol::model::value::Decimal;

use super::{
    balance,
    balance::Verdict,
    drafts::{Reading, RowDraft, RowDrafts, Signs},
    map::{Credits, Fee, Sign, Topic, Unit},
    money::{Amounts, is_zero},
    table::Table,
};
use crate::import::{
    Collected, Position, Reason,
    cell_parsing::Amount,
    text_of,
    words::{WORDS, Way},
};

/// How many amounts have each sign. Zeros are not counted.
#[derive(Clone, Copy, Default)]
struct Count {
    plus: usize,
    minus: usize,
}

impl Count {
    fn add(&mut self, amount: Amount) {
        self.plus += usize::from(!amount.is_negative);
        self.minus += usize::from(amount.is_negative);
    }

    const fn all(self) -> usize {
        self.plus + self.minus
    }
}

/// What the rows of a table say about its signs.
#[derive(Default)]
struct Evidence {
    out: Count,
    into: Count,
    /// The amounts without a direction.
    bare: Count,
    /// Those of them that repay a card, zeros included.
    repayments: Count,
}

impl Evidence {
    fn of(drafts: &RowDrafts) -> Self {
        let mut all = Self::default();
        for (amount, told_by) in drafts
            .iter()
            .filter_map(|draft| Some((draft.paid?.amount, draft.told_by)))
        {
            if amount.way.is_none() && told_by.is_some_and(|text| WORDS.cells.is_repayment(text)) {
                all.repayments.add(amount);
            }
            match amount.way {
                _ if is_zero(amount.size) => {}
                Some(Way::Out) => all.out.add(amount),
                Some(Way::In) => all.into.add(amount),
                None => all.bare.add(amount),
            }
        }
        all
    }
}

fn size(number: Decimal) -> Decimal {
    if number.is_negative() {
        number.negated()
    } else {
        number
    }
}

impl Table<'_> {
    /// Gives each draft its amount. Returns the table's whole shape, of which `layout` is the first
    /// part.
    pub(super) fn settle_amounts(
        &mut self,
        drafts: &mut RowDrafts,
        layout: &str,
        collected: &mut Collected,
    ) -> String {
        let Some(amounts) = self.money.as_ref().map(|money| money.amounts) else {
            return layout.to_owned();
        };
        let is_apart = matches!(amounts, Amounts::Apart { .. });
        let Evidence {
            out,
            into,
            bare,
            repayments,
        } = Evidence::of(drafts);
        let has_words = !is_apart && out.all() + into.all() > 0;
        let is_repaid_with_plus = repayments.plus > 0;
        let repayments = repayments.minus;
        let spent = (out.all() + bare.minus).saturating_sub(repayments);
        let is_card = self
            .columns
            .0
            .iter()
            .any(|column| WORDS.columns.card.contains(&column.bare));
        // Most rows of an account are money out. A card with as many of each sign may write them
        // either way.
        let leans_out = spent > 0 && spent >= into.all() + bare.plus + usize::from(is_card);
        let shape = format!("{layout}/{}", if leans_out { "minus" } else { "plus" });
        let earlier = match self.hints.maps {
            Some(maps) if self.is_remembered => maps.of(&shape),
            _ => None,
        };
        if self.is_remembered && earlier.is_none() && !self.columns.have_titles() {
            self.unsure
                .extend([Topic::Date, Topic::Counterparty, Topic::Amount]);
        }

        let mut signs = Signs::default();
        if is_apart {
            signs.out_has_minus = out.minus > out.plus;
            if into.minus > 0 && into.minus >= into.plus {
                let credits =
                    self.answer(Topic::Credits, |map| &mut map.credits, Credits::Received);
                signs.in_has_minus = credits == Credits::Received;
            }
        } else if has_words {
            signs.out_has_minus = out.minus > 0 && out.minus >= out.plus;
            signs.in_has_minus = !signs.out_has_minus && into.minus > into.plus;
            // Some card statements mark only money in.
            signs.is_turned = out.all() == 0 && bare.minus <= bare.plus;
        } else if bare.all() > 0 {
            self.map.signs = self.map.signs.or_else(|| earlier?.signs);
            let was_turned = self.hints.maps.is_some_and(|maps| maps.turns(layout));
            // A company's table about its customers keeps its signs as they are.
            if (leans_out && !was_turned) || self.hints.about.is_some() {
                self.map.signs.get_or_insert(Sign::MinusIsOut);
            }

            let looks_turned = was_turned
                || (is_card && !is_repaid_with_plus)
                || repayments > 0
                || bare.minus == 0;
            let guess = if looks_turned {
                Sign::PlusIsOut
            } else {
                Sign::MinusIsOut
            };
            if self.map.signs.is_none() && bare.minus == 0 {
                self.ask_columns(&[Topic::Credit, Topic::Direction]);
            }

            signs.is_turned =
                self.answer(Topic::Signs, |map| &mut map.signs, guess) == Sign::PlusIsOut;
        }

        // If the direction words only repeat the signs, a reversal already has the right sign and
        // is not reported.
        if out.all() + into.all() > 0 && (is_apart || !signs.out_has_minus) {
            for draft in drafts.iter().filter(|draft| {
                draft
                    .paid
                    .is_some_and(|paid| signs.is_reversal(paid.amount))
            }) {
                collected.skip(Position::Line(draft.line), Reason::Reversal {});
            }
        }
        let payer = self
            .columns
            .0
            .iter()
            .find(|column| WORDS.columns.payer.contains(&column.plain));
        let payer = payer.and_then(|column| column.name.clone());
        drafts.reading = Reading {
            signs: Some(signs),
            has_words,
            payer,
            ..Reading::default()
        };
        if drafts.have_fees {
            self.settle_fees(drafts);
        }
        self.settle_unit(drafts);
        if drafts.have_balances {
            check_balances(drafts, signs.is_turned || signs.in_has_minus, collected);
        }
        shape
    }

    /// Adds fees that were charged on top to the amounts. The balance or the title may prove
    /// whether they were.
    fn settle_fees(&mut self, drafts: &mut RowDrafts) {
        let fees = || drafts.iter().filter_map(|draft| draft.paid?.fee);
        // A fee with the rarer sign was refunded.
        let has_minus = fees().filter(|fee| fee.is_negative()).count() * 2 > fees().count();
        let (included, _) = balance::holding(lines(drafts, false));
        drafts.reading.fees_have_minus = Some(has_minus);
        let (extra, _) = balance::holding(lines(drafts, false));
        let is_net = self
            .money
            .iter()
            .flat_map(|money| money.columns(&self.columns))
            .any(|column| column.is_net());

        if extra != included || is_net {
            self.map.fee.get_or_insert(if extra > included {
                Fee::Extra
            } else {
                Fee::Included
            });
        }
        if self.answer(Topic::Fee, |map| &mut map.fee, Fee::Extra) != Fee::Extra {
            drafts.reading.fees_have_minus = None;
        }
    }

    /// Decides whether the amounts are cents. Large integers that are not round may be, unless the
    /// currency has no cents.
    fn settle_unit(&mut self, drafts: &mut RowDrafts) {
        let own = || {
            self.money
                .iter()
                .flat_map(|money| money.columns(&self.columns))
        };
        if own().any(|column| column.seen.fractions > 0) {
            return;
        }

        let is_titled = own().any(|column| column.has_word(&WORDS.columns.cents));
        let sizes = drafts
            .iter()
            .filter_map(|draft| Some(size(draft.amount?).to_string()));
        let is_odd = |size: String| size.len() > 2 && !size.ends_with("00");
        let (odd, all) = sizes.fold((0, 0), |(odd, all), size| {
            (odd + usize::from(is_odd(size)), all + 1)
        });
        let currency = (!drafts.is_empty())
            .then(|| text_of(&drafts.with_fields(0).1, "currency"))
            .flatten();
        let has_cents = currency.is_none_or(|currency| WORDS.has_cents(&currency));
        let looks_like_cents = has_cents && odd >= 3 && odd * 3 >= all * 2;
        if !is_titled && !looks_like_cents {
            self.map.unit.get_or_insert(Unit::Whole);
        }

        drafts.reading.is_in_cents =
            self.answer(Topic::Unit, |map| &mut map.unit, Unit::Cents) != Unit::Whole;
    }
}

/// The amounts and balances of the rows. A debt grows by what is paid.
fn lines(drafts: &RowDrafts, is_debt: bool) -> impl Iterator<Item = balance::Line<'_>> {
    drafts.iter().filter_map(
        move |RowDraft {
                  line,
                  account,
                  amount,
                  balance,
                  ..
              }| {
            Some(balance::Line {
                line,
                account,
                amount: if is_debt { amount?.negated() } else { amount? },
                balance,
            })
        },
    )
}

/// Reports balances that don't follow from the amounts. A card's balance may be a debt, which grows
/// with each purchase.
fn check_balances(drafts: &RowDrafts, may_be_owed: bool, collected: &mut Collected) {
    let is_debt = may_be_owed
        && balance::holding(lines(drafts, true)) > balance::holding(lines(drafts, false));
    match balance::check(lines(drafts, is_debt)) {
        Verdict::Follows => {}
        Verdict::Gaps(lines) => {
            lines
                .into_iter()
                .for_each(|line| collected.skip(Position::Line(line), Reason::BalanceGap {}));
        }
        Verdict::Unrelated => {
            let first = lines(drafts, is_debt).next().map_or(0, |first| first.line);
            collected.skip(Position::Line(first), Reason::BalancesUnrelated {});
        }
    }
}
