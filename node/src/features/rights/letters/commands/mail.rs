//! The parts of the `rights` command that send a letter and show its replies.

use clap::Args;
use hyper::Method;
use serde_json::json;

use super::letter_of;
use crate::{
    cli::{CliError, Consent, Done, Screen, Session, asking},
    client::{Body, Url},
    features::rights::letters::{
        mail::{Outcome, Reply},
        proceeding::LetterJson,
        sending::{MailedRequestJson, SEND_DEADLINE, SendLetterRequest},
    },
    messages::{Facts, plain},
};

#[derive(Args, Debug)]
pub struct SendArgs {
    request: String,
    #[arg(long, value_name = "ADDRESS")]
    from: Option<String>,
    #[arg(long)]
    again: bool,
    #[arg(long, short)]
    yes: bool,
}

/// Shows the mail with all that it encloses, asks, and sends it.
pub async fn send(session: &Session, SendArgs { request, from, again, yes }: SendArgs) -> Done {
    let (screen, lang, consent) = (&session.screen, session.screen.lang(), asking::consent(yes));
    let url = Url::new("/v1/letters").part(&request).word("send");
    // A person at the terminal is warned and asked. `--yes` alone does not answer that question.
    let again = again || consent == Consent::Asked;
    let asked = SendLetterRequest { from, again, dry_run: true, ..SendLetterRequest::default() };
    let draft = letter_of(&session.post(&url, json!(asked)).await?)?;
    let outgoing = draft.outgoing.clone().ok_or_else(|| CliError::internal("the answer has no mail"))?;
    let (proceeding, place, from) = (&draft.proceeding, draft.proceeding.newest(), outgoing.from.concat());
    let facts = Facts::none().text("from", &from).text("to", &outgoing.to);
    if consent == Consent::Asked || !screen.is_json() {
        let step = &proceeding.steps[place];
        step.letter.iter().for_each(|letter| screen.note(&letter.text()));
        for copy in proceeding.enclosed(place) {
            screen.note(&format!("{}\n\n{}", screen.word("letter-mail-encloses"), copy.text()));
        }
        draft.warnings(lang, step).iter().chain(&draft.mishap_note(lang)).for_each(|line| screen.note(line));
        screen.note(&screen.text("letter-mail-goes", &facts));
    }
    let question = match proceeding.outcome_at(&outgoing.to) {
        _ if proceeding.is_in_doubt() => "letter-mail-ask-again",
        Some(Outcome::Bounced) => "letter-mail-ask-same",
        _ => "letter-mail-ask",
    };
    asking::confirm_or_end(session, consent, question, &facts).await?;
    let again = proceeding.is_in_doubt();
    let asked = SendLetterRequest { from: Some(from), fingerprint: outgoing.fingerprint, again, dry_run: false };
    let answer = session.call(Method::POST, &url, Body::Json(json!(asked)), SEND_DEADLINE).await?;
    let Some(sent) = screen.json_or::<MailedRequestJson>(&answer)? else { return Ok(()) };
    screen.say(if sent.in_sent_folder { "letter-mail-sent" } else { "letter-mail-sent-no-copy" }, &facts)?;
    let view = letter_of(&answer)?;
    screen.print(&format!("{}.", view.title(lang)))?;
    screen.print(&view.say(lang, "letter-how-replies", view.standing.today))
}

/// Shows a reply that may be a stranger's, and asks before it is filed.
pub async fn confirm_reply(session: &Session, view: &LetterJson, reply: &Reply, yes: bool) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(yes));
    if reply.sure || consent == Consent::Given {
        return Ok(());
    } else if !screen.is_json() || consent == Consent::Asked {
        screen.note(&lines(screen, view, reply).join("\n"));
    }
    asking::confirm_or_end(session, consent, "letter-reply-ask", &Facts::none()).await
}

/// The lines that show a reply. A bar stands before its sender's words, so that they can't pass for Allod's.
pub fn lines(screen: &Screen, view: &LetterJson, reply: &Reply) -> Vec<String> {
    let lang = screen.lang();
    let mut lines = vec![format!("{}  {}", reply.day().long(lang), view.reply_title(lang, reply))];
    lines.extend(view.reply_notes(lang, reply).iter().map(|note| format!("  {note}")));
    let words = [reply.subject.as_str(), ""].into_iter().chain(reply.text.lines());
    lines.extend(words.map(|line| format!("  | {}", plain(line)).trim_end().to_owned()));
    if !reply.files.is_empty() {
        let files = Facts::none().text("files", reply.files.join(", "));
        lines.push(format!("  {}", screen.text("letter-reply-files", &files)));
    }
    lines
}
