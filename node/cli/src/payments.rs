//! The command `payments`.

use allod_api::{PaymentJson, PaymentsTotalJson};
use allod_core::finance::sums::categories;
use allod_formats::payee::key;
use allod_messages::{
    insights::figures::{counted, group_name, number},
    locale::Locale,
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

#[derive(Args, Debug)]
pub struct PaymentsArgs {
    #[arg(long, value_name = "WHO")]
    pub company: Option<String>,
    #[arg(long, value_name = "CATEGORY")]
    pub category: Option<String>,
    #[arg(long, value_name = "TIME")]
    pub since: Option<String>,
    #[arg(long, value_name = "TIME")]
    pub until: Option<String>,
    #[command(flatten)]
    pub page: PagingArgs,
}

pub async fn payments(session: &Session, args: PaymentsArgs) -> Done {
    let (screen, locale) = (&session.screen, Locale::new(session.screen.lang()));
    // A category may be typed as the tables show it.
    let category = args
        .category
        .as_deref()
        .map(|typed| categories().find(|known| key(&group_name(&locale, known)) == key(typed)).unwrap_or(typed));
    let period = typed_period(session, args.since.as_deref(), args.until.as_deref())?;
    let mut pages = Pages::new(session, period.list_payments().company(args.company).category(category), &args.page);
    let Some(payments) = pages.json_or().await? else { return Ok(()) };
    if payments.is_empty() {
        return screen.say("payments-none");
    }
    let amount = |payment: &PaymentJson| locale.money(number(&payment.amount), &payment.currency);
    let widest = payments.iter().map(|payment| amount(payment).chars().count()).max();
    let width = widest.filter(|_| !screen.is_accessible()).unwrap_or(0);
    let row = |_: &Screen, payment: &PaymentJson| {
        let guess = if payment.guessed { "?" } else { "" };
        vec![
            ("payments-column-date", payment.date.clone()),
            ("payments-column-payee", plain(payment.payee.as_deref().unwrap_or("-"))),
            ("insights-column-category", group_name(&locale, &payment.category) + guess),
            ("insights-column-sum", format!("{:>width$}", amount(payment))),
            ("payments-column-label", forms::cell(plain(&payment.label))),
        ]
    };
    screen.table(screen.tabulate(&payments, row))?;
    let total = |total: &PaymentsTotalJson| {
        let amount = locale.money(number(&total.amount), &total.currency);
        locale.text(msg!("payments-total-line", amount, lines = counted(&locale, total)))
    };
    let totals: Vec<PaymentsTotalJson> = answers::read(&pages.about()["totals"])?;
    let mut lines: Vec<String> = totals.iter().map(total).collect();
    lines.extend(payments.iter().any(|payment| payment.guessed).then(|| screen.text("payments-guess-sign")));
    screen.print(&format!("\n{}", lines.join("\n")))?;
    screen.note_more(pages.rest());
    Ok(())
}
