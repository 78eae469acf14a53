//! Finds the request that a mail answers, and keeps the mail with it.
//!
//! A mail matches by the Message-ID of a letter or by the request's reference, and never by its
//! sender alone. Keeping it imports nothing and leaves the clock running. Only a bounce that quotes
//! a Message-ID changes the request.

use std::time::Duration;

use allod_api::{
    LetterReply, LetterStep, Mailing, MailingOutcome, Proceeding, ReplyKind, ReplyMatch,
    RequestJson, SetReplyAside, StepKind,
};
use allod_app::{
    files,
    records::sender::load_sender,
    server::{Api, Reply},
};
use allod_core::failure::Failure;
pub use allod_formats::reply::MAIL_MAX_BYTES;
use allod_formats::{
    import::mail::{HeaderSummary, is_mailing_service, is_provider},
    reply,
    reply::{Delivery, MailContents},
    text::registered_domain,
    time_text::{format_sortable, parse_rfc3339},
};
use allod_messages::letters::refusal::LetterRefusal;
use allod_platform::sandbox::Stopped;
use allod_protocol::model::time::Timestamp;

use super::{
    listing::{described, find, today},
    store,
};
use crate::mailboxes;

/// How far the provider's clock may be behind ours.
const CLOCK_SLACK: Duration = Duration::from_secs(86_400);
/// For how long after a mailing the reports of mail servers are searched for it.
const REPORTS_WITHIN: Duration = Duration::from_secs(30 * 86_400);
/// How much is kept of the files of a mail that anybody could have written.
const DOUBTFUL_MAX_BYTES: usize = 4 * 1024 * 1024;

/// How the subjects of automatic replies begin. Not all of them have a header that says so.
const AUTOMATIC: [&str; 6] = [
    "automatic reply",
    "auto reply",
    "autoreply",
    "out of office",
    "réponse automatique",
    "automatische antwort",
];

/// The requests that may get a reply.
pub struct OpenRequests {
    requests: Vec<Proceeding>,
    /// The person's own addresses. What they write is not a reply.
    own: Vec<String>,
}

/// What became of a mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FilingOutcome {
    New,
    Known,
    /// It is a reply, but its request keeps no more of its sort.
    TooMany,
    NoReply,
}

/// Reads the requests that may get a reply. Call it after fetching the mails to test, so that it
/// knows every letter that they can answer.
pub async fn awaited(api: &Api) -> Reply<OpenRequests> {
    let mut requests = store::all(api, "").await?;
    let mut own = Vec::new();
    requests.retain(|request| request.last_step(StepKind::Withdrawn).is_none());
    if !requests.is_empty() {
        own.extend(
            mailboxes::accounts(api)
                .await?
                .map(|account| account.address),
        );
        own.push(load_sender(api).await?.email.to_lowercase());
        own.retain(|address| !address.is_empty());
    }
    Ok(OpenRequests { requests, own })
}

impl OpenRequests {
    pub fn is_empty(&self) -> bool {
        self.requests.is_empty()
    }

    /// Whether the whole mail is needed: its headers name a letter, or its text may.
    pub fn wants(&self, head: &HeaderSummary, arrived: Timestamp) -> bool {
        let is_after = |at: &str| parse_rfc3339(at).filter(|at| *at <= arrived.after(CLOCK_SLACK));
        let is_recent = |mailing: &Mailing| {
            is_after(&mailing.at).is_some_and(|at| arrived <= at.after(REPORTS_WITHIN))
        };
        let subject = head.subject.to_lowercase();
        let is_ad = head.company.iter().any(|company| company.ads > 0);

        // Some mail servers give no sender, or a garbled one.
        let is_report =
            head.is_report || head.from.is_empty() || head.from.starts_with("post_master@");
        let is_wanted = |request: &Proceeding| {
            let is_running = request.last_step(StepKind::Answered).is_none()
                && is_after(&request.written).is_some();
            (is_report && request.all_mailings().any(is_recent))
                || request
                    .all_mailings()
                    .any(|mailing| is_in_thread(mailing, head))
                || subject.contains(&request.reference())
                || (is_running && !is_ad && is_recipient(request, &head.from, &self.own))
        };

        // A real bounce often fails the provider's checks. It proves itself by the Message-ID.
        (is_report || !head.has_failed)
            && !self.own.contains(&head.from)
            && self.requests.iter().any(is_wanted)
    }

