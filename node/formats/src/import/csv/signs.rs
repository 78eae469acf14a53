//! Decides the signs, unit and fees of a table's amounts, once all its rows are read.
//!
//! Money out is negative, however the table marks it. What the rows do not prove is guessed and marked as unsure.

use allod_protocol::model::value::{Decimal, Scalar, Value};

use super::{
    balance::{self, Verdict},
    identity::RowDraft,
    map::{Credits, Fee, Sign, Topic, Unit},
    money::{Amounts, Paid, is_zero},
    table::{Table, field_name},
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
    fn of(drafts: &[RowDraft], way: Option<Way>) -> Self {
        let amounts = drafts.iter().filter_map(|draft| Some(draft.paid?.amount));
        amounts.filter(|amount| amount.way == way && !is_zero(amount.size)).fold(Self::default(), |count, amount| {
            Self {
                plus: count.plus + usize::from(!amount.is_negative),
                minus: count.minus + usize::from(amount.is_negative),
            }
        })
    }

    const fn all(self) -> usize {
        self.plus + self.minus
    }
}

/// A table's sign convention.
///
/// Money out has a usual sign, and so has money in. An amount with the other sign is a reversal.
#[derive(Clone, Copy, Default)]
struct Signs {
    out_has_minus: bool,
    in_has_minus: bool,
    /// Whether an amount with neither a direction nor a minus is money out.
    is_turned: bool,
}

impl Signs {
    fn is_reversal(self, amount: Amount) -> bool {
        let usual = amount.way.map(|way| if way == Way::Out { self.out_has_minus } else { self.in_has_minus });
        !is_zero(amount.size) && usual.is_some_and(|has_minus| has_minus != amount.is_negative)
    }

    fn signed(self, amount: Amount) -> Decimal {
        let is_out = match amount.way {
            Some(way) => (way == Way::Out) != self.is_reversal(amount),
            None => amount.is_negative != self.is_turned,
        };
        if is_out { amount.size.negated() } else { amount.size }
    }
}

fn size(number: Decimal) -> Decimal {
    if number.is_negative() { number.negated() } else { number }
}

fn hundredth(number: Decimal) -> Decimal {
    number.to_string().parse().map_or(number, |cents| Decimal::new(cents, 2))
}

