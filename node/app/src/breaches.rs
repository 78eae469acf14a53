//! Routes under `/v1/breaches`, with which a company reports a breach and a person reads such
//! reports.

use allod_api::{BreachToldJson, CloseBreach, ListBreaches, ReportBreach, told};
use allod_protocol::exchanges::breach::{self, Tell};

use crate::{
    server::{Api, Reply, Routes, input::selectors, read_optional_time},
    shards::Others,
};

pub fn routes() -> Routes {
    routes!(
        "breaches",
        [
            report_breach,
            list_breaches = |ListBreaches {}| Ok(breach::List),
            close_breach = |CloseBreach { id }| Ok(breach::Done(id))
        ]
    )
}

/// Handles `POST /v1/breaches`.
async fn report_breach(api: Api, others: Others, request: ReportBreach) -> Reply<BreachToldJson> {
    let (own, other_shards) =
        futures::future::join(tell(&api, request), others.repeat::<BreachToldJson>()).await;
    let mut total = own?;
    for (_, BreachToldJson { told, untold }) in other_shards {
        total.told.extend(told);
        total.untold.extend(untold);
    }
    Ok(total)
}

/// Notifies the customers of this shard whom the breach affects, a page at a time.
async fn tell(api: &Api, request: ReportBreach) -> Reply<BreachToldJson> {
    let since = read_optional_time(&request.since)?;
    let mut command = Tell {
        selectors: selectors(&request.selectors)?,
        since,
        text: request.text,
        dry_run: request.dry_run,
        after: None,
    };
    let mut total = BreachToldJson::default();

    loop {
        let ((affected, next), deliveries) = api.run(command.clone()).await?;
        for name in affected {
            if deliveries.iter().all(|delivery| delivery.peer != name) {
                total.untold.push(name);
            }
        }
        total.told.extend(told(deliveries));
        if next.is_none() {
            return Ok(total);
        }
        command.after = next;
    }
}
