//! Previews and sends the person's reply to a company's reply.
//!
//! It goes to the letter's recipient, or to a sender whom the person's provider confirmed at that
//! recipient's domain. Nothing is taken from any other mail: no address, no subject and no thread,
//! since each of them could lead a document to a stranger. As with a letter, the caller returns the
//! fingerprint of what it showed, which is good for one mail.

use std::collections::VecDeque;

use allod_api::{
    ATTACHMENTS_MAX, ATTACHMENTS_MAX_BYTES, AttachmentJson, Letter, LetterReply, LetterStep,
    MailedRequestJson, Mailing, MailingOutcome, OWN_REPLIES_MAX, OwnReply, PreviewReply,
    Proceeding, ReplyDraft, ReplyPreviewJson, SendReply, StepKind, UploadAttachment,
};
use allod_export::letter_file::{self, SendingHeaders};
use allod_handlers::{
    files::{self, StoredFile},
    server::{Api, Reply, input::BufferedBody},
};
use allod_household_wording::letters::{refusal::LetterRefusal, standing};
use allod_mail::Smtp;
use allod_messages::{Lang, letter_format::long_date};
use allod_protocol::model::refusal::Refusal;
use allod_runtime::failure::NodeRefusal;
use allod_text::time_text::format_sortable;
use itertools::{Itertools, chain};
use tokio::sync::Mutex;

use super::{
    composer::{check_text_length, paragraphs, recipient_for_letter},
    listing::{describe_letter, find_proceeding},
    replies::may_answer_for,
    sending::{copy_to_sent_folder, list_sending_addresses, new_message_id},
    store::{self, ListItem},
};
use crate::{
    companies::lookup,
    mail_accounts::{self, Service},
    today,
};

/// The uploaded files of replies that are not sent yet, the oldest first. No record refers to them,
/// so they would be deleted without these handles.
#[derive(Default)]
struct PendingAttachments(Mutex<VecDeque<StoredFile>>);

/// The words that mark the local part of an address that nobody reads.
const NO_REPLY_WORDS: [&str; 3] = ["noreply", "donotreply", "nepasrepondre"];
/// Enough for three replies that are written side by side.
const PENDING_ATTACHMENTS_MAX: usize = 3 * ATTACHMENTS_MAX;

fn attachment_limit_refusal() -> LetterRefusal {
    LetterRefusal::TooManyFiles {
        most: ATTACHMENTS_MAX as u64,
        megabytes: ATTACHMENTS_MAX_BYTES as u64 / 1_000_000,
    }
}

/// Stores an uploaded file until a reply attaches it, and returns its fingerprint.
///
/// # Errors
/// [`LetterRefusal::TooManyFiles`] if it is larger than [`ATTACHMENTS_MAX_BYTES`].
pub async fn hold_attachment(
    api: Api,
    body: BufferedBody,
    request: UploadAttachment,
) -> Reply<AttachmentJson> {
    let bytes: &[u8] = body.as_ref();
    if bytes.len() > ATTACHMENTS_MAX_BYTES {
        return Err(attachment_limit_refusal().into());
    }

    let handle = files::store_file(&api, &request.name, bytes).await?;
    let file = files::find_file(&api, &handle.fingerprint)
        .await?
        .ok_or(NodeRefusal::NoFile {})?;

    // If a document already has this file, removing that document must still delete it.
    if !files::is_named(&api, &file.fingerprint).await? {
        let state = api.state::<PendingAttachments>();
        let mut pending = state.0.lock().await;
        if pending.len() == PENDING_ATTACHMENTS_MAX {
            pending.pop_front();
        }
        pending.push_back(handle);
    }

    Ok(AttachmentJson {
        fingerprint: file.fingerprint,
        name: file.name,
    })
}

/// Releases the uploaded files that were never sent. They are deleted after the next unlocking.
pub async fn release_pending_attachments(api: &Api) {
    api.state::<PendingAttachments>().0.lock().await.clear();
}

