//! The command `spending payments`, which lists the payments behind a figure of `spending`.

use allod_api::{PaymentJson, PaymentsTotalJson};
use allod_cli::terminal::{
    CliResult, PagingArgs, Row, Session,
    arguments::{SinceArg, UntilArg},
    formatting::{fit_cell, format_money, mark_guess},
    response,
    row::table_from_rows,
    screen::{locale, print_next_page_hint, print_notes, show_table, translate},
};
use allod_finance::sums::categories;
use allod_household_wording::insights::figures::count_text;
use allod_messages::{Facts, figures::group_name};
use allod_text::names::key;
use clap::Args;

use crate::commands::insights::parse_period;

#[derive(Args)]
pub struct PaymentsArgs {
    #[arg(long, value_name = "WHO")]
    company: Option<String>,
    #[arg(long)]
    category: Option<String>,
    #[command(flatten)]
    since: SinceArg,
    #[command(flatten)]
    until: UntilArg,
    #[command(flatten)]
    page: PagingArgs,
}

pub async fn payments(session: &Session, args: PaymentsArgs) -> CliResult {
    let request = parse_period(&args.since, &args.until)?
        .list_payments()
        .company(args.company)
        .category(args.category.as_deref().map(resolve_category));
    let mut pages = session.paged_listing(request, &args.page);
    let payments = pages.fetch_nonempty_or_end("payments-none").await?;
    let totals: Vec<PaymentsTotalJson> = response::parse(&pages.metadata()["totals"])?;

    let mut rows: Vec<Row> = payments.iter().map(payment_row).collect();
    rows.extend(totals.iter().map(total_row));
    show_table(table_from_rows(rows))?;

    let has_guess = payments.iter().any(|payment| payment.guessed);
    print_notes(&[("payments-guess-sign", has_guess)], &Facts::none())?;
    print_next_page_hint(pages.next_cursor());
    Ok(())
}

/// Converts a category that is typed as the tables show it into its name in the API.
fn resolve_category(typed: &str) -> &str {
    categories()
        .find(|known| key(&group_name(locale(), known)) == key(typed))
        .unwrap_or(typed)
}

fn payment_row(payment: &PaymentJson) -> Row {
    let category = group_name(locale(), &payment.category);
    row! {
        "payments-column-date" => payment.date,
        "payments-column-payee" => payment.payee.as_deref().unwrap_or("-"),
        "column-amount" => format_money(&payment.amount, &payment.currency),
        "insights-column-category" => mark_guess(category, payment.guessed),
        "payments-column-label" => fit_cell(&payment.label),
    }
}

/// The total of all pages in one currency, in the columns of [`payment_row`].
fn total_row(total: &PaymentsTotalJson) -> Row {
    row! {
        "payments-column-date" => translate("column-total"),
        "payments-column-payee" => count_text(locale(), total),
        "column-amount" => format_money(&total.amount, &total.currency),
        "insights-column-category" => "",
        "payments-column-label" => "",
    }
}
