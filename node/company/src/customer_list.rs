//! Routes under `/v1/customer-list`, which list a company's contacts and link records to customers.

use allod_api::{
    CustomerListJson, Items, LinkByNumber, LinkRecord, LinkedJson, ListedRowJson, RecordLinkJson, ShowCustomerList,
    ShowRecordLink,
};
use allod_app::{
    imports::routes::number::with_numbers,
    index::with_index,
    server::{
        Api, Reply, Routes,
        input::{record_path, rows_to_skip},
        page,
    },
};
use allod_protocol::operations::customer_list::{self, Link, Standing, Standings};

/// How many records the engine links in one step.
const LINKS_PER_STEP: usize = 250;

pub fn routes() -> Routes {
    routes!("records", [customer_list, record_link, link_record, link_by_number])
}

async fn customer_list(api: Api, request: ShowCustomerList) -> Reply<CustomerListJson> {
    let (are_linked, limit) = (request.linked, page(request.limit, None)?.limit as u32);
    let skip = rows_to_skip(request.after.as_deref())?;
    let (linked, unlinked, rows) = with_index(&api, move |index| {
        let with_fields = |record: String| (record.clone(), index.fields(&record));
        let rows: Vec<_> = index.contacts(are_linked, skip, limit).into_iter().map(with_fields).collect();
        (index.count_contacts(true), index.count_contacts(false), rows)
    })
    .await?;
    let paths = rows.iter().map(|(record, _)| record_path(record)).collect::<Result<_, _>>()?;
    let standings = api.output(Standings(paths)).await?;
    let row = |((record, fields), standing): (_, Standing)| ListedRowJson { record, fields, link: standing.into() };
    let end = u64::from(skip) + u64::from(limit);
    let next = (end < if are_linked { linked } else { unlinked }).then(|| end.to_string());
    let page = Items { items: rows.into_iter().zip(standings).map(row).collect(), next };
    Ok(CustomerListJson { linked, unlinked, page })
}

async fn record_link(api: Api, request: ShowRecordLink) -> Reply<RecordLinkJson> {
    let record = record_path(&request.record)?;
    Ok(api.output(Standings(vec![record])).await?.remove(0).into())
}

async fn link_record(api: Api, request: LinkRecord) -> Reply<LinkedJson> {
    api.run(Link { record: record_path(&request.record)?, customer: request.customer }).await?;
    Ok(LinkedJson { linked: 1 })
}

async fn link_by_number(api: Api, _: LinkByNumber) -> Reply<LinkedJson> {
    let unlinked = with_index(&api, |index| index.unlinked_numbers()).await?;
    let (records, numbers): (Vec<_>, Vec<_>) = unlinked.into_iter().unzip();
    let known = records.iter().zip(with_numbers(&api, &numbers).await?).filter(|(_, person)| person.is_some());
    let records = known.map(|(record, _)| record_path(record)).collect::<Result<Vec<_>, _>>()?;
    let mut linked = 0;
    for some in records.chunks(LINKS_PER_STEP) {
        linked += api.output(customer_list::LinkByNumber(some.to_vec())).await?;
    }
    Ok(LinkedJson { linked })
}
