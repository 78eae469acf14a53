//! Routes under `/v1/customer-list`, which tell how one record stands to the customers, and link it
//! to one by hand.

use allod_api::{LinkRecord, LinkedJson, RecordLinkJson, ShowRecordLink};
use allod_app::server::{Api, Reply, Routes, input::parse_record_path};
use allod_protocol::operations::customer_list::{Link, LinkStatuses};

pub fn routes() -> Routes {
    routes!("records", [record_link, link_record])
}

async fn record_link(api: Api, request: ShowRecordLink) -> Reply<RecordLinkJson> {
    let record = parse_record_path(&request.record)?;
    Ok(api
        .output(LinkStatuses(vec![record]))
        .await?
        .remove(0)
        .into())
}

async fn link_record(api: Api, request: LinkRecord) -> Reply<LinkedJson> {
    api.run(Link {
        record: parse_record_path(&request.record)?,
        customer: request.customer,
    })
    .await?;
    Ok(LinkedJson { linked: 1 })
}
