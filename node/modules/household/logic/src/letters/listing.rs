//! Describes the requests by letter, and lists them together with those over Allod.

use allod_api::{
    Day, ExplanationJson, Items, LetterJson, LetterStep, MailingOutcome, NextStep, NextStepJson,
    Proceeding, RequestDirection, RequestJson, RequestState, RightOutcomeJson, StepKind, Time,
};
use allod_handlers::server::{Api, Reply};
use allod_household_wording::letters::{refusal::LetterRefusal, standing};
use allod_protocol::{exchanges::rights, model::refusal::Refusal, step::command::Page};
use allod_text::time_text::parse_rfc3339;

use super::store;
use crate::{companies::lookup, today};

/// How a request reached the company.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RequestChannel {
    Letter,
    /// The request went over Allod, and only a reminder or a complaint about it is a letter.
    Allod,
}

/// Converts a request to its JSON form, with its state and its deadlines as of `today`.
pub(super) fn describe_request(
    mut proceeding: Proceeding,
    today: Day,
    channel: RequestChannel,
) -> RequestJson {
    clear_guessed_recipient(&mut proceeding);

    let standing = standing::compute(&proceeding, today);
    let next = NextStepJson {
        what: standing.next.clone(),
        to: standing.next_to.clone(),
        on: standing.next_on.end(),
    };

    let sent_step = proceeding
        .last_posted(StepKind::Request)
        .map(|posted| posted.sent);
    let asked = match sent_step {
        Some(step) => step.on.noon(),
        None => Time(parse_rfc3339(&proceeding.written).unwrap_or_default()),
    };
    let last_sent_mailing = proceeding
        .mailings
        .iter()
        .rfind(|mailing| mailing.outcome == MailingOutcome::Sent);
    let replies = proceeding
        .replies_by_arrival()
        .into_iter()
        .cloned()
        .collect();

    RequestJson {
        request: proceeding.request.clone(),
        who: proceeding.who.clone(),
        shown_number: None,
        person: None,
        direction: RequestDirection::Out.into(),
        right: proceeding.right,
        paths: proceeding.paths.clone(),
        text: proceeding.text.clone(),
        state: standing.state.clone(),
        asked,
        received: sent_step.and_then(|step| step.received).map(Day::noon),
        due: standing.due.end(),
        next: (next.what != NextStep::Nothing).then_some(next),
        extension: proceeding
            .last_step(StepKind::Extended)
            .map(describe_explanation),
        answer: proceeding.last_answer().map(describe_explanation),
        in_doubt: false,
        outcome: RightOutcomeJson {
            records: proceeding.last_answer().map(|answer| answer.found.records),
            ..Default::default()
        },
        sent: last_sent_mailing.cloned(),
        replies: Some(replies),
        letter: Some(LetterJson {
            proceeding,
            standing,
            over_allod: channel == RequestChannel::Allod,
            outgoing: None,
            earlier: None,
        }),
    }
}

/// Converts a request by letter to its JSON form, as it stands today.
pub(super) fn describe_letter(api: &Api, proceeding: Proceeding) -> RequestJson {
    describe_request(proceeding, today(api), RequestChannel::Letter)
}

/// Notes on a draft the open request by letter that it would repeat, if there is one.
pub(super) async fn add_earlier_request(api: &Api, request: &mut RequestJson) -> Reply<()> {
    let Some(draft) = &mut request.letter else {
        return Ok(());
    };
    if draft.standing.state != RequestState::Draft {
        return Ok(());
    }

    // The person may have merged the company with another since.
    let addressee = draft.proceeding.addressee();
    let ids = match lookup::find_name_and_ids(api, &addressee).await {
        Ok((_, ids)) => ids,
        Err(_) => vec![addressee],
    };

    let contract = |it: &Proceeding| it.notice.as_ref().map(|notice| notice.number.clone());
    let mut others = store::load_all(api).await?;
    others.retain(|other| {
        other.request != draft.proceeding.request
            && other.written <= draft.proceeding.written
            && contract(other) == contract(&draft.proceeding)
    });
    draft.earlier = others
        .into_iter()
        .filter_map(|other| describe_letter(api, other).letter)
        .filter_map(|other| other.as_earlier(&ids, draft.proceeding.right))
        .max_by_key(|earlier| (earlier.sent, earlier.on));
    Ok(())
}

