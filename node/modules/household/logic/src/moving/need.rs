//! Decides which companies need the person's new address, and what each is to them.
//!
//! Only payments, a chosen offer and the person's own note count. Mail never does, so no stranger
//! can add a task.

use allod_api::{CompanyJson, ContractJson, Day, KnownBy, MoveRole, PaidJson, Text};
use allod_text::time_text::days_between;
use jiff::civil::Date;

/// After this many days without a payment, even a yearly contract has ended.
const SILENCE_MAX_DAYS: i64 = 400;
/// A contract that skips two months, as many do before the yearly bill, has not ended.
const SILENCE_MIN_DAYS: i64 = 100;
/// The fewest payments whose intervals say when the next one should have come.
const RHYTHM_PAYMENTS_MIN: u64 = 3;

/// What shows whether a company needs the address.
pub struct AddressNeed {
    pub contracts: Vec<ContractJson>,
    /// The day of the newest payment to anybody. Statements that end do not end a contract.
    pub statements_end: Option<Date>,
    pub move_day: Option<Day>,
}

impl AddressNeed {
    /// The running contracts that came from an offer which the person chose.
    pub fn chosen_contracts(&self) -> impl Iterator<Item = &ContractJson> {
        self.contracts
            .iter()
            .filter(|contract| contract.is_running() && contract.chosen_for.is_some())
    }

    /// A company's role, and whether that is a guess. A chosen offer says what the company
    /// supplies, even before any payment does.
    pub fn role_of(&self, company: &CompanyJson) -> (MoveRole, bool) {
        let is_its = |contract: &&ContractJson| company.ids.contains(&contract.company_id);
        if let Some(contract) = self.chosen_contracts().find(is_its) {
            return (MoveRole::of_contract(&contract.category), false);
        }

        let role = MoveRole::guess(company);
        let is_guess = match role {
            MoveRole::Other => false,
            // These are read from the words of a payment's label.
            MoveRole::Employer | MoveRole::Landlord => true,
            _ => company.guess.category_guessed,
        };
        (role, is_guess)
    }

    /// Whether a switch has ended the last contract with this company.
    pub fn has_switched_from(&self, company: &CompanyJson) -> bool {
        let is_its = |contract: &&ContractJson| company.ids.contains(&contract.company_id);
        let contracts = || self.contracts.iter().filter(is_its);
        contracts().any(|contract| contract.switched) && !contracts().any(ContractJson::is_running)
    }

    /// Whether the company belongs on the checklist.
    pub fn includes(&self, company: &CompanyJson) -> bool {
        let is_its = |contract: &ContractJson| company.ids.contains(&contract.company_id);
        let is_noted = company.holds.iter().any(|hold| hold.by == KnownBy::Typed);
        if is_noted || self.chosen_contracts().any(is_its) {
            return true;
        }

        let Some(paid) = &company.bank else {
            return false;
        };
        let category = company.guess.category.as_text();
        let is_running = self
            .contracts
            .iter()
            .any(|contract| contract.is_running() && is_its(contract));
        let began_after_move = self
            .move_day
            .is_some_and(|move_day| day_of(&paid.first) > Some(move_day.date()));

        sends_post(MoveRole::guess(company), category, paid)
            && !began_after_move
            && (is_running || !has_stopped(paid, category, self.statements_end))
    }
}

/// Whether such a company supplies the home or writes to it. A subscription for leisure does not,
/// nor does any other that is only paid by card.
fn sends_post(role: MoveRole, category: &str, paid: &PaidJson) -> bool {
    match role {
        MoveRole::Other => false,
        MoveRole::Supplier => category != "leisure" && paid.may_show_account(),
        _ => true,
    }
}

/// Whether the payments have been missing for more than twice their usual interval. Taxes come in
/// seasons, and always get a year.
fn has_stopped(paid: &PaidJson, category: &str, statements_end: Option<Date>) -> bool {
    let (Some(first), Some(last), Some(end)) =
        (day_of(&paid.first), day_of(&paid.last), statements_end)
    else {
        return false;
    };

    let count = paid.payments + paid.salaries;
    let mut silence_max_days = SILENCE_MAX_DAYS;
    if count >= RHYTHM_PAYMENTS_MIN && category != "taxes" {
        let intervals = i64::try_from(count - 1).unwrap_or(i64::MAX);
        let interval_days = days_between(first, last) / intervals;
        silence_max_days = (2 * interval_days).clamp(SILENCE_MIN_DAYS, SILENCE_MAX_DAYS);
    }
    days_between(last, end) > silence_max_days
}

/// The day with which a time in RFC 3339 begins.
fn day_of(time: &str) -> Option<Date> {
    time.split('T').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use allod_api::Means;
    use jiff::civil::date;

    use super::*;

    #[test]
    fn a_contract_has_stopped_once_its_own_rhythm_is_long_overdue() {
        let end = Some(date(2027, 1, 1));
        for (payments, first, last, category, is_stopped) in [
            (12, "2026-01-05", "2026-12-05", "phone", false),
            (10, "2026-01-05", "2026-10-05", "energy", false),
            (4, "2026-01-05", "2026-04-05", "phone", true),
            (4, "2026-01-05", "2026-04-05", "taxes", false),
            (1, "2026-01-11", "2026-01-11", "insurance", false),
            (3, "2024-01-11", "2026-01-11", "insurance", false),
            (1, "2025-01-11", "2025-01-11", "insurance", true),
        ] {
            let paid = paid(payments, first, last, Means::DirectDebit);
            assert_eq!(
                has_stopped(&paid, category, end),
                is_stopped,
                "{category} {last}"
            );
        }
    }

    #[test]
    fn a_streaming_service_needs_no_address_and_a_phone_line_does() {
        let by = |means| paid(12, "2026-01-05", "2026-12-05", means);
        assert!(!sends_post(
            MoveRole::Supplier,
            "leisure",
            &by(Means::DirectDebit)
        ));
        assert!(!sends_post(
            MoveRole::Supplier,
            "services",
            &by(Means::Online)
        ));
        assert!(sends_post(
            MoveRole::Supplier,
            "education",
            &by(Means::DirectDebit)
        ));
        assert!(sends_post(MoveRole::Phone, "phone", &by(Means::Card)));
    }

    fn paid(payments: u64, first: &str, last: &str, means: Means) -> PaidJson {
        PaidJson {
            name: String::new(),
            payments,
            salaries: 0,
            first: format!("{first}T12:00:00.000Z"),
            last: format!("{last}T12:00:00.000Z"),
            means: BTreeSet::from([means]),
            account_since: None,
            contract: true,
        }
    }
}
