//! Routes under `/v1/rights`, which make, list, answer and withdraw rights requests.

use allod_api::{
    AnswerRight, GuessesJson, Items, ListRights, OutcomeWord, RequestDirection, RequestJson, RequestRight,
    SentRequestJson, ShowRight, WithdrawRight, told,
};
use allod_app::{
    rights::{
        outcome, parts,
        probable::{self, Sought},
    },
    server::{Api, Reply, Routes, page},
    shards::Others,
};
use allod_protocol::{
    exchanges::rights::{self, Explanation, Step, View},
    operations::fulfil::clues::Gather,
    step::command::DeliveryStatus,
};

use crate::{
    companies::who,
    letters::{replies, routes, sending},
};

pub fn routes() -> Routes {
    routes!("rights", [request_right, list_rights, show_right, answer_right, withdraw_right])
        .merge(outcome::routes())
        .merge(parts::routes())
        .merge(routes::routes())
        .merge(sending::routes())
        .merge(replies::routes())
}

fn sent((view, peers): (View, Vec<DeliveryStatus>)) -> SentRequestJson {
    SentRequestJson::new(view.into(), "allod", told(peers))
}

async fn request_right(api: Api, new: RequestRight) -> Reply<SentRequestJson> {
    let peer = who::peer(&api, new.who).await?;
    Ok(api.run(rights::New { peer, right: new.right.into(), paths: new.paths, text: new.text }).await.map(sent)?)
}

async fn list_rights(api: Api, others: Others, request: ListRights) -> Reply<Items<RequestJson>> {
    let ours = request.direction.map(|direction| direction == RequestDirection::Out);
    let (page, is_waiting) = (page(request.limit, request.after)?, request.waiting);
    let own = if is_waiting {
        Items::of(api.run(rights::ListWaiting(others.own_page(&page))).await?.0)
    } else {
        routes::list(&api, ours, others.own_page(&page)).await?
    };
    let is_by_due = is_waiting || ours == Some(false);
    let order = |request: &RequestJson| {
        let due = request.next.as_ref().filter(|_| is_by_due).map(|_| request.due);
        (due.is_none(), due, request.asked)
    };
    Ok(others.merge(&page, own, order).await)
}

async fn show_right(api: Api, ShowRight { id }: ShowRight) -> Reply<RequestJson> {
    Ok(sending::with_outgoing(&api, routes::find(&api, &id).await?).await?)
}

async fn answer_right(api: Api, answer: AnswerRight) -> Reply<SentRequestJson> {
    let mut guesses = GuessesJson::default();
    if matches!(answer.outcome, OutcomeWord::Done | OutcomeWord::Partly) {
        let asker = api.run(Gather(answer.id.clone())).await?.0;
        guesses = probable::guess(&api, asker, Sought::default()).await?.unwrap_or_default();
        guesses.probable.retain(|one| !answer.include.contains(&one.record));
    }
    let answered = sent(outcome::answer(&api, answer).await?);
    let (left_out, left_out_more) = (guesses.probable, Some(guesses.more).filter(|more| *more > 0));
    Ok(SentRequestJson { left_out, left_out_more, ..answered })
}

async fn withdraw_right(api: Api, WithdrawRight { id: request }: WithdrawRight) -> Reply<SentRequestJson> {
    Ok(api
        .run(rights::Reply { request, step: Step::Withdrawn, explanation: Explanation::default() })
        .await
        .map(sent)?)
}
