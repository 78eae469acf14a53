//! The gateway's calls about the parcel code of an order.

use allod_api::{GiveBackParcel, ParcelGivenBackJson, ParcelLabelJson, ReadParcel};
use allod_handlers::server::{Api, Reply, input::parse_purpose};

use super::caller::Caller;
use crate::parcels;

/// Reads the label of an order.
pub async fn read_parcel(api: Api, caller: Caller, request: ReadParcel) -> Reply<ParcelLabelJson> {
    require_delivery(&caller)?;
    parcels::read_parcel(api, request).await
}

/// Gives back the loan of an order.
pub async fn give_back_parcel(
    api: Api,
    caller: Caller,
    request: GiveBackParcel,
) -> Reply<ParcelGivenBackJson> {
    require_delivery(&caller)?;
    parcels::give_back_parcel(api, request).await
}

fn require_delivery(caller: &Caller) -> Reply<()> {
    Ok(caller.require_purpose(parse_purpose("DeliveryOfGoods")?)?)
}
