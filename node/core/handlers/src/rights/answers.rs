//! Previews and carries out the answer to a request over Allod.

use allod_api::{
    AnswerRight, GuessesJson, OutcomeWord, PreviewRight, RecipientJson, RightCorrectionJson,
    RightPreviewJson, SentRequestJson, convert_all,
};
use allod_protocol::{
    exchanges::rights::{self, Explanation, RequestStep},
    model::limits::SELECTORS_MAX,
    operations::fulfil::{self, clues::GatherClues},
};
use allod_text::json;

use super::{
    parts,
    unlinked_records::{self, ManualSearch},
};
use crate::server::{
    Api, Reply, Routes, bad_parameter, input::parse_record_path, parse_optional_timestamp,
};

pub fn routes() -> Routes {
    routes!("rights", [answer_right, preview_right]).merge(parts::routes())
}

/// Handles `POST /v1/rights/{id}/answer`, by which a company answers a rights request. If it
/// fulfils the request fully or in part, `left_out` lists the unlinked records that are probably
/// about the asker and that it did not include.
async fn answer_right(api: Api, answer: AnswerRight) -> Reply<SentRequestJson> {
    let mut guesses = GuessesJson::default();
    if matches!(answer.outcome, OutcomeWord::Done | OutcomeWord::Partly) {
        let asker = api.output(GatherClues(answer.id.clone())).await?;
        guesses = unlinked_records::guess_unlinked_records(&api, asker, ManualSearch::default())
            .await?
            .unwrap_or_default();
        guesses
            .probable
            .retain(|unlinked| !answer.include.contains(&unlinked.record));
    }

    let answered = carry_out(&api, answer).await?;
    let left_out = guesses.probable;
    let left_out_more = (guesses.more > 0).then_some(guesses.more);
    Ok(SentRequestJson {
        left_out,
        left_out_more,
        ..answered
    })
}

/// Signs the answer. Unless the company acted by hand, it also gives, erases or corrects the
/// records.
async fn carry_out(api: &Api, answer: AnswerRight) -> Reply<SentRequestJson> {
    let step = match answer.outcome {
        OutcomeWord::Done => RequestStep::Done,
        OutcomeWord::Partly => RequestStep::Partly,
        OutcomeWord::Refuse => RequestStep::Refused,
        OutcomeWord::Extend => RequestStep::Extended,
    };
    let explanation = Explanation {
        ground: answer.ground,
        text: answer.text,
        told: answer.told,
    };
    let reply = rights::Reply {
        request: answer.id,
        step,
        explanation,
    };

    if answer.by_hand {
        if !answer.keep.is_empty() || answer.until.is_some() || !answer.include.is_empty() {
            return Err(bad_parameter(
                "by_hand",
                "does not go with keep, until or include",
            ));
        }
        return api.answer(reply).await;
    }

    if answer.include.len() > SELECTORS_MAX {
        return Err(bad_parameter(
            "include",
            &format!("has more than {SELECTORS_MAX} records"),
        ));
    }

    let records = answer
        .include
        .iter()
        .map(|record| parse_record_path(record))
        .collect::<Result<_, _>>()?;
    let answer = fulfil::Fulfil {
        reply,
        keep: answer.keep,
        until: parse_optional_timestamp(&answer.until)?,
    };
    api.answer(fulfil::LinkAndFulfil { records, answer }).await
}

/// Handles `GET /v1/rights/{id}/preview`, which shows a company what fulfilling a rights request
/// would give, erase or correct, and which unlinked records may be about the asker. `q` and
/// `record` add the results of its own search.
async fn preview_right(
    api: Api,
    PreviewRight { id, q, record }: PreviewRight,
) -> Reply<RightPreviewJson> {
    let sought = ManualSearch {
        words: q,
        records: record,
    };
    let Some(plan) = api.output(fulfil::Preview(id.clone())).await? else {
        return Ok(RightPreviewJson::default());
    };

    let asker = api.output(GatherClues(id)).await?;
    let customer = asker.labels.clone().customer_or_account();
    let unidentified = customer.is_none() && asker.labels.name.is_none();
    let unlinked = unlinked_records::guess_unlinked_records(&api, asker, sought).await?;

    let corrections = plan
        .corrections
        .iter()
        .map(|correction| RightCorrectionJson {
            path: correction.path.to_string(),
            old: correction.old.as_ref().map(json::to_json),
            new: json::to_json(&correction.new),
        });
    let recipients: Vec<RecipientJson> = convert_all(plan.recipients);

    Ok(RightPreviewJson {
        touches: (!plan.is_reply_only).then(|| convert_all(&plan.outcome.done)),
        corrections: corrections.collect(),
        systems: convert_all(&plan.systems),
        waiting_for: plan.waiting_for,
        customer,
        unidentified,
        unlinked,
        recipients: RecipientJson::merge_all(&recipients),
    })
}
