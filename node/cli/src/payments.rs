//! The command `payments`.

use allod_api::{PaymentJson, PaymentsTotalJson};
use allod_core::finance::sums::categories;
use allod_formats::payee::key;
use allod_messages::{
    insights::figures::{counted, group_name, number},
    plain,
};
use clap::Args;

use crate::{
    insights::typed_period,
    terminal::{Done, Pages, PagingArgs, Screen, Session, answers, forms, notes::Notes},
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
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    #[command(flatten)]
    page: PagingArgs,
}

async fn payments(session: &Session, args: PaymentsArgs) -> Done {
    let locale = session.locale();
    // A category may be typed as the tables show it.
    let category = args
        .category
        .as_deref()
        .map(|typed| categories().find(|known| key(&group_name(&locale, known)) == key(typed)).unwrap_or(typed));
    let period = typed_period(session, args.since.as_deref(), args.until.as_deref())?;
    let mut pages = Pages::new(session, period.list_payments().company(args.company).category(category), &args.page);
    let payments = pages.answer().await?;
    if payments.is_empty() {
        return session.say("payments-none");
    }
    let amount = |payment: &PaymentJson| locale.money(number(&payment.amount), &payment.currency);
    let widest = payments.iter().map(|payment| amount(payment).chars().count()).max();
    let width = widest.filter(|_| !session.is_accessible()).unwrap_or(0);
    let row = |_: &Screen, payment: &PaymentJson| {
        let guess = if payment.guessed { "?" } else { "" };
        row! {
            "payments-column-date" => payment.date,
            "payments-column-payee" => payment.payee.as_deref().unwrap_or("-"),
            "insights-column-category" => group_name(&locale, &payment.category) + guess,
            "insights-column-sum" => format!("{:>width$}", amount(payment)),
            "payments-column-label" => forms::cell(plain(&payment.label)),
        }
    };
    session.print_table(&payments, row)?;
    let total = |total: &PaymentsTotalJson| {
        let amount = locale.money(number(&total.amount), &total.currency);
        locale.text(msg!("payments-total-line", amount, lines = counted(&locale, total)))
    };
    let totals: Vec<PaymentsTotalJson> = answers::read(&pages.about()["totals"])?;
    let mut lines: Vec<String> = totals.iter().map(total).collect();
    lines.extend(payments.iter().any(|payment| payment.guessed).then(|| session.text("payments-guess-sign")));
    session.print(&format!("\n{}", lines.join("\n")))?;
    session.note_more(pages.rest());
    Ok(())
}
