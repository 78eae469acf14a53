//! The command `payments`.

use allod_api::{PaymentJson, PaymentsTotalJson};
use allod_finance::sums::categories;
use allod_formats::payee::key;
use allod_messages::insights::figures::{count_text, group_name, parse_number};
use clap::Args;
use itertools::Itertools;

use crate::terminal::{
    CliResult, PagingArgs, Session,
    arguments::{SinceArg, UntilArg, parse_period},
    formatting::fit_cell,
    help_notes::HelpNotes,
    response,
    row::print_table,
    screen::{is_accessible, locale, print, print_next_page_hint, translate},
};

commands! {
    Payments(PaymentsArgs) => payments,
        HelpNotes::items::<PaymentJson>().example("allod payments --category groceries --since 30d");
}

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

async fn payments(session: &Session, args: PaymentsArgs) -> CliResult {
    // A category may be typed as the tables show it.
    let category = args.category.as_deref().map(|typed| {
        categories()
            .find(|known| key(&group_name(locale(), known)) == key(typed))
            .unwrap_or(typed)
    });
    let period = parse_period(&args.since, &args.until)?;
    let mut pages = session.paged_listing(
        period
            .list_payments()
            .company(args.company)
            .category(category),
        &args.page,
    );
    let payments = pages.fetch_nonempty_or_end("payments-none").await?;
    let amount =
        |payment: &PaymentJson| locale().money(parse_number(&payment.amount), &payment.currency);
    let widest = payments
        .iter()
        .map(|payment| amount(payment).chars().count())
        .max();
    let width = if is_accessible() {
        0
    } else {
        widest.unwrap_or(0)
    };

    print_table(&payments, |payment| {
        let guess = if payment.guessed { "?" } else { "" };
        row! {
            "payments-column-date" => payment.date,
            "payments-column-payee" => payment.payee.as_deref().unwrap_or("-"),
            "insights-column-category" => group_name(locale(), &payment.category) + guess,
            "insights-column-sum" => format!("{:>width$}", amount(payment)),
            "payments-column-label" => fit_cell(&payment.label),
        }
    })?;

    let total = |total: &PaymentsTotalJson| {
        let amount = locale().money(parse_number(&total.amount), &total.currency);
        locale().text(msg!(
            "payments-total-line",
            amount,
            lines = count_text(locale(), total)
        ))
    };
    let totals: Vec<PaymentsTotalJson> = response::parse(&pages.metadata()["totals"])?;
    let mut lines = totals.iter().map(total).collect_vec();
    if payments.iter().any(|payment| payment.guessed) {
        lines.push(translate("payments-guess-sign"));
    }

    print(&format!("\n{}", lines.join("\n")))?;
    print_next_page_hint(pages.next_cursor());
    Ok(())
}