    /// The words by which a mail's text can name a letter.
    fn sought(&self) -> Vec<String> {
        let ids = self
            .requests
            .iter()
            .flat_map(Proceeding::all_mailings)
            .map(|mailing| secret(mailing).to_owned());
        ids.chain(self.requests.iter().map(Proceeding::reference))
            .collect()
    }

    /// The request that a mail is about, with the last mailing that it names.
    fn matched(
        &self,
        head: &HeaderSummary,
        contents: &MailContents,
    ) -> Option<(&Proceeding, Option<&Mailing>)> {
        let quotes = |word: &str| contents.quotes.iter().any(|quote| quote == word);
        let by_id = |is_named: &dyn Fn(&Mailing) -> bool| {
            self.requests.iter().find_map(|request| {
                Some((
                    request,
                    Some(request.all_mailings().rfind(|one| is_named(one))?),
                ))
            })
        };

        let by_reference = |is_named: &dyn Fn(&str) -> bool| {
            self.requests
                .iter()
                .find(|request| is_named(&request.reference()))
                .map(|request| (request, None))
        };
        if contents.delivery.is_some() {
            // The report about a reply also names the letter, which did arrive.
            return by_id(&|mailing| is_in_thread(mailing, head) || quotes(secret(mailing)));
        }
        if head.has_failed {
            return None;
        }

        let in_thread = by_id(&|mailing| is_in_thread(mailing, head));
        let subject = head.subject.to_lowercase();
        let found = in_thread.or_else(|| by_reference(&|word| subject.contains(word)));
        found.or_else(|| by_reference(&quotes))
    }
}

/// The random part of a Message-ID. Reports wrap and escape the rest.
fn secret(mailing: &Mailing) -> &str {
    mailing
        .message_id
        .trim_start_matches('<')
        .split('@')
        .next()
        .unwrap_or_default()
}

fn is_in_thread(mailing: &Mailing, head: &HeaderSummary) -> bool {
    head.thread
        .iter()
        .any(|id| id.eq_ignore_ascii_case(&mailing.message_id))
}

fn is_automatic(head: &HeaderSummary) -> bool {
    let subject = head.subject.to_lowercase();
    head.is_automatic
        || head.is_report
        || AUTOMATIC
            .iter()
            .any(|beginning| subject.starts_with(beginning))
}

fn domain_of(address: &str) -> Option<&str> {
    registered_domain(address.rsplit_once('@')?.1)
}

/// Whether `from` is at the domain of the recipient `to`. Where strangers have addresses too, such
/// as at a help desk service or beside the person's `own`, it must be the very address.
pub(super) fn speaks_for(from: &str, to: &str, own: &[String]) -> bool {
    let Some(domain) = domain_of(from) else {
        return false;
    };
    let is_shared = is_provider(domain)
        || is_mailing_service(domain)
        || own.iter().any(|own| domain_of(own) == Some(domain));
    // Two hosts side by side may be two customers of a service that Allod does not know.
    let host = |address: &str| format!(".{}", address.rsplit('@').next().unwrap_or_default());
    let is_nested = host(to).ends_with(&host(from)) || host(from).ends_with(&host(to));
    to == from || (domain_of(to) == Some(domain) && !is_shared && is_nested)
}

/// Whether an address [`speaks_for`] the recipient of one of the request's letters.
pub(super) fn is_recipient(request: &Proceeding, from: &str, own: &[String]) -> bool {
    let is_answered_for = |to: &str| speaks_for(from, &to.to_lowercase(), own);
    if request.mailings.is_empty() {
        let mut letters = request.steps.iter().filter_map(|step| step.letter.as_ref());
        return letters.any(|letter| is_answered_for(&letter.email));
    }

    // An address that was corrected before sending, or that bounced, may be a stranger's.
    let mut mailed = request.mailings.iter().filter(|mailing| {
        matches!(
            mailing.outcome,
            MailingOutcome::Sent | MailingOutcome::Unknown
        )
    });
    mailed.any(|mailing| is_answered_for(&mailing.to))
}

