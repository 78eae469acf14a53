//! Sends a letter through the person's mailbox.
//!
//! The caller must return the fingerprint of the mail that it showed. Each attempt changes that
//! fingerprint, so one approval sends one mail at most. Only the control API has this route: no
//! rule, assistant or gateway leads here.

use allod_api::{
    LetterJson, LetterStep, MAILINGS_MAX, MailedRequestJson, Mailing, MailingOutcome, Medium,
    OutgoingMail, Proceeding, RequestJson, SendLetter, StepKind,
};
use allod_app::server::{Api, Reply, internal_failure};
use allod_formats::time_text::format_sortable;
use allod_mail::{Account, Imap, Smtp};
use allod_messages::{
    letter_format::{self, SendingHeaders},
    letters::{refusal::LetterRefusal, standing},
};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use super::{
    composer::recipient,
    listing::{described, find, today},
    store,
};
use crate::{companies::lookup, mailboxes, mailboxes::Service};

/// Finds a request, and adds the mail that Allod would send if it has an unsent letter that can go
/// by email.
pub async fn with_outgoing(api: &Api, id: &str) -> Reply<RequestJson> {
    let mut request = find(api, id).await?;
    let Some(LetterJson {
        proceeding,
        outgoing,
        ..
    }) = &mut request.letter
    else {
        return Ok(request);
    };

    let place = proceeding.newest_letter_index();
    let has_email = proceeding.steps[place]
        .letter
        .as_ref()
        .is_some_and(|letter| !letter.email.is_empty());
    if !proceeding.is_unsent() || !has_email || standing::paper_ways(proceeding, place).is_some() {
        return Ok(request);
    }

    // The person may have corrected the address since, such as after a bounce. A newer guess
    // changes nothing.
    let company = lookup::one(api, &proceeding.addressee()).await.ok();
    let company = company.map(|company| recipient(company.who, proceeding, place));
    let confirmed = company
        .filter(|company| !company.guessed)
        .and_then(|company| company.email);
    let enclosed = proceeding.enclosures(place);
    let step = &mut proceeding.steps[place];
    let letter = step.letter.get_or_insert_default();
    if let Some(email) = confirmed {
        letter.email = email;
        step.guessed = false;
    }

    if allod_mail::is_address(&letter.email) {
        let shown = (
            &proceeding.request,
            &*letter,
            enclosed,
            &proceeding.mailings,
        );
        let fingerprint = HEXLOWER.encode(&Sha256::digest(
            serde_json::to_vec(&shown).expect("it is plain data"),
        ));
        let from = sending_mailboxes(api).await?;
        *outgoing = Some(OutgoingMail {
            from,
            to: letter.email.clone(),
            fingerprint,
        });
    }
    Ok(request)
}

pub async fn send_letter(api: Api, asked: SendLetter) -> Reply<MailedRequestJson> {
    // A caller that hangs up must not leave the outcome unknown.
    api.run_to_completion(|api| async move { send(&api, asked).await })
        .await
}

async fn send(api: &Api, asked: SendLetter) -> Reply<MailedRequestJson> {
    // A second click and a quick bounce both wait here until the outcome is stored.
    let turn = store::lock(api).await;
    let id = asked.id;
    let mut request = with_outgoing(api, &id).await?;
    let LetterJson {
        proceeding,
        outgoing,
        ..
    } = request
        .letter
        .as_mut()
        .ok_or(LetterRefusal::OverAllod { id })?;
    let id = proceeding.reference();

    let outgoing = match outgoing {
        None if proceeding.is_unsent() => return Err(LetterRefusal::NoEmail { id }.into()),
        None => return Err(LetterRefusal::NothingToSend { id }.into()),
        Some(_) if free_place(proceeding) >= MAILINGS_MAX => {
            return Err(LetterRefusal::TooManyMails { id }.into());
        }
        Some(outgoing) => outgoing,
    };
    let account = mailboxes::sender(api, asked.from.as_deref()).await?;

    if let Some(earlier) = proceeding.failed_mailing()
        && proceeding.is_in_doubt()
        && !asked.again
    {
        return Err(LetterRefusal::MaybeSent {
            id,
            on: earlier.day().into(),
        }
        .into());
    } else if asked.dry_run {
        outgoing.from = vec![account.address];
        return Ok(MailedRequestJson {
            request,
            in_sent_folder: false,
        });
    } else if asked.fingerprint != outgoing.fingerprint {
        return Err(LetterRefusal::Changed { id }.into());
    }

    let (message_id, mail) = submit(api, proceeding, &account, &outgoing.to).await?;
    drop(turn);
    let in_sent_folder = keep_copy(&account, &message_id, &mail)
        .await
        .unwrap_or(false);
    Ok(MailedRequestJson {
        request: described(proceeding.clone(), today(api), false),
        in_sent_folder,
    })
}

