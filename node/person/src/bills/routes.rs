//! Routes under `/v1/documents`, which list, correct and confirm documents.

use allod_api::{
    BillState, ConfirmDocument, CorrectDocument, DOCUMENT_NEW_DAYS, Day, DocumentJson, ID_PREFIX, Items, ListDocuments,
    PayDocument, ShowDocument,
};
use allod_app::server::{Api, Reply, Routes};
use allod_core::finance::days_between;
use allod_formats::import::mail::{key, short_key};
use allod_protocol::model::refusal::Code;

use super::{corrections, listing, listing::ListedDocument};
use crate::companies::register::Register;

pub fn routes() -> Routes {
    routes!("documents", [list_documents, one_document, correct_document, pay_document, confirm_document])
}

async fn list_documents(api: Api, request: ListDocuments) -> Reply<Items<DocumentJson>> {
    let (is_due, is_current, today) = (request.due, request.current, Day::of(api.now()).date());
    let mut all = listing::read(&api, &request.q.unwrap_or_default()).await?;
    if let Some(who) = request.company {
        let ids = company_ids(&api, &who, &all).await?;
        all.retain(|one| ids.contains(&one.document.company_id));
    }
    all.retain(|ListedDocument { document, json, .. }| {
        let is_new = document.received_on().is_some_and(|day| days_between(day, today) <= DOCUMENT_NEW_DAYS);
        json.state == BillState::Due || !is_due && (!is_current || is_new || document.is_waiting)
    });
    Ok(all.into_iter().map(|one| one.json).collect())
}

async fn company_ids(api: &Api, who: &str, all: &[ListedDocument]) -> Reply<Vec<String>> {
    let sellers = [key(who), short_key(who)].map(|name| format!("{ID_PREFIX}{name}"));
    match Register::find(api, who).await {
        Ok(entry) => Ok(entry.ids().collect()),
        Err(failure)
            if failure.code == Code::NotFound && all.iter().any(|one| sellers.contains(&one.document.company_id)) =>
        {
            Ok(sellers.into())
        }
        Err(failure) => Err(failure),
    }
}

async fn one_document(api: Api, ShowDocument { id }: ShowDocument) -> Reply<DocumentJson> {
    shown(&api, &id).await
}

async fn shown(api: &Api, id: &str) -> Reply<DocumentJson> {
    Ok(listing::one(api, id).await?.json)
}

async fn correct_document(api: Api, request: CorrectDocument) -> Reply<DocumentJson> {
    let document = listing::one(&api, &request.id).await?.document;
    corrections::correct(&api, &document, request).await?;
    shown(&api, &document.id).await
}

async fn pay_document(api: Api, request: PayDocument) -> Reply<DocumentJson> {
    let bill = listing::one(&api, &request.id).await?;
    match request.undo {
        true => corrections::mark_unpaid(&api, &bill).await?,
        false => corrections::mark_paid(&api, &bill, request.payment).await?,
    }
    shown(&api, &bill.document.id).await
}

async fn confirm_document(api: Api, request: ConfirmDocument) -> Reply<DocumentJson> {
    let document = listing::one(&api, &request.id).await?.document;
    corrections::confirm(&api, &document, request.undo).await?;
    shown(&api, &document.id).await
}
