//! The parts of the `rights` command that send a letter and show its replies.

use allod_api::{
    LetterJson, LetterReply, MailedRequestJson, MailingOutcome, SEND_DEADLINE, SendLetter,
};
use allod_messages::{letter_format::long_date, letters::wording, plain};
use clap::Args;

use super::letter_of;
use crate::terminal::{
    CliError, CliResult, Consent, Session,
    screen::{
        eprint_line, eprint_lines, eprint_message, lang, parse_or_print_json, print, print_message,
        translate,
    },
};

#[derive(Args)]
pub struct SendArgs {
    request: String,
    #[arg(long, value_name = "ADDRESS")]
    from: Option<String>,
    #[arg(long)]
    again: bool,
    #[command(flatten)]
    consent: Consent,
}

/// Shows the mail with all that it encloses, asks, and sends it.
pub async fn send(
    session: &Session,
    SendArgs {
        request,
        from,
        again,
        consent,
    }: SendArgs,
) -> CliResult {
    let lang = lang();
    // A person at the terminal is warned and asked. `--yes` alone does not answer that question.
    let again = again || consent.will_prompt();
    let draft = letter_of(
        &session
            .call_raw(
                SendLetter::new(&request)
                    .from(from)
                    .again(again)
                    .dry_run(true),
            )
            .await?,
    )?;

    let outgoing = draft
        .outgoing
        .clone()
        .ok_or_else(|| CliError::internal("the answer has no mail"))?;
    let proceeding = &draft.proceeding;
    let place = draft.proceeding.newest_letter_index();
    let from = outgoing.from.concat();
    let facts = facts!(from = &from, to = &outgoing.to);
    if consent.has_human_reader() {
        let step = &proceeding.steps[place];
        step.letter
            .iter()
            .for_each(|letter| eprint_line(&letter.text()));
        for copy in proceeding.enclosures(place) {
            eprint_line(&format!(
                "{}\n\n{}",
                translate("letter-mail-encloses"),
                copy.text()
            ));
        }

        eprint_lines(wording::warnings(&draft, lang, step));
        eprint_lines(wording::mishap_note(&draft, lang));
        eprint_message(msg!("letter-mail-goes", ..facts));
    }

    let question = match proceeding.outcome_at(&outgoing.to) {
        _ if proceeding.is_in_doubt() => "letter-mail-ask-again",
        Some(MailingOutcome::Bounced) => "letter-mail-ask-same",
        _ => "letter-mail-ask",
    };
    consent.confirm(msg!(question, ..facts)).await?;
    let asked = SendLetter::new(request)
        .from(from)
        .fingerprint(outgoing.fingerprint)
        .again(proceeding.is_in_doubt());
    let answer = session.call_raw_within(asked, SEND_DEADLINE).await?;
    let sent: MailedRequestJson = parse_or_print_json(&answer)?;

    print_message(msg!(
        if sent.in_sent_folder {
            "letter-mail-sent"
        } else {
            "letter-mail-sent-no-copy"
        },
        ..facts
    ))?;
    let view = letter_of(&answer)?;
    print(&format!("{}.", wording::title(&view, lang)))?;

    print(&wording::sentence(
        &view,
        lang,
        "letter-how-replies",
        view.standing.today,
    ))
}

/// Shows a reply that may be a stranger's, and asks before it is filed.
pub async fn confirm_reply(view: &LetterJson, reply: &LetterReply, consent: Consent) -> CliResult {
    if reply.sure || consent.yes {
        return Ok(());
    } else if consent.has_human_reader() {
        eprint_line(&lines(view, reply).join("\n"));
    }
    consent.confirm("letter-reply-ask").await
}

/// The lines that show a reply. A bar stands before its sender's words, so that they can't pass for
/// Allod's.
pub fn lines(view: &LetterJson, reply: &LetterReply) -> Vec<String> {
    let lang = lang();
    let mut lines = vec![format!(
        "{}  {}",
        long_date(reply.day().0, lang),
        wording::reply_title(lang, reply)
    )];
    lines.extend(
        wording::reply_notes(view, lang, reply)
            .iter()
            .map(|note| format!("  {note}")),
    );
    let words = [reply.subject.as_str(), ""]
        .into_iter()
        .chain(reply.text.lines());
    lines.extend(words.map(|line| format!("  | {}", plain(line)).trim_end().to_owned()));

    if !reply.files.is_empty() {
        lines.push(format!(
            "  {}",
            translate(msg!("letter-reply-files", files = reply.files.join(", ")))
        ));
    }
    lines
}
