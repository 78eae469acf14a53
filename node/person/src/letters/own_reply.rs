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
use allod_app::{
    files::{self, StoredFile},
    server::{Api, Reply, input::BufferedBody},
};
use allod_core::failure::NodeRefusal;
use allod_formats::time_text::format_sortable;
use allod_mail::Smtp;
use allod_messages::{
    Lang,
    letter_format::{self, SendingHeaders, long_date},
    letters::{refusal::LetterRefusal, standing},
};
use allod_protocol::model::refusal::Refusal;
use itertools::{Itertools, chain};
use tokio::sync::Mutex;

use super::{
    composer::{paragraphs, recipient, within_limits},
    listing::{described, find, today},
    replies::speaks_for,
    sending::{keep_copy, new_message_id, sending_mailboxes},
    store,
};
use crate::{companies::lookup, mailboxes, mailboxes::Service};

/// The files of replies that are not sent yet, the oldest first. No record names them, so only this
/// keeps them.
#[derive(Default)]
struct Held(Mutex<VecDeque<StoredFile>>);

/// What the names of addresses that nobody reads contain.
const UNREAD: [&str; 3] = ["noreply", "donotreply", "nepasrepondre"];
/// Enough for three replies that are written side by side.
const HELD_MAX: usize = 3 * ATTACHMENTS_MAX;

fn too_large() -> LetterRefusal {
    LetterRefusal::TooManyFiles {
        most: ATTACHMENTS_MAX as u64,
        megabytes: ATTACHMENTS_MAX_BYTES as u64 / 1_000_000,
    }
}

pub async fn hold_attachment(
    api: Api,
    file: BufferedBody,
    asked: UploadAttachment,
) -> Reply<AttachmentJson> {
    let bytes: &[u8] = file.as_ref();
    if bytes.len() > ATTACHMENTS_MAX_BYTES {
        return Err(too_large().into());
    }

    let stored = files::store_file(&api, &asked.name, bytes).await?;
    let held = api.state::<Held>();
    let file = files::find_file(&api, &stored.fingerprint)
        .await?
        .ok_or(NodeRefusal::NoFile {})?;

    // The original of a document must still go when that document is removed.
    if !files::is_named(&api, &file.fingerprint).await? {
        let mut held = held.0.lock().await;
        if held.len() == HELD_MAX {
            held.pop_front();
        }
        held.push_back(stored);
    }

    Ok(AttachmentJson {
        fingerprint: file.fingerprint,
        name: file.name,
    })
}

/// Lets go of the files that were never sent. They are removed after the next unlocking.
pub async fn forget_attachments(api: &Api) {
    api.state::<Held>().0.lock().await.clear();
}

async fn attachments(api: &Api, fingerprints: &[String]) -> Reply<Vec<AttachmentJson>> {
    let mut all = Vec::new();
    let mut size_bytes = 0;
    for fingerprint in fingerprints.iter().unique() {
        let file = files::find_file(api, fingerprint)
            .await?
            .ok_or(LetterRefusal::FileGone {})?;
        size_bytes += file.size_bytes;
        if all.len() == ATTACHMENTS_MAX || size_bytes > ATTACHMENTS_MAX_BYTES as u64 {
            return Err(too_large().into());
        }

        all.push(AttachmentJson {
            fingerprint: file.fingerprint,
            name: file.name,
        });
    }
    Ok(all)
}

/// The letter that the conversation is about.
struct Origin<'p> {
    place: usize,
    letter: &'p Letter,
    /// The mail in which Allod sent it.
    mailing: Option<&'p Mailing>,
}