impl Table<'_> {
    /// Gives each draft its amount. Returns the table's whole shape, of which `layout` is the first part.
    pub(super) fn settle_amounts(
        &mut self,
        drafts: &mut [RowDraft],
        layout: &str,
        collected: &mut Collected,
    ) -> String {
        let Some(amounts) = self.money.as_ref().map(|money| money.amounts) else { return layout.to_owned() };
        let is_apart = matches!(amounts, Amounts::Apart { .. });
        let [out, into, bare] = [Some(Way::Out), Some(Way::In), None].map(|way| Count::of(drafts, way));
        let has_words = !is_apart && out.all() + into.all() > 0;
        let repayments_with = |minus: bool| {
            let is_repayment = |draft: &&RowDraft| {
                draft.paid.is_some_and(|paid| paid.amount.is_negative == minus && paid.amount.way.is_none())
                    && draft.told_by.as_ref().is_some_and(|text| WORDS.cells.is_repayment(text))
            };
            drafts.iter().filter(is_repayment).count()
        };
        let (repayments, is_repaid_with_plus) = (repayments_with(true), repayments_with(false) > 0);
        let spent = out.all() + bare.minus - repayments;
        let is_card = self.columns.0.iter().any(|column| WORDS.columns.card.contains(&column.bare));
        // Most rows of an account are money out. A card with as many of each sign may write them either way.
        let leans_out = spent > 0 && spent >= into.all() + bare.plus + usize::from(is_card);
        let shape = format!("{layout}/{}", if leans_out { "minus" } else { "plus" });
        let earlier = self.hints.maps.filter(|_| self.is_remembered).and_then(|maps| maps.of(&shape));
        if self.is_remembered && earlier.is_none() && !self.columns.have_titles() {
            self.unsure.extend([Topic::Date, Topic::Counterparty, Topic::Amount]);
        }

        let mut signs = Signs::default();
        if is_apart {
            signs.out_has_minus = out.minus > out.plus;
            if into.minus > 0 && into.minus >= into.plus {
                let credits = self.answer(Topic::Credits, |map| &mut map.credits, Credits::Received);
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
            let looks_turned = was_turned || (is_card && !is_repaid_with_plus) || repayments > 0 || bare.minus == 0;
            let guess = if looks_turned { Sign::PlusIsOut } else { Sign::MinusIsOut };
            if self.map.signs.is_none() && bare.minus == 0 {
                self.ask_columns(&[Topic::Credit, Topic::Direction]);
            }
            signs.is_turned = self.answer(Topic::Signs, |map| &mut map.signs, guess) == Sign::PlusIsOut;
        }

        for draft in drafts.iter_mut() {
            let Some(paid) = &mut draft.paid else { continue };
            let amount = signs.signed(paid.amount);
            if has_words && !paid.is_by_type {
                paid.is_marked_out = amount.is_negative();
            }
            // If the direction words only repeat the signs, a reversal already has the right sign and is not reported.
            if signs.is_reversal(paid.amount) && (is_apart || !signs.out_has_minus) {
                collected.skip(Position::Line(draft.line), Reason::Reversal {});
            }
            draft.amount = Some(amount);
        }
        self.settle_payers(drafts);
        self.settle_fees(drafts);
        self.settle_unit(drafts);
        check_balances(drafts, signs.is_turned || signs.in_has_minus, collected);
        for draft in drafts {
            draft.fields.extend(draft.amount.map(|sum| (field_name("amount"), Value::Scalar(Scalar::Decimal(sum)))));
        }
        shape
    }

    /// Makes the payer the counterparty of money in, if payer and payee have a column each.
    fn settle_payers(&self, drafts: &mut [RowDraft]) {
        let column = self.columns.0.iter().find(|column| WORDS.columns.payer.contains(&column.plain));
        let Some(payer) = column.and_then(|column| column.name.as_ref()) else { return };
        for draft in drafts.iter_mut().filter(|draft| draft.amount.is_some_and(|amount| !amount.is_negative())) {
            let of = |name: &str| draft.fields.iter().position(|(field, _)| field.as_str() == name);
            if let (Some(payer), Some(payee), None) = (of(payer.as_str()), of("counterparty"), of("recipient")) {
                let other_side = draft.fields[payer].1.clone();
                let recipient = std::mem::replace(&mut draft.fields[payee].1, other_side);
                draft.fields.extend((payer != payee).then(|| (field_name("recipient"), recipient)));
            }
        }
    }

    /// Adds fees that were charged on top to the amounts. The balance or the title may prove whether they were.
    fn settle_fees(&mut self, drafts: &mut [RowDraft]) {
        let fees: Vec<Decimal> = drafts.iter().filter_map(|draft| draft.paid?.fee).collect();
        if fees.is_empty() {
            return;
        }
        // A fee with the rarer sign was refunded.
        let has_minus = fees.iter().filter(|fee| fee.is_negative()).count() * 2 > fees.len();
        let with_fee = |draft: &RowDraft| match draft.paid {
            Some(Paid { fee: Some(fee), .. }) => draft.amount?.plus(if has_minus { fee } else { fee.negated() }),
            _ => draft.amount,
        };
        let (included, _) = balance::holding(&lines(drafts, |draft| draft.amount));
        let (extra, _) = balance::holding(&lines(drafts, with_fee));
        let is_net = self.money.iter().flat_map(|money| money.columns(&self.columns)).any(|column| column.is_net());
        if extra != included || is_net {
            self.map.fee.get_or_insert(if extra > included { Fee::Extra } else { Fee::Included });
        }
        if self.answer(Topic::Fee, |map| &mut map.fee, Fee::Extra) == Fee::Extra {
            drafts.iter_mut().for_each(|draft| draft.amount = with_fee(draft));
        }
    }

    /// Decides whether the amounts are cents. Large integers that are not round may be, unless the currency has no
    /// cents.
    fn settle_unit(&mut self, drafts: &mut [RowDraft]) {
        let own = || self.money.iter().flat_map(|money| money.columns(&self.columns));
        if own().any(|column| column.seen.fractions > 0) {
            return;
        }
        let is_titled = own().any(|column| column.has_word(&WORDS.columns.cents));
        let sizes: Vec<String> = drafts.iter().filter_map(|draft| Some(size(draft.amount?).to_string())).collect();
        let odd = sizes.iter().filter(|size| size.len() > 2 && !size.ends_with("00")).count();
        let currency = drafts.first().and_then(|draft| text_of(&draft.fields, "currency"));
        let has_cents = currency.is_none_or(|currency| WORDS.has_cents(&currency));
        let looks_like_cents = has_cents && odd >= 3 && odd * 3 >= sizes.len() * 2;
        if !is_titled && !looks_like_cents {
            self.map.unit.get_or_insert(Unit::Whole);
        }
        if self.answer(Topic::Unit, |map| &mut map.unit, Unit::Cents) == Unit::Whole {
            return;
        }
        for draft in drafts {
            draft.amount = draft.amount.map(hundredth);
            for (name, value) in &mut draft.fields {
                if let ("balance" | "fee", Value::Scalar(Scalar::Decimal(number))) = (name.as_str(), value) {
                    *number = hundredth(*number);
                }
            }
        }
    }
}

fn lines(drafts: &[RowDraft], amount: impl Fn(&RowDraft) -> Option<Decimal>) -> Vec<balance::Line<'_>> {
    let held = |draft: &RowDraft| {
        draft.fields.iter().find(|(name, _)| name.as_str() == "balance").and_then(|(_, value)| match value {
            Value::Scalar(Scalar::Decimal(balance)) => Some(*balance),
            _ => None,
        })
    };
    let lines = drafts.iter().filter_map(|draft| {
        Some(balance::Line { line: draft.line, account: &draft.account, amount: amount(draft)?, balance: held(draft) })
    });
    lines.collect()
}

/// Reports balances that don't follow from the amounts. A card's balance may be a debt, which grows with each purchase.
fn check_balances(drafts: &[RowDraft], may_be_owed: bool, collected: &mut Collected) {
    let mut held = lines(drafts, |draft| draft.amount);
    if may_be_owed {
        let owed = lines(drafts, |draft| draft.amount.map(Decimal::negated));
        if balance::holding(&owed) > balance::holding(&held) {
            held = owed;
        }
    }
    match balance::check(&held) {
        Verdict::Follows => {}
        Verdict::Gaps(lines) => {
            lines.into_iter().for_each(|line| collected.skip(Position::Line(line), Reason::BalanceGap {}));
        }
        Verdict::Unrelated => collected.skip(Position::Line(held[0].line), Reason::BalancesUnrelated {}),
    }
}
