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

async fn report_breach(api: Api, others: Others, new: ReportBreach) -> Reply<BreachToldJson> {
    let (own, theirs) =
        futures::future::join(tell(&api, new), others.repeat::<BreachToldJson>()).await;
    let mut all = own?;
    for (_, BreachToldJson { told, untold }) in theirs {
        all.told.extend(told);
        all.untold.extend(untold);
    }
    Ok(all)
}

async fn tell(api: &Api, new: ReportBreach) -> Reply<BreachToldJson> {
    let since = read_optional_time(&new.since)?;
    let mut page = Tell {
        selectors: selectors(&new.selectors)?,
        since,
        text: new.text,
        dry_run: new.dry_run,
        after: None,
    };
    let mut all = BreachToldJson::default();

    loop {
        let ((touched, next), peers) = api.run(page.clone()).await?;
        all.untold.extend(
            touched
                .into_iter()
                .filter(|name| peers.iter().all(|told| told.peer != *name)),
        );
        all.told.extend(told(peers));
        if next.is_none() {
            return Ok(all);
        }
        page.after = next;
    }
}
