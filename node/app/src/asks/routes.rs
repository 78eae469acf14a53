//! Routes under `/v1/asks`, which make, list, answer, decline and withdraw asks.

use allod_api::{
    AnswerAsk, AskDetailJson, AskFlagJson, AskJson, AskedJson, DeclineAsk, DomainJson, GrantedJson,
    Items, ListAsks, PlannedAskJson, SendAsk, ShowAsk, WithdrawAsk, convert_all,
};
use allod_protocol::{
    exchanges::rules::GetFlags,
    operations::view,
    sharing::terms::choice::PlannedGrant,
    step::command::{self, AskDirection, AskState, Lending, PairingAsk},
};

use crate::{
    addresses, namesakes,
    pairing::routes::parse_planned_ask,
    peers::domain_json,
    server::{
        Api, PassphraseVerified, Reply, Routes, bad_parameter,
        input::{parse_selectors, require_mode},
        parse_optional_timestamp, parse_page,
    },
    similar_values, terms,
};

pub fn routes() -> Routes {
    routes!(
        "asks",
        [
            ask,
            asks,
            ask_detail,
            answer,
            decline = |DeclineAsk { id, reason }| Ok(command::DeclineAsk { ask: id, reason }),
            withdraw = |WithdrawAsk { id }| Ok(command::WithdrawAsk { ask: id })
        ]
    )
}

/// Handles `POST /v1/asks`.
async fn ask(api: Api, request: SendAsk) -> Reply<AskedJson> {
    let SendAsk {
        peer,
        selectors,
        optional,
        purpose,
        reason,
        benefit,
        until,
        mode,
        terms,
    } = request;

    let planned = PlannedAskJson {
        selectors,
        optional,
        purpose,
        reason,
        benefit,
        until,
        mode,
        terms,
        lasts_s: None,
    };
    send(&api, peer, *parse_planned_ask(planned)?).await
}

/// Handles `GET /v1/asks`.
async fn asks(api: Api, request: ListAsks) -> Reply<Items<AskJson>> {
    let direction = request.direction;
    let only_open = request.open;
    let page = parse_page(request.limit, request.after)?;

    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() {
        let listing = view::stepwise::Asks {
            direction,
            only_open,
        };
        return Ok(Items::from_listing(
            crate::listings::read_page(&api, listing, page).await?,
        ));
    }

    api.answer(view::ListAsks {
        direction,
        only_open,
        page,
    })
    .await
}

/// Sends an ask to `peer` now, also one that was planned for a pairing. If the ask names both an
/// end and a duration, the earlier end applies.
pub async fn send(api: &Api, peer: String, ask: PairingAsk) -> Reply<AskedJson> {
    let PairingAsk {
        required,
        optional,
        purpose,
        reason,
        benefit,
        until,
        duration: lasts,
        mode,
        terms,
    } = ask;

    let end_of_duration = lasts.map(|lasts| api.now().after(lasts));
    let until = [until, end_of_duration].into_iter().flatten().min();
    let lending = Lending {
        peer,
        selectors: required,
        purpose,
        until,
        mode,
        terms,
    };

    api.answer(command::Ask {
        lending,
        optional,
        reason,
        benefit,
    })
    .await
}

/// Handles `GET /v1/asks/{id}`. For an open ask to us, it adds what the person needs to decide:
/// computed answers, the terms that would apply, and similar values for the fields that are empty.
async fn ask_detail(api: Api, ShowAsk { id }: ShowAsk) -> Reply<AskDetailJson> {
    let (ask, mut values) = api.output(view::AskDetail { ask: id }).await?;
    let flags = AskFlagJson::from_flags(api.output(GetFlags(ask.ask.clone())).await?);

    let mut terms_choice = None;
    let mut alike = Vec::new();
    let awaits_our_answer = ask.direction == AskDirection::In && ask.state == AskState::Open;
    if awaits_our_answer {
        if let Some(preview) = api.host.hooks.preview {
            let asked: Vec<_> = ask
                .selectors
                .iter()
                .map(|(selector, _)| selector.clone())
                .collect();
            preview(&api, command::OnMissingField::Skip, &asked, &mut values).await?;
        }
        terms_choice = terms::find_choice_for_ask(&api, &ask.ask).await;
        alike = similar_values::find(&api, &ask, &values).await?;
    }

    let mut detail = AskDetailJson {
        ask: ask.clone().into(),
        values: convert_all(values),
        flags,
        under: terms_choice,
        alike,
        agent: None,
        namesake: None,
        site_denies: false,
    };

    if let Some(describe) = api.host.hooks.describe_ask {
        describe(&api, &ask, &mut detail).await?;
    }

    // The person has named her own assistants herself.
    if awaits_our_answer && detail.agent.is_none() {
        let asker = api.output(command::Peer { name: ask.peer }).await?;
        detail.namesake = namesakes::find_for_asker(&api, &asker).await?;
        let site = asker.domain.map(domain_json);
        detail.site_denies = site.as_ref().is_some_and(DomainJson::is_denied);
    }
    Ok(detail)
}

/// Handles `POST /v1/asks/{id}/answer`, which grants an ask. Without `only`, it lends all requested
/// selectors except the sensitive ones. `proved` is present if the request carried the right
/// passphrase.
async fn answer(
    api: Api,
    proved: Option<axum::Extension<PassphraseVerified>>,
    request: AnswerAsk,
) -> Reply<GrantedJson> {
    let id = request.id;
    if proved.is_none()
        && let Some(check) = api.host.hooks.before_unproved_answer
    {
        check(&api, &id).await?;
    }

    let until = parse_optional_timestamp(&request.until)?;
    let mode = request.mode.as_ref().map(require_mode).transpose()?;
    let only = match request.only {
        Some(only) => parse_selectors(&only)?,
        None => {
            let (ask, _) = api.output(view::AskDetail { ask: id.clone() }).await?;
            ask.selectors
                .into_iter()
                .map(|(selector, _)| selector)
                .filter(|selector| !selector.is_sensitive())
                .collect()
        }
    };

    // A form in which nothing was ticked lends nothing.
    if only.is_empty() {
        return Err(bad_parameter("only", "names nothing"));
    }

    let address = addresses::parse_choice(request.address.as_deref())?;
    let make_command = || {
        let answer = command::AnswerAsk {
            ask: id.clone(),
            only: only.clone(),
            until,
            mode,
            terms: request.terms.clone(),
            address: address.clone(),
        };
        command::Ending(request.end.clone(), answer)
    };
    let loan = PlannedGrant::Asked(id.clone());
    let granted =
        terms::lend_under_terms(&api, loan, request.terms.clone(), &only, make_command).await?;
    Ok(granted.into())
}
