//! Describes the requests by letter, and lists them together with those over Allod.

use allod_api::{
    Day, ExplanationJson, Items, LetterJson, LetterStep, MailingOutcome, NextStep, NextStepJson,
    Proceeding, RequestDirection, RequestJson, RightOutcomeJson, StepKind, Time,
};
use allod_app::server::{Api, Reply};
use allod_formats::time_text::parse_rfc3339;
use allod_messages::letters::standing;
use allod_protocol::{exchanges::rights, model::refusal::Refusal, step::command::Page};

use super::store;

pub(super) fn today(api: &Api) -> Day {
    Day::from_timestamp(api.now())
}

pub(super) fn described(mut proceeding: Proceeding, today: Day, over_allod: bool) -> RequestJson {
    unaddress_draft(&mut proceeding);
    let standing = standing::compute(&proceeding, today);
    let sent = proceeding
        .last_posted(StepKind::Request)
        .map(|first| first.sent);
    let explained = |step: &LetterStep| ExplanationJson {
        at: step.on.noon(),
        ground: step.ground.clone(),
        text: step.text.clone(),
        passed_to: step.told.clone(),
    };
    let next = NextStepJson {
        what: standing.next.clone(),
        to: standing.next_to.clone(),
        on: standing.next_on.end(),
    };

    RequestJson {
        request: proceeding.request.clone(),
        who: proceeding.who.clone(),
        person: None,
        shard: None,
        direction: RequestDirection::Out.into(),
        right: proceeding.right,
        paths: proceeding.paths.clone(),
        text: proceeding.text.clone(),
        state: standing.state.clone(),
        asked: sent.map_or_else(
            || Time(parse_rfc3339(&proceeding.written).unwrap_or_default()),
            |sent| sent.on.noon(),
        ),
        received: sent.and_then(|sent| sent.received).map(Day::noon),
        due: standing.due.end(),
        next: Some(next).filter(|next| next.what != NextStep::Nothing),
        extension: proceeding.last_step(StepKind::Extended).map(explained),
        answer: proceeding.last_answer().map(explained),
        in_doubt: false,
        outcome: RightOutcomeJson {
            records: proceeding.last_answer().map(|answer| answer.found.records),
            ..Default::default()
        },
        sent: proceeding
            .mailings
            .iter()
            .rfind(|mailing| mailing.outcome == MailingOutcome::Sent)
            .cloned(),
        replies: Some(
            proceeding
                .replies_by_arrival()
                .into_iter()
                .cloned()
                .collect(),
        ),
        letter: Some(LetterJson {
            proceeding,
            standing,
            over_allod,
            outgoing: None,
        }),
    }
}

/// Removes a guessed recipient from an unsent letter with values. Older versions of Allod wrote
/// such letters.
fn unaddress_draft(proceeding: &mut Proceeding) {
    let has_values = proceeding.reveals_personal_data();
    if let Some(step) = proceeding
        .steps
        .last_mut()
        .filter(|step| step.guessed && has_values)
    {
        step.address = String::new();
        step.web = String::new();
        step.guessed = false;
        if let Some(letter) = &mut step.letter {
            letter.email.clear();
            letter.to = vec![proceeding.who.clone()];
        }
    }
}

/// All requests that went over Allod: ours, theirs, or both.
pub(super) async fn over_allod(api: &Api, ours: Option<bool>) -> Reply<Vec<RequestJson>> {
    let page = Page {
        limit: usize::MAX,
        after: None,
    };
    Ok(Items::from_listing(api.output(rights::ListRequests { ours, page }).await?).items)
}

/// One page of all requests, by letter and over Allod, oldest first.
pub async fn list(
    api: &Api,
    rights::ListRequests { ours, page }: rights::ListRequests,
) -> Reply<Items<RequestJson>> {
    let letters = if ours == Some(false) {
        Vec::new()
    } else {
        store::all(api, "").await?
    };
    if letters.is_empty() {
        return Ok(Items::from_listing(
            api.output(rights::ListRequests { ours, page }).await?,
        ));
    }

    let mut all = over_allod(api, ours).await?;
    for mut proceeding in letters {
        proceeding
            .steps
            .iter_mut()
            .for_each(|step| step.letter = None);
        proceeding
            .replies
            .iter_mut()
            .for_each(|reply| reply.text.clear());
        proceeding
            .own_replies
            .iter_mut()
            .for_each(|own| own.text.clear());
        all.push(described(proceeding, today(api), false));
    }

    all.sort_by_key(|request| request.asked);
    Ok(Items::from_listing(
        page.select(all, |request| request.request.clone()),
    ))
}

/// The request whose id begins like this, by letter or over Allod.
pub async fn find(api: &Api, beginning: &str) -> Reply<RequestJson> {
    let other = api
        .output(rights::ShowRequest(beginning.to_owned()))
        .await
        .map(RequestJson::from);
    match (store::named(api, beginning).await?, other) {
        (Some(letter), Ok(other)) => {
            let fits = format!("{}, {}", letter.request, other.request);
            Err(Refusal::Ambiguous {
                beginning: beginning.to_owned(),
                fits,
            }
            .into())
        }
        (Some(letter), Err(failure)) if failure.id != "ambiguous-id" => {
            Ok(described(letter, today(api), false))
        }
        (_, other) => other,
    }
}
