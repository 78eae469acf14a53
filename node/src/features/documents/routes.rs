//! Routes under `/v1/documents`, which list documents and take what the person says about one.

use std::collections::BTreeMap;

use allod_core::{failure::Failure, finance::days_between};
use allod_formats::import::mail::{key, short_key};
use allod_protocol::model::refusal::Code;
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    correcting, keeping,
    shelf::{self, Shelved},
    trust::Warning,
};
use crate::{
    api::{Api, Body, Items, Parameters, PathPart, Reply, Routes, routes},
    features::companies::register::{ID_PREFIX, Register},
};

/// A document is new for this many days after it came.
pub const NEW_FOR_DAYS: i64 = 7;

pub fn routes() -> Routes {
    routes!(
        "documents",
        [list_documents, one_document, correct_document, pay_document, confirm_document, accept_documents]
    )
}

/// Where a bill stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BillState)]
pub enum State {
    /// Its due day lies ahead or is at most 60 days ago, and nothing shows for sure that it is paid.
    Due,
    Paid,
    /// Allod can't tell: it is old, it names no due day, or its mail was not confirmed.
    Open,
    /// It is no bill.
    None,
}

/// A bill or another paper.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DocumentJson {
    pub document: String,
    pub title: String,
    /// `bill`, `credit_note` or `other`, unless the person typed something else.
    pub category: String,
    /// The register's name of its sender. For a file, that of the printed seller if the register has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub company: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The printed seller.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The domain or address that the mail provider confirmed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sender: Option<String>,
    /// The whole host that the mail came from, where that is below `sender`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sender_host: Option<String>,
    /// When its mail arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub received: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub date: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due: Option<String>,
    /// It names a due day, but neither the provider nor the person confirmed its sender. So `due` is absent.
    pub due_withheld: bool,
    /// With tax, and negative for a credit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<String>,
    /// What the bill itself says is left to pay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payable: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// Show these wherever the amount is shown.
    pub warnings: Vec<Warning>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The account to pay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub iban: Option<String>,
    /// The seller says that it collects the money itself.
    pub direct_debit: bool,
    /// The members that are guesses.
    pub guessed: Vec<String>,
    pub state: State,
    /// The `transaction` record that settled it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paid_by: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payment: Option<SettlingPaymentJson>,
    /// The person said that it is paid.
    pub marked_paid: bool,
    /// The person confirmed its sender.
    pub confirmed: bool,
    /// It came while documents were lent, and nobody gets it until the person accepts it.
    pub waiting: bool,
    pub bytes: u64,
    /// The fingerprint under which `/v1/files` has its file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub original: Option<String>,
}

/// The payment that `paid_by` names.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SettlingPaymentJson {
    pub date: String,
    /// Empty if the bank's text names nobody.
    pub payee: String,
}

/// The documents, newest first.
#[utoipa::path(get, path = "/v1/documents", responses((status = 200, body = Items<DocumentJson>)),
    params(
        ("company" = Option<String>, Query, description = "A company of the register, or a printed seller"),
        ("q" = Option<String>, Query, description = "Words that all stand in the document"),
        ("due" = Option<bool>, Query, description = "Only the bills that are due"),
        ("current" = Option<bool>, Query, description = "Only what is due, waits, or came within a week")))]
async fn list_documents(api: Api, parameters: Parameters) -> Reply<Items<DocumentJson>> {
    let (is_due, is_current, today) = (parameters.flag("due")?, parameters.flag("current")?, shelf::today(&api));
    let mut all = shelf::read(&api, &parameters.one("q")?.unwrap_or_default()).await?;
    if let Some(who) = parameters.one("company")? {
        let ids = company_ids(&api, &who, &all).await?;
        all.retain(|one| ids.contains(&one.document.company_id));
    }
    all.retain(|Shelved { document, json, .. }| {
        let is_new = document.received_on().is_some_and(|day| days_between(day, today) <= NEW_FOR_DAYS);
        json.state == State::Due || !is_due && (!is_current || is_new || document.is_waiting)
    });
    Ok(Json(Items::all(all.into_iter().map(|one| one.json).collect::<Vec<_>>())))
}

