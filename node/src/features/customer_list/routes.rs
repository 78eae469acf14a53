//! Routes under `/v1/customer-list`, which list a company's contacts and link records to customers.

use allod_core::failure::Failure;
use allod_protocol::operations::customer_list::{Link, LinkByNumber, Standing, Standings, WithNumbers};
use axum::Json;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::{
    api::{Api, Body, Items, Paged, Parameters, Reply, Routes, input::record_path, routes},
    features::records::search::with_index,
};

/// How many numbers the engine looks up, and how many records it links, in one step.
const NUMBERS_PER_STEP: usize = 1_000;
const LINKS_PER_STEP: usize = 250;

pub fn routes() -> Routes {
    routes!("records", [customer_list, record_link, link_record, link_by_number])
}

/// How a record stands to the customers.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RecordLinkJson {
    /// `linked`, `unlinked`, `everybody`, or `offered`: it is not linked, and carries the number of `person`.
    pub state: String,
    /// The customer's `c-` id.
    pub person: Option<String>,
    /// The customer's name, which they may have chosen themselves.
    pub who: Option<String>,
}

impl From<Standing> for RecordLinkJson {
    fn from(standing: Standing) -> Self {
        let (state, customer) = match standing {
            Standing::Linked(id, name) => ("linked", Some((id.long(), name))),
            Standing::Offered(id, name) => ("offered", Some((id.long(), name))),
            Standing::Unlinked => ("unlinked", None),
            Standing::Everybody => ("everybody", None),
        };
        let (person, who) = customer.unzip();
        Self { state: state.to_owned(), person, who }
    }
}

/// A contact of the customer list.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ListedRowJson {
    pub record: String,
    /// `value` and `type` by field name, without files.
    #[schema(value_type = Object)]
    pub fields: Value,
    #[serde(flatten)]
    pub link: RecordLinkJson,
}

/// A page of the customer list.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CustomerListJson {
    /// How many contacts are linked in the whole list.
    pub linked: u64,
    pub unlinked: u64,
    #[serde(flatten)]
    pub page: Items<ListedRowJson>,
}

/// What `POST /v1/customer-list/record` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LinkRecordRequest {
    record: String,
    /// A customer number, an account, a name that the company typed, or a `c-` id.
    customer: String,
}

/// How many records were linked.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct LinkedJson {
    pub linked: u64,
}

/// The whole id of each number's customer, where exactly one has it.
pub async fn with_numbers(api: &Api, numbers: &[String]) -> Result<Vec<Option<String>>, Failure> {
    // A person's home refuses even where there are no numbers.
    let (mut found, _) = api.run(WithNumbers(Vec::new())).await?;
    for some in numbers.chunks(NUMBERS_PER_STEP) {
        found.extend(api.run(WithNumbers(some.to_vec())).await?.0);
    }
    Ok(found.into_iter().map(|id| id.map(|id| id.long())).collect())
}

/// A company's contacts by name: those that are not linked to a customer, or those that are.
#[utoipa::path(get, path = "/v1/customer-list", responses((status = 200, body = CustomerListJson)),
    params(("linked" = Option<bool>, Query), Paged))]
async fn customer_list(api: Api, parameters: Parameters) -> Reply<CustomerListJson> {
    let (are_linked, limit) = (parameters.flag("linked")?, parameters.page()?.limit as u32);
    let skip: u32 = parameters.read("after", "a cursor")?.unwrap_or(0);
    let (linked, unlinked, rows) = with_index(&api, move |index| {
        let with_fields = |record: String| (record.clone(), index.fields(&record));
        let rows: Vec<_> = index.contacts(are_linked, skip, limit).into_iter().map(with_fields).collect();
        Ok((index.count_contacts(true), index.count_contacts(false), rows))
    })
    .await?;
    let paths = rows.iter().map(|(record, _)| record_path(record)).collect::<Result<_, _>>()?;
    let standings = api.run(Standings(paths)).await?.0;
    let row = |((record, fields), standing): (_, Standing)| ListedRowJson { record, fields, link: standing.into() };
    let end = u64::from(skip) + u64::from(limit);
    let next = (end < if are_linked { linked } else { unlinked }).then(|| end.to_string());
    let page = Items { items: rows.into_iter().zip(standings).map(row).collect(), next };
    Ok(Json(CustomerListJson { linked, unlinked, page }))
}

/// How one record of any kind stands to the customers. One that does not exist is `unlinked`.
#[utoipa::path(get, path = "/v1/customer-list/record", responses((status = 200, body = RecordLinkJson)),
    params(("record" = String, Query)))]
async fn record_link(api: Api, parameters: Parameters) -> Reply<RecordLinkJson> {
    let record = record_path(&parameters.required("record")?)?;
    Ok(Json(api.run(Standings(vec![record])).await?.0.remove(0).into()))
}

/// Links a record to a customer, unless it is about somebody else.
#[utoipa::path(post, path = "/v1/customer-list/record", request_body = LinkRecordRequest,
    responses((status = 200, body = LinkedJson)))]
async fn link_record(api: Api, Body(request): Body<LinkRecordRequest>) -> Reply<LinkedJson> {
    api.run(Link { record: record_path(&request.record)?, customer: request.customer }).await?;
    Ok(Json(LinkedJson { linked: 1 }))
}

/// Links each record that is about nobody, and whose `customer_number` is that of exactly one customer.
#[utoipa::path(post, path = "/v1/customer-list/link", responses((status = 200, body = LinkedJson)))]
async fn link_by_number(api: Api) -> Reply<LinkedJson> {
    let unlinked = with_index(&api, |index| Ok(index.unlinked_numbers())).await?;
    let (records, numbers): (Vec<_>, Vec<_>) = unlinked.into_iter().unzip();
    let known = records.iter().zip(with_numbers(&api, &numbers).await?).filter(|(_, person)| person.is_some());
    let records = known.map(|(record, _)| record_path(record)).collect::<Result<Vec<_>, _>>()?;
    let mut linked = 0;
    for some in records.chunks(LINKS_PER_STEP) {
        linked += api.run(LinkByNumber(some.to_vec())).await?.0;
    }
    Ok(Json(LinkedJson { linked }))
}