/// Describes what the company wrote with an answer or an extension.
fn describe_explanation(step: &LetterStep) -> ExplanationJson {
    ExplanationJson {
        at: step.on.noon(),
        ground: step.ground.clone(),
        text: step.text.clone(),
        passed_to: step.told.clone(),
    }
}

/// Removes a guessed recipient from an unsent letter that reveals personal data. A request that
/// came from a file may have one.
fn clear_guessed_recipient(proceeding: &mut Proceeding) {
    let reveals_personal_data = proceeding.reveals_personal_data();
    let Some(step) = proceeding.steps.last_mut() else {
        return;
    };

    if step.guessed && reveals_personal_data {
        step.address = String::new();
        step.web = String::new();
        step.guessed = false;
        if let Some(letter) = &mut step.letter {
            letter.email.clear();
            letter.to = vec![proceeding.who.clone()];
        }
    }
}

/// Lists all requests that the person sent over Allod.
pub(crate) async fn list_sent_over_allod(api: &Api) -> Reply<Vec<RequestJson>> {
    list_over_allod(api, Some(true)).await
}

/// Lists all requests over Allod. `ours` selects the sent ones, the received ones, or both.
async fn list_over_allod(api: &Api, ours: Option<bool>) -> Reply<Vec<RequestJson>> {
    let page = Page {
        limit: usize::MAX,
        after: None,
    };
    let listing = api.output(rights::ListRequests { ours, page }).await?;
    Ok(Items::from_listing(listing).items)
}

/// Lists one page of all requests, by letter and over Allod, oldest first.
pub async fn list_requests(
    api: &Api,
    rights::ListRequests { ours, page }: rights::ListRequests,
) -> Reply<Items<RequestJson>> {
    let wants_only_received = ours == Some(false);
    let proceedings = if wants_only_received {
        Vec::new()
    } else {
        store::load_all(api).await?
    };

    // With nothing to merge, the engine can do the paging.
    if proceedings.is_empty() {
        let listing = api.output(rights::ListRequests { ours, page }).await?;
        return Ok(Items::from_listing(listing));
    }

    let mut requests = list_over_allod(api, ours).await?;
    for mut proceeding in proceedings {
        strip_long_texts(&mut proceeding);
        requests.push(describe_letter(api, proceeding));
    }
    requests.sort_by_key(|request| request.asked);

    let listing = page.select(requests, |request| request.request.clone());
    Ok(Items::from_listing(listing))
}

/// Drops the texts of letters and replies, which a list does not show.
fn strip_long_texts(proceeding: &mut Proceeding) {
    for step in &mut proceeding.steps {
        step.letter = None;
    }
    for reply in &mut proceeding.replies {
        reply.text.clear();
    }
    for own_reply in &mut proceeding.own_replies {
        own_reply.text.clear();
    }
}

/// Finds the request, by letter or over Allod, whose id starts with `id_prefix`.
///
/// # Errors
/// Fails if no request matches, or if several do.
pub async fn find_request(api: &Api, id_prefix: &str) -> Reply<RequestJson> {
    let over_allod = api
        .output(rights::ShowRequest(id_prefix.to_owned()))
        .await
        .map(RequestJson::from);
    let by_letter = store::find_by_id_prefix(api, id_prefix).await?;

    match (by_letter, over_allod) {
        (Some(proceeding), Ok(request)) => Err(Refusal::Ambiguous {
            beginning: id_prefix.to_owned(),
            fits: format!("{}, {}", proceeding.request, request.request),
        }
        .into()),
        (Some(proceeding), Err(failure)) if failure.id != "ambiguous-id" => {
            Ok(describe_letter(api, proceeding))
        }
        (_, over_allod) => over_allod,
    }
}

/// Like [`find_request`], but refuses a request that went over Allod.
pub(super) async fn find_proceeding(api: &Api, id: String) -> Reply<Proceeding> {
    let request = find_request(api, &id).await?;
    let letter = request.letter.ok_or(LetterRefusal::OverAllod { id })?;
    Ok(letter.proceeding)
}