/// Keeps a mail with the request that it answers. This is durable, and a second call with the same
/// mail adds nothing.
///
/// # Errors
/// Only if the store or the sandbox fails. A mail that can't be parsed is kept by its headers.
pub async fn file(
    api: &Api,
    head: &HeaderSummary,
    arrived: Timestamp,
    mail: Vec<u8>,
    is_whole: bool,
) -> Reply<FilingOutcome> {
    let id = format!("{:010x}", head.digest >> 24);
    let before = awaited(api).await?;
    if before
        .requests
        .iter()
        .any(|request| request.find_reply(&id).is_some())
    {
        return Ok(FilingOutcome::Known);
    }
    let sought = before.sought();
    let contents = match tokio::task::spawn_blocking(move || reply::read(&mail, &sought)).await {
        Ok(Ok(contents)) => contents,
        Ok(Err(Stopped::NotStarted)) => {
            return Err(Failure::from_stopped_reader(
                Stopped::NotStarted,
                &head.from,
            ));
        }
        _ => MailContents {
            is_cut: true,
            ..MailContents::default()
        },
    };
    let Some((request, mailing)) = before.matched(head, &contents) else {
        return Ok(FilingOutcome::NoReply);
    };

    let _turn = store::lock(api).await;
    let Some(mut request) = store::named(api, &request.request).await? else {
        return Ok(FilingOutcome::NoReply);
    };
    let mut reply = LetterReply {
        reply: id,
        at: format_sortable(arrived),
        from: head.from.clone(),
        kind: match contents.delivery {
            Some(Delivery::Failed) => ReplyKind::Bounce,
            None if !is_automatic(head) => ReplyKind::Reply,
            _ => ReplyKind::Automatic,
        },
        matched_by: if mailing.is_some() {
            ReplyMatch::Thread
        } else {
            ReplyMatch::Reference
        },
        sure: domain_of(&head.from) == Some(&head.confirmed)
            && is_recipient(&request, &head.from, &before.own),
        delayed: contents.delivery == Some(Delivery::Delayed),
        subject: head.subject.clone(),
        text: contents.text,
        cut: contents.is_cut || !is_whole,
        ..LetterReply::default()
    };
    if reply.sure {
        reply.message_id.clone_from(&head.message_id);
    }
    let bounced = if reply.kind == ReplyKind::Bounce {
        mailing
    } else {
        None
    };
    let comes_back = |one: &Mailing| {
        one.outcome != MailingOutcome::Bounced
            && bounced.is_some_and(|bounced| bounced.message_id == one.message_id)
    };
    if request.find_reply(&reply.reply).is_some()
        || (bounced.is_some() && !request.all_mailings().any(comes_back))
    {
        return Ok(FilingOutcome::Known);
    } else if !request.has_room_for(&reply) {
        return Ok(FilingOutcome::TooMany);
    }
    // The files of a report are the person's own letter, and the last file of a cut mail is broken.
    let mut room = if reply.is_doubtful() {
        DOUBTFUL_MAX_BYTES
    } else {
        MAIL_MAX_BYTES
    };
    if contents.delivery.is_none() && is_whole {
        for file in contents.files {
            if file.bytes.len() > room {
                reply.cut = true;
                continue;
            }
            room -= file.bytes.len();
            reply
                .kept
                .push(files::store_answer_file(api, &file.name, &file.bytes).await?);
            reply.files.push(file.name);
        }
    }
    let mut changed = vec![("replies", request.replies.len())];
    if let Some(place) = request.mailings.iter().position(comes_back) {
        if request.is_undone_by(&request.mailings[place], reply.day()) {
            changed.push(("steps", request.steps.len()));
            request.steps.push(LetterStep {
                what: StepKind::Bounced,
                on: reply.day(),
                ..LetterStep::default()
            });
        }

        request.mailings[place].outcome = MailingOutcome::Bounced;
        reply.undelivered_to.clone_from(&request.mailings[place].to);
        changed.push(("mailings", place));
    } else if let Some(place) = request
        .own_replies
        .iter()
        .position(|own| comes_back(&own.mailing))
    {
        let mailing = &mut request.own_replies[place].mailing;
        mailing.outcome = MailingOutcome::Bounced;
        reply.undelivered_to.clone_from(&mailing.to);
        changed.push(("own_replies", place));
    }
    request.replies.push(reply);
    store::write(api, &request, &changed).await?;
    Ok(FilingOutcome::New)
}

pub async fn set_reply_aside(
    api: Api,
    SetReplyAside { id, reply }: SetReplyAside,
) -> Reply<RequestJson> {
    let _turn = store::lock(&api).await;
    let mut request = find(&api, &id)
        .await?
        .letter
        .ok_or(LetterRefusal::OverAllod { id })?
        .proceeding;
    let place = request.replies.iter().position(|one| one.reply == reply);
    let place = place.ok_or_else(|| LetterRefusal::NoReply {
        id: request.reference(),
    })?;
    request.replies[place].aside = true;
    store::write(&api, &request, &[("replies", place)]).await?;
    Ok(described(request, today(&api), false))
}
