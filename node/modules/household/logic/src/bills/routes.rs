//! Routes under `/v1/documents`, which list, correct and confirm documents, and under `/v1/owed`.

use allod_api::{
    AcceptStatement, AnswerEarlierBills, BillState, ConfirmDocument, CorrectDocument,
    DOCUMENT_NEW_DAYS, DocumentJson, ID_PREFIX, Items, JoinDocument, ListDocuments, OwedJson,
    PayDocument, ShowDocument, ShowOwed, Subtype,
};
use allod_bills::document::DocumentOrigin;
use allod_handlers::{
    index::with_index,
    server::{Api, Reply, Routes, bad_parameter},
};
use allod_household_wording::bills::id_of;
use allod_protocol::model::refusal::Code;
use allod_text::{
    sender_names::{name_key, short_name_key},
    time_text::days_between,
    untrusted::plain_lines,
};

use super::{
    corrections,
    listing::{self, ListedDocument},
    owed, senders, views,
};
use crate::{
    collected_statements::{self, AcceptedStatements},
    companies::register::Register,
    non_empty, today,
};

/// A notice of a higher price is current for this many days, since most come a month before the
/// change.
const NOTICE_DAYS: i64 = 31;

/// The routes that list, show and change documents.
pub fn routes() -> Routes {
    routes!(
        "documents",
        [
            list_documents,
            one_document,
            correct_document,
            pay_document,
            confirm_document,
            join_document,
            show_owed,
            answer_earlier_bills,
            accept_statement
        ]
    )
}

async fn list_documents(api: Api, request: ListDocuments) -> Reply<Items<DocumentJson>> {
    let only_due = request.due;
    let only_current = request.current;
    let today = today(&api).date();
    let all = listing::load_listing(&api).await?;
    let words = request.q.unwrap_or_default();
    let mut documents = listing::search(&api, &all, &words).await?;
    if let Some(who) = request.company {
        let ids = find_company_ids(&api, &who, &all.documents).await?;
        documents.retain(|listed| is_from_company(listed, &ids));
    }

    documents.retain(
        |ListedDocument {
             documents, json, ..
         }| {
            let new_for_days = if json.subtype == Some(Subtype::PriceNotice) {
                NOTICE_DAYS
            } else {
                DOCUMENT_NEW_DAYS
            };
            let is_new = documents.iter().any(|document| {
                document
                    .received_on()
                    .is_some_and(|day| days_between(day, today) <= new_for_days)
            });
            let is_open = json.waiting
                || json.is_guessed("paid_by")
                || matches!(json.state, BillState::Due | BillState::Credit);
            if only_due {
                let is_credit = json.left.as_ref().is_some_and(|left| left.starts_with('-'));
                matches!(json.state, BillState::Due | BillState::Earlier) && !is_credit
            } else {
                !only_current || is_open || is_new && json.state != BillState::Earlier
            }
        },
    );
    Ok(documents.iter().map(|listed| listed.json.clone()).collect())
}

/// Whether a document is filed under the company with these ids, or came from its node.
fn is_from_company(listed: &ListedDocument, ids: &[String]) -> bool {
    let is_from_its_node = match &listed.document.origin {
        DocumentOrigin::Shop(shop) => ids.contains(shop),
        _ => false,
    };
    is_from_its_node || ids.iter().any(|id| id == listed.filed_under())
}

/// The ids of the company that `who` names. One that is not in the register is found by the name on
/// its documents.
async fn find_company_ids(
    api: &Api,
    who: &str,
    documents: &[ListedDocument],
) -> Reply<Vec<String>> {
    let ids_from_name =
        [name_key(who), short_name_key(who)].map(|name| format!("{ID_PREFIX}{name}"));
    match Register::find_entry(api, who).await {
        Ok(entry) => Ok(entry.ids().collect()),
        Err(failure)
            if failure.code == Code::NotFound
                && documents
                    .iter()
                    .any(|listed| ids_from_name.contains(&listed.document.company_id)) =>
        {
            Ok(ids_from_name.into())
        }
        Err(failure) => Err(failure),
    }
}

async fn one_document(api: Api, ShowDocument { id }: ShowDocument) -> Reply<DocumentJson> {
    describe_with_text(&api, &id).await
}

