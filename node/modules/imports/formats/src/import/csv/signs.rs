//! Decides the signs, unit and fees of a table's amounts, once all its rows are read.
//!
//! Money out is negative, however the table marks it. What the rows do not prove is guessed and
//! marked as unsure.

use allod_api::table::{Credits, Fee, Sign, Topic, Unit};
use allod_text::vocabulary::{Direction, WORDS};

use super::{
    balance::{self, Verdict},
    drafts::{AmountRules, RowDrafts, SignConvention},
    money::{AmountColumns, is_zero, magnitude},
    table::Table,
};
use crate::import::{Collector, Position, Reason, cell_parsing::Amount, field_text};

/// How many amounts have each sign. Zeros are not counted.
#[derive(Clone, Copy, Default)]
struct SignCount {
    plus: usize,
    minus: usize,
}

impl SignCount {
    fn add(&mut self, amount: Amount) {
        self.plus += usize::from(!amount.is_negative);
        self.minus += usize::from(amount.is_negative);
    }

    const fn total(self) -> usize {
        self.plus + self.minus
    }
}

/// What the rows of a table say about its signs.
#[derive(Default)]
struct Evidence {
    outgoing: SignCount,
    incoming: SignCount,
    /// The amounts without a direction.
    unmarked: SignCount,
    /// The amounts without a direction whose text says that they repay a card. Zeros are included.
    repayments: SignCount,
}

impl Evidence {
    /// Counts the signs of all amounts as they are written, separately for each direction.
    fn gather(drafts: &RowDrafts) -> Self {
        let mut evidence = Self::default();
        for (amount, text) in drafts
            .iter()
            .filter_map(|draft| Some((draft.raw_amount?.amount, draft.identifying_text)))
        {
            if amount.direction.is_none() && text.is_some_and(|text| WORDS.cells.is_repayment(text))
            {
                evidence.repayments.add(amount);
            }
            match amount.direction {
                _ if is_zero(amount.magnitude) => {}
                Some(Direction::Out) => evidence.outgoing.add(amount),
                Some(Direction::In) => evidence.incoming.add(amount),
                None => evidence.unmarked.add(amount),
            }
        }
        evidence
    }

    /// Whether at least half of the rows are money out, if a minus is taken to mean that. Most rows
    /// of an account are money out, so this confirms that meaning. A card needs a strict majority,
    /// since its issuer may write the signs either way.
    fn leans_out(&self, is_card: bool) -> bool {
        let spent =
            (self.outgoing.total() + self.unmarked.minus).saturating_sub(self.repayments.minus);
        spent > 0 && spent >= self.incoming.total() + self.unmarked.plus + usize::from(is_card)
    }
}

