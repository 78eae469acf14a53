//! A shop's side of an order's loan: turns its parcel code into a label (`docs/protocol/checkout.md`).
//!
//! A code is no secret, since the website, its mails and its payment provider all have it. So it
//! serves only the first order for which staff use it. For any other order, or once the loan has
//! ended, the customer is asked, and her yes is a new loan for that order alone. Staff who have
//! mistyped the first number can correct it, and the customer reads both.
//!
//! No other read takes an order's loan, so its address reaches no mirror, download or other label.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    back_office::audit,
    model::{
        audit::{AuditAction, AuditLine},
        codec::Coded,
        id::{AskId, GrantId, RelationshipId},
        limits::{NAME_MAX_BYTES, ORDER_NUMBER_MAX_BYTES, PARCEL_ASKS_MAX, PARCEL_UNLENT_ASKS_MAX},
        parcel_code::ParcelCode,
        path::{Kind, Selector},
        postal::{self, Line},
        refusal::Refusal,
        time::Timestamp,
        value::Value,
    },
    peer::{
        arrival::PlannedAsk,
        case::Case,
        log,
        relationship::{PeerRef, Relationship},
    },
    sharing::{
        ask::{self, Ask},
        grant::Grant,
        reading::{
            self,
            whole_grants::{self, ReadBudget},
        },
        recipients, usage,
    },
    step::{
        command::{
            AskState, IfOtherOrder, Mode, Parcel, ParcelOutcome, ParcelView, PeerState, Recipient,
        },
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{body::AskEnd, extras::is_order_number},
};

/// How long the loan lasts that the customer is asked for.
const ASKED_DURATION: Duration = Duration::from_secs(30 * 86_400);

/// What a shop knows of one order's loan, beside its grant. It holds no value, and outlives the
/// loan, so that a used code never looks new.
#[derive(Debug, Serialize, Deserialize)]
struct ParcelRow {
    /// When the loan began or arrived, whichever is earlier.
    since: Timestamp,
    /// Whether its address has changed since it began.
    has_moved: bool,
    /// Whether she has restored a backup since, which may hold the address that she left.
    is_outdated: bool,
    /// The orders that its code does not serve, each with our ask for it.
    asks: Vec<(String, AskId)>,
    /// The delivery whose values were last read.
    reported_version: u64,
    /// The reads of those values that she was told of, by their recipients. `None` is the shop.
    reported: Vec<Option<String>>,
}

impl Coded for ParcelRow {}

/// When this home was last restored.
#[derive(Serialize, Deserialize)]
struct RestoredAt(Timestamp);

impl Coded for RestoredAt {}

impl RestoredAt {
    fn key() -> Key {
        Key::meta("parcels/restored")
    }
}

/// An order's loan that we hold or held.
pub(crate) struct OrderLoan {
    pub(crate) grant: Grant,
    code: ParcelCode,
    row: ParcelRow,
}

impl OrderLoan {
    /// Finds the one loan that has this code.
    pub(crate) fn find(tx: &Tx<'_>, code: ParcelCode) -> StepResult<Self> {
        let rows = tx.scan_raw(&Key::parcels_of(tx.parcel_tag(code)), None, 2)?;
        let code = code.to_string();
        let key = match rows.as_slice() {
            [] => return Err(Refusal::ParcelUnknown { code }.into()),
            [(key, _)] => key,
            _ => return Err(Refusal::ParcelAmbiguous { code }.into()),
        };

        let grant = Grant::find(tx, key.second_id().into(), key.third_id().into())?;
        let loan = grant.map(|grant| Self::of(tx, grant)).transpose()?;
        let missing = || StoreFault::damaged("the loan of a parcel code is missing");
        Ok(loan.flatten().ok_or_else(missing)?)
    }

    /// A grant that we hold as an order's loan. `None` if it is none.
    fn of(tx: &Tx<'_>, grant: Grant) -> StoreResult<Option<Self>> {
        let Some(Parcel { code, .. }) = grant.parcel else {
            return Ok(None);
        };
        let row = tx.get(&row_key(tx, code, &grant))?;
        Ok(row.map(|row| Self { grant, code, row }))
    }