/// Looks up a reply's files without duplicates, and checks their number and their total size.
async fn resolve_attachments(api: &Api, fingerprints: &[String]) -> Reply<Vec<AttachmentJson>> {
    let mut attachments = Vec::new();
    let mut total_bytes = 0;
    for fingerprint in fingerprints.iter().unique() {
        let file = files::find_file(api, fingerprint)
            .await?
            .ok_or(LetterRefusal::FileGone {})?;

        total_bytes += file.size_bytes;
        if attachments.len() == ATTACHMENTS_MAX || total_bytes > ATTACHMENTS_MAX_BYTES as u64 {
            return Err(attachment_limit_refusal().into());
        }

        attachments.push(AttachmentJson {
            fingerprint: file.fingerprint,
            name: file.name,
        });
    }
    Ok(attachments)
}

/// The letter that the conversation is about.
struct OriginalLetter<'p> {
    /// Its index among the request's steps.
    step_index: usize,
    letter: &'p Letter,
    /// The mail in which Allod sent it.
    mailing: Option<&'p Mailing>,
}

impl<'p> OriginalLetter<'p> {
    /// Finds the last letter to the sender of `confirmed_mail` or to a colleague. Without such a
    /// mail, it finds the last letter to the company.
    fn find(proceeding: &'p Proceeding, confirmed_mail: Option<&LetterReply>) -> Option<Self> {
        for posted in proceeding.posted_letters().into_iter().rev() {
            let Some(letter) = &posted.written.letter else {
                continue;
            };
            let mailing = proceeding.mailings.iter().rfind(|mailing| {
                mailing.letter == posted.index as u64 && mailing.outcome != MailingOutcome::Refused
            });
            let candidate = Self {
                step_index: posted.index,
                letter,
                mailing,
            };

            let is_match = match confirmed_mail {
                Some(mail) => {
                    let own_address = mailing.map(|mailing| mailing.from.clone());
                    may_answer_for(
                        &mail.from,
                        &candidate.recipient_email(),
                        own_address.as_slice(),
                    )
                }
                None => posted.written.what != StepKind::Complaint,
            };
            if is_match {
                return Some(candidate);
            }
        }
        None
    }

    /// The email address to which the letter went, in lower case. It is empty if there is none.
    fn recipient_email(&self) -> String {
        self.mailing
            .map_or(&self.letter.email, |mailing| &mailing.to)
            .to_lowercase()
    }

    /// Refuses a recipient that Allod guessed and the person has not confirmed since. A mail from
    /// there confirms nothing, because the owner of a wrong address can write one too.
    async fn require_confirmed_recipient(&self, api: &Api, proceeding: &Proceeding) -> Reply<()> {
        let step = &proceeding.steps[self.step_index];
        let email = self.recipient_email();
        let went_to_guess = step.guessed && email.eq_ignore_ascii_case(&self.letter.email);
        if !went_to_guess {
            return Ok(());
        }

        let company = lookup::find_company(api, &proceeding.addressee()).await?;
        let company = recipient_for_letter(company.who, proceeding, self.step_index);
        let (used, registered) = if email.is_empty() {
            (&step.address, &company.address)
        } else {
            (&email, &company.email)
        };

        let is_registered = registered
            .as_ref()
            .is_some_and(|registered| registered.eq_ignore_ascii_case(used));
        if is_registered && !company.guessed {
            return Ok(());
        }

        Err(LetterRefusal::GuessedRecipient {
            peer: proceeding.who.clone(),
            who: proceeding.addressee(),
            to: used.replace('\n', ", "),
        }
        .into())
    }

    /// The addresses to which a reply may go. One that bounced, or that nobody reads, comes last.
    fn allowed_recipients(
        &self,
        proceeding: &Proceeding,
        confirmed_mail: Option<&LetterReply>,
    ) -> Vec<String> {
        let sender = confirmed_mail.map(|mail| mail.from.clone());
        chain(sender, [self.recipient_email()])
            .filter(|to| allod_mail::is_address(to))
            .unique()
            .sorted_by_cached_key(|to| is_no_reply_address(to) || has_bounced(proceeding, to))
            .collect()
    }
}

fn is_no_reply_address(address: &str) -> bool {
    let local_part = address.split('@').next().unwrap_or_default();
    let letters = local_part.replace(['-', '_', '.'], "");
    NO_REPLY_WORDS.iter().any(|word| letters.contains(word))
}

