//! Finds the shard that has the loan of a parcel code.
//!
//! A code does not name its shard, and two loans with one code give no label. So every shard is
//! asked, and none may be down.

use std::sync::Arc;

use allod_api::{CountParcelLoans, ParcelLoansJson};
use allod_app::server::{Reply, internal_failure};
use allod_client::Client;
use allod_core::computer::COMPUTER;
use allod_protocol::model::{parcel_code::ParcelCode, refusal::Refusal};
use axum::{RequestPartsExt, extract::RawPathParams};
use futures::future::try_join_all;

use super::{
    call::{Port, ShardCall, ShardResult},
    no_answer_from,
    transport::ShardTransport,
};
use crate::parcels;

/// The answer of the one shard that has a loan with the code in the call's path.
pub(super) async fn answer(call: &ShardCall) -> ShardResult {
    let segments: Result<RawPathParams, _> = call.head.clone().extract().await;
    let segments = segments.map_err(|_| Refusal::BadParcelCode {})?;
    let (_, text) = segments
        .iter()
        .next()
        .ok_or_else(|| internal_failure("shards"))?;
    let shard = find_shard(call, parcels::parse_code(text)?).await?;

    Ok(match call.port {
        Port::Gateway => call.send_to_shard(shard).await,
        Port::Control if call.shards.is_served_here(shard) => call.handle_locally().await,
        Port::Control => call.forward_to(shard).await?,
    })
}

async fn find_shard(call: &ShardCall, code: ParcelCode) -> Reply<u8> {
    // Shards that lack the code wait for their relays, so they do that only if all lack it.
    let mut counts = count_on_all(call, code, false).await?;
    if counts.iter().all(|(_, count)| count.loans == 0) {
        counts = count_on_all(call, code, true).await?;
    }

    let is_unread = counts.iter().any(|(_, count)| count.is_unread);
    counts.retain(|(_, count)| count.loans > 0);
    match counts.as_slice() {
        [] => Err(parcels::not_found(code, is_unread).into()),
        [(shard, _)] => Ok(*shard),
        _ => {
            let code = code.to_string();
            Err(Refusal::ParcelAmbiguous { code }.into())
        }
    }
}

async fn count_on_all(
    call: &ShardCall,
    code: ParcelCode,
    wait: bool,
) -> Reply<Vec<(u8, ParcelLoansJson)>> {
    let counts = call.shards.numbers()?.into_iter().map(|shard| async move {
        let request = CountParcelLoans::new(code.to_string()).wait(wait);
        count_on(call, shard, request)
            .await
            .map(|count| (shard, count))
    });
    try_join_all(counts).await
}

async fn count_on(
    call: &ShardCall,
    shard: u8,
    request: CountParcelLoans,
) -> Reply<ParcelLoansJson> {
    if call.shards.is_served_here(shard) {
        return parcels::count_parcel_loans(call.api.clone(), request).await;
    }

    let transport = ShardTransport {
        shards: Arc::clone(&call.shards),
        shard,
    };
    let client = Client::with_transport(COMPUTER, transport);
    client
        .call(request)
        .await
        .map_err(|_| no_answer_from(shard))
}
