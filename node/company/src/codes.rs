//! Routes under `/v1/codes`, which make, list and withdraw counter codes, and the task that sets
//! the counter's rate.

use std::time::Duration;

use allod_api::{
    AddCode, CodeJson, CodeReach, CodeRisk, Items, ListCodes, RemoveCode, ReplaceCodes, Time,
    WithdrawnCodeJson, to_texts,
};
use allod_app::{
    markets::own_markets,
    pairing::{
        links::{app_link, parse_app_url},
        routes::parse_planned_ask,
    },
    server::{Api, Reply, Routes},
};
use allod_daemon::{HasNode, shard_addresses};
use allod_home::config::normalize_announced;
use allod_network::{any_public, is_unreachable_from_outside};
use allod_protocol::{
    model::{
        address::{any_is_open_to_all, group_by_host_and_port},
        limits::BOXES_A_DAY,
    },
    peer::pairing::{code, counter::BoxesADay},
    step::command::{self, CodeAddresses, CodeView},
};
use allod_store::postgres::Member;
use futures::future::join_all;

/// How often the markets are asked for their limits, so that an operator's change soon counts.
const LIMITS_READ_EVERY: Duration = Duration::from_secs(600);

pub fn routes() -> Routes {
    routes!("codes", [add_code, codes, replace_codes, remove_code])
}

/// `members` are the company's shards, if it has any.
fn described(code: CodeView, members: &[Member]) -> CodeJson {
    let gives_out =
        |member: &Member, address: &String| member.row.notice.addresses.contains(address);
    let is_ours = |address: &String| {
        code.is_front
            || code.still_ours.contains(address)
            || members.iter().any(|one| gives_out(one, address))
    };
    let is_named = |member: &&Member| {
        !code.is_front && code.addresses.iter().any(|one| gives_out(member, one))
    };
    let named = Vec::from_iter(members.iter().filter(is_named));

    let reach = match &Vec::from_iter(
        code.addresses
            .iter()
            .filter(|address| is_ours(address))
            .cloned(),
    )[..]
    {
        ours if !code.markets.is_empty() && !any_is_open_to_all(ours) => {
            // A computer ignores the box beside a public address, even if that is no longer ours.
            if any_is_open_to_all(&code.addresses) {
                CodeReach::Nowhere
            } else {
                CodeReach::Market
            }
        }
        [] => CodeReach::Nowhere,
        ours if any_public(ours) => CodeReach::Internet,
        ours if is_unreachable_from_outside(ours) => CodeReach::Computer,
        _ => CodeReach::Network,
    };

    let is_lacking =
        |place: &Vec<String>| !place.iter().any(|address| code.addresses.contains(address));
    let risk = match named[..] {
        _ if reach == CodeReach::Market && members.len() > 1 => Some(CodeRisk::Market),
        [] => None,
        _ if named.iter().all(|member| !member.is_up) => Some(CodeRisk::Down),
        [_] if members.len() > 1 => Some(CodeRisk::OneShard),
        [only]
            if group_by_host_and_port(&only.row.notice.addresses)
                .iter()
                .any(is_lacking) =>
        {
            Some(CodeRisk::OneComputer)
        }
        _ => None,
    };

    CodeJson {
        id: code.id.long(),
        front: code.is_front,
        dead_for_phones: code.is_unusable_for_phones(),
        replaces: None,
        shards: named.iter().map(|member| member.row.shard).collect(),
        risk: risk.map(Into::into),
        link: app_link(code.app.as_deref(), &code.text),
        code: code.text,
        made: Time(code.made),
        addresses: code.addresses,
        markets: to_texts(&code.markets),
        reach: reach.into(),
        ask: code.ask.map(Into::into),
    }
}

pub async fn add_code(api: Api, request: AddCode) -> Reply<CodeJson> {
    let ask = request.ask.map(parse_planned_ask).transpose()?;
    let app = request.app.as_deref().map(parse_app_url).transpose()?;
    let members = api.node().shards_with_addresses()?;
    let at = code_at(&request.front, members.clone())?;
    Ok(described(
        api.output(command::AddCode { ask, at, app }).await?,
        &members,
    ))
}

fn code_at(front: &[String], mut members: Vec<Member>) -> Reply<CodeAddresses> {
    // A code holds few addresses, and a scanner of an earlier release takes the first that answers.
    members.sort_by_key(|member| (!member.is_up, member.row.notice.customers));
    Ok(match (front, members.len()) {
        ([], 0 | 1) => CodeAddresses::Here,
        ([], _) => CodeAddresses::Shards(shard_addresses::interleave_addresses(&members)),
        _ => CodeAddresses::Front(normalize_announced(front)?),
    })
}

pub async fn codes(api: Api, _: ListCodes) -> Reply<Items<CodeJson>> {
    let members = api.node().shards_with_addresses()?;
    let codes = api.output(command::Codes {}).await?;
    Ok(codes
        .into_iter()
        .map(|code| described(code, &members))
        .collect())
}

async fn replace_codes(api: Api, _: ReplaceCodes) -> Reply<Items<CodeJson>> {
    let replaced = api.output(code::ReplaceCodes).await?;
    let mut listed = codes(api, ListCodes::new()).await?;
    for code in &mut listed.items {
        let pair = replaced
            .iter()
            .find(|(_, new)| new.is_some_and(|new| new.long() == code.id));
        code.replaces = pair.map(|(old, _)| old.long());
    }
    Ok(listed)
}

pub async fn remove_code(
    api: Api,
    RemoveCode { id: code }: RemoveCode,
) -> Reply<WithdrawnCodeJson> {
    Ok(WithdrawnCodeJson {
        id: api.output(code::RemoveCode { code }).await?.long(),
    })
}

/// Lets the counter take as many customers as all of the company's markets have boxes for, until
/// the node stops.
pub async fn follow_limits(api: Api) {
    let mut changes = own_markets::changes(&api);
    let following = async {
        while api.is_company() {
            changes.mark_unchanged();
            tokio::select! {
                _ = async { tokio::join!(read_limits(&api), tokio::time::sleep(LIMITS_READ_EVERY)) } => {}
                _ = changes.changed() => {}
            }
        }
    };
    api.until_stopped(following).await;
}

/// A market that does not answer counts as an ordinary one.
async fn read_limits(api: &Api) -> Reply<()> {
    let asked = own_markets::clients(api)
        .await?
        .into_iter()
        .map(|(_, client)| async move {
            let about = client.fetch_info_within(own_markets::WAIT_MAX).await.ok();
            about
                .and_then(|about| about.limits.get("boxes_a_day").copied())
                .unwrap_or(BOXES_A_DAY)
        });
    match join_all(asked).await.into_iter().min() {
        Some(fewest) => api.output(BoxesADay(fewest)).await,
        None => Ok(()),
    }
}
