//! Imports the documents in one mail. If the mail may hold a bill and none can be
//! read, that is stored and reported too.

use std::time::Duration;

use allod_api::{MailWhy, Sender, Subtype};
use allod_formats::import::document::{
    Category, is_about_money,
    mail::{self, Unwrapped},
};
use allod_handlers::server::{Api, Reply};
use allod_platform::sandbox::Stopped;
use allod_protocol::model::refusal::Code;
use allod_runtime::{computer::blocking, failure::Failure};

use crate::bills::attachments::{self, ImportOutcome, MailedDocument, SourceMail};

/// An unreadable mail that is older than this is reported, but not stored. Nobody still has to pay
/// it, and years of them would fill the list.
const UNREAD_AGE_MAX: Duration = Duration::from_secs(60 * 86_400);

/// What the import of one mail did.
#[derive(Default)]
pub struct MailOutcome {
    pub new_documents: u64,
    /// Why parts of the mail were not imported.
    pub skipped: Vec<MailWhy>,
}

/// What is imported from a mail.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Wanted {
    AllDocuments,
    /// Somebody who bills the person from a private address also writes about other things.
    AttachedBills,
    /// The same, or else a bill in the text. Nothing else is kept of a stranger's private mail.
    Bills,
}

/// A document that a mail brings: an attachment, or the mail's own text.
struct Document {
    content: MailedDocument,
    /// Whether it was inside an attached mail.
    is_enclosed: bool,
}

impl Document {
    fn from_mail_text(content: MailedDocument) -> Self {
        Self {
            content,
            is_enclosed: false,
        }
    }
}

/// Imports the attachments of a raw mail. If none is a bill, the mail's text may stand in for one.
pub async fn import_mail(
    api: &Api,
    raw_mail: Vec<u8>,
    envelope: &SourceMail<'_>,
    wanted: Wanted,
) -> Reply<MailOutcome> {
    let Unwrapped {
        files,
        reading: body,
        mut has_closed_part,
        has_large_file,
        has_more_files,
        ..
    } = parse_mail(raw_mail).await?;

    let mut documents = Vec::new();
    for file in files {
        match attachments::parse_attachment(file.name, file.bytes).await? {
            Some(content) => documents.push(Document {
                content,
                is_enclosed: file.is_enclosed,
            }),
            None => has_closed_part |= file.is_invoice,
        }
    }

    for document in &mut documents {
        let content = document.content.content_mut();
        content.add_covering_letter(&body.text);
        content.take_credited_amount(&body);
    }

    if wanted != Wanted::AllDocuments {
        documents.retain(|document| document.content.is_bill());
        let is_bill = body.category != Category::Other && body.has_values();
        if wanted == Wanted::Bills && documents.is_empty() && is_bill {
            documents.push(Document::from_mail_text(MailedDocument::Body(body)));
        }
        return store_documents(api, documents, envelope).await;
    }

    // The mail's text is then only a covering letter.
    let says_it_all = |document: &Document| match document.content.content().subtype {
        _ if document.content.is_bill() => true,
        Some(Subtype::Receipt | Subtype::ProForma) => true,
        Some(subtype) => [Some(subtype), Some(Subtype::Unread)].contains(&body.subtype),
        None => false,
    };
    let mut is_unread = has_closed_part;
    if !documents.iter().any(says_it_all) {
        let may_ask_for_money =
            body.category != Category::Other || body.subtype == Some(Subtype::PriceNotice);
        is_unread |= body.subtype == Some(Subtype::Unread);

        // Anybody can write "your bill is €500" in a company's name, so values need a sender that
        // the provider confirmed. No provider checks saved mail, for which the person answers.
        if body.has_values() && (envelope.sender.proven || envelope.saved.is_some()) {
            documents.push(Document::from_mail_text(MailedDocument::Body(body)));
        } else if may_ask_for_money || is_unread {
            is_unread = true;
            if let Some(first) = documents.first_mut() {
                let content = first.content.content_mut();
                content.subtype = content.subtype.or(Some(Subtype::Unread));
            } else if is_recent(api, envelope) {
                documents.push(Document::from_mail_text(MailedDocument::unparsed(
                    body.text,
                )));
            }
        }
    }

    is_unread |= documents
        .iter()
        .any(|document| document.content.content().lacks_credited_amount());
    let mut outcome = store_documents(api, documents, envelope).await?;
    if is_unread {
        outcome.skipped.push(MailWhy::Unreadable);
    }
    if has_large_file {
        outcome.skipped.push(MailWhy::TooLarge);
    }
    if has_more_files {
        outcome.skipped.push(MailWhy::TooMany);
    }
    outcome.skipped.dedup();
    Ok(outcome)
}

/// Takes a mail apart in a child process. A mail that stops the child counts as unparsable.
async fn parse_mail(raw_mail: Vec<u8>) -> Reply<Unwrapped> {
    blocking(move || match mail::read(&raw_mail) {
        Ok(unwrapped) => Ok(unwrapped),
        Err(stopped @ Stopped::NotStarted) => Err(Failure::from_stopped_reader(stopped, "")),
        Err(_) => Ok(Unwrapped::unparsable()),
    })
    .await
}

/// Reports a mail that is too large to be fetched. A recent one about money is also stored as an
/// unread document.
pub async fn skip_oversized_mail(api: &Api, envelope: &SourceMail<'_>) -> Reply<MailOutcome> {
    let mut documents = Vec::new();
    if is_about_money(envelope.subject) && is_recent(api, envelope) {
        documents.push(Document::from_mail_text(MailedDocument::unparsed(
            String::new(),
        )));
    }

    let mut outcome = store_documents(api, documents, envelope).await?;
    outcome.skipped = vec![MailWhy::TooLarge];
    Ok(outcome)
}

fn is_recent(api: &Api, envelope: &SourceMail<'_>) -> bool {
    envelope.arrived.after(UNREAD_AGE_MAX) > api.now()
}

/// Stores the documents of one mail.
async fn store_documents(
    api: &Api,
    documents: Vec<Document>,
    envelope: &SourceMail<'_>,
) -> Reply<MailOutcome> {
    let mut outcome = MailOutcome::default();
    for document in documents {
        // A company may quote a stranger's mail, so it vouches for no file in an attached one.
        let sender = Sender {
            proven: envelope.sender.proven && !document.is_enclosed,
            ..envelope.sender.clone()
        };
        let envelope = SourceMail {
            sender: &sender,
            is_enclosed: document.is_enclosed,
            ..*envelope
        };

        match attachments::import_document(api, document.content, &envelope).await {
            Ok(ImportOutcome::New) => outcome.new_documents += 1,
            Ok(ImportOutcome::OverQuota) => outcome.skipped.push(MailWhy::NoRoom),
            Ok(_) => {}
            Err(failure) if matches!(failure.code, Code::Locked | Code::Failed) => {
                return Err(failure);
            }
            // One file that the engine refuses must not keep the others waiting.
            Err(_) => outcome.skipped.push(MailWhy::Unreadable),
        }
    }
    Ok(outcome)
}