/// The index of the next mailing. It replaces one that never left.
fn free_place(proceeding: &Proceeding) -> usize {
    let is_free = proceeding
        .mailings
        .last()
        .is_some_and(|last| last.outcome == MailingOutcome::Refused);
    proceeding.mailings.len() - usize::from(is_free)
}

/// Gives the newest letter to the mail server, and returns its Message-ID and its bytes.
async fn submit(
    api: &Api,
    proceeding: &mut Proceeding,
    account: &Account,
    to: &str,
) -> Reply<(String, Vec<u8>)> {
    let letter = proceeding.newest_letter_index();
    let place = free_place(proceeding);
    let now = api.now();
    let sent = LetterStep {
        what: StepKind::Sent,
        on: today(api),
        by: Some(Medium::Email),
        ..LetterStep::default()
    };
    standing::check_next_step(proceeding, &sent, sent.on)?;
    let from = &account.address;
    let message_id = new_message_id(account)?;
    let written = proceeding.steps[letter].letter.clone().unwrap_or_default();
    let sending = SendingHeaders {
        from,
        message_id: &message_id,
        at: now,
    };
    let mail = letter_format::render_mail(&written, &proceeding.enclosures(letter), sending);

    let failure = |error| mailboxes::failure(account, Service::Smtp, error);
    let server = Smtp::connect(account).await.map_err(failure)?;
    proceeding.mailings.truncate(place);
    proceeding.mailings.push(Mailing {
        message_id: message_id.clone(),
        from: from.clone(),
        to: to.to_owned(),
        at: format_sortable(now),
        letter: letter as u64,
        outcome: MailingOutcome::Unknown,
    });
    // Durable before sent: after a crash the person is asked, and a reply still finds its request.
    store::write(api, proceeding, &[("mailings", place)]).await?;
    match server.send(to, &mail).await {
        Ok(()) => {
            proceeding.mailings[place].outcome = MailingOutcome::Sent;
            proceeding.steps.push(sent);
            store::write(
                api,
                proceeding,
                &[("mailings", place), ("steps", proceeding.steps.len() - 1)],
            )
            .await?;
            Ok((message_id, mail))
        }
        Err(error @ allod_mail::Error::OutcomeUnknown) => Err(failure(error)),
        Err(error) => {
            proceeding.mailings[place].outcome = MailingOutcome::Refused;
            store::write(api, proceeding, &[("mailings", place)]).await?;
            let allod_mail::Error::Rejected(said) = error else {
                return Err(failure(error));
            };

            let who = proceeding.addressee();
            let about = proceeding.family().to_owned();
            Err(LetterRefusal::Rejected {
                to: to.to_owned(),
                said,
                who,
                about,
            }
            .into())
        }
    }
}

/// The addresses of the mailboxes that can send.
pub(super) async fn sending_mailboxes(api: &Api) -> Reply<Vec<String>> {
    let accounts = mailboxes::accounts(api).await?;
    Ok(accounts
        .filter(|account| account.smtp.is_some())
        .map(|account| account.address)
        .collect())
}

pub(super) fn new_message_id(account: &Account) -> Reply<String> {
    let mut random = [0; 16];
    getrandom::fill(&mut random).map_err(|_| internal_failure("random"))?;
    Ok(format!(
        "<{}@{}>",
        HEXLOWER.encode(&random),
        account.address.rsplit('@').next().unwrap_or_default()
    ))
}

pub(super) async fn keep_copy(
    account: &Account,
    message_id: &str,
    mail: &[u8],
) -> Result<bool, allod_mail::Error> {
    let mut mailbox = Imap::connect(account).await?;
    let is_kept = mailbox.store_in_sent(message_id, mail).await;
    mailbox.logout().await;
    is_kept
}