/// Whether the request's last mail to this address bounced.
fn has_bounced(proceeding: &Proceeding, address: &str) -> bool {
    proceeding
        .all_mailings()
        .rfind(|mailing| mailing.to.eq_ignore_ascii_case(address))
        .is_some_and(|mailing| mailing.outcome == MailingOutcome::Bounced)
}

/// The subject of a reply. It retains a help desk's ticket number, and includes the reference by
/// which the next answer is recognised.
fn reply_subject(original: &str, reference: &str) -> String {
    let lowercase = original.to_lowercase();
    let has_prefix = lowercase.starts_with("re:") || lowercase.starts_with("re :");
    let prefix = if has_prefix { "" } else { "Re: " };

    if lowercase.contains(reference) {
        format!("{prefix}{original}")
    } else {
        format!("{prefix}{original} ({reference})")
    }
}

/// A hash of everything that would be sent. It includes the number of earlier replies, so that it
/// is valid for one mail only.
fn preview_fingerprint(preview: &ReplyPreviewJson, earlier_replies: usize) -> String {
    let contents = (
        &preview.letter,
        &preview.files,
        &preview.thread,
        earlier_replies,
    );
    files::fingerprint(&serde_json::to_vec(&contents).expect("it is plain data"))
}

/// Finds the company's mail that a draft answers, if it names one.
///
/// # Errors
/// Fails if the request was withdrawn, or has no such mail that can be answered.
fn find_answered_mail<'p>(
    proceeding: &'p Proceeding,
    draft: &ReplyDraft,
) -> Reply<Option<&'p LetterReply>> {
    let id = proceeding.reference();
    if proceeding.last_step(StepKind::Withdrawn).is_some() {
        let verb = "letter list".to_owned();
        return Err(Refusal::CaseIsOver { id, verb }.into());
    }

    let mail = proceeding
        .find_reply(&draft.reply)
        .filter(|mail| mail.may_answer());
    if mail.is_none() && !draft.reply.is_empty() {
        return Err(LetterRefusal::NoReply { id }.into());
    }
    Ok(mail)
}

/// Loads a request, and composes the mail that a draft would become. Nothing is stored or sent.
async fn compose_reply(
    api: &Api,
    request_id: String,
    draft: &ReplyDraft,
) -> Reply<(Proceeding, ReplyPreviewJson)> {
    check_text_length([&draft.text].into_iter())?;
    let proceeding = find_proceeding(api, request_id).await?;
    let id = proceeding.reference();

    let confirmed_mail = find_answered_mail(&proceeding, draft)?
        .filter(|mail| mail.sure && OriginalLetter::find(&proceeding, Some(mail)).is_some());
    let original = OriginalLetter::find(&proceeding, confirmed_mail)
        .ok_or_else(|| LetterRefusal::NotSent { id: id.clone() })?;
    original
        .require_confirmed_recipient(api, &proceeding)
        .await?;

    let recipients = original.allowed_recipients(&proceeding, confirmed_mail);
    let email = if draft.to.is_empty() {
        recipients.first().cloned().unwrap_or_default()
    } else if recipients.contains(&draft.to) {
        draft.to.clone()
    } else {
        return Err(LetterRefusal::WrongRecipient { id }.into());
    };

    let mut from = if email.is_empty() {
        Vec::new()
    } else {
        list_sending_addresses(api).await?
    };
    // The account that sent the letter is offered first.
    let original_sender = original.mailing.map(|mailing| &mailing.from);
    from.sort_by_key(|address| Some(address) != original_sender);

    let subject = confirmed_mail.map_or(&original.letter.subject, |mail| &mail.subject);
    let letter = Letter {
        from: vec![original.letter.name.clone()],
        email,
        dated: long_date(today(api).0, Lang::from_locale(&original.letter.lang)),
        subject: reply_subject(subject, &id),
        body: paragraphs(&draft.text).collect(),
        ..original.letter.clone()
    };
    let files = resolve_attachments(api, &draft.files).await?;
    let message_ids = chain(
        original.mailing.map(|mailing| &mailing.message_id),
        confirmed_mail.map(|mail| &mail.message_id),
    );

    let mut preview = ReplyPreviewJson {
        letter,
        files,
        thread: message_ids.filter(|id| !id.is_empty()).cloned().collect(),
        recipients,
        from,
        fingerprint: String::new(),
    };
    preview.fingerprint = preview_fingerprint(&preview, proceeding.sent_own_replies().count());
    Ok((proceeding, preview))
}

