//! Finds the request that an incoming mail answers, and stores the mail with it.
//!
//! A mail matches by the Message-ID of a letter or by the request's reference, and never by its
//! sender alone. Storing it imports nothing and leaves the deadline running. Only a bounce changes the
//! request's state. It quotes a Message-ID, or else the reference and the recipient of a letter that
//! the person sent by hand, since their mail program chose its Message-ID.

use std::time::Duration;

use allod_api::{
    LetterReply, LetterStep, MAILINGS_MAX, Mailing, MailingOutcome, Proceeding, ReplyKind,
    ReplyMatch, RequestJson, SetReplyAside, StepKind,
};
pub use allod_formats::reply::MAIL_MAX_BYTES;
use allod_formats::{
    import::mail::HeaderSummary,
    reply::{self, Attachment, Delivery, MailContents},
};
use allod_handlers::{
    files,
    records::sender::load_sender,
    server::{Api, Reply},
};
use allod_household_wording::letters::refusal::LetterRefusal;
use allod_platform::sandbox::Stopped;
use allod_protocol::model::time::Timestamp;
use allod_runtime::failure::Failure;
use allod_text::{
    sender_names::{is_mailing_service, is_provider, registered_domain},
    time_text::{format_sortable, parse_rfc3339},
};

use super::{
    listing::{describe_letter, find_proceeding},
    store::{self, ListItem},
};
use crate::mail_accounts;

/// How far the provider's clock may be behind ours.
const CLOCK_SLACK: Duration = Duration::from_hours(24);
/// For how long after a mailing delivery reports are searched for its Message-ID.
const DELIVERY_REPORT_WINDOW: Duration = Duration::from_secs(30 * 86_400);
/// The limit for the stored files of a mail that anybody could have written.
const DOUBTFUL_MAX_BYTES: usize = 4 * 1024 * 1024;

/// How the made-up Message-ID begins under which a letter that was sent by hand has bounced.
const BY_HAND: &str = "by-hand.";

/// How the subjects of automatic replies begin. Not all of them have a header that says so.
const AUTO_REPLY_PREFIXES: [&str; 6] = [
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
    /// The person's own addresses. A mail from one of them is not a reply.
    own_addresses: Vec<String>,
}

/// The result of filing a mail with its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FilingOutcome {
    /// It was stored.
    New,
    /// It was stored before.
    Known,
    /// It is a reply, but its request has reached the limit for replies of its kind.
    TooMany,
    /// It answers no request.
    NoReply,
}

/// The request that a mail is about.
struct RequestMatch<'r> {
    request: &'r Proceeding,
    /// The last mailing whose Message-ID the mail names. It is `None` for a match by reference.
    mailing: Option<Mailing>,
}

/// Loads the requests that may get a reply. Call it after fetching the mails to test, so that it
/// knows every letter that they can answer.
pub async fn load_open_requests(api: &Api) -> Reply<OpenRequests> {
    let mut requests = store::load_all(api).await?;
    requests.retain(|request| request.last_step(StepKind::Withdrawn).is_none());

    let mut own_addresses = Vec::new();
    if !requests.is_empty() {
        let accounts = mail_accounts::load_accounts(api).await?;
        own_addresses.extend(accounts.map(|account| account.address));
        own_addresses.push(load_sender(api).await?.email.to_lowercase());
        own_addresses.retain(|address| !address.is_empty());
    }

    Ok(OpenRequests {
        requests,
        own_addresses,
    })
}

impl OpenRequests {
    /// Whether no request can get a reply.
    pub fn is_empty(&self) -> bool {
        self.requests.is_empty()
    }

    /// Whether the whole mail must be downloaded: its headers name a letter, or its text may.
    pub fn needs_full_mail(&self, headers: &HeaderSummary, arrived: Timestamp) -> bool {
        // A real bounce often fails the provider's checks. Its Message-ID authenticates it instead.
        if headers.has_failed && !may_be_delivery_report(headers) {
            return false;
        }
        if self.own_addresses.contains(&headers.from) {
            return false;
        }

        self.requests
            .iter()
            .any(|request| self.may_concern(request, headers, arrived))
    }

