//! Routes under `/v1/codes`, which make, list and withdraw counter codes
//! (`docs/protocol/counter-codes.md` §5.1), and the task that sets how many customers may pair by
//! them in a day.

use std::{str::FromStr, time::Duration};

use allod_api::{
    AddCode, CodeJson, CodeReach, CodeRisk, Items, ListCodes, RemoveCode, ReplaceCodes, Time,
    WithdrawnCodeJson, to_texts,
};
use allod_daemon::HasNode;
use allod_data_folder::config::normalize_announced;
use allod_handlers::{
    pairing::{links::app_link, routes::parse_planned_ask},
    relays::own_relays,
    server::{Api, Reply, Routes},
};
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
use allod_runtime::failure::NodeRefusal;
use allod_store::postgres::Member;
use futures::future::{join, join_all};
use tokio::time::sleep;

use crate::own_domain;

/// How often the relays are asked for their limits, so that an operator's change soon takes
/// effect.
const LIMITS_REFRESH_INTERVAL: Duration = Duration::from_mins(10);

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("codes", [add_code, codes, replace_codes, remove_code])
}

/// Describes a code, with its reach and its risk. `first` is shard 0, which alone takes new
/// customers, if the store is in PostgreSQL.
fn code_json(code: CodeView, first: Option<&Member>) -> CodeJson {
    let named_shard = first.filter(|shard| names_shard(&code, shard));
    let reach = code_reach(&code, first);
    let risk = code_risk(&code, named_shard);

    CodeJson {
        id: code.id.to_full_string(),
        front: code.is_front,
        checkout: code.is_checkout,
        dead_for_phones: code.is_unusable_for_phones(),
        too_much_for_phones: code.ask.as_ref().and_then(beyond_phones).is_some(),
        replaces: None,
        shards: Vec::from_iter(named_shard.map(|member| member.row.shard)),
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

/// Whether a shard announces one of a code's addresses. A code for a front address names none.
fn names_shard(code: &CodeView, shard: &Member) -> bool {
    let mut addresses = code.addresses.iter();
    !code.is_front && addresses.any(|address| announces_address(shard, address))
}

/// Shard 0 with its addresses, if the store is in PostgreSQL.
fn first_shard(api: &Api) -> Reply<Option<Member>> {
    Ok(api.node().shards_with_addresses()?.into_iter().next())
}

/// From where a customer who scans this code can reach the company.
fn code_reach(code: &CodeView, first: Option<&Member>) -> CodeReach {
    let is_still_ours = |address: &&String| {
        code.is_front
            || code.still_ours.contains(address)
            || first.is_some_and(|shard| announces_address(shard, address))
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
fn code_risk(code: &CodeView, named_shard: Option<&Member>) -> Option<CodeRisk> {
    match named_shard {
        // A relay hands out the card, and keeps loans while the company is down.
        _ if !code.relays.is_empty() => code.is_unfiled.then_some(CodeRisk::Unfiled),
        Some(shard) if !shard.is_up => Some(CodeRisk::Down),
        Some(shard) if omits_an_endpoint(code, shard) => Some(CodeRisk::OneComputer),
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
    let first = first_shard(&api)?;
    let at = if request.front.is_empty() {
        CodeAddresses::Here
    } else {
        CodeAddresses::Front(normalize_announced(&request.front)?)
    };

    let code = api.output(command::AddCode { ask, at }).await?;
    Ok(code_json(code, first.as_ref()))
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

/// Lists the counter codes.
pub async fn codes(api: Api, _: ListCodes) -> Reply<Items<CodeJson>> {
    let first = first_shard(&api)?;
    let codes = api.output(command::Codes {}).await?;
    Ok(codes
        .into_iter()
        .map(|code| code_json(code, first.as_ref()))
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
            let refresh_and_wait = join(refresh_daily_limit(&api), sleep(LIMITS_REFRESH_INTERVAL));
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