impl Table<'_> {
    /// Decides the sign convention, the fees and the unit of a table of payments, and stores them
    /// as the rules of `drafts`. Reversals and gaps in the balance are reported.
    ///
    /// Returns the table's shape, under which the user's answers are remembered. It is `layout`
    /// followed by `/minus` or `/plus`, or `layout` alone if the table has no amounts of money.
    pub(super) fn decide_amounts(
        &mut self,
        drafts: &mut RowDrafts,
        layout: &str,
        collected: &mut Collector,
    ) -> String {
        let Some(amounts) = self.amount_reader.as_ref().map(|money| money.columns) else {
            return layout.to_owned();
        };
        let is_split = matches!(amounts, AmountColumns::Split { .. });
        let evidence = Evidence::gather(drafts);
        let Evidence {
            outgoing,
            incoming,
            unmarked,
            ..
        } = evidence;
        let has_directions = outgoing.total() + incoming.total() > 0;
        let has_words = !is_split && has_directions;

        let prevailing_sign = if evidence.leans_out(self.is_card()) {
            "minus"
        } else {
            "plus"
        };
        let shape = format!("{layout}/{prevailing_sign}");
        let earlier = match self.hints.maps {
            Some(maps) if self.is_remembered => maps.get(&shape),
            _ => None,
        };
        // Without titles, a table whose other sign prevails may be another bank's, so the
        // remembered columns must be confirmed.
        if self.is_remembered && earlier.is_none() && !self.columns.have_titles() {
            self.unsure
                .extend([Topic::Date, Topic::Counterparty, Topic::Amount]);
        }

        let mut signs = SignConvention::default();
        if is_split {
            signs.out_has_minus = outgoing.minus > outgoing.plus;
            if incoming.minus > 0 && incoming.minus >= incoming.plus {
                let credits =
                    self.answer_or_guess(Topic::Credits, |map| &mut map.credits, Credits::Received);
                signs.in_has_minus = credits == Credits::Received;
            }
        } else if has_words {
            signs.out_has_minus = outgoing.minus > 0 && outgoing.minus >= outgoing.plus;
            signs.in_has_minus = !signs.out_has_minus && incoming.minus > incoming.plus;
            // Some card statements mark only money in.
            signs.plus_is_out = outgoing.total() == 0 && unmarked.minus <= unmarked.plus;
        } else if unmarked.total() > 0 {
            self.map.signs = self.map.signs.or_else(|| earlier?.signs);
            signs.plus_is_out = self.decide_unmarked_sign(&evidence, layout) == Sign::PlusIsOut;
        }

        // If the direction words only repeat the signs, a reversal already has the right sign and
        // is not reported.
        if has_directions && (is_split || !signs.out_has_minus) {
            for draft in drafts.iter() {
                if draft
                    .raw_amount
                    .is_some_and(|paid| signs.is_reversal(paid.amount))
                {
                    collected.skip(Position::Line(draft.line), Reason::Reversal {});
                }
            }
        }

        let payer = self
            .columns
            .iter()
            .find(|column| WORDS.columns.payer.contains(&column.plain_title));
        let payer = payer.and_then(|column| column.field.clone());
        drafts.rules = AmountRules {
            signs: Some(signs),
            has_direction_words: has_words,
            payer,
            ..AmountRules::default()
        };

        if drafts.have_fees {
            self.decide_fees(drafts);
        }
        self.decide_unit(drafts);
        if drafts.have_balances {
            check_balances(drafts, signs.plus_is_out || signs.in_has_minus, collected);
        }
        shape
    }

    /// Whether a column's title shows that this is the statement of a card.
    fn is_card(&self) -> bool {
        self.columns
            .iter()
            .any(|column| WORDS.columns.card.contains(&column.bare_title))
    }

    /// Decides which sign means money out, in a table whose amounts have no direction besides their
    /// signs. The answer is a guess, and marked as unsure, unless the map gives it or the minus
    /// clearly prevails.
    fn decide_unmarked_sign(&mut self, evidence: &Evidence, layout: &str) -> Sign {
        let is_card = self.is_card();
        let plus_was_out = self
            .hints
            .maps
            .is_some_and(|maps| maps.has_plus_for_money_out(layout));
        // A company's table about its customers keeps its signs as they are.
        if (evidence.leans_out(is_card) && !plus_was_out) || self.hints.about.is_some() {
            self.map.signs.get_or_insert(Sign::MinusIsOut);
        }

        let has_no_minus = evidence.unmarked.minus == 0;
        if self.map.signs.is_none() && has_no_minus {
            self.ask_for_columns(&[Topic::Credit, Topic::Direction]);
        }

        let plus_seems_out = plus_was_out
            || (is_card && evidence.repayments.plus == 0)
            || evidence.repayments.minus > 0
            || has_no_minus;
        let guess = if plus_seems_out {
            Sign::PlusIsOut
        } else {
            Sign::MinusIsOut
        };
        self.answer_or_guess(Topic::Signs, |map| &mut map.signs, guess)
    }

    /// Decides whether the fees are included in the amounts or were charged on top, and stores that
    /// in the rules of `drafts`. The running balance or a title such as "net" may prove it.
    /// Otherwise the user is asked.
    fn decide_fees(&mut self, drafts: &mut RowDrafts) {
        let fees = || drafts.iter().filter_map(|draft| draft.raw_amount?.fee);
        // A fee with the rarer sign was refunded.
        let has_minus = fees().filter(|fee| fee.is_negative()).count() * 2 > fees().count();
        // The balance is checked twice: without the fees, and then with them.
        let (included, _) = balance::count_consistent(balance_lines(drafts, BalanceKind::Funds));
        drafts.rules.fees_have_minus = Some(has_minus);
        let (extra, _) = balance::count_consistent(balance_lines(drafts, BalanceKind::Funds));
        let is_net = self
            .amount_reader
            .iter()
            .flat_map(|money| money.amount_columns(&self.columns))
            .any(|column| column.is_net());

        if extra != included || is_net {
            self.map.fee.get_or_insert(if extra > included {
                Fee::Extra
            } else {
                Fee::Included
            });
        }
        if self.answer_or_guess(Topic::Fee, |map| &mut map.fee, Fee::Extra) != Fee::Extra {
            drafts.rules.fees_have_minus = None;
        }
    }

    /// Decides whether amounts without any fraction are cents, and stores that in the rules of
    /// `drafts`. Unless the map answers it, the user is asked if the title mentions cents, or if
    /// the currency has cents and at least three amounts, and two thirds of all, are over 100 and
    /// not round hundreds.
    fn decide_unit(&mut self, drafts: &mut RowDrafts) {
        let amount_columns = || {
            self.amount_reader
                .iter()
                .flat_map(|money| money.amount_columns(&self.columns))
        };
        if amount_columns().any(|column| column.stats.fractions > 0) {
            return;
        }

        let is_titled = amount_columns().any(|column| column.title_has_word(&WORDS.columns.cents));
        let mut not_round = 0;
        let mut total = 0;
        for amount in drafts.iter().filter_map(|draft| draft.amount) {
            let digits = magnitude(amount).to_string();
            not_round += usize::from(digits.len() > 2 && !digits.ends_with("00"));
            total += 1;
        }

        let currency = if drafts.is_empty() {
            None
        } else {
            let (_, fields) = drafts.with_fields(0);
            field_text(&fields, "currency")
        };
        let has_cents = currency.is_none_or(|currency| WORDS.has_cents(&currency));
        let looks_like_cents = has_cents && not_round >= 3 && not_round * 3 >= total * 2;
        if !is_titled && !looks_like_cents {
            self.map.unit.get_or_insert(Unit::Whole);
        }

        drafts.rules.is_in_cents =
            self.answer_or_guess(Topic::Unit, |map| &mut map.unit, Unit::Cents) != Unit::Whole;
    }
}

