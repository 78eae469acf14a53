//! The parts of the `letter` command that send a letter and show its replies.

use allod_api::{
    LetterJson, LetterReply, MailedRequestJson, MailingOutcome, SEND_DEADLINE, SendLetter,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, Session,
    screen::{eprint_line, eprint_lines, eprint_message, lang, parse_or_print_json, print_message},
};
use allod_household_wording::letters::wording;
use clap::Args;

use super::{details::quote_reply, parse_letter};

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
pub async fn send(session: &Session, args: SendArgs) -> CliResult {
    let consent = args.consent;
    // A person at the terminal is warned of a second copy and asked. `--yes` alone does not answer
    // that question.
    let may_resend = args.again || consent.will_prompt();
    let dry_run = SendLetter::new(&args.request)
        .from(args.from)
        .again(may_resend)
        .dry_run(true);
    let draft = parse_letter(&session.call_raw(dry_run).await?)?;
    let Some(outgoing) = draft.outgoing.clone() else {
        return Err(CliError::internal("the answer has no mail"));
    };

    let from = outgoing.from.concat();
    let facts = facts!(from = &from, to = &outgoing.to);
    if consent.has_human_reader() {
        eprint_mail(&draft);
        eprint_message(msg!("letter-mail-goes", ..facts));
    }

    let is_in_doubt = draft.proceeding.is_in_doubt();
    let question = match draft.proceeding.outcome_at(&outgoing.to) {
        _ if is_in_doubt => "letter-mail-ask-again",
        Some(MailingOutcome::Bounced) => "letter-mail-ask-same",
        _ => "letter-mail-ask",
    };
    consent.confirm(msg!(question, ..facts)).await?;

    let request = SendLetter::new(args.request)
        .from(from)
        .fingerprint(outgoing.fingerprint)
        .again(is_in_doubt);
    let answer = session.call_raw_within(request, SEND_DEADLINE).await?;
    let sent: MailedRequestJson = parse_or_print_json(&answer)?;
    if sent.in_sent_folder {
        print_message(msg!("letter-mail-sent", ..facts))
    } else {
        print_message(msg!("letter-mail-sent-no-copy", ..facts))
    }
}

/// Prints the newest letter on stderr, with its enclosures and its warnings.
fn eprint_mail(draft: &LetterJson) {
    let index = draft.proceeding.newest_letter_index();
    let step = &draft.proceeding.steps[index];
    if let Some(letter) = &step.letter {
        eprint_line(&letter.text());
    }
    for enclosure in draft.proceeding.enclosures(index) {
        eprint_message("letter-mail-encloses");
        eprint_line(&format!("\n{}", enclosure.text()));
    }

    eprint_lines(wording::warnings(draft, lang(), step));
    eprint_lines(wording::mishap_note(draft, lang()));
}

/// Shows a reply that may be a stranger's, and asks before it is filed.
pub async fn confirm_reply(view: &LetterJson, reply: &LetterReply, consent: Consent) -> CliResult {
    if reply.sure || consent.yes {
        return Ok(());
    }
    if consent.has_human_reader() {
        eprint_lines(quote_reply(view, reply));
    }
    consent.confirm("letter-reply-ask").await
}