impl<'p> Origin<'p> {
    /// The last letter to the sender of a confirmed mail or to a colleague, or else the last one to
    /// the company.
    fn of(proceeding: &'p Proceeding, confirmed: Option<&LetterReply>) -> Option<Self> {
        proceeding
            .posted_letters()
            .into_iter()
            .rev()
            .find_map(|posted| {
                let is_its = |one: &&Mailing| {
                    one.letter == posted.index as u64 && one.outcome != MailingOutcome::Refused
                };
                let mailing = proceeding.mailings.iter().rfind(is_its);
                let origin = Self {
                    place: posted.index,
                    letter: posted.written.letter.as_ref()?,
                    mailing,
                };

                let fits = match confirmed {
                    Some(mail) => {
                        let own = Vec::from_iter(mailing.map(|mailing| mailing.from.clone()));
                        speaks_for(&mail.from, &origin.address(), &own)
                    }
                    None => posted.written.what != StepKind::Complaint,
                };
                fits.then_some(origin)
            })
    }

    fn address(&self) -> String {
        self.mailing
            .map_or(&self.letter.email, |mailing| &mailing.to)
            .to_lowercase()
    }

    /// Refuses a recipient that Allod guessed and the person has not confirmed since. A mail from
    /// there confirms nothing, because the owner of a wrong address can write one too.
    async fn check_confirmed(&self, api: &Api, proceeding: &Proceeding) -> Reply<()> {
        let step = &proceeding.steps[self.place];
        let email = self.address();
        if !step.guessed || !email.eq_ignore_ascii_case(&self.letter.email) {
            return Ok(());
        }

        let company = recipient(
            lookup::one(api, &proceeding.addressee()).await?.who,
            proceeding,
            self.place,
        );
        let (used, known) = if email.is_empty() {
            (&step.address, &company.address)
        } else {
            (&email, &company.email)
        };

        if !company.guessed
            && known
                .as_ref()
                .is_some_and(|known| known.eq_ignore_ascii_case(used))
        {
            return Ok(());
        }

        let peer = proceeding.who.clone();
        let who = proceeding.addressee();
        Err(LetterRefusal::GuessedRecipient {
            peer,
            who,
            to: used.replace('\n', ", "),
        }
        .into())
    }

    /// Where a reply may go. An address that bounced, or that nobody reads, comes last.
    fn recipients(&self, proceeding: &Proceeding, confirmed: Option<&LetterReply>) -> Vec<String> {
        let is_dead = |to: &String| {
            let name = to
                .split('@')
                .next()
                .unwrap_or_default()
                .replace(['-', '_', '.'], "");
            let last = proceeding
                .all_mailings()
                .rfind(|mailing| mailing.to.eq_ignore_ascii_case(to));
            UNREAD.iter().any(|word| name.contains(word))
                || last.is_some_and(|last| last.outcome == MailingOutcome::Bounced)
        };
        let all = chain(confirmed.map(|mail| mail.from.clone()), [self.address()]);
        all.filter(|to| allod_mail::is_address(to))
            .unique()
            .sorted_by_cached_key(is_dead)
            .collect()
    }
}

/// The subject keeps a help desk's ticket number, and has the reference by which the next answer is
/// recognised.
fn subject(answered: &str, reference: &str) -> String {
    let lower = answered.to_lowercase();
    let subject = format!(
        "{}{answered}",
        if lower.starts_with("re:") || lower.starts_with("re :") {
            ""
        } else {
            "Re: "
        }
    );

    if lower.contains(reference) {
        subject
    } else {
        format!("{subject} ({reference})")
    }
}

/// A hash of all that leaves, and of the number of earlier replies.
fn fingerprint(shown: &ReplyPreviewJson, earlier: usize) -> String {
    let all = (&shown.letter, &shown.files, &shown.thread, earlier);
    files::fingerprint(&serde_json::to_vec(&all).expect("it is plain data"))
}