/// Describes the whole debt if `id` names its main document, and otherwise that document alone.
/// Either way it includes the document's text.
async fn describe_with_text(api: &Api, id: &str) -> Reply<DocumentJson> {
    let (ListedDocument { document, json, .. }, named) = listing::find_document(api, id).await?;
    let record = named.record_path();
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
    let text = non_empty(&plain_lines(&text.await?));
    if named.id == document.id {
        return Ok(DocumentJson { text, ..json });
    }

    Ok(DocumentJson {
        text,
        part_of: Some(json.document),
        reading: json.reading.filter(|it| it.document == named.record_path()),
        warnings: json.warnings,
        standing: json.standing,
        sender_id: json.sender_id,
        claims: json.claims,
        usual_sender: json.usual_sender,
        company: json.company,
        company_id: json.company_id,
        ..views::describe_document(&named)
    })
}

async fn correct_document(api: Api, request: CorrectDocument) -> Reply<DocumentJson> {
    let (bill, mut document) = listing::find_document(&api, &request.id).await?;
    if document.id == bill.document.id {
        document.open_values = bill.document.open_values;
    }
    corrections::correct_values(&api, &document, request).await?;
    describe_with_text(&api, &document.id).await
}

async fn pay_document(api: Api, request: PayDocument) -> Reply<DocumentJson> {
    let (bill, _) = listing::find_document(&api, &request.id).await?;
    match request.undo {
        true => corrections::mark_unpaid(&api, &bill, request.payment).await?,
        false => corrections::mark_paid(&api, &bill, request.payment).await?,
    }
    describe_with_text(&api, &bill.document.id).await
}

async fn confirm_document(api: Api, request: ConfirmDocument) -> Reply<DocumentJson> {
    let (bill, document) = listing::find_document(&api, &request.id).await?;
    if !request.undo {
        // The person confirms the accounts that they saw, which for a debt are those of all its
        // documents.
        let seen = if document.id == bill.document.id {
            &bill.document
        } else {
            &document
        };
        senders::confirm_bill(&api, &bill, seen).await?;
    } else if let Some(id) = &bill.json.sender_id {
        senders::undo_answer(&api, id).await?;
    }
    describe_with_text(&api, &document.id).await
}

async fn join_document(api: Api, request: JoinDocument) -> Reply<DocumentJson> {
    let (_, document) = listing::find_document(&api, &request.id).await?;
    let other = match &request.to {
        Some(other) => Some(listing::find_document(&api, id_of(other)).await?.1),
        None => None,
    };
    corrections::join_documents(&api, &document, other.as_ref()).await?;
    describe_with_text(
        &api,
        &listing::find_document(&api, &document.id)
            .await?
            .0
            .document
            .id,
    )
    .await
}

async fn show_owed(api: Api, request: ShowOwed) -> Reply<OwedJson> {
    let all = listing::load_listing(&api).await?;
    if let Some(who) = request.company {
        let ids = find_company_ids(&api, &who, &all.documents).await?;
        let documents = all.documents.iter();
        let of_company = documents.filter(|listed| is_from_company(listed, &ids));
        return Ok(owed::sum_up(&listing::Listing {
            documents: of_company.cloned().collect(),
            statements_begin: all.statements_begin,
            statements_end: all.statements_end,
        }));
    }

    let mut summed = owed::sum_up(&all);
    collected_statements::add_other_statements(&api, &mut summed).await?;
    Ok(summed)
}

async fn answer_earlier_bills(api: Api, request: AnswerEarlierBills) -> Reply<OwedJson> {
    let all = listing::load_listing(&api).await?;
    owed::answer_earlier(&api, &all.documents, request.paid, &request.except).await?;
    show_owed(api, ShowOwed::new()).await
}

async fn accept_statement(api: Api, request: AcceptStatement) -> Reply<OwedJson> {
    let AcceptStatement { id, undo } = request;
    let now = api.now();
    let is_known = if undo {
        let accepted = api.load_row::<AcceptedStatements>().await?;
        accepted.0.contains_key(&id)
    } else {
        let awaited = show_owed(api.clone(), ShowOwed::new()).await?.statements;
        awaited.iter().any(|statement| statement.id == id)
    };
    if !is_known {
        return Err(bad_parameter("id", "names no such statement"));
    }

    let change = move |accepted: &mut AcceptedStatements| {
        if undo {
            accepted.0.remove(&id);
        } else {
            accepted.0.insert(id, now);
        }
    };
    api.change_row(change).await?;
    show_owed(api, ShowOwed::new()).await
}
