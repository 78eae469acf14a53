//! Routes under `/v1/asks`, which make, list, answer, decline and withdraw asks.

use allod_api::{
    AnswerAsk, AskDelivery, AskDetailJson, AskFlagJson, AskJson, AskWay, AskedJson, DeclineAsk, DoneJson, FieldJson,
    GrantedJson, Items, ListAsks, SendAsk, ShowAsk, WithdrawAsk,
};
use allod_protocol::{
    sharing::terms::choice::Loan,
    step::command::{self, AskDirection, AskState, Delivery, Lending},
};

use super::alike;
use crate::{
    server::{
        Api, Proved, Reply, Routes, bad_parameter,
        input::{read_mode, read_mode_for, read_purpose, selectors},
        page, read_time,
    },
    terms,
};

pub fn routes() -> Routes {
    routes!("asks", [ask, asks, ask_detail, answer, decline, withdraw])
}

async fn ask(api: Api, request: SendAsk) -> Reply<AskedJson> {
    let (required, optional) = (selectors(&request.selectors)?, selectors(&request.optional)?);
    let mode = read_mode_for(request.mode.as_deref(), [&required, &optional])?;
    let lending = Lending {
        peer: request.peer,
        selectors: required,
        purpose: read_purpose(&request.purpose)?,
        until: request.until.as_deref().map(read_time).transpose()?,
        mode,
        terms: request.terms,
    };
    let command = command::Ask { lending, optional, reason: request.reason, benefit: request.benefit };
    let (ask, told) = api.run(command).await?;
    let is_sent = told.first().is_some_and(|told| told.state == Delivery::Delivered);
    Ok(AskedJson { ask, state: if is_sent { AskDelivery::Sent } else { AskDelivery::Queued }.into() })
}

async fn asks(api: Api, request: ListAsks) -> Reply<Items<AskJson>> {
    let direction = request.direction.map(|way| match way {
        AskWay::In => AskDirection::Incoming,
        AskWay::Out => AskDirection::Outgoing,
    });
    let page = page(request.limit, request.after)?;
    let (listing, _) = match request.open {
        true => api.run(allod_protocol::operations::view::OpenAsks(direction, page)).await?,
        false => api.run(command::Asks { direction, page }).await?,
    };
    Ok(Items::of(listing))
}

async fn ask_detail(api: Api, ShowAsk { id }: ShowAsk) -> Reply<AskDetailJson> {
    let ((ask, mut values), _) = api.run(command::AskDetail { ask: id }).await?;
    let flags = AskFlagJson::of(api.run(allod_protocol::exchanges::rules::FlagsOf(ask.ask.clone())).await?.0);
    let waits = ask.direction == AskDirection::Incoming && ask.state == AskState::Open;
    if waits && let Some(preview) = api.host.hooks.preview {
        let asked = Vec::from_iter(ask.selectors.iter().map(|(selector, _)| selector.clone()));
        preview(&api, command::Missing::Skipped, &asked, &mut values).await?;
    }
    let under = if waits { terms::choice_for(&api, &ask.ask).await } else { None };
    let alike = alike::find(&api, &ask, &values).await?;
    let values = values.into_iter().map(FieldJson::from).collect();
    let mut detail = AskDetailJson { ask: ask.clone().into(), values, flags, under, alike, agent: None };
    if let Some(describe) = api.host.hooks.describe_ask {
        describe(&api, &ask, &mut detail).await?;
    }
    Ok(detail)
}

async fn answer(api: Api, proved: Option<axum::Extension<Proved>>, request: AnswerAsk) -> Reply<GrantedJson> {
    let id = request.id;
    if proved.is_none()
        && let Some(check) = api.host.hooks.before_unproved_answer
    {
        check(&api, &id).await?;
    }
    let until = request.until.as_deref().map(read_time).transpose()?;
    let mode = request.mode.as_deref().map(read_mode).transpose()?;
    let only = match request.only {
        Some(only) => selectors(&only)?,
        None => {
            let ((ask, _), _) = api.run(command::AskDetail { ask: id.clone() }).await?;
            ask.selectors.into_iter().map(|asked| asked.0).filter(|one| !one.is_delicate()).collect()
        }
    };
    // A form in which nothing was ticked lends nothing.
    if only.is_empty() {
        return Err(bad_parameter("only", "names nothing").into());
    }
    let lend = || command::AnswerAsk { ask: id.clone(), only: only.clone(), until, mode, terms: request.terms.clone() };
    Ok(terms::lend(&api, Loan::Asked(id.clone()), request.terms.clone(), &only, lend).await?.into())
}

async fn decline(api: Api, request: DeclineAsk) -> Reply<DoneJson> {
    api.run(command::DeclineAsk { ask: request.id, reason: request.reason }).await?;
    Ok(DoneJson::done())
}

async fn withdraw(api: Api, WithdrawAsk { id }: WithdrawAsk) -> Reply<DoneJson> {
    api.run(command::WithdrawAsk { ask: id }).await?;
    Ok(DoneJson::done())
}