    /// Reads the label for an order. `if_other` says what happens if this loan does not serve it.
    /// With a `recipient`, it reads only what the loan allows that one to get. `peer_now` is our
    /// estimate of her clock.
    pub(crate) fn label_for(
        mut self,
        tx: &mut Tx<'_>,
        order: &str,
        if_other: &IfOtherOrder,
        recipient: Option<&str>,
        peer_now: Option<Timestamp>,
    ) -> StepResult<ParcelOutcome> {
        let peer = Relationship::load(tx, self.grant.relationship)?;
        if peer.state == PeerState::Closed {
            let order = order.to_owned();
            return Err(Refusal::ParcelGone { order }.into());
        }
        if !reading::is_listable(tx, &peer)? {
            return Err(Refusal::ParcelNotHeard {}.into());
        }

        let head = log::load_peer(tx, &peer)?.head;
        let now = reading::relationship_now(tx.wall(), head, peer_now);
        if let IfOtherOrder::Correct(mistyped) = if_other
            && self.is_running(now)
        {
            self.correct(tx, &peer, parse_order_number(mistyped)?, order)?;
        }

        let asked = self.row.asks.iter().find(|(number, _)| number == order);
        let loan = match asked {
            Some((_, ask)) => match find_answer(tx, &peer, *ask, order, now)? {
                Answer::Lent(loan) => *loan,
                Answer::Awaited => return Ok(ParcelOutcome::Asked),
                // Staff have corrected its number, and so withdrawn the ask.
                Answer::NoLoan
                    if self.is_running(now) && self.grant.order_number() == Some(order) =>
                {
                    self
                }
                Answer::NoLoan => {
                    let order = order.to_owned();
                    return Err(Refusal::ParcelGone { order }.into());
                }
            },
            None if self.is_running(now) && self.serves(tx, order)? => self,
            None => {
                if *if_other == IfOtherOrder::Refuse
                    && self.is_running(now)
                    && let Some(served) = self.correctable_number(tx)?
                    && served != order
                {
                    let order = order.to_owned();
                    let served = served.to_owned();
                    return Err(Refusal::ParcelOtherOrder { order, served }.into());
                }
                self.ask_for(tx, &peer, order)?;
                return Ok(ParcelOutcome::Asked);
            }
        };

        let view = loan.read(tx, &peer, order, recipient, peer_now)?;
        Ok(ParcelOutcome::Label(Box::new(view)))
    }

    /// The number that staff have typed for it. A loan that answers our ask about an order has the
    /// number to which she has agreed, which can't be corrected.
    fn correctable_number(&self, tx: &Tx<'_>) -> StoreResult<Option<&str>> {
        let ask = match self.grant.ask {
            Some(id) => Ask::find(tx, self.grant.relationship, id)?,
            None => None,
        };
        let is_agreed = ask.is_some_and(|ask| ask.order.is_some());
        if is_agreed {
            return Ok(None);
        }
        Ok(self.grant.order_number())
    }

    /// Gives it the number `order` in place of a `mistyped` one, and withdraws our open ask about that
    /// order. Once she has answered that ask, her answer stands. Repeating it changes nothing.
    fn correct(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        mistyped: &str,
        order: &str,
    ) -> StepResult<()> {
        if self.grant.order_number() == Some(order) {
            return Ok(());
        }
        if self.correctable_number(tx)? != Some(mistyped) {
            let order = mistyped.to_owned();
            return Err(Refusal::ParcelNeverServed { order }.into());
        }

        if let Some((_, id)) = self.row.asks.iter().find(|(number, _)| number == order)
            && let Some(mut asked) = Ask::find(tx, peer.id, *id)?
        {
            match asked.state {
                AskState::Open => drop(ask::end(tx, peer, &mut asked, AskEnd::Withdrawn, None)?),
                AskState::Withdrawn => {}
                AskState::Granted | AskState::Partly | AskState::Declined => return Ok(()),
            }
        }

        tx.delete(&number_key(tx, mistyped, &self.grant));
        if let Some(parcel) = &mut self.grant.parcel {
            parcel.order = Some(order.to_owned());
        }
        self.grant.save(tx);
        self.row.reported.clear();
        self.save(tx);
        Ok(())
    }

