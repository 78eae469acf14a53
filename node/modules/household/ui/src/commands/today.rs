//! The command `today` of a household, which also lists statements, bills and contracts.

use allod_api::{
    CollectWaitingJson, CollectedStatementJson, ContractJson, DocumentJson, GiftJson, INVOICE_KIND,
    ListContracts, ListDocuments, ListFolders, ListGifts, ShowOwed, ShowStatements, ShowStatus,
    StatementsJson,
};
use allod_cli::{
    gifts,
    terminal::{
        CliResult, Session,
        arguments::NoArgs,
        screen::{end_if_json, locale, print, print_message, translate},
    },
    today::{WaitingJson, WarningsJson, fetch, print_sections, print_warnings, rows},
};
use allod_household_wording::{insights::figures::is_near, statements::describe_end};
use allod_protocol::step::command::NodeKind;
use serde::Serialize;
use utoipa::ToSchema;

use super::{bills, collect, insights};

#[derive(Default, Serialize, ToSchema)]
pub struct TodayJson {
    #[serde(flatten)]
    warnings: WarningsJson,
    /// How far the bank statements go. The bills and contracts hold as of that day.
    statements: StatementsJson,
    /// The collected statements that wait for the person's yes.
    collected_statements: Vec<CollectedStatementJson>,
    /// The files in collected folders that wait until the person imports them.
    waiting_files: Vec<CollectWaitingJson>,
    /// The bills that the person has to pay by hand.
    bills: Vec<DocumentJson>,
    /// The bills that are in no total until the person has looked at them, and the mails and files
    /// that may hold a bill which Allod couldn't read.
    bills_to_check: Vec<DocumentJson>,
    /// The companies that have sent bills, which count once the person has accepted them.
    offered_bills: Vec<GiftJson>,
    #[serde(flatten)]
    waiting: WaitingJson,
    contracts: Vec<ContractJson>,
}

pub async fn today(session: &Session, _: NoArgs) -> CliResult {
    let status = session.call(ShowStatus::new().brief(true)).await?;
    let shared = fetch(session, &status).await?;
    let mut today = TodayJson {
        warnings: shared.warnings,
        waiting: shared.waiting,
        ..TodayJson::default()
    };
    if status.kind != NodeKind::Company {
        add_household(session, &mut today).await?;
    }
    end_if_json(&today)?;

    let has_warned = print_warnings(session, &status, &today.warnings).await?;
    let has_statement_news = print_statements(&today)?;
    for file in &today.waiting_files {
        collect::print_waiting_file(file)?;
    }

    let mut sections = vec![
        ("today-bills", rows(&today.bills, bills::summary_row)),
        (
            "today-bills-to-check",
            rows(&today.bills_to_check, bills::summary_row),
        ),
        (
            "today-offered-bills",
            rows(&today.offered_bills, gifts::gift_row),
        ),
    ];
    sections.extend(today.waiting.sections());
    sections.push((
        "today-contracts",
        rows(&today.contracts, insights::contract_row),
    ));
    print_sections(
        sections,
        has_warned || has_statement_news || !today.waiting_files.is_empty(),
    )
}

async fn add_household(session: &Session, today: &mut TodayJson) -> CliResult {
    today.statements = session.call(ShowStatements::new()).await?;
    today.collected_statements = session.call(ShowOwed::new()).await?.statements;
    for folder in session.call(ListFolders::new()).await?.items {
        today.waiting_files.extend(folder.waiting);
    }
    let unpaid = session.call(ListDocuments::new().due(true)).await?.items;
    (today.bills, today.bills_to_check) = unpaid.into_iter().partition(DocumentJson::is_owed);
    today.bills.retain(|bill| !bill.direct_debit);
    let current = session.call(ListDocuments::new().current(true)).await?;
    let unread = current.items.into_iter().filter(DocumentJson::is_unread);
    today.bills_to_check.extend(unread);
    today.offered_bills = session.call(ListGifts::new()).await?.items;
    let is_offered_bill = |gift: &GiftJson| gift.kind == INVOICE_KIND && gift.awaits_decision();
    today.offered_bills.retain(is_offered_bill);
    today.contracts = session.call(ListContracts::new()).await?.items;
    today.contracts.retain(needs_decision_soon);
    Ok(())
}

/// Says when the statements end if that matters, and asks for a newer one if it is needed. Returns
/// whether it printed anything.
fn print_statements(today: &TodayJson) -> CliResult<bool> {
    let statements = &today.statements;
    let is_end_shown = statements.end().is_some() && (statements.needed || !today.bills.is_empty());
    if is_end_shown {
        print(&format!(
            "{}.",
            translate(describe_end(locale(), statements))
        ))?;
    }

    for statement in &today.collected_statements {
        print_message(msg!(
            "documents-statement-next",
            name = &statement.name,
            id = &statement.id
        ))?;
    }
    if statements.needed {
        print_message("statements-import-next")?;
    }
    if statements.duplicates.is_some() {
        print_message("duplicates-next")?;
    }

    let has_question = statements.duplicates.is_some() || !today.collected_statements.is_empty();
    Ok(is_end_shown || statements.needed || has_question)
}

/// Whether the last day for notice is near, or the renewal if that day is unknown.
fn needs_decision_soon(contract: &ContractJson) -> bool {
    let day = contract.notice_by.as_ref().or(contract.renews.as_ref());

    contract.is_running() && day.is_some_and(|day| is_near(locale(), day))
}