async fn compose(
    api: &Api,
    id: String,
    draft: &ReplyDraft,
) -> Reply<(Proceeding, ReplyPreviewJson)> {
    within_limits([&draft.text].into_iter())?;
    let proceeding = find(api, &id)
        .await?
        .letter
        .ok_or(LetterRefusal::OverAllod { id })?
        .proceeding;
    let id = proceeding.reference();
    let answered = proceeding
        .find_reply(&draft.reply)
        .filter(|mail| mail.may_answer());

    if proceeding.last_step(StepKind::Withdrawn).is_some() {
        return Err(Refusal::CaseIsOver {
            id,
            verb: "rights".to_owned(),
        }
        .into());
    } else if answered.is_none() && !draft.reply.is_empty() {
        return Err(LetterRefusal::NoReply { id }.into());
    }

    let confirmed =
        answered.filter(|mail| mail.sure && Origin::of(&proceeding, Some(mail)).is_some());
    let origin = Origin::of(&proceeding, confirmed)
        .ok_or_else(|| LetterRefusal::NotSent { id: id.clone() })?;
    origin.check_confirmed(api, &proceeding).await?;
    let recipients = origin.recipients(&proceeding, confirmed);
    let email = match draft.to.as_str() {
        "" => recipients.first().cloned().unwrap_or_default(),
        _ if recipients.contains(&draft.to) => draft.to.clone(),
        _ => return Err(LetterRefusal::WrongRecipient { id }.into()),
    };
    let mut from = if email.is_empty() {
        Vec::new()
    } else {
        sending_mailboxes(api).await?
    };
    from.sort_by_key(|mailbox| {
        origin
            .mailing
            .is_none_or(|mailing| mailing.from != *mailbox)
    });

    let letter = Letter {
        from: vec![origin.letter.name.clone()],
        email,
        dated: long_date(today(api).0, Lang::from_locale(&origin.letter.lang)),
        subject: subject(
            confirmed.map_or(&origin.letter.subject, |mail| &mail.subject),
            &id,
        ),
        body: paragraphs(&draft.text).collect(),
        ..origin.letter.clone()
    };
    let files = attachments(api, &draft.files).await?;
    let thread = chain(
        origin.mailing.map(|mailing| &mailing.message_id),
        confirmed.map(|mail| &mail.message_id),
    );
    let thread = thread.filter(|id| !id.is_empty()).cloned().collect();

    let mut shown = ReplyPreviewJson {
        letter,
        files,
        thread,
        recipients,
        from,
        fingerprint: String::new(),
    };
    shown.fingerprint = fingerprint(&shown, proceeding.sent_own_replies().count());
    Ok((proceeding, shown))
}

/// The index of the next reply. It replaces one that never left.
fn free_place(proceeding: &Proceeding) -> Result<usize, LetterRefusal> {
    let place = proceeding.sent_own_replies().count();
    if place < OWN_REPLIES_MAX {
        Ok(place)
    } else {
        Err(LetterRefusal::TooManyReplies {})
    }
}

pub async fn preview_reply(
    api: Api,
    PreviewReply { id, draft }: PreviewReply,
) -> Reply<ReplyPreviewJson> {
    let (proceeding, shown) = compose(&api, id, &draft).await?;
    free_place(&proceeding)?;
    Ok(shown)
}

pub async fn send_reply(api: Api, asked: SendReply) -> Reply<MailedRequestJson> {
    // A caller that hangs up must not leave the outcome unknown.
    api.run_to_completion(|api| async move { send(&api, asked).await })
        .await
}