    /// The open loans of its order: itself, and the one with which she answered our ask about that
    /// same order, whose code the website does not have. Another order's loan is none of them.
    pub(crate) fn into_loans_of_order(self, tx: &Tx<'_>) -> StoreResult<Vec<Grant>> {
        // A code that ended before its first label belongs to the first order that we asked about.
        let first_asked = self.row.asks.first().map(|(order, _)| order.as_str());
        let own_order = self.grant.order_number().or(first_asked);
        let mut asks = self.row.asks.iter();
        let ask = asks.find(|(order, _)| Some(order.as_str()) == own_order);

        let mut loans = Grant::load_open_with(tx, self.grant.relationship)?;
        loans.retain(|loan| !loan.is_ours() && ask.is_some_and(|(_, id)| loan.ask == Some(*id)));
        loans.push(self.grant);
        loans.retain(|loan| loan.ended.is_none());
        Ok(loans)
    }

    /// Whether it still lends us a copy of an address that we can rely on.
    fn is_running(&self, now: Timestamp) -> bool {
        self.grant.is_active(now)
            && !self.row.is_outdated
            && matches!(self.grant.mode, Mode::Follow | Mode::Once)
            && names_address(self.grant.live_selectors())
    }

    /// Whether it is this order's loan, or may become that. A restored shop can't know for which
    /// order it used a code after its backup, so no earlier loan is free.
    fn serves(&self, tx: &Tx<'_>, order: &str) -> StoreResult<bool> {
        if let Some(own) = self.grant.order_number() {
            return Ok(own == order);
        }
        let restored = tx.get::<RestoredAt>(&RestoredAt::key())?;
        Ok(restored.is_none_or(|RestoredAt(at)| at < self.row.since))
    }

    /// Asks the customer to lend for this order what the checkout asked of her.
    fn ask_for(mut self, tx: &mut Tx<'_>, peer: &Relationship, order: &str) -> StepResult<()> {
        let mut unlent = 0;
        for (_, id) in &self.row.asks {
            let ask = Ask::find(tx, peer.id, *id)?;
            unlent += usize::from(ask.is_none_or(|ask| ask.grant.is_none()));
        }
        if unlent >= PARCEL_UNLENT_ASKS_MAX || self.row.asks.len() >= PARCEL_ASKS_MAX {
            let code = self.code.to_string();
            return Err(Refusal::ParcelOverused { code }.into());
        }

        let first = match self.grant.ask {
            Some(id) => Ask::find(tx, peer.id, id)?.filter(Ask::is_ours),
            None => None,
        };
        let mut ask = Ask::from_planned(tx, peer.id, plan_like(first.as_ref(), &self.grant))?;
        ask.is_for_order = true;
        ask.order = Some(order.to_owned());

        // Only the checkout's own ask is our word that its orders get invoices.
        let earlier = first.iter().flat_map(|first| &first.recipients);
        let invoice = earlier.filter(|recipient| recipient.name == Recipient::INVOICE);
        ask.recipients
            .retain(|recipient| recipient.name != Recipient::INVOICE);
        ask.recipients.extend(invoice.cloned());
        ask.recipients
            .sort_by(|one, other| one.name.cmp(&other.name));
        ask.recipients = recipients::narrow_to_selectors(&ask.recipients, ask.selectors());

        ask::send_new(tx, peer, &mut ask)?;
        audit::note_action(tx, peer.id, AuditAction::Asked);
        self.row.asks.push((order.to_owned(), ask.id));
        self.save(tx);
        Ok(())
    }