/// What the balance of a table stands for.
#[derive(Clone, Copy)]
enum BalanceKind {
    /// It shrinks by what is paid.
    Funds,
    /// It grows by what is paid.
    Debt,
}

/// The balance of each row, with the change that its amount should make to it.
fn balance_lines(drafts: &RowDrafts, kind: BalanceKind) -> impl Iterator<Item = balance::Line<'_>> {
    drafts.iter().filter_map(move |draft| {
        let amount = match kind {
            BalanceKind::Funds => draft.amount?,
            BalanceKind::Debt => draft.amount?.negated(),
        };
        Some(balance::Line {
            line: draft.line,
            account: draft.account,
            amount,
            balance: draft.balance,
        })
    })
}

/// Reports balances that don't follow from the amounts. With `may_be_owed` the balance may be a
/// card's debt, which grows with each purchase, and the interpretation that fits better is used.
fn check_balances(drafts: &RowDrafts, may_be_owed: bool, collected: &mut Collector) {
    let consistent = |kind| balance::count_consistent(balance_lines(drafts, kind));
    let is_debt = may_be_owed && consistent(BalanceKind::Debt) > consistent(BalanceKind::Funds);
    let kind = if is_debt {
        BalanceKind::Debt
    } else {
        BalanceKind::Funds
    };

    match balance::check(balance_lines(drafts, kind)) {
        Verdict::Consistent => {}
        Verdict::Gaps(gaps) => {
            for line in gaps {
                collected.skip(Position::Line(line), Reason::BalanceGap {});
            }
        }
        Verdict::Unrelated => {
            let first = balance_lines(drafts, kind)
                .next()
                .map_or(0, |first| first.line);
            collected.skip(Position::Line(first), Reason::BalancesUnrelated {});
        }
    }
}
