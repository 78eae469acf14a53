//! Routes under `/v1/documents`, which list, correct and confirm documents.

use allod_api::{
    BillState, ConfirmDocument, CorrectDocument, DOCUMENT_NEW_DAYS, Day, DocumentJson, ID_PREFIX,
    Items, JoinDocument, ListDocuments, PayDocument, ShowDocument, Subtype,
};
use allod_app::{
    index::with_index,
    server::{Api, Reply, Routes},
};
use allod_finance::days_between;
use allod_formats::import::mail::{name_key, short_name_key};
use allod_protocol::model::refusal::Code;

use super::{corrections, describing, document::Origin, listing, listing::ListedDocument};
use crate::companies::register::Register;

/// A notice of a higher price is current for this many days, since most come a month before the
/// change.
const NOTICE_DAYS: i64 = 31;

pub fn routes() -> Routes {
    routes!(
        "documents",
        [
            list_documents,
            one_document,
            correct_document,
            pay_document,
            confirm_document,
            join_document
        ]
    )
}

async fn list_documents(api: Api, request: ListDocuments) -> Reply<Items<DocumentJson>> {
    let is_due = request.due;
    let is_current = request.current;
    let today = Day::from_timestamp(api.now()).date();
    let mut all = listing::read(&api, &request.q.unwrap_or_default()).await?;
    if let Some(who) = request.company {
        let ids = company_ids(&api, &who, &all).await?;
        let is_its = |one: &ListedDocument| matches!(&one.document.origin, Origin::Shop(shop) if ids.contains(shop));
        all.retain(|one| ids.contains(&one.document.company_id) || is_its(one));
    }

    all.retain(|ListedDocument { papers, json, .. }| {
        let days = if json.subtype == Some(Subtype::PriceNotice) {
            NOTICE_DAYS
        } else {
            DOCUMENT_NEW_DAYS
        };
        let is_new = papers.iter().any(|paper| {
            paper
                .received_on()
                .is_some_and(|day| days_between(day, today) <= days)
        });
        let is_open = json.waiting || json.state == BillState::Credit;
        json.state == BillState::Due || !is_due && (!is_current || is_new || is_open)
    });
    Ok(all.into_iter().map(|one| one.json).collect())
}

async fn company_ids(api: &Api, who: &str, all: &[ListedDocument]) -> Reply<Vec<String>> {
    let sellers = [name_key(who), short_name_key(who)].map(|name| format!("{ID_PREFIX}{name}"));
    match Register::find(api, who).await {
        Ok(entry) => Ok(entry.ids().collect()),
        Err(failure)
            if failure.code == Code::NotFound
                && all
                    .iter()
                    .any(|one| sellers.contains(&one.document.company_id)) =>
        {
            Ok(sellers.into())
        }
        Err(failure) => Err(failure),
    }
}

async fn one_document(api: Api, ShowDocument { id }: ShowDocument) -> Reply<DocumentJson> {
    shown(&api, &id).await
}

/// The debt that this paper states, or else the paper alone. Either has the paper's words.
async fn shown(api: &Api, id: &str) -> Reply<DocumentJson> {
    let (ListedDocument { document, json, .. }, paper) = listing::one(api, id).await?;
    let record = paper.record();
    let text = with_index(api, move |index| {
        let lines = index
            .field_text(&record, "lines")
            .and_then(|lines| serde_json::from_str::<Vec<String>>(&lines).ok());
        Vec::from_iter(
            lines
                .into_iter()
                .flatten()
                .chain(index.field_text(&record, "text")),
        )
        .join("\n")
    });
    let text = crate::non_empty(&allod_formats::text::plain_lines(&text.await?));
    if paper.id == document.id {
        return Ok(DocumentJson { text, ..json });
    }

    Ok(DocumentJson {
        text,
        part_of: Some(json.document),
        warnings: json.warnings,
        ..describing::alone(&paper)
    })
}

async fn correct_document(api: Api, request: CorrectDocument) -> Reply<DocumentJson> {
    let (_, paper) = listing::one(&api, &request.id).await?;
    corrections::correct(&api, &paper, request).await?;
    shown(&api, &paper.id).await
}

async fn pay_document(api: Api, request: PayDocument) -> Reply<DocumentJson> {
    let (bill, _) = listing::one(&api, &request.id).await?;
    match request.undo {
        true => corrections::mark_unpaid(&api, &bill, request.payment).await?,
        false => corrections::mark_paid(&api, &bill, request.payment).await?,
    }
    shown(&api, &bill.document.id).await
}

async fn confirm_document(api: Api, request: ConfirmDocument) -> Reply<DocumentJson> {
    let (bill, paper) = listing::one(&api, &request.id).await?;
    // She confirms the accounts that she saw, which for a debt are those of all its papers.
    corrections::confirm(
        &api,
        if paper.id == bill.document.id {
            &bill.document
        } else {
            &paper
        },
        request.undo,
    )
    .await?;
    shown(&api, &paper.id).await
}

async fn join_document(api: Api, request: JoinDocument) -> Reply<DocumentJson> {
    let (_, paper) = listing::one(&api, &request.id).await?;
    let other = match &request.to {
        Some(other) => Some(
            listing::one(&api, other.rsplit('/').next().unwrap_or_default())
                .await?
                .1,
        ),
        None => None,
    };
    corrections::join(&api, &paper, other.as_ref()).await?;
    shown(&api, &listing::one(&api, &paper.id).await?.0.document.id).await
}