async fn send(api: &Api, asked: SendReply) -> Reply<MailedRequestJson> {
    // A second click and a quick bounce both wait here until the outcome is stored.
    let turn = store::lock(api).await;
    let (mut proceeding, shown) = compose(api, asked.id, &asked.draft).await?;
    let id = proceeding.reference();
    if (0..proceeding.sent_own_replies().count())
        .any(|earlier| fingerprint(&shown, earlier) == asked.fingerprint)
    {
        return Err(LetterRefusal::NothingToSend { id }.into());
    } else if asked.fingerprint != shown.fingerprint {
        return Err(LetterRefusal::ReplyChanged {}.into());
    } else if shown.letter.body.is_empty() && shown.files.is_empty() {
        return Err(LetterRefusal::EmptyReply {}.into());
    } else if shown.letter.email.is_empty() && !asked.by_hand {
        return Err(LetterRefusal::NoEmail { id }.into());
    }
    let place = free_place(&proceeding)?;
    let to = &shown.letter.email;
    let at = api.now();
    let mut attached = Vec::new();
    for file in &shown.files {
        attached.push((
            file.name.clone(),
            files::read_file(api, &file.fingerprint).await?,
        ));
    }
    let mut own = OwnReply {
        mailing: Mailing {
            to: to.clone(),
            at: format_sortable(at),
            ..Mailing::default()
        },
        after: proceeding.steps.len() as u64,
        reply: asked.draft.reply,
        subject: shown.letter.subject.clone(),
        text: shown.letter.body.join("\n\n"),
        ..OwnReply::default()
    };
    if asked.by_hand {
        begin(api, &mut proceeding, place, own, &attached).await?;
        finish(api, &mut proceeding, place).await?;
        return Ok(MailedRequestJson {
            request: described(proceeding, today(api), false),
            in_sent_folder: false,
        });
    }

    let account = mailboxes::sender(api, asked.from.as_deref()).await?;
    let from = &account.address;
    let message_id = new_message_id(&account)?;
    own.mailing.from = from.clone();
    own.mailing.message_id = message_id.clone();
    let mail = letter_format::render_reply(
        &shown,
        &attached,
        Some(SendingHeaders {
            from,
            message_id: &message_id,
            at,
        }),
    );
    let failure = |error| mailboxes::failure(&account, Service::Smtp, error);
    let server = Smtp::connect(&account).await.map_err(failure)?;
    // Durable before sent: after a crash the person is told, and an answer still finds its request.
    begin(api, &mut proceeding, place, own, &attached).await?;
    if let Err(error) = server.send(to, &mail).await {
        if error != allod_mail::Error::OutcomeUnknown {
            proceeding.own_replies[place].mailing.outcome = MailingOutcome::Refused;
            store::write(api, &proceeding, &[("own_replies", place)]).await?;
        }
        return Err(failure(error));
    }
    finish(api, &mut proceeding, place).await?;
    drop(turn);
    let in_sent_folder = keep_copy(&account, &message_id, &mail)
        .await
        .unwrap_or(false);
    Ok(MailedRequestJson {
        request: described(proceeding, today(api), false),
        in_sent_folder,
    })
}

/// Stores a reply whose outcome is not known yet, with its files.
async fn begin(
    api: &Api,
    proceeding: &mut Proceeding,
    place: usize,
    mut own: OwnReply,
    attached: &[(String, Vec<u8>)],
) -> Reply<()> {
    for (name, bytes) in attached {
        own.kept
            .push(files::store_answer_file(api, name, bytes).await?);
        own.files.push(name.clone());
        // From here on, deleting its record deletes the file.
        let named = files::fingerprint(bytes);
        api.state::<Held>()
            .0
            .lock()
            .await
            .retain(|held| held.fingerprint != named);
    }

    store::clear(api, proceeding, ("own_replies", place), "mailing.outcome").await?;
    proceeding.own_replies.truncate(place);
    proceeding.own_replies.push(own);
    store::write(api, proceeding, &[("own_replies", place)]).await
}

/// Stores that the reply left. A clock that the company's question had stopped runs again.
async fn finish(api: &Api, proceeding: &mut Proceeding, place: usize) -> Reply<()> {
    proceeding.own_replies[place].mailing.outcome = MailingOutcome::Sent;
    let mut changed = vec![("own_replies", place)];
    let resumed = LetterStep {
        what: StepKind::Resumed,
        on: today(api),
        ..LetterStep::default()
    };
    if standing::check_next_step(proceeding, &resumed, resumed.on).is_ok() {
        changed.push(("steps", proceeding.steps.len()));
        proceeding.steps.push(resumed);
    }
    store::write(api, proceeding, &changed).await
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
                assert_eq!(Origin::of(&request, Some(&mail)).unwrap().address(), from);
            }
        }
    }
}