async fn company_ids(api: &Api, who: &str, all: &[Shelved]) -> Result<Vec<String>, Failure> {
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

/// One document, by its id or by the first letters of it.
#[utoipa::path(get, path = "/v1/documents/{id}", responses((status = 200, body = DocumentJson)))]
async fn one_document(api: Api, PathPart(id): PathPart) -> Reply<DocumentJson> {
    shown(&api, &id).await
}

async fn shown(api: &Api, id: &str) -> Reply<DocumentJson> {
    Ok(Json(shelf::one(api, id).await?.json))
}

/// What `POST /v1/documents/{id}/correct` takes.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct DocumentCorrection {
    /// New values of `amount`, `payable`, `currency`, `date`, `due`, `company`, `author`, `reference`, `iban`,
    /// `category` and `direct_debit`. An empty one is removed.
    pub values: BTreeMap<String, String>,
    /// The other guesses are right.
    pub rest_is_right: bool,
}

/// Corrects what was read. The corrected values are no longer guesses, and no later mail changes them.
#[utoipa::path(post, path = "/v1/documents/{id}/correct", request_body = DocumentCorrection,
    responses((status = 200, body = DocumentJson)))]
async fn correct_document(
    api: Api,
    PathPart(id): PathPart,
    Body(correction): Body<DocumentCorrection>,
) -> Reply<DocumentJson> {
    let document = shelf::one(&api, &id).await?.document;
    correcting::correct(&api, &document, correction).await?;
    shown(&api, &document.id).await
}

/// What `POST /v1/documents/{id}/paid` takes.
#[derive(Default, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
struct DocumentPaidRequest {
    /// The `transaction` record that paid it.
    payment: Option<String>,
    /// It is not paid, and the payment that was shown is not its own.
    undo: bool,
}

/// Marks a bill as paid, or as not paid.
#[utoipa::path(post, path = "/v1/documents/{id}/paid", request_body = DocumentPaidRequest,
    responses((status = 200, body = DocumentJson)))]
async fn pay_document(api: Api, PathPart(id): PathPart, Body(paid): Body<DocumentPaidRequest>) -> Reply<DocumentJson> {
    let bill = shelf::one(&api, &id).await?;
    match paid.undo {
        true => correcting::mark_unpaid(&api, &bill).await?,
        false => correcting::mark_paid(&api, &bill, paid.payment).await?,
    }
    shown(&api, &bill.document.id).await
}

/// What `POST /v1/documents/{id}/confirm` takes.
#[derive(Default, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
struct DocumentConfirmation {
    /// Takes back all that was confirmed about this sender.
    undo: bool,
}

/// Confirms a bill's sender and the bank account on it. For an unconfirmed mail, this holds for that bill alone.
#[utoipa::path(post, path = "/v1/documents/{id}/confirm", request_body = DocumentConfirmation,
    responses((status = 200, body = DocumentJson)))]
async fn confirm_document(
    api: Api,
    PathPart(id): PathPart,
    Body(confirmation): Body<DocumentConfirmation>,
) -> Reply<DocumentJson> {
    let document = shelf::one(&api, &id).await?.document;
    correcting::confirm(&api, &document, confirmation.undo).await?;
    shown(&api, &document.id).await
}

/// What `POST /v1/waiting-documents/accept` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct AcceptDocumentsRequest {
    /// The ids of those that the person saw, so that none that came since leaves unseen.
    documents: Vec<String>,
}

/// How many waiting documents were accepted.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AcceptedDocumentsJson {
    pub accepted: u64,
}

/// Adds waiting documents to the others. Whoever borrows all documents then gets them too.
#[utoipa::path(post, path = "/v1/waiting-documents/accept", request_body = AcceptDocumentsRequest,
    responses((status = 200, body = AcceptedDocumentsJson)))]
async fn accept_documents(api: Api, Body(request): Body<AcceptDocumentsRequest>) -> Reply<AcceptedDocumentsJson> {
    Ok(Json(AcceptedDocumentsJson { accepted: keeping::accept_waiting(&api, &request.documents).await? }))
}
