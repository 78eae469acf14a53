//! Routes under `/v1/codes`, which make, list and withdraw counter codes
//! (`docs/protocol/counter-codes.md` §5.1), and the task that sets how many customers may pair by
//! them in a day.

use std::{str::FromStr, time::Duration};

use allod_api::{
    AddCode, CodeJson, CodeReach, CodeRisk, Items, ListCodes, RemoveCode, ReplaceCodes, Time,
    WithdrawnCodeJson, to_texts,
};
use allod_app::{
    pairing::{links::app_link, routes::parse_planned_ask},
    relays::own_relays,
    server::{Api, Reply, Routes},
};
use allod_core::failure::NodeRefusal;
use allod_daemon::{HasNode, shard_addresses};
use allod_home::config::normalize_announced;
use allod_network::{any_public, is_unreachable_from_outside};
use allod_protocol::{
    model::{
        address::{any_is_open_to_all, group_by_host_and_port},
        limits::MAILBOXES_A_DAY,
        path::{ONLY_FOR, Selector},
        relay::ComputedAnswer,
    },
    peer::pairing::{code, counter::MailboxesADay},
    step::command::{self, CodeAddresses, CodeView, Mode, PairingAsk},
};
use allod_store::postgres::Member;
use futures::future::{join, join_all};

use crate::own_domain;

/// How often the relays are asked for their limits, so that an operator's change soon takes
/// effect.
const LIMITS_REFRESH_INTERVAL: Duration = Duration::from_secs(600);

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("codes", [add_code, codes, replace_codes, remove_code])
}

/// Describes a code, with its reach and its risk. `members` are the company's shards, if it has
/// any.
fn code_json(code: CodeView, members: &[Member]) -> CodeJson {
    let named_shards = shards_named_in(&code, members);
    let reach = code_reach(&code, members);
    let risk = code_risk(&code, &named_shards, members.len());

    CodeJson {
        id: code.id.to_full_string(),
        front: code.is_front,
        checkout: code.is_checkout,
        dead_for_phones: code.is_unusable_for_phones(),
        too_much_for_phones: code.ask.as_ref().and_then(beyond_phones).is_some(),
        replaces: None,
        shards: named_shards.iter().map(|member| member.row.shard).collect(),
        risk: risk.map(Into::into),
        link: app_link(code.app.as_deref(), &code.text),
        code: code.text,
        made: Time(code.made),
        addresses: code.addresses,
        relays: to_texts(&code.relays),
        reach: reach.into(),
        ask: code.ask.map(Into::into),
    }
}

fn announces_address(member: &Member, address: &String) -> bool {
    member.row.notice.addresses.contains(address)
}

/// The shards that announce one of a code's addresses. A code for a front address names none.
fn shards_named_in<'m>(code: &CodeView, members: &'m [Member]) -> Vec<&'m Member> {
    if code.is_front {
        return Vec::new();
    }

    members
        .iter()
        .filter(|member| {
            code.addresses
                .iter()
                .any(|address| announces_address(member, address))
        })
        .collect()
}

/// From where a customer who scans this code can reach the company.
fn code_reach(code: &CodeView, members: &[Member]) -> CodeReach {
    let is_still_ours = |address: &&String| {
        code.is_front
            || code.still_ours.contains(address)
            || members
                .iter()
                .any(|member| announces_address(member, address))
    };
    let addresses: Vec<String> = code
        .addresses
        .iter()
        .filter(is_still_ours)
        .cloned()
        .collect();

    if !code.relays.is_empty() && !any_is_open_to_all(&addresses) {
        CodeReach::Relay
    } else if addresses.is_empty() {
        CodeReach::Nowhere
    } else if any_public(&addresses) {
        CodeReach::Internet
    } else if is_unreachable_from_outside(&addresses) {
        CodeReach::Computer
    } else {
        CodeReach::Network
    }
}

/// The single point of failure that a code depends on, if it has one.
fn code_risk(code: &CodeView, named_shards: &[&Member], shard_count: usize) -> Option<CodeRisk> {
    match named_shards {
        // A relay hands out the card of every shard, and keeps loans for one that is down.
        _ if !code.relays.is_empty() => code.is_unfiled.then_some(CodeRisk::Unfiled),
        [] => None,
        _ if named_shards.iter().all(|member| !member.is_up) => Some(CodeRisk::Down),
        [_] if shard_count > 1 => Some(CodeRisk::OneShard),
        [only] if omits_an_endpoint(code, only) => Some(CodeRisk::OneComputer),
        _ => None,
    }
}

/// Whether the shard announces a host and port for which the code has no address.
fn omits_an_endpoint(code: &CodeView, shard: &Member) -> bool {
    group_by_host_and_port(&shard.row.notice.addresses)
        .iter()
        .any(|endpoint| {
            !endpoint
                .iter()
                .any(|address| code.addresses.contains(address))
        })
}

