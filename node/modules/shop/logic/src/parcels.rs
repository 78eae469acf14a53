//! Turns the parcel code of a web shop's order into a label, for staff and for programs.
//!
//! The engine decides which order a code serves.

use std::time::Duration;

use allod_api::{
    GiveBackParcel, ParcelGivenBackJson, ParcelLabelJson, ParcelsJson, ReadParcel, ReadTypedParcel,
    ShowParcels, Time,
};
use allod_handlers::server::{Api, Reply, Routes};
use allod_protocol::{
    model::{parcel_code::ParcelCode, refusal::Refusal},
    sharing::parcels::{HasOrders, parse_order_number},
    step::command::{self, IfOtherOrder, ParcelOutcome, ParcelView},
};
use allod_runtime::relay::client_pool::Collection;
use allod_text::json;
use tokio::time::{Instant, sleep};

use crate::lent_address;

/// How long a post that a relay has just stored may take to reach the engine.
const ARRIVAL_TIME: Duration = Duration::from_secs(2);
/// How long a call waits for relays that have not been read yet.
const COLLECTION_TIMEOUT: Duration = Duration::from_secs(10);
/// The pause between two searches for a code.
const SEARCH_PAUSE: Duration = Duration::from_millis(100);

/// The routes of this module.
pub fn routes() -> Routes {
    routes!(
        "parcels",
        [
            read_parcel,
            read_typed_parcel,
            give_back_parcel,
            show_parcels
        ]
    )
}

/// Reads the label of an order, or has its customer asked.
pub async fn read_parcel(api: Api, request: ReadParcel) -> Reply<ParcelLabelJson> {
    read_label(api, request, IfOtherOrder::Ask).await
}

/// Reads the label of an order whose number staff have typed, or corrects that number.
async fn read_typed_parcel(api: Api, request: ReadTypedParcel) -> Reply<ParcelLabelJson> {
    let if_other = request
        .corrects
        .map_or(IfOtherOrder::Refuse, IfOtherOrder::Correct);
    let read = ReadParcel::new(request.code, request.order).to(request.to);
    read_label(api, read, if_other).await
}

async fn read_label(
    api: Api,
    request: ReadParcel,
    if_other: IfOtherOrder,
) -> Reply<ParcelLabelJson> {
    let order = parse_order_number(&request.order)?.to_owned();
    let code = await_loan(&api, &request.code).await?;

    let read = command::ReadParcel {
        code,
        order: order.clone(),
        if_other,
        recipient: request.to,
    };
    match api.output(read).await? {
        ParcelOutcome::Label(view) => Ok(parcel_json(*view).ok_or(Refusal::ParcelNotHeard {})?),
        ParcelOutcome::Asked => Err(Refusal::ParcelAsked { order }.into()),
    }
}

/// Ends the loan of an order.
pub async fn give_back_parcel(api: Api, request: GiveBackParcel) -> Reply<ParcelGivenBackJson> {
    let code = await_loan(&api, &request.code).await?;
    let ((), deliveries) = api.run(command::GiveBackParcel { code }).await?;
    Ok(ParcelGivenBackJson {
        told: !deliveries.is_empty(),
    })
}

async fn show_parcels(api: Api, _: ShowParcels) -> Reply<ParcelsJson> {
    let any = api.output(HasOrders).await?;
    Ok(ParcelsJson { any })
}

/// Parses a code as staff paste it, and waits until a loan has it. It says that none has only after
/// the relays were read, or have failed.
async fn await_loan(api: &Api, text: &str) -> Reply<ParcelCode> {
    let code: ParcelCode = text.parse().map_err(|_| Refusal::BadParcelCode {})?;
    let started = Instant::now();
    loop {
        let collection = api.relays().collection();
        let search = api.output(command::FindParcel { code }).await?;
        if search.loans > 0 {
            return Ok(code);
        }

        let is_unread =
            search.has_relays && (collection != Collection::Done || !search.has_taken_all);
        let patience = if is_unread && collection != Collection::Failed {
            COLLECTION_TIMEOUT
        } else {
            ARRIVAL_TIME
        };
        if started.elapsed() >= patience {
            let code = code.to_string();
            let refusal = if is_unread {
                Refusal::ParcelRelaysUnread { code }
            } else {
                Refusal::ParcelUnknown { code }
            };
            return Err(refusal.into());
        }
        sleep(SEARCH_PAUSE).await;
    }
}

/// Describes an order's loan. `None` if its values make no address.
fn parcel_json(view: ParcelView) -> Option<ParcelLabelJson> {
    let (record, fields) = view.loan.records.first()?;
    Some(ParcelLabelJson {
        person: view.person.to_full_string(),
        parcel: view.code.to_string(),
        fields: fields
            .iter()
            .map(|(name, value)| (name.to_string(), json::to_json(value)))
            .collect(),
        address: lent_address::describe(&view.loan.selectors, record, fields)?,
        ends: view.loan.ends.and_then(Time::unless_never),
        moved: view.has_moved,
        recipients: view.recipients.into_iter().map(|it| it.name).collect(),
    })
}
