//! The command `contract`, which lists contracts, and shows or corrects one.

use allod_api::{ContractJson, CorrectContract, ListContracts};
use allod_cli::terminal::{
    CliError, CliResult, PagingArgs, Session,
    screen::{end_if_json, is_json, lang, locale, print_properties, translate},
};
use allod_household_wording::insights::figures::{
    full_name, notice_period, price, price_at, source_id,
};
use allod_messages::typed;
use allod_protocol::model::{refusal::Code, value::Type};
use allod_text::names::key;
use clap::{Args, Subcommand};
use itertools::Itertools;

use super::{contract_row, contract_status, next_payment_day, print_statements_end};

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
    Show { which: String },
    Correct(CorrectArgs),
}

#[derive(Args)]
pub struct CorrectArgs {
    which: String,
    #[arg(long, value_name = "TEXT")]
    name: Option<String>,
    #[arg(long)]
    amount: Option<String>,
    #[arg(long, value_name = "PERIOD")]
    every: Option<String>,
    #[arg(long, value_name = "DAY")]
    renews: Option<String>,
    #[arg(long, value_name = "PERIOD")]
    notice: Option<String>,
}

pub async fn contract(session: &Session, action: Action) -> CliResult {
    match action {
        Action::List(page) => {
            let pages = session.unpaged_listing(ListContracts::new(), &page);
            pages.print("insights-none-renews", contract_row).await?;
            if is_json() {
                return Ok(());
            }
            print_statements_end(session).await
        }
        Action::Show { which } => {
            let contract = find(session, &which).await?;
            end_if_json(&contract)?;
            print_contract(&contract)?;
            print_statements_end(session).await
        }
        Action::Correct(args) => correct(session, args).await,
    }
}

async fn find(session: &Session, which: &str) -> CliResult<ContractJson> {
    select_contract(session.call(ListContracts::new()).await?.items, which)
}

async fn correct(session: &Session, args: CorrectArgs) -> CliResult {
    let mut contract = find(session, &args.which).await?;

    let values = [
        &args.name,
        &args.amount,
        &args.every,
        &args.renews,
        &args.notice,
    ];
    if values.iter().any(|value| value.is_some()) {
        let amount = args
            .amount
            .map(|text| typed::normalise_amount(&text, lang()).unwrap_or(text));
        let renews = args
            .renews
            .map(|text| typed::normalise(Type::Date, &text, lang()).unwrap_or(text));
        let request = CorrectContract::new(&contract.record)
            .name(args.name)
            .amount(amount)
            .every(args.every)
            .renews(renews)
            .notice(args.notice);
        contract = session.call(request).await?;
    }

    end_if_json(&contract)?;
    print_contract(&contract)
}

/// Finds the one contract that has this id, company or name.
fn select_contract(mut contracts: Vec<ContractJson>, which: &str) -> CliResult<ContractJson> {
    contracts.retain(|contract| {
        let mut names = contract.name.iter().chain([&contract.group]);
        contract.record == which || names.any(|name| key(name) == key(which))
    });

    match contracts.len() {
        0 => Err(CliError::failed(
            Code::NotFound,
            msg!("contracts-none-named", name = which),
        )),
        1 => Ok(contracts.remove(0)),
        _ => {
            let describe = |it: &ContractJson| format!("{} ({})", it.record, price(locale(), it));
            Err(CliError::usage(msg!(
                "contracts-which",
                contracts = contracts.iter().map(describe).join(", "),
                id = &contracts[0].record
            )))
        }
    }
}

fn print_contract(contract: &ContractJson) -> CliResult {
    let announced = contract.announced.as_ref().map(|announced| {
        let amount = price_at(locale(), contract, &announced.value);
        translate(msg!(
            "contracts-announced-short",
            amount,
            day = &announced.from
        ))
    });
    let overruled = contract.overruled.as_ref();
    let overruled = overruled.map(|amount| price_at(locale(), contract, amount));

    print_properties(&row! {
        "contracts-one" => full_name(locale(), contract),
        "contracts-price" => price(locale(), contract),
        "contracts-source" => translate(source_id(contract.source)),
        "contracts-overruled" => overruled,
        "contracts-announced" => announced,
        "contracts-column-next" => next_payment_day(contract),
        "contracts-renews" => contract.renews,
        "contracts-notice" => notice_period(locale(), contract),
        "contracts-notice-by" => contract.notice_by,
        "documents-label-state" => contract_status(contract),
    })
}