    /// Whether a mail with these headers may be about `request`.
    fn may_concern(
        &self,
        request: &Proceeding,
        headers: &HeaderSummary,
        arrived: Timestamp,
    ) -> bool {
        let names_request = headers
            .subject
            .to_lowercase()
            .contains(&request.reference())
            || request
                .all_mailings()
                .any(|mailing| is_in_thread(mailing, headers));
        if names_request {
            return true;
        }

        let was_mailed_recently = |mailing: &Mailing| {
            parse_time_before(&mailing.at, arrived)
                .is_some_and(|mailed_at| arrived <= mailed_at.after(DELIVERY_REPORT_WINDOW))
        };
        let may_have_bounced = request.all_mailings().any(was_mailed_recently)
            || mailing_by_hand(request).is_some_and(|mailing| was_mailed_recently(&mailing));
        if may_be_delivery_report(headers) && may_have_bounced {
            return true;
        }

        let awaits_answer = request.last_step(StepKind::Answered).is_none()
            && parse_time_before(&request.written, arrived).is_some();
        let is_ad = headers.company.iter().any(|company| company.ads > 0);
        awaits_answer && !is_ad && is_from_recipient(request, &headers.from, &self.own_addresses)
    }

    /// The Message-ID tokens, the references and the recipients by which a mail's text can name a letter.
    fn search_terms(&self) -> Vec<String> {
        let tokens = self
            .requests
            .iter()
            .flat_map(Proceeding::all_mailings)
            .map(|mailing| message_id_token(mailing).to_owned());
        let references = self.requests.iter().map(Proceeding::reference);
        let by_hand = self.requests.iter().filter_map(mailing_by_hand);
        let recipients = by_hand.map(|mailing| mailing.to.to_lowercase());
        tokens.chain(references).chain(recipients).collect()
    }

    /// Finds the request that a mail is about. Its thread counts first, then a reference in its
    /// subject, then one in its text.
    fn find_match(
        &self,
        headers: &HeaderSummary,
        contents: &MailContents,
    ) -> Option<RequestMatch<'_>> {
        let is_quoted = |term: &str| contents.quotes.iter().any(|quote| quote == term);

        // If Allod sent the letter, a report never matches by reference: the report about a later
        // reply carries the reference too, although the letter itself arrived.
        if let Some(delivery) = &contents.delivery {
            let by_message_id = self.find_by_mailing(|mailing| {
                is_in_thread(mailing, headers) || is_quoted(message_id_token(mailing))
            });
            if by_message_id.is_some() || *delivery != Delivery::Failed {
                return by_message_id;
            }
            return self.find_sent_by_hand(is_quoted);
        }
        if headers.has_failed {
            return None;
        }

        let subject = headers.subject.to_lowercase();
        self.find_by_mailing(|mailing| is_in_thread(mailing, headers))
            .or_else(|| self.find_by_reference(|reference| subject.contains(reference)))
            .or_else(|| self.find_by_reference(is_quoted))
    }

    fn find_by_mailing(&self, is_named: impl Fn(&Mailing) -> bool) -> Option<RequestMatch<'_>> {
        self.requests.iter().find_map(|request| {
            let mailing = request.all_mailings().rfind(|mailing| is_named(mailing))?;
            Some(RequestMatch {
                request,
                mailing: Some(mailing.clone()),
            })
        })
    }

    /// Finds the request whose reference and recipient a bounce quotes.
    fn find_sent_by_hand(&self, is_quoted: impl Fn(&str) -> bool) -> Option<RequestMatch<'_>> {
        self.requests.iter().find_map(|request| {
            let mailing = mailing_by_hand(request)?;
            let is_named = is_quoted(&request.reference()) && is_quoted(&mailing.to.to_lowercase());
            is_named.then_some(RequestMatch {
                request,
                mailing: Some(mailing),
            })
        })
    }

    fn find_by_reference(&self, is_named: impl Fn(&str) -> bool) -> Option<RequestMatch<'_>> {
        let request = self
            .requests
            .iter()
            .find(|request| is_named(&request.reference()))?;
        Some(RequestMatch {
            request,
            mailing: None,
        })
    }
}

