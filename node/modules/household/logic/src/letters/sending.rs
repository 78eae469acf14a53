//! Sends a letter through the person's mail account.
//!
//! The caller must return the fingerprint of the mail that it showed. Each attempt changes that
//! fingerprint, so one approval sends one mail at most. Only the control API has this route: no
//! rule, assistant or gateway leads here.

use allod_api::{
    LetterJson, LetterStep, MAILINGS_MAX, MailedRequestJson, Mailing, MailingOutcome, Medium,
    OutgoingMail, Proceeding, RequestJson, SendLetter, StepKind,
};
use allod_export::letter_file::{self, SendingHeaders};
use allod_handlers::server::{Api, Reply, internal_failure};
use allod_household_wording::letters::{refusal::LetterRefusal, standing};
use allod_mail::{Account, Imap, Smtp};
use allod_text::time_text::format_sortable;
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use super::{
    composer::recipient_for_letter,
    listing::{add_earlier_request, describe_letter, find_request},
    store::{self, ListItem},
};
use crate::{
    companies::lookup,
    mail_accounts::{self, Service},
    today,
};

/// Finds a request. If it has an unsent letter that can go by email, the result also describes the
/// mail that Allod would send.
pub async fn find_with_outgoing_mail(api: &Api, id: &str) -> Reply<RequestJson> {
    let mut request = find_request(api, id).await?;
    add_earlier_request(api, &mut request).await?;
    if let Some(letter) = &mut request.letter {
        letter.outgoing = prepare_outgoing_mail(api, &mut letter.proceeding).await?;
    }
    Ok(request)
}

/// Updates the recipient of the newest letter, and describes the mail that would carry it. Returns
/// `None` if that letter was sent or can't go by email.
async fn prepare_outgoing_mail(
    api: &Api,
    proceeding: &mut Proceeding,
) -> Reply<Option<OutgoingMail>> {
    let index = proceeding.newest_letter_index();
    let has_email = proceeding.steps[index]
        .letter
        .as_ref()
        .is_some_and(|letter| !letter.email.is_empty());
    let must_be_on_paper = standing::paper_ways(proceeding, index).is_some();
    if !proceeding.is_unsent() || !has_email || must_be_on_paper {
        return Ok(None);
    }

    // The person may have corrected the address since, such as after a bounce. A newer guess
    // changes nothing.
    let confirmed_email = find_confirmed_email(api, proceeding, index).await;
    let enclosures = proceeding.enclosures(index);
    let step = &mut proceeding.steps[index];
    let letter = step.letter.get_or_insert_default();
    if let Some(email) = confirmed_email {
        letter.email = email;
        step.guessed = false;
    }
    if !allod_mail::is_address(&letter.email) {
        return Ok(None);
    }

    // The mailings are included, so that each attempt changes the fingerprint.
    let contents = (
        &proceeding.request,
        &*letter,
        enclosures,
        &proceeding.mailings,
    );
    let bytes = serde_json::to_vec(&contents).expect("it is plain data");
    Ok(Some(OutgoingMail {
        from: list_sending_addresses(api).await?,
        to: letter.email.clone(),
        fingerprint: HEXLOWER.encode(&Sha256::digest(bytes)),
    }))
}

/// The register's email address for the letter at step `index`, unless it is only a guess.
async fn find_confirmed_email(api: &Api, proceeding: &Proceeding, index: usize) -> Option<String> {
    let company = lookup::find_company(api, &proceeding.addressee())
        .await
        .ok()?;
    let company = recipient_for_letter(company.who, proceeding, index);
    if company.guessed { None } else { company.email }
}

/// Mails a request's unsent letter, and stores a copy in the account's Sent folder.
pub async fn send_letter(api: Api, input: SendLetter) -> Reply<MailedRequestJson> {
    // A caller that disconnects must not leave the outcome unknown.
    api.run_to_completion(|api| async move { check_and_send(&api, input).await })
        .await
}

async fn check_and_send(api: &Api, input: SendLetter) -> Reply<MailedRequestJson> {
    // A second click and a quick bounce both wait here until the outcome is stored.
    let guard = store::lock(api).await;
    let mut request = find_with_outgoing_mail(api, &input.id).await?;
    let Some(LetterJson {
        proceeding,
        outgoing,
        ..
    }) = &mut request.letter
    else {
        return Err(LetterRefusal::OverAllod { id: input.id }.into());
    };

    let id = proceeding.reference();
    let outgoing = match outgoing {
        None if proceeding.is_unsent() => return Err(LetterRefusal::NoEmail { id }.into()),
        None => return Err(LetterRefusal::NothingToSend { id }.into()),
        Some(outgoing) => outgoing,
    };
    if next_mailing_index(proceeding) >= MAILINGS_MAX {
        return Err(LetterRefusal::TooManyMails { id }.into());
    }

    let account = mail_accounts::choose_sending_account(api, input.from.as_deref()).await?;
    if let Some(earlier) = proceeding.failed_mailing()
        && proceeding.is_in_doubt()
        && !input.again
    {
        let on = earlier.day().into();
        return Err(LetterRefusal::MaybeSent { id, on }.into());
    }

    if input.dry_run {
        outgoing.from = vec![account.address];
        return Ok(MailedRequestJson {
            request,
            in_sent_folder: false,
        });
    }
    if input.fingerprint != outgoing.fingerprint {
        return Err(LetterRefusal::Changed { id }.into());
    }

    let (message_id, mail) = submit_newest_letter(api, proceeding, &account, &outgoing.to).await?;
    drop(guard);

    let in_sent_folder = copy_to_sent_folder(&account, &message_id, &mail)
        .await
        .unwrap_or(false);
    Ok(MailedRequestJson {
        request: describe_letter(api, proceeding.clone()),
        in_sent_folder,
    })
}