    /// Reads the loan for its order. The customer is told once of each recipient, and again after
    /// her values have changed.
    fn read(
        mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        order: &str,
        recipient: Option<&str>,
        peer_now: Option<Timestamp>,
    ) -> StepResult<ParcelView> {
        let whole = whole_grants::readable_order_loan(tx, peer, &self.grant, peer_now)?;
        let mut readable = vec![whole.ok_or(Refusal::ParcelNotHeard {})?];
        if let Some(name) = recipient {
            readable = whole_grants::narrow_to_recipient(tx, readable, name)?;
            readable.retain(|(_, view, _)| names_address(&view.selectors));
        }
        let Some((_, mut loan, mut indexes)) = readable.pop() else {
            let name = recipient.unwrap_or_default();
            let name = name.chars().take(NAME_MAX_BYTES).collect();
            return Err(Refusal::ParcelRecipientNotNamed { name }.into());
        };

        let home = postal::home();
        let grant = &mut self.grant;
        indexes.retain(
            |index| matches!(grant.selector(*index), Selector::Field(path) if path.record == home),
        );
        let budget = &mut ReadBudget::default();
        let read = whole_grants::fill_values(tx, peer, (grant, indexes), &mut loan, budget)?;
        let selectors = grant.selectors_at(&read);
        if !selectors.iter().any(postal::selects_home_line) {
            return Err(Refusal::ParcelNotHeard {}.into());
        }

        let deed = match recipient {
            Some(_) => AuditAction::Passed,
            None => AuditAction::Read,
        };
        let named = recipient.map(AuditLine::name_recipient);
        let subjects = named
            .into_iter()
            .chain(selectors.iter().map(Selector::text));
        audit::note(tx, peer.id, deed, Some(&grant.purpose), subjects);

        if self.row.reported_version != grant.delivered_through {
            self.row.reported_version = grant.delivered_through;
            self.row.reported.clear();
        }
        let reader = recipient.map(str::to_owned);
        if !self.row.reported.contains(&reader) {
            self.row.reported.push(reader);
            grant.mark_used_for_order(order, recipient);
            usage::report_at_once(tx, peer, grant, &read, recipient, "")?;
            self.save(tx);
        }

        Ok(ParcelView {
            person: peer.id,
            code: self.code,
            loan,
            has_moved: self.row.has_moved,
            recipients: self.grant.recipients,
        })
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&row_key(tx, self.code, &self.grant), &self.row);
        if let Some(order) = self.grant.order_number() {
            let lender = PeerRef(self.grant.relationship);
            tx.put(&number_key(tx, order, &self.grant), &lender);
        }
    }
}

/// An order's number as both sides store it, without the `#` that many shops write before it.
///
/// # Errors
/// [`Refusal::BadOrderNumber`] unless it is one short word. The customer's own program shows it in
/// its sentences, so it must not be able to say anything.
pub fn parse_order_number(text: &str) -> Result<&str, Refusal> {
    let number = text.trim().trim_start_matches('#');
    if is_order_number(number) {
        Ok(number)
    } else {
        Err(Refusal::BadOrderNumber {
            most: ORDER_NUMBER_MAX_BYTES as u64,
        })
    }
}

/// Says whether we hold or held the loan of any order.
#[derive(Debug)]
pub struct HasOrders;

impl Task for HasOrders {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        Ok(tx.count_up_to(&Key::table(Table::Parcels), 1)? > 0)
    }
}

/// Finds the customers who have an order with this parcel code or this number. It reads no value.
#[derive(Debug)]
pub struct FindOrderers(pub String);

impl Task for FindOrderers {
    type Output = Vec<RelationshipId>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        /// Only staff who have typed one number for several codes make more than one.
        const FOUND_MAX: usize = 16;

        let by_code = self.0.parse().ok().map(|code| tx.parcel_tag(code));
        let by_number = parse_order_number(&self.0)
            .ok()
            .map(|order| number_tag(tx, order));
        let mut found = Vec::new();
        for tag in by_code.into_iter().chain(by_number) {
            let rows = tx.scan_raw(&Key::parcels_of(tag), None, FOUND_MAX)?;
            found.extend(
                rows.iter()
                    .map(|(key, _)| RelationshipId::from(key.second_id())),
            );
        }
        Ok(found)
    }
}

/// Counts the running loans of orders for each of these customers.
#[derive(Debug)]
pub struct CountOpenOrders(pub Vec<RelationshipId>);

impl Task for CountOpenOrders {
    type Output = Vec<usize>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut counts = vec![0; self.0.len()];
        if !HasOrders.run(tx)? {
            return Ok(counts);
        }

        for (count, customer) in counts.iter_mut().zip(self.0) {
            let loans = Grant::load_open_with(tx, customer)?;
            let is_order = |loan: &&Grant| loan.parcel.is_some() && loan.is_active(tx.wall());
            *count = loans.iter().filter(is_order).count();
        }
        Ok(counts)
    }
}

/// How many of our loans have this code, counted up to two.
pub(crate) fn count_loans(tx: &Tx<'_>, code: ParcelCode) -> StoreResult<usize> {
    tx.count_up_to(&Key::parcels_of(tx.parcel_tag(code)), 2)
}