/// The index of the next reply, which overwrites a reply that was never sent.
fn next_reply_index(proceeding: &Proceeding) -> Result<usize, LetterRefusal> {
    let index = proceeding.sent_own_replies().count();
    if index < OWN_REPLIES_MAX {
        Ok(index)
    } else {
        Err(LetterRefusal::TooManyReplies {})
    }
}

/// Shows the mail that a draft would become, with the fingerprint that sending it requires.
pub async fn preview_reply(
    api: Api,
    PreviewReply { id, draft }: PreviewReply,
) -> Reply<ReplyPreviewJson> {
    let (proceeding, preview) = compose_reply(&api, id, &draft).await?;

    // Refuse now if the request has no capacity for another reply.
    next_reply_index(&proceeding)?;
    Ok(preview)
}

/// Sends a previewed reply, or records that the person sent it by hand.
pub async fn send_reply(api: Api, request: SendReply) -> Reply<MailedRequestJson> {
    // A caller that disconnects must not leave the outcome unknown.
    api.run_to_completion(|api| async move { send_and_record(&api, request).await })
        .await
}

async fn send_and_record(api: &Api, request: SendReply) -> Reply<MailedRequestJson> {
    // A second click and a quick bounce both wait here until the outcome is stored.
    let guard = store::lock(api).await;
    let (mut proceeding, preview) = compose_reply(api, request.id.clone(), &request.draft).await?;
    require_sendable(&proceeding, &preview, &request)?;

    let index = next_reply_index(&proceeding)?;
    let to = &preview.letter.email;
    let now = api.now();
    let attachments = read_attachments(api, &preview.files).await?;
    let mut reply = OwnReply {
        mailing: Mailing {
            to: to.clone(),
            at: format_sortable(now),
            ..Mailing::default()
        },
        after: proceeding.steps.len() as u64,
        reply: request.draft.reply,
        subject: preview.letter.subject.clone(),
        text: preview.letter.body.join("\n\n"),
        ..OwnReply::default()
    };

    if request.by_hand {
        store_unsent_reply(api, &mut proceeding, index, reply, &attachments).await?;
        mark_reply_sent(api, &mut proceeding, index).await?;
        return Ok(MailedRequestJson {
            request: describe_letter(api, proceeding),
            in_sent_folder: false,
        });
    }

    let account = mail_accounts::choose_sending_account(api, request.from.as_deref()).await?;
    let message_id = new_message_id(&account)?;
    reply.mailing.from = account.address.clone();
    reply.mailing.message_id = message_id.clone();
    let headers = SendingHeaders {
        from: &account.address,
        message_id: &message_id,
        at: now,
    };
    let mail = letter_file::render_reply(&preview, &attachments, Some(headers));

    let to_failure = |error| mail_accounts::server_failure(&account, Service::Smtp, error);
    let server = Smtp::connect(&account).await.map_err(to_failure)?;

    // Durable before sent: after a crash the person is warned, and an answer still finds its
    // request.
    store_unsent_reply(api, &mut proceeding, index, reply, &attachments).await?;
    if let Err(error) = server.send(to, &mail).await {
        if error != allod_mail::Error::OutcomeUnknown {
            proceeding.own_replies[index].mailing.outcome = MailingOutcome::Refused;
            store::save_items(api, &proceeding, &[ListItem::OwnReply(index)]).await?;
        }
        return Err(to_failure(error));
    }
    mark_reply_sent(api, &mut proceeding, index).await?;
    drop(guard);

    let in_sent_folder = copy_to_sent_folder(&account, &message_id, &mail)
        .await
        .unwrap_or(false);
    Ok(MailedRequestJson {
        request: describe_letter(api, proceeding),
        in_sent_folder,
    })
}

