//! Routes under `/v1/asks`, which make, list, answer, decline and withdraw asks.

use std::time::Duration;

use allod_api::{
    AnswerAsk, AskDetailJson, AskFlagJson, AskJson, AskedJson, DeclineAsk, DomainJson, GrantedJson,
    Items, ListAsks, PlannedAskJson, SendAsk, ShowAsk, WithdrawAsk, convert_all, to_texts,
};
use allod_protocol::{
    exchanges::rules::GetFlags,
    model::{
        lookup::PeerLookup,
        path::{RecordPath, Selector},
        postal,
    },
    operations::view,
    sharing::{ask::ListAnswerable, terms::choice::PlannedGrant},
    step::command::{
        self, AskDirection, AskState, AskView, FieldView, Lending, OnMissingField, PairingAsk,
    },
};
use allod_runtime::failure::NodeRefusal;

use crate::{
    addresses,
    ask_answers::{
        answer_lease, asked_selectors, chosen_selectors, lapse_time, missing_selectors,
        required_selectors,
    },
    namesakes,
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
        lease_s,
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
    let lease = lease_s.map(Duration::from_secs);
    send(&api, peer.into(), *parse_planned_ask(planned)?, lease).await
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
pub async fn send(
    api: &Api,
    peer: PeerLookup,
    ask: PairingAsk,
    lease: Option<Duration>,
) -> Reply<AskedJson> {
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
        lease,
    })
    .await
}

/// Handles `GET /v1/asks/{id}`. For an open ask to us, it adds what the person needs to decide:
/// computed answers, the terms that would apply, and similar values for the fields that are empty.
/// It does so too if `only` names something that an earlier answer left out.
async fn ask_detail(api: Api, request: ShowAsk) -> Reply<AskDetailJson> {
    let only = parse_selectors(&request.only)?;
    let (ask, mut values) = api.output(view::AskDetail { ask: request.id }).await?;
    let flags = AskFlagJson::from_flags(api.output(GetFlags(ask.ask.clone())).await?);
    let mut detail = AskDetailJson {
        flags,
        ..AskDetailJson::new(ask.clone().into())
    };

    let mut chosen = chosen_selectors(&ask, &only);
    let mut awaits_our_answer = ask.direction == AskDirection::In && ask.state == AskState::Open;
    if ask.state == AskState::Partly && !only.is_empty() {
        let answerable = api.output(ListAnswerable(ask.ask.clone())).await?;
        chosen.retain(|selector| answerable.contains(selector));
        if !chosen.is_empty() {
            values = preview_stored(&api, &ask).await?;
            awaits_our_answer = true;
        }
    }

    if awaits_our_answer {
        let mut address = addresses::parse_choice(request.address.as_deref())?;
        if ask.order.is_some() {
            let id = ask.ask.clone();
            let known = api.output(view::OrderAddress { ask: id }).await?;
            detail.order_address = known.as_ref().map(ToString::to_string);
            address = address.or(known);
        }
        if let Some(record) = address {
            if ask.order.is_some() {
                replace_name(&api, &record, &mut values).await?;
            }
            replace_address(&api, &ask, record, &mut values).await?;
        }
        for preview in api.hooks(|logic| logic.preview) {
            let asked = asked_selectors(&ask);
            preview(&api, OnMissingField::Skip, &asked, &mut values).await?;
        }
        detail.chosen = to_texts(chosen);
        detail.missing = to_texts(missing_selectors(&ask, &values));
        detail.lapses = lapse_time(&api, &ask);
        detail.answer_lease_s = answer_lease(&api, &ask).map(|lease| lease.as_secs());
        detail.under = terms::find_choice_for_ask(&api, &ask.ask).await;
        detail.alike = similar_values::find(&api, &ask, &values).await?;
    }
    detail.values = convert_all(values);

    for describe in api.hooks(|logic| logic.describe_ask) {
        describe(&api, &ask, &mut detail).await?;
    }

    // The person has named her own assistants herself.
    if awaits_our_answer && detail.agent.is_none() {
        let asker = api
            .output(command::Peer {
                name: ask.peer.into(),
            })
            .await?;
        detail.namesake = namesakes::find_for_asker(&api, &asker).await?;
        let site = asker.domain.map(domain_json);
        detail.site_denies = site.as_ref().is_some_and(DomainJson::is_denied);
    }

    // An assistant can only guess at paths, so it gets those that have a value.
    if detail.agent.is_some() && only.is_empty() {
        detail.chosen.retain(|path| !detail.missing.contains(path));
    }
    Ok(detail)
}