/// Lets the code of a newly received grant be found, if that is an order's loan. One that answers
/// our ask for an order serves only that order.
pub(crate) fn register(tx: &mut Tx<'_>, peer: &Relationship, id: GrantId) -> StoreResult<()> {
    let Some(mut grant) = Grant::find(tx, peer.id, id)? else {
        return Ok(());
    };
    let Some(parcel) = &mut grant.parcel else {
        return Ok(());
    };

    let code = parcel.code;
    if let Some(id) = grant.ask
        && let Some(ask) = Ask::find(tx, peer.id, id)?
        && ask.is_ours()
        && ask.order.is_some()
    {
        parcel.order = ask.order;
        grant.save(tx);
    }

    let row = ParcelRow {
        since: grant.not_before.min(tx.wall()),
        has_moved: false,
        is_outdated: false,
        asks: Vec::new(),
        reported_version: 0,
        reported: Vec::new(),
    };
    OrderLoan { grant, code, row }.save(tx);
    Ok(())
}

/// Deletes the row of a grant that is itself deleted.
pub(crate) fn unregister(tx: &mut Tx<'_>, grant: &Grant) {
    if let Some(parcel) = &grant.parcel {
        tx.delete(&row_key(tx, parcel.code, grant));
    }
    if let Some(order) = grant.order_number() {
        tx.delete(&number_key(tx, order, grant));
    }
}