/// Describes the mail in which the person may have sent the newest letter by hand. A bounce can come
/// before they say that they sent it. There is none if Allod sent that letter, or if the company has
/// shown that it got it.
fn mailing_by_hand(request: &Proceeding) -> Option<Mailing> {
    let index = request.newest_letter_index();
    let step = request.steps.get(index)?;
    let letter = step.letter.as_ref()?;
    let has_arrived = request.steps[index..]
        .iter()
        .any(|later| later.what.is_answer());
    let is_mailed = request.last_mailing().is_some_and(|last| !is_by_hand(last));
    let has_room = request.mailings.len() < MAILINGS_MAX;
    if letter.email.is_empty() || has_arrived || is_mailed || !has_room {
        return None;
    }

    let day = request.sent_step(index).map_or(step.on, |sent| sent.on);
    Some(Mailing {
        message_id: format!(
            "<{BY_HAND}{}.{}@allod.invalid>",
            request.reference(),
            request.mailings.len()
        ),
        to: letter.email.clone(),
        at: format_sortable(day.noon().0),
        letter: index as u64,
        ..Mailing::default()
    })
}

fn is_by_hand(mailing: &Mailing) -> bool {
    message_id_token(mailing).starts_with(BY_HAND)
}

/// Parses a stored time. Returns `None` if it lies after `arrived` by more than clocks can differ.
fn parse_time_before(time: &str, arrived: Timestamp) -> Option<Timestamp> {
    parse_rfc3339(time).filter(|time| *time <= arrived.after(CLOCK_SLACK))
}

fn may_be_delivery_report(headers: &HeaderSummary) -> bool {
    // Some mail servers give no sender, or a garbled one.
    headers.is_report || headers.from.is_empty() || headers.from.starts_with("post_master@")
}

/// The random part of a mailing's Message-ID. Delivery reports wrap and escape the rest.
fn message_id_token(mailing: &Mailing) -> &str {
    mailing
        .message_id
        .trim_start_matches('<')
        .split('@')
        .next()
        .unwrap_or_default()
}

fn is_in_thread(mailing: &Mailing, headers: &HeaderSummary) -> bool {
    headers
        .thread
        .iter()
        .any(|id| id.eq_ignore_ascii_case(&mailing.message_id))
}

fn is_automatic(headers: &HeaderSummary) -> bool {
    let subject = headers.subject.to_lowercase();
    headers.is_automatic
        || headers.is_report
        || AUTO_REPLY_PREFIXES
            .iter()
            .any(|prefix| subject.starts_with(prefix))
}

fn registered_domain_of(address: &str) -> Option<&str> {
    let (_, host) = address.rsplit_once('@')?;
    registered_domain(host)
}

/// Whether the sender `from` may answer a mail that went to `to`, because both are at one domain.
///
/// Where strangers have addresses too, such as at a mail provider, a help desk service or the
/// domain of one of `own_addresses`, it must be the same address.
pub(super) fn may_answer_for(from: &str, to: &str, own_addresses: &[String]) -> bool {
    let Some(domain) = registered_domain_of(from) else {
        return false;
    };
    let is_at_domain = |address: &str| registered_domain_of(address) == Some(domain);
    let is_shared_domain = is_provider(domain)
        || is_mailing_service(domain)
        || own_addresses.iter().any(|address| is_at_domain(address));

    // Two sibling hosts may be two customers of a service that Allod does not know.
    let dotted_host =
        |address: &str| format!(".{}", address.rsplit('@').next().unwrap_or_default());
    let from_host = dotted_host(from);
    let to_host = dotted_host(to);
    let are_hosts_nested = to_host.ends_with(&from_host) || from_host.ends_with(&to_host);

    to == from || (is_at_domain(to) && !is_shared_domain && are_hosts_nested)
}

/// Whether the sender `from` may answer for the recipient of one of the request's letters, as
/// [`may_answer_for`] decides.
pub(super) fn is_from_recipient(
    request: &Proceeding,
    from: &str,
    own_addresses: &[String],
) -> bool {
    let answers_for = |to: &str| may_answer_for(from, &to.to_lowercase(), own_addresses);

    // Without a mailing of Allod's, the person sent the letters by hand.
    if request.mailings.iter().all(is_by_hand) {
        return request
            .steps
            .iter()
            .filter_map(|step| step.letter.as_ref())
            .any(|letter| {
                request.outcome_at(&letter.email).is_none() && answers_for(&letter.email)
            });
    }

    // An address that was corrected before sending, or that bounced, may be a stranger's.
    request
        .mailings
        .iter()
        .filter(|mailing| {
            matches!(
                mailing.outcome,
                MailingOutcome::Sent | MailingOutcome::Unknown
            )
        })
        .any(|mailing| answers_for(&mailing.to))
}