/// The stored values that an ask selects.
async fn preview_stored(api: &Api, ask: &AskView) -> Reply<Vec<FieldView>> {
    api.output(view::Preview {
        peer: Some(ask.peer.clone()),
        selectors: asked_selectors(ask),
        missing: OnMissingField::Skip,
        purpose: Some(ask.purpose.clone()),
        address: None,
    })
    .await
}

/// Replaces her name among the `values` of an ask about an order by the recipient of `record`.
async fn replace_name(api: &Api, record: &RecordPath, values: &mut Vec<FieldView>) -> Reply<()> {
    let name = postal::home_name();
    let preview = view::Preview {
        peer: None,
        selectors: vec![Selector::Field(postal::source_for_order(record, &name))],
        missing: OnMissingField::Skip,
        purpose: None,
        address: None,
    };
    let recipient = api.output(preview).await?.pop().map(|field| FieldView {
        path: name.text(),
        selector: Some(Selector::Field(name.clone())),
        ..field
    });

    values.retain(|value| value.path != name.text());
    values.splice(0..0, recipient);
    Ok(())
}

/// Replaces the lines of the home address among the `values` of an ask by those of `record`.
async fn replace_address(
    api: &Api,
    ask: &AskView,
    record: RecordPath,
    values: &mut Vec<FieldView>,
) -> Reply<()> {
    let mut lines = asked_selectors(ask);
    lines.retain(postal::selects_home_line);
    if lines.is_empty() {
        return Ok(());
    }

    values.retain(|value| {
        !value
            .selector
            .as_ref()
            .is_some_and(postal::selects_home_line)
    });
    let preview = view::Preview {
        peer: None,
        selectors: lines,
        missing: OnMissingField::Skip,
        purpose: None,
        address: Some(record),
    };
    values.extend(api.output(preview).await?);
    Ok(())
}

/// The selectors that an answer to `ask` lends. `only` is what its request names.
async fn choose_selectors(
    api: &Api,
    ask: &AskView,
    only: Option<&[String]>,
) -> Reply<Vec<Selector>> {
    match only {
        Some(only) => Ok(chosen_selectors(ask, &parse_selectors(only)?)),
        // The engine says why it can't be answered.
        None if ask.direction != AskDirection::In || ask.state != AskState::Open => {
            Ok(asked_selectors(ask))
        }
        None => {
            let detail = ask_detail(api.clone(), ShowAsk::new(&ask.ask)).await?;
            if detail.may_be_impostor() {
                let AskView { peer, ask, .. } = ask.clone();
                return Err(NodeRefusal::MayBeImpostor { peer, ask }.into());
            }
            if chosen_selectors(ask, &[]).is_empty() {
                let selectors = to_texts(asked_selectors(ask)).join(", ");
                let ask = ask.ask.clone();
                return Err(NodeRefusal::NothingByDefault { ask, selectors }.into());
            }
            parse_selectors(&detail.chosen)
        }
    }
}

/// Handles `POST /v1/asks/{id}/answer`, which grants an ask. `proved` is present if the request
/// carried the right passphrase.
async fn answer(
    api: Api,
    proved: Option<axum::Extension<PassphraseVerified>>,
    request: AnswerAsk,
) -> Reply<GrantedJson> {
    let id = request.id;
    if proved.is_none()
        && let Some(check) = api.hook(|logic| logic.before_unproved_answer)
    {
        check(&api, &id).await?;
    }

    let until = parse_optional_timestamp(&request.until)?;
    let mode = request.mode.as_ref().map(require_mode).transpose()?;
    // A form in which nothing was ticked lends nothing.
    let names_nothing = || bad_parameter("only", "names nothing");
    if request.only.as_ref().is_some_and(Vec::is_empty) {
        return Err(names_nothing());
    }

    let (ask, _) = api.output(view::AskDetail { ask: id.clone() }).await?;
    let only = choose_selectors(&api, &ask, request.only.as_deref()).await?;
    if only.is_empty() {
        return Err(names_nothing());
    }

    let answerable = api.output(ListAnswerable(id.clone())).await?;
    let mut left_out = required_selectors(&ask);
    left_out.retain(|selector| answerable.contains(selector) && !only.contains(selector));

    let address = addresses::parse_choice(request.address.as_deref())?;
    let make_command = || {
        let answer = command::AnswerAsk {
            ask: id.clone(),
            only: only.clone(),
            until,
            mode,
            lease: request.lease_s.map(Duration::from_secs),
            terms: request.terms.clone(),
            address: address.clone(),
        };
        command::Ending(request.end.clone(), answer)
    };
    let loan = PlannedGrant::Asked(id.clone());
    let granted =
        terms::lend_under_terms(&api, loan, request.terms.clone(), &only, make_command).await?;
    Ok(GrantedJson {
        left_out: to_texts(left_out),
        ..granted.into()
    })
}
