//! Imports what one mail of a company holds. If it may hold a bill and none is found, that is kept
//! and told too.

use std::time::Duration;

use allod_api::MailWhy;
use allod_app::server::{Api, Reply};
use allod_core::{computer::blocking, failure::Failure};
use allod_formats::import::{
    mail::Sender,
    paper::{
        Category, Subtype,
        mail::{self, Unwrapped},
    },
};
use allod_platform::sandbox::Stopped;
use allod_protocol::model::refusal::Code;

use crate::bills::attachments::{self, Content, Envelope, ImportOutcome};

/// An older unreadable mail is only named. Nobody still has to pay it, and years of them would fill
/// the list.
const UNREAD_WITHIN: Duration = Duration::from_secs(60 * 86_400);

/// How many documents are new, and why something was not taken.
type Outcome = (u64, Vec<MailWhy>);

pub async fn import(api: &Api, whole: Vec<u8>, envelope: &Envelope<'_>) -> Reply<Outcome> {
    let unwrap = move || match mail::read(&whole) {
        Err(why @ Stopped::NotStarted) => Err(Failure::from_stopped_reader(why, "")),
        read => Ok(read.unwrap_or_else(|_| Unwrapped::unparsable())),
    };
    let Unwrapped {
        files,
        reading,
        has_closed_part,
        has_large_file,
        has_more_files,
        ..
    } = blocking(unwrap).await?;
    let mut all = Vec::new();
    let mut has_closed_part = has_closed_part;
    for file in files {
        let content = attachments::read(file.name, file.bytes).await?;
        has_closed_part |= content.is_none() && file.is_invoice;
        all.extend(content.map(|content| (content, file.is_enclosed)));
    }

    let has_bill = all.iter().any(|(content, _)| content.is_bill());
    let has_values =
        reading.category != Category::Other || reading.subtype == Some(Subtype::PriceNotice);
    let mut is_unread = has_closed_part || !has_bill && reading.subtype == Some(Subtype::Unread);
    match () {
        () if has_bill => {}
        () if has_values && envelope.sender.proven => all.push((Content::Words(reading), false)),
        // Anybody can write "your bill is €500" in a company's name.
        () if has_values || is_unread => {
            is_unread = true;
            match all.first_mut() {
                Some((file, _)) => file.reading().subtype = Some(Subtype::Unread),
                None if is_worth_keeping(api, envelope) => {
                    all.push((Content::unread(reading.text), false))
                }
                None => {}
            }
        }
        () => {}
    }

    let (kept, mut left) = keep(api, all, envelope).await?;
    let reasons = [
        (is_unread, MailWhy::Unreadable),
        (has_large_file, MailWhy::TooLarge),
        (has_more_files, MailWhy::TooMany),
    ];
    left.extend(
        reasons
            .into_iter()
            .filter(|(is_so, _)| *is_so)
            .map(|(_, why)| why),
    );
    left.dedup();
    Ok((kept, left))
}

/// Notes a mail that is too large to be fetched.
pub async fn too_large(api: &Api, envelope: &Envelope<'_>, is_about_money: bool) -> Reply<Outcome> {
    let note = (is_about_money && is_worth_keeping(api, envelope))
        .then(|| (Content::unread(String::new()), false));
    Ok((
        keep(api, note.into_iter().collect(), envelope).await?.0,
        vec![MailWhy::TooLarge],
    ))
}

fn is_worth_keeping(api: &Api, envelope: &Envelope<'_>) -> bool {
    envelope.arrived.after(UNREAD_WITHIN) > api.now()
}

/// Stores each content, which comes with whether it was inside an attached mail.
async fn keep(api: &Api, all: Vec<(Content, bool)>, envelope: &Envelope<'_>) -> Reply<Outcome> {
    let mut kept = 0;
    let mut left = Vec::new();
    for (content, is_enclosed) in all {
        // A company may quote a stranger's mail, so it vouches for no file in an attached one.
        let sender = Sender {
            proven: envelope.sender.proven && !is_enclosed,
            ..envelope.sender.clone()
        };
        match attachments::import(
            api,
            content,
            &Envelope {
                sender: &sender,
                ..*envelope
            },
        )
        .await
        {
            // One file that the engine refuses must not keep the others waiting.
            Err(failure) if !matches!(failure.code, Code::Locked | Code::Failed) => {
                left.push(MailWhy::Unreadable)
            }
            Ok(ImportOutcome::NoRoom) => left.push(MailWhy::NoRoom),
            outcome => kept += u64::from(outcome? == ImportOutcome::New),
        }
    }
    Ok((kept, left))
}