/// Stores a mail durably with the request that it answers. A second call with the same mail adds
/// nothing. `is_whole` is false if the download stopped at [`MAIL_MAX_BYTES`].
///
/// # Errors
/// Only if the store or the sandbox fails. Of a mail that can't be parsed, the headers are stored.
pub async fn file_reply(
    api: &Api,
    headers: &HeaderSummary,
    arrived: Timestamp,
    mail: Vec<u8>,
    is_whole: bool,
) -> Reply<FilingOutcome> {
    let reply_id = reply_id_of(headers.digest);
    let twin_id = reply_id_of(headers.twin_digest);
    let open = load_open_requests(api).await?;
    // An unconfirmed copy, such as a saved one, adds nothing to the confirmed mail.
    let has_reply = |request: &Proceeding| {
        let twin = request.find_reply(&twin_id);
        request.find_reply(&reply_id).is_some()
            || twin.is_some_and(|twin| twin.sure || headers.confirmed.is_empty())
    };
    if open.requests.iter().any(has_reply) {
        return Ok(FilingOutcome::Known);
    }

    let contents = parse_in_sandbox(mail, open.search_terms(), &headers.from).await?;
    let Some(RequestMatch { request, mailing }) = open.find_match(headers, &contents) else {
        return Ok(FilingOutcome::NoReply);
    };

    // The request may have changed while the mail was parsed, so it is loaded again under the lock.
    let _guard = store::lock(api).await;
    let Some(mut request) = store::find_by_id_prefix(api, &request.request).await? else {
        return Ok(FilingOutcome::NoReply);
    };

    let is_sender_confirmed = registered_domain_of(&headers.from) == Some(&headers.confirmed);
    let mut reply = LetterReply {
        reply: reply_id,
        at: format_sortable(arrived),
        from: headers.from.clone(),
        kind: classify_reply(headers, &contents),
        matched_by: match mailing {
            Some(_) => ReplyMatch::Thread,
            None => ReplyMatch::Reference,
        },
        sure: is_sender_confirmed
            && is_from_recipient(&request, &headers.from, &open.own_addresses),
        delayed: contents.delivery == Some(Delivery::Delayed),
        subject: headers.subject.clone(),
        text: contents.text,
        cut: contents.is_cut || !is_whole,
        ..LetterReply::default()
    };
    if reply.sure {
        reply.message_id.clone_from(&headers.message_id);
    }

    let is_copy = |stored: &LetterReply| {
        let names = contents.files.iter().map(|file| &file.name);
        stored.reply == twin_id && stored.text == reply.text && stored.files.iter().eq(names)
    };
    if let Some(index) = request.replies.iter().position(is_copy) {
        if reply.sure {
            let copy = &request.replies[index];
            reply.reply.clone_from(&copy.reply);
            reply.aside = copy.aside;
            if is_whole {
                store_reply_files(api, &mut reply, contents.files).await?;
            }
            request.replies[index] = reply;
            store::save_items(api, &request, &[ListItem::Reply(index)]).await?;
        }
        return Ok(FilingOutcome::Known);
    }

    let bounced = if reply.kind == ReplyKind::Bounce {
        mailing.as_ref()
    } else {
        None
    };
    if let Some(by_hand) = bounced.filter(|bounced| is_by_hand(bounced)) {
        let is_repeated = request.is_unsent() && request.last_mailing().is_some();
        let is_earlier = parse_time_before(&by_hand.at, arrived).is_none();
        if is_repeated || is_earlier {
            return Ok(FilingOutcome::Known);
        }
        request.mailings.push(by_hand.clone());
    }

    let is_repeated_bounce = bounced.is_some_and(|bounced| {
        !request
            .all_mailings()
            .any(|mailing| is_newly_bounced(mailing, bounced))
    });
    if is_repeated_bounce || request.find_reply(&reply.reply).is_some() {
        return Ok(FilingOutcome::Known);
    }
    if !request.has_room_for(&reply) {
        return Ok(FilingOutcome::TooMany);
    }

    // The files of a report are the person's own letter, and the last file of a cut mail is broken.
    if contents.delivery.is_none() && is_whole {
        store_reply_files(api, &mut reply, contents.files).await?;
    }

    let mut changed = vec![ListItem::Reply(request.replies.len())];
    if let Some(bounced) = bounced {
        changed.extend(mark_bounced(&mut request, bounced, &mut reply));
    }
    request.replies.push(reply);
    store::save_items(api, &request, &changed).await?;
    Ok(FilingOutcome::New)
}