/// Refuses a reply that was sent before, differs from what the person saw, is empty, or has no
/// recipient.
fn require_sendable(
    proceeding: &Proceeding,
    preview: &ReplyPreviewJson,
    request: &SendReply,
) -> Result<(), LetterRefusal> {
    let id = proceeding.reference();
    let was_sent_before = (0..proceeding.sent_own_replies().count())
        .any(|earlier| preview_fingerprint(preview, earlier) == request.fingerprint);

    if was_sent_before {
        Err(LetterRefusal::NothingToSend { id })
    } else if request.fingerprint != preview.fingerprint {
        Err(LetterRefusal::ReplyChanged {})
    } else if preview.letter.body.is_empty() && preview.files.is_empty() {
        Err(LetterRefusal::EmptyReply {})
    } else if preview.letter.email.is_empty() && !request.by_hand {
        Err(LetterRefusal::NoEmail { id })
    } else {
        Ok(())
    }
}

/// Returns the name and the bytes of each file.
async fn read_attachments(
    api: &Api,
    attachments: &[AttachmentJson],
) -> Reply<Vec<(String, Vec<u8>)>> {
    let mut contents = Vec::new();
    for attachment in attachments {
        let bytes = files::read_file(api, &attachment.fingerprint).await?;
        contents.push((attachment.name.clone(), bytes));
    }
    Ok(contents)
}

/// Stores a reply at `index` with its files, before its outcome is known.
async fn store_unsent_reply(
    api: &Api,
    proceeding: &mut Proceeding,
    index: usize,
    mut reply: OwnReply,
    attachments: &[(String, Vec<u8>)],
) -> Reply<()> {
    let pending = api.state::<PendingAttachments>();
    for (name, bytes) in attachments {
        reply
            .kept
            .push(files::store_answer_file(api, name, bytes).await?);
        reply.files.push(name.clone());

        // From here on, deleting its record must delete the file.
        let fingerprint = files::fingerprint(bytes);
        pending
            .0
            .lock()
            .await
            .retain(|file| file.fingerprint != fingerprint);
    }

    let item = ListItem::OwnReply(index);
    store::clear_item_except(api, proceeding, item, "mailing.outcome").await?;
    proceeding.own_replies.truncate(index);
    proceeding.own_replies.push(reply);
    store::save_items(api, proceeding, &[item]).await
}

/// Records that a reply was sent. If the company's question had paused the deadline, it runs again.
async fn mark_reply_sent(api: &Api, proceeding: &mut Proceeding, index: usize) -> Reply<()> {
    proceeding.own_replies[index].mailing.outcome = MailingOutcome::Sent;
    let mut changed = vec![ListItem::OwnReply(index)];

    let resumed = LetterStep {
        what: StepKind::Resumed,
        on: today(api),
        ..LetterStep::default()
    };
    if standing::check_next_step(proceeding, &resumed, resumed.on).is_ok() {
        changed.push(ListItem::Step(proceeding.steps.len()));
        proceeding.steps.push(resumed);
    }

    store::save_items(api, proceeding, &changed).await
}

#[cfg(test)]
mod tests {
    use allod_api::{Law, RightWord};

    use super::*;
    use crate::letters::tests::sent;

    #[test]
    fn a_guessed_recipient_gains_nothing_from_a_later_letter_to_its_neighbour() {
        for addresses in [
            ["thief@gmail.com", "shop@gmail.com"],
            ["a@thief.desk.example", "a@shop.desk.example"],
        ] {
            let mut request = sent(Law::Fr, RightWord::Access, "2027-01-04");
            request.steps.extend_from_within(..);
            for (place, to) in [0, 2].into_iter().zip(addresses) {
                request.steps[place].letter.get_or_insert_default().email = to.to_owned();
            }

            for from in addresses {
                let mail = LetterReply {
                    from: from.to_owned(),
                    sure: true,
                    ..LetterReply::default()
                };
                assert_eq!(
                    OriginalLetter::find(&request, Some(&mail))
                        .unwrap()
                        .recipient_email(),
                    from
                );
            }
        }
    }
}
