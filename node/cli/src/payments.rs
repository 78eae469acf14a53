//! The command `payments`.

use allod_api::{PaymentJson, PaymentsTotalJson};
use allod_finance::sums::categories;
use allod_formats::payee::key;
use allod_messages::insights::figures::{counted, group_name, number};
use clap::Args;
use itertools::Itertools;

use crate::terminal::{
    Done, PagingArgs, Session, answers,
    arguments::{Since, Until, period},
    forms::fit_cell,
    notes::Notes,
    row::print_table,
    screen::{is_accessible, locale, note_more, print, translate},
};

commands! {
    Payments(PaymentsArgs) => payments,
        Notes::items::<PaymentJson>().example("allod payments --category groceries --since 30d");
}

#[derive(Args)]
pub struct PaymentsArgs {
    #[arg(long, value_name = "WHO")]
    company: Option<String>,
    #[arg(long)]
    category: Option<String>,
    #[command(flatten)]
    since: Since,
    #[command(flatten)]
    until: Until,
    #[command(flatten)]
    page: PagingArgs,
}

async fn payments(session: &Session, args: PaymentsArgs) -> Done {
    // A category may be typed as the tables show it.
    let category = args.category.as_deref().map(|typed| {
        categories()
            .find(|known| key(&group_name(locale(), known)) == key(typed))
            .unwrap_or(typed)
    });
    let period = period(&args.since, &args.until)?;
    let mut pages = session.pages(
        period
            .list_payments()
            .company(args.company)
            .category(category),
        &args.page,
    );
    let payments = pages.answer_or("payments-none").await?;
    let amount = |payment: &PaymentJson| locale().money(number(&payment.amount), &payment.currency);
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
        let amount = locale().money(number(&total.amount), &total.currency);
        locale().text(msg!(
            "payments-total-line",
            amount,
            lines = counted(locale(), total)
        ))
    };
    let totals: Vec<PaymentsTotalJson> = answers::read(&pages.about()["totals"])?;
    let mut lines = totals.iter().map(total).collect_vec();
    if payments.iter().any(|payment| payment.guessed) {
        lines.push(translate("payments-guess-sign"));
    }

    print(&format!("\n{}", lines.join("\n")))?;
    note_more(pages.rest());
    Ok(())
}