fn reply_id_of(digest: u64) -> String {
    format!("{:010x}", digest >> 24)
}

/// Parses a mail in a child process, and searches it for `search_terms`. A mail that the parser
/// fails on counts as empty and cut.
async fn parse_in_sandbox(
    mail: Vec<u8>,
    search_terms: Vec<String>,
    sender: &str,
) -> Reply<MailContents> {
    match tokio::task::spawn_blocking(move || reply::read(&mail, &search_terms)).await {
        Ok(Ok(contents)) => Ok(contents),
        Ok(Err(Stopped::NotStarted)) => {
            Err(Failure::from_stopped_reader(Stopped::NotStarted, sender))
        }
        _ => Ok(MailContents {
            is_cut: true,
            ..MailContents::default()
        }),
    }
}

fn classify_reply(headers: &HeaderSummary, contents: &MailContents) -> ReplyKind {
    match contents.delivery {
        Some(Delivery::Failed) => ReplyKind::Bounce,
        None if !is_automatic(headers) => ReplyKind::Reply,
        _ => ReplyKind::Automatic,
    }
}

/// Stores the attachments that fit within the reply's limit. If one does not, the reply is marked
/// as cut.
async fn store_reply_files(
    api: &Api,
    reply: &mut LetterReply,
    attachments: Vec<Attachment>,
) -> Reply<()> {
    let mut bytes_left = if reply.is_doubtful() {
        DOUBTFUL_MAX_BYTES
    } else {
        MAIL_MAX_BYTES
    };

    for attachment in attachments {
        if attachment.bytes.len() > bytes_left {
            reply.cut = true;
            continue;
        }

        bytes_left -= attachment.bytes.len();
        let stored = files::store_answer_file(api, &attachment.name, &attachment.bytes).await?;
        reply.kept.push(stored);
        reply.files.push(attachment.name);
    }
    Ok(())
}

/// Whether `mailing` is the one that bounced, and is not marked as such yet.
fn is_newly_bounced(mailing: &Mailing, bounced: &Mailing) -> bool {
    mailing.outcome != MailingOutcome::Bounced && mailing.message_id == bounced.message_id
}

/// Marks the mailing of a letter or of an own reply as bounced, and notes its recipient in
/// `report`. Returns the items of the request that changed.
fn mark_bounced(
    request: &mut Proceeding,
    bounced: &Mailing,
    report: &mut LetterReply,
) -> Vec<ListItem> {
    let is_target = |mailing: &Mailing| is_newly_bounced(mailing, bounced);
    let mut changed = Vec::new();

    let mailing = if let Some(index) = request.mailings.iter().position(is_target) {
        if request.is_undone_by(&request.mailings[index], report.day()) {
            changed.push(ListItem::Step(request.steps.len()));
            request.steps.push(LetterStep {
                what: StepKind::Bounced,
                on: report.day(),
                ..LetterStep::default()
            });
        }
        changed.push(ListItem::Mailing(index));
        &mut request.mailings[index]
    } else if let Some(index) = request
        .own_replies
        .iter()
        .position(|own| is_target(&own.mailing))
    {
        changed.push(ListItem::OwnReply(index));
        &mut request.own_replies[index].mailing
    } else {
        return changed;
    };

    mailing.outcome = MailingOutcome::Bounced;
    report.undelivered_to.clone_from(&mailing.to);
    changed
}

/// Records the person's decision that a received mail is not an answer.
pub async fn set_reply_aside(
    api: Api,
    SetReplyAside {
        id,
        reply: reply_id,
    }: SetReplyAside,
) -> Reply<RequestJson> {
    let _guard = store::lock(&api).await;
    let mut request = find_proceeding(&api, id).await?;
    let index = request
        .replies
        .iter()
        .position(|reply| reply.reply == reply_id)
        .ok_or_else(|| LetterRefusal::NoReply {
            id: request.reference(),
        })?;

    request.replies[index].aside = true;
    store::save_items(&api, &request, &[ListItem::Reply(index)]).await?;
    Ok(describe_letter(&api, request))
}
