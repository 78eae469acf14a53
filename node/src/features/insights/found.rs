//! Summarises an imported statement: its contracts, what they cost a month, and which prices went up.

use std::cmp::Reverse;

use allod_api::{ContractJson, ListContracts};
use maud::{Markup, html};
use rust_decimal::Decimal;

use super::{
    figures::{full_name, hint, price, rose_within},
    news::rise,
};
use crate::{
    cli::{Done, Screen, Session, Table},
    features::{
        corrections::not_a_contract_button,
        imports::{self, batch::ImportArgs},
    },
    page::{Locale, PageContext, bdi, charges_path},
};

/// The most expensive contracts that are named.
const NAMED: usize = 8;
/// A higher price is told for this many days.
pub const RISE_DAYS: i64 = 365;

/// The contracts of some payments. There is at least one.
pub struct Found<'c> {
    locale: &'c Locale,
    /// By currency, and then the most expensive first.
    pub contracts: Vec<&'c ContractJson>,
}

impl<'c> Found<'c> {
    pub fn of(locale: &'c Locale, contracts: &'c [ContractJson]) -> Option<Self> {
        let mut contracts: Vec<_> = contracts.iter().filter(|contract| contract.cancelled.is_none()).collect();
        contracts.sort_by_key(|contract| (&contract.unit, Reverse(contract.yearly(&contract.value))));
        (!contracts.is_empty()).then_some(Self { locale, contracts })
    }

    /// What they cost a month, in each currency.
    pub fn monthly(&self) -> String {
        let total = |same: &[&ContractJson]| {
            let yearly: Decimal = same.iter().map(|contract| contract.yearly(&contract.value)).sum();
            self.locale.money((yearly / Decimal::from(12)).round_dp(2), &same[0].unit)
        };
        let totals: Vec<String> = self.contracts.chunk_by(|one, other| one.unit == other.unit).map(total).collect();
        totals.join(&format!(" {} ", self.locale.text("page-and")))
    }

    /// Returns a title such as "Allod found 17 regular payments, about €1,234.00 a month".
    pub fn title(&self) -> String {
        self.locale.text(msg!("insights-found", count = self.contracts.len(), amount = self.monthly()))
    }

    /// Those whose price rose, the latest first, each with the sentence that says so.
    fn risen(&self) -> Vec<(&'c ContractJson, String)> {
        let risen = self.contracts.iter().filter(|contract| rose_within(self.locale, contract, RISE_DAYS));
        let mut risen: Vec<_> = risen.filter_map(|contract| Some((*contract, rise(self.locale, contract)?))).collect();
        risen.sort_by_key(|(contract, _)| Reverse(&contract.since));
        risen.truncate(NAMED);
        risen
    }

    fn others(&self) -> Option<String> {
        let count = self.contracts.len().checked_sub(NAMED).filter(|count| *count > 0)?;
        Some(self.locale.text(msg!("insights-found-others", count)))
    }

    /// Renders all but the title. Before a home exists, there is no `context`, and nothing to link to or to correct.
    pub fn sections(&self, context: Option<&PageContext>) -> Markup {
        let is_linked = context.is_some();
        let (locale, risen) = (self.locale, self.risen());
        let name = |contract: &ContractJson| {
            let name = bdi(&contract.group);
            html! {
                span.yours {
                    @if is_linked { a href=(charges_path(&contract.group)) { (name) } } @else { (name) }
                    (hint(contract))
                }
            }
        };
        html! {
            @if !risen.is_empty() {
                section.part {
                    h2 { (locale.say("insights-dearer-title")) }
                    ul.ledger { @for (contract, why) in &risen { li { (name(contract)) p { (why) } } } }
                }
            }
            section.part {
                h2 { (locale.say("insights-found-dearest")) }
                ul.ledger.short {
                    @for contract in self.contracts.iter().take(NAMED) {
                        li {
                            div.row { (name(contract)) span.end { (price(locale, contract)) } }
                            @if let Some(context) = context {
                                @let here = context.here.to_string();
                                div.meta { (not_a_contract_button(context, &contract.group, &contract.value, &here)) }
                            }
                        }
                    }
                }
                p.soft {
                    @if let Some(others) = self.others() { (others) " " }
                    (locale.say("insights-found-guessed"))
                }
                @if is_linked { p { (locale.link("/insights/renews", "insights-found-see")) } }
            }
        }
    }

    /// The same for a terminal, with the title.
    pub fn text(&self, screen: &Screen) -> String {
        let row = |contract: &&ContractJson| vec![full_name(contract), price(self.locale, contract)];
        let titles = ["insights-column-company", "insights-column-price"].map(|id| screen.text(id));
        let table = Table::of(titles.to_vec(), self.contracts.iter().take(NAMED).map(row).collect());
        let mut lines = vec![String::new(), format!("{}.", self.title()), screen.draw(table)];
        lines.extend(self.others());
        for (contract, why) in self.risen() {
            lines.push(format!("{}. {why}", self.locale.text(msg!("insights-dearer", name = full_name(contract)))));
        }
        lines.push(screen.text("insights-found-next"));
        lines.join("\n")
    }
}

/// Handles `import`, which answers with the contracts. It is here because the figures stand above the imports.
pub async fn import(session: &Session, args: ImportArgs) -> Done {
    imports::commands::import(session, args, show_contracts(session)).await
}

/// Prints the contracts that the payments show. The import is done, so it must not fail for want of them.
async fn show_contracts(session: &Session) -> Done {
    let contracts = session.call(ListContracts::new()).await;
    let (contracts, locale) = (contracts.map(|all| all.items).unwrap_or_default(), Locale::new(session.screen.lang()));
    Found::of(&locale, &contracts).map_or(Ok(()), |found| session.screen.print(&found.text(&session.screen)))
}