/// Runs `deliver`, which stores new cells of a grant, and notes whether an order's address moved.
pub(crate) fn watch_for_move(
    tx: &mut Tx<'_>,
    mut grant: Grant,
    deliver: impl FnOnce(&mut Tx<'_>, &mut Grant) -> StepResult<()>,
) -> StepResult<()> {
    if grant.parcel.is_none() {
        return deliver(tx, &mut grant);
    }

    let is_first = grant.delivered_through == 0;
    let before = stored_address(tx, &grant)?;
    deliver(tx, &mut grant)?;
    let after = stored_address(tx, &grant)?;

    let has_moved = if is_first {
        // She moved while we were away, and withdrew the first values on their way.
        grant.delivered_through > 1
    } else {
        !before.is_empty() && before != after
    };
    if has_moved && let Some(mut loan) = OrderLoan::of(tx, grant)? {
        loan.row.has_moved = true;
        loan.save(tx);
    }
    Ok(())
}

/// Records that this home has just been restored.
pub(crate) fn note_restore(tx: &mut Tx<'_>) {
    tx.put(&RestoredAt::key(), &RestoredAt(tx.wall()));
}

/// Records that a customer has restored a backup. A loan that has followed a move then gives no
/// label, since her backup may be from before that move.
pub(crate) fn note_lenders_restore(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    for grant in Grant::load_open_with(tx, peer.id)? {
        if !grant.is_ours()
            && let Some(mut loan) = OrderLoan::of(tx, grant)?
            && loan.row.has_moved
        {
            loan.row.is_outdated = true;
            loan.save(tx);
        }
    }
    Ok(())
}

/// What has become of our ask about an order, unless she has said no.
enum Answer {
    Awaited,
    /// Her yes is this running loan.
    Lent(Box<OrderLoan>),
    /// That loan has ended, or we withdrew the ask before she made one.
    NoLoan,
}

fn find_answer(
    tx: &Tx<'_>,
    peer: &Relationship,
    ask: AskId,
    order: &str,
    now: Timestamp,
) -> StepResult<Answer> {
    let order = order.to_owned();
    match Ask::find(tx, peer.id, ask)?.map(|ask| ask.state) {
        Some(AskState::Open) => return Ok(Answer::Awaited),
        Some(AskState::Declined) => return Err(Refusal::ParcelDeclined { order }.into()),
        Some(AskState::Granted | AskState::Partly | AskState::Withdrawn) | None => {}
    }

    let mut answers = Grant::load_open_with(tx, peer.id)?;
    answers.retain(|grant| !grant.is_ours() && grant.ask == Some(ask));
    if let Some(latest) = answers.into_iter().max_by_key(|grant| grant.order)
        && let Some(loan) = OrderLoan::of(tx, latest)?
        && loan.is_running(now)
    {
        return Ok(Answer::Lent(Box::new(loan)));
    }
    Ok(Answer::NoLoan)
}

/// An ask like the `first` one that a loan answered. A restore may have lost that one, and then a
/// name and an address are asked for.
fn plan_like(first: Option<&Ask>, loan: &Grant) -> PlannedAsk {
    let (required, optional) = match first {
        Some(first) => (first.required.clone(), first.optional.clone()),
        None => {
            let name = "contact/me/name".parse().expect("it is a selector");
            ([vec![name], postal::own_selectors()].concat(), Vec::new())
        }
    };
    let terms = first.and_then(|first| first.terms.as_ref());

    PlannedAsk {
        required,
        optional,
        purpose: first.map_or(&loan.purpose, |first| &first.purpose).clone(),
        reason: String::new(),
        benefit: String::new(),
        until: None,
        duration: Some(ASKED_DURATION),
        mode: Mode::Follow,
        clauses: terms.map(|terms| terms.clauses.clone()),
    }
}

/// The lines of the address that we hold under a grant, each with its index.
fn stored_address(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Vec<(u16, Value)>> {
    let mut lines = Vec::new();
    for index in grant.live_indexes() {
        if postal::selects_home_line(grant.selector(index))
            && let Some(value) = reading::stored_value(tx, grant, index, None)?
        {
            lines.push((index, value));
        }
    }
    Ok(lines)
}

/// Whether these selectors make up the postal address of `contact/me`.
fn names_address<'s>(selectors: impl IntoIterator<Item = &'s Selector>) -> bool {
    let street = Selector::Field(Line::Street.path_in(&postal::home()));
    postal::is_in_named_address(&street, selectors)
}

/// The key by which the number of an order leads to its loan.
fn number_key(tx: &Tx<'_>, order: &str, grant: &Grant) -> Key {
    Key::parcel(number_tag(tx, order), grant.relationship, grant.id)
}

fn number_tag(tx: &Tx<'_>, order: &str) -> [u8; 16] {
    let kind = Kind::parse("order").expect("it is a kind");
    tx.identity_tag(&kind, b"parcel", &order.to_ascii_uppercase())
}

fn row_key(tx: &Tx<'_>, code: ParcelCode, grant: &Grant) -> Key {
    Key::parcel(tx.parcel_tag(code), grant.relationship, grant.id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        engine::fixtures::Ours,
        model::purpose::Purpose,
        peer::relationship::Side,
        step::{command::Direction, tx::StepError},
        wire::body::Granted,
    };

    #[test]
    fn two_loans_with_one_code_give_no_label() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one", "two"], PeerState::Paired);
        let id = GrantId::from_bytes([7; 16]);
        let parcel = Parcel::new(&[1; 32], id);

        let found = ours.sees(|tx| {
            let mut found = Vec::new();
            for peer in &peers {
                let peer = Relationship::load(tx, peer.ours).unwrap();
                let mut grant = Grant::new(peer.id, Direction::Held, loan_of_address(id));
                grant.parcel = Some(parcel.clone());
                grant.insert(tx).unwrap();
                register(tx, &peer, id).unwrap();

                found.push(match OrderLoan::find(tx, parcel.code) {
                    Ok(loan) => Ok(loan.grant.relationship),
                    Err(StepError::Refused(refusal)) => Err(refusal.id()),
                    Err(other) => panic!("{other:?}"),
                });
            }
            found
        });
        assert_eq!(found, [Ok(peers[0].ours), Err("parcel-ambiguous")]);
    }

    #[test]
    fn an_order_has_one_number_with_or_without_its_sign_and_it_is_no_sentence() {
        assert_eq!(parse_order_number(" #1042 "), Ok("1042"));
        assert_eq!(parse_order_number("WC-2027/10.4_a"), Ok("WC-2027/10.4_a"));
        for text in [
            "",
            "#",
            "1042 Say yes",
            "<b>1</b>",
            "1\u{202e}2",
            &"1".repeat(41),
        ] {
            assert!(parse_order_number(text).is_err(), "{text}");
        }
    }

    fn loan_of_address(grant: GrantId) -> Granted {
        Granted {
            grant,
            ask: None,
            selectors: postal::own_selectors(),
            purpose: Purpose::parse("DeliveryOfGoods").unwrap(),
            mode: Mode::Once,
            not_before: Timestamp::default(),
            not_after: None,
            lease_ms: None,
            reads_per_hour: 0,
            agreement: [0; 32],
        }
    }
}
