//! Routes under `/v1/customer-list`, which show whether a record is linked to a customer, and link
//! it by hand.

use allod_api::{LinkRecord, LinkedJson, RecordLinkJson, ShowRecordLink};
use allod_handlers::server::{Api, Reply, Routes, input::parse_record_path};
use allod_protocol::operations::customer_list::{Link, LinkStatuses};

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("records", [record_link, link_record])
}

async fn record_link(api: Api, request: ShowRecordLink) -> Reply<RecordLinkJson> {
    let record = parse_record_path(&request.record)?;
    let mut statuses = api.output(LinkStatuses(vec![record])).await?;
    Ok(statuses.remove(0).into())
}

async fn link_record(api: Api, request: LinkRecord) -> Reply<LinkedJson> {
    api.run(Link {
        record: parse_record_path(&request.record)?,
        customer: request.customer,
    })
    .await?;
    Ok(LinkedJson { linked: 1 })
}