/// The index of the next mailing, which overwrites a last one that the server refused.
fn next_mailing_index(proceeding: &Proceeding) -> usize {
    let count = proceeding.mailings.len();
    match proceeding.mailings.last() {
        Some(last) if last.outcome == MailingOutcome::Refused => count - 1,
        _ => count,
    }
}

/// Submits the newest letter to the SMTP server and records the outcome. Returns the mail's
/// Message-ID and its bytes.
async fn submit_newest_letter(
    api: &Api,
    proceeding: &mut Proceeding,
    account: &Account,
    to: &str,
) -> Reply<(String, Vec<u8>)> {
    let letter_index = proceeding.newest_letter_index();
    let mailing_index = next_mailing_index(proceeding);
    let now = api.now();

    let sent_step = LetterStep {
        what: StepKind::Sent,
        on: today(api),
        by: Some(Medium::Email),
        ..LetterStep::default()
    };
    standing::check_next_step(proceeding, &sent_step, sent_step.on)?;

    let message_id = new_message_id(account)?;
    let letter = proceeding.steps[letter_index]
        .letter
        .clone()
        .unwrap_or_default();
    let headers = SendingHeaders {
        from: &account.address,
        message_id: &message_id,
        at: now,
    };
    let mail = letter_file::render_mail(&letter, &proceeding.enclosures(letter_index), headers);

    let to_failure = |error| mail_accounts::server_failure(account, Service::Smtp, error);
    let server = Smtp::connect(account).await.map_err(to_failure)?;

    // Durable before sent: after a crash the person is asked, and a reply still finds its request.
    proceeding.mailings.truncate(mailing_index);
    proceeding.mailings.push(Mailing {
        message_id: message_id.clone(),
        from: account.address.clone(),
        to: to.to_owned(),
        at: format_sortable(now),
        letter: letter_index as u64,
        outcome: MailingOutcome::Unknown,
    });
    let mailing_item = ListItem::Mailing(mailing_index);
    store::save_items(api, proceeding, &[mailing_item]).await?;

    match server.send(to, &mail).await {
        Ok(()) => {
            let step_item = ListItem::Step(proceeding.steps.len());
            proceeding.mailings[mailing_index].outcome = MailingOutcome::Sent;
            proceeding.steps.push(sent_step);
            store::save_items(api, proceeding, &[mailing_item, step_item]).await?;
            Ok((message_id, mail))
        }
        Err(error @ allod_mail::Error::OutcomeUnknown) => Err(to_failure(error)),
        Err(error) => {
            proceeding.mailings[mailing_index].outcome = MailingOutcome::Refused;
            store::save_items(api, proceeding, &[mailing_item]).await?;

            let allod_mail::Error::Rejected(server_reply) = error else {
                return Err(to_failure(error));
            };
            Err(LetterRefusal::Rejected {
                to: to.to_owned(),
                said: server_reply,
                who: proceeding.addressee(),
                about: proceeding.family().to_owned(),
            }
            .into())
        }
    }
}

/// Lists the addresses of the mail accounts that can send.
pub(super) async fn list_sending_addresses(api: &Api) -> Reply<Vec<String>> {
    let accounts = mail_accounts::load_accounts(api).await?;
    Ok(accounts
        .filter(|account| account.smtp.is_some())
        .map(|account| account.address)
        .collect())
}

/// Generates a Message-ID at the account's domain. It can't be guessed, so a mail that quotes it
/// comes from somebody who saw the original.
pub(super) fn new_message_id(account: &Account) -> Reply<String> {
    let mut random = [0; 16];
    getrandom::fill(&mut random).map_err(|_| internal_failure("random"))?;

    let token = HEXLOWER.encode(&random);
    let domain = account.address.rsplit('@').next().unwrap_or_default();
    Ok(format!("<{token}@{domain}>"))
}

/// Stores a copy of a sent mail in the account's Sent folder, and returns whether it is there.
pub(super) async fn copy_to_sent_folder(
    account: &Account,
    message_id: &str,
    mail: &[u8],
) -> Result<bool, allod_mail::Error> {
    let mut imap = Imap::connect(account).await?;
    let is_stored = imap.store_in_sent(message_id, mail).await;
    imap.logout().await;
    is_stored
}