/// Makes a new counter code.
pub async fn add_code(api: Api, request: AddCode) -> Reply<CodeJson> {
    let ask = request.ask.map(parse_planned_ask).transpose()?;
    if let Some(what) = ask.as_deref().and_then(beyond_phones) {
        return Err(NodeRefusal::CodeBeyondPhones { what }.into());
    }
    let members = api.node().shards_with_addresses()?;
    let at = choose_addresses(&request.front, members.clone())?;

    let code = api.output(command::AddCode { ask, at }).await?;
    Ok(code_json(code, &members))
}

/// The first part of an ask that a customer can't answer by typing on a phone, if there is one. A
/// phone has no imported records from which to compute an answer or fill a column, and is not
/// online for live reads.
fn beyond_phones(ask: &PairingAsk) -> Option<String> {
    if ask.mode == Mode::Reference {
        return Some("--mode reference".to_owned());
    }

    let can_be_typed = |selector: &&Selector| match selector {
        Selector::Field(path) => ComputedAnswer::from_str(&path.text()).is_err(),
        _ => selector.kind().as_str() == ONLY_FOR,
    };
    let mut selectors = ask.required.iter().chain(&ask.optional);
    let selector = selectors.find(|selector| !can_be_typed(selector))?;
    Some(selector.to_string())
}

/// Chooses the addresses of a new code: `front` if given, or else those of this node or of all
/// shards.
pub(crate) fn choose_addresses(front: &[String], mut members: Vec<Member>) -> Reply<CodeAddresses> {
    // A code holds few addresses, so those of the shards that have room come first.
    members.sort_by_key(|member| (!member.is_up, member.row.notice.customers));
    Ok(match (front, members.len()) {
        ([], 0 | 1) => CodeAddresses::Here,
        ([], _) => CodeAddresses::Shards(shard_addresses::interleave_addresses(&members)),
        _ => CodeAddresses::Front(normalize_announced(front)?),
    })
}

/// Lists the counter codes.
pub async fn codes(api: Api, _: ListCodes) -> Reply<Items<CodeJson>> {
    let members = api.node().shards_with_addresses()?;
    let codes = api.output(command::Codes {}).await?;
    Ok(codes
        .into_iter()
        .map(|code| code_json(code, &members))
        .collect())
}

async fn replace_codes(api: Api, _: ReplaceCodes) -> Reply<Items<CodeJson>> {
    let replaced = api.output(code::ReplaceCodes).await?;
    own_domain::note_new_card_key(&api).await?;
    let mut listed = codes(api, ListCodes::new()).await?;

    for code in &mut listed.items {
        let replacement = replaced
            .iter()
            .find(|(_, new)| new.is_some_and(|new| new.to_full_string() == code.id));
        code.replaces = replacement.map(|(old, _)| old.to_full_string());
    }
    Ok(listed)
}

/// Withdraws a counter code.
pub async fn remove_code(
    api: Api,
    RemoveCode { id: code }: RemoveCode,
) -> Reply<WithdrawnCodeJson> {
    let withdrawn = api.output(code::RemoveCode { code }).await?;
    Ok(WithdrawnCodeJson {
        id: withdrawn.to_full_string(),
    })
}

/// Limits the daily pairings by counter code to the mailboxes that each of the company's relays
/// allows. It runs until the node stops.
pub async fn follow_relay_limits(api: Api) {
    let mut changes = own_relays::changes(&api);
    let following = async {
        while api.is_company() {
            changes.mark_unchanged();
            let refresh_and_wait = join(
                refresh_daily_limit(&api),
                tokio::time::sleep(LIMITS_REFRESH_INTERVAL),
            );
            tokio::select! {
                _ = refresh_and_wait => {}
                _ = changes.changed() => {}
            }
        }
    };
    api.until_stopped(following).await;
}

/// Renews the proofs of the company's key, and gives the engine the lowest daily limit of mailboxes
/// among its relays. A relay that does not answer is assumed to have the default limit.
async fn refresh_daily_limit(api: &Api) -> Reply<()> {
    let relays = own_relays::clients(api).await?;
    let limits = relays.into_iter().map(|(_, client)| async move {
        // Without a proof the usual limits apply, until the next refresh.
        let _ = own_relays::prove_company(api, &client).await;
        let info = client.fetch_info_within(own_relays::WAIT_MAX).await.ok();
        info.and_then(|info| info.limits.get("mailboxes_a_day").copied())
            .unwrap_or(MAILBOXES_A_DAY)
    });

    match join_all(limits).await.into_iter().min() {
        Some(lowest) => api.output(MailboxesADay(lowest)).await,
        None => Ok(()),
    }
}
