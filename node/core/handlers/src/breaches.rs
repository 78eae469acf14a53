//! Routes under `/v1/breaches`, with which a company reports a breach and a person reads such
//! reports.

use allod_api::{CloseBreach, ListBreaches, ReportBreach, ReportedBreachJson, deliveries_json};
use allod_protocol::exchanges::breach::{self, NotifyBreach};

use crate::server::{
    Api, Reply, Routes,
    input::{parse_asked_selectors, parse_selectors},
    parse_optional_timestamp,
};

pub fn routes() -> Routes {
    routes!(
        "breaches",
        [
            report_breach,
            list_breaches = |ListBreaches {}| Ok(breach::ListBreaches),
            close_breach = |CloseBreach { id }| Ok(breach::MarkBreachDone(id))
        ]
    )
}

/// Notifies the customers whom the breach affects, a page at a time. In the result,
/// `deliveries` has the delivery status of each notice, and `undelivered` names the affected
/// customers for whom none was written.
async fn report_breach(api: Api, request: ReportBreach) -> Reply<ReportedBreachJson> {
    let since = parse_optional_timestamp(&request.since)?;
    // `contact/me/address` stands for the lines of the address, and for a field that has this path.
    let mut selectors = parse_selectors(&request.selectors)?;
    selectors.extend(parse_asked_selectors(&request.selectors)?);

    let mut command = NotifyBreach {
        selectors,
        since,
        text: request.text,
        dry_run: request.dry_run,
        after: None,
    };
    let mut total = ReportedBreachJson::default();

    loop {
        let ((affected, next), deliveries) = api.run(command.clone()).await?;
        for name in affected {
            if deliveries.iter().all(|delivery| delivery.peer != name) {
                total.undelivered.push(name);
            }
        }
        total.deliveries.extend(deliveries_json(deliveries));
        if next.is_none() {
            return Ok(total);
        }
        command.after = next;
    }
}
