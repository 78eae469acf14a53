//! Previews a letter, stores it after confirmation, and saves it as files.

use std::path::{Path, PathBuf};

use allod_api::{
    ADDRESS_PATH, AddLetterStep, LetterJson, Proceeding, Request, RequestRight, RightWord,
    ShowCompany, StepKind, Text, WriteLetter,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, Session,
    letter_files::{
        self, find_unused_stem, is_folder, output_paths, say_how_to_address, write_new,
    },
    new_file::{IfExists, NewFile},
    screen::{
        eprint_line, eprint_lines, eprint_message, is_json, lang, print, print_json_or_message,
        translate,
    },
};
use allod_household_wording::letters::{standing, wording};
use serde::Serialize;

use super::{
    FollowUpArgs, LetterOptions, find_letter, not_a_letter_error, parse_letter, print_new_state,
    suggestions,
};

/// A sender with a postal address has a name, a street and a town.
const POSTAL_SENDER_LINES: usize = 3;

/// Writes the first letter of a request. A notice that was given in another way is only recorded.
pub async fn request(
    session: &Session,
    request: &RequestRight,
    options: &LetterOptions,
    consent: Consent,
) -> CliResult {
    let letter = WriteLetter::new(&request.who, request.right)
        .paths(&request.paths)
        .text(&request.text)
        .law(options.law)
        .contract(options.contract.clone())
        .number(options.notice.number.as_text())
        .on(options.notice.on.as_text())
        .return_address(options.return_address)
        .lang(lang().as_str());
    let is_given_already = options
        .contract
        .as_ref()
        .is_some_and(|contract| contract.by.is_some());
    if is_given_already {
        return print_new_state(&session.call_raw(letter).await?);
    }

    let mut letter = letter.dry_run(true);
    let is_move = request.right == RightWord::Rectify && request.paths == [ADDRESS_PATH];
    if is_move && options.notice.number.is_none() {
        let company = session.call(ShowCompany::new(&request.who)).await?;
        if company.who.number.is_none() {
            let number = suggestions::find_number(session, &company.who.id).await?;
            letter.number = number.unwrap_or_default();
        }
    }
    suggestions::offer_recipient(session, &letter, consent).await?;

    let draft = Draft::fetch(session, &letter, options.to.as_deref()).await?;
    draft.confirm(session, consent).await?;

    // The letter that was shown quotes the id of the dry run.
    let id = draft.view.proceeding.request.as_str();
    draft
        .store_and_save(session, letter.dry_run(false).request(Some(id)))
        .await
}

/// Writes the reminder or the complaint that `step` adds to a request.
pub async fn write_follow_up(
    session: &Session,
    step: AddLetterStep,
    args: FollowUpArgs,
) -> CliResult {
    let step = step
        .text(args.text.as_text())
        .lang(lang().as_str())
        .dry_run(true);
    let draft = Draft::fetch(session, &step, args.to.as_deref()).await?;
    draft.confirm(session, args.consent).await?;
    draft.store_and_save(session, step.dry_run(false)).await
}

/// A letter that the node has worded and not stored.
struct Draft {
    view: LetterJson,
    /// The file or folder in which it will be saved.
    destination: Option<PathBuf>,
}

impl Draft {
    /// Sends the dry run, and checks that the files can be created before anything is stored.
    async fn fetch(session: &Session, dry_run: impl Request, to: Option<&Path>) -> CliResult<Self> {
        let view = parse_letter(&session.call_raw(dry_run).await?)?;
        let (destination, stem) = destination_and_stem(&view.proceeding, to);
        for (_, path) in output_paths(destination.as_deref(), &stem) {
            NewFile::create(&path, IfExists::Fail)?;
        }
        Ok(Self { view, destination })
    }

    /// Shows the letter with its recipient and its warnings, and asks.
    async fn confirm(&self, session: &Session, consent: Consent) -> CliResult {
        if consent.has_human_reader() {
            eprint_preview(session, &self.view).await?;
        }
        consent.confirm("letter-ask").await
    }

    /// Sends the request that stores the letter, and writes its files.
    async fn store_and_save(&self, session: &Session, request: impl Request) -> CliResult {
        let mut stored = session.call_raw(request).await?;
        let files = save_newest_letter(&parse_letter(&stored)?, self.destination.as_deref())?;

        stored["files"] = files.clone().into();
        print_json_or_message(&stored, msg!("letter-written", files = files.join(", ")))?;
        if !is_json() && !self.view.over_allod {
            print(&sending_hint(&self.view))?;
        }
        Ok(())
    }
}

/// Prints the newest letter on stderr, with the ways to send it and its warnings.
async fn eprint_preview(session: &Session, view: &LetterJson) -> CliResult {
    let index = view.proceeding.newest_letter_index();
    let step = &view.proceeding.steps[index];
    let letter = step.letter.clone().unwrap_or_default();
    eprint_line(&letter.text());

    let is_on_paper = must_be_on_paper(&view.proceeding);
    for (medium_id, address) in [
        ("letter-by-email", &letter.email),
        ("letter-by-post", &step.address),
        ("letter-by-form", &step.web),
    ] {
        let id = if is_on_paper {
            "letter-by-registered"
        } else {
            medium_id
        };
        if !address.is_empty() {
            eprint_message(msg!(id, to = address.replace('\n', ", ")));
        }
    }

    let is_to_company = step.what != StepKind::Complaint;
    let lacks_return_address = !step.address.is_empty() && letter.from.len() < POSTAL_SENDER_LINES;
    if is_to_company && index == 0 && lacks_return_address {
        eprint_message("letter-how-return");
    }
    eprint_line(&wording::law_note(view, lang()));
    eprint_lines(wording::warnings(view, lang(), step));

    let has_no_recipient = letter.email.is_empty() && step.address.is_empty();
    if is_to_company && (step.guessed || has_no_recipient) {
        let company = session
            .call(ShowCompany::new(view.proceeding.addressee()))
            .await?;
        say_how_to_address(&company.who);
    }
    Ok(())
}

/// Says that the newest letter is not sent, and names the commands that send it or record that.
pub fn sending_hint(view: &LetterJson) -> String {
    let proceeding = &view.proceeding;
    let id = proceeding.reference();
    let step = &proceeding.steps[proceeding.newest_letter_index()];
    let has_email = step
        .letter
        .as_ref()
        .is_some_and(|letter| !letter.email.is_empty());

    translate(if must_be_on_paper(proceeding) {
        msg!("letter-how-post", id)
    } else if proceeding.is_in_doubt()
        && let Some(mailing) = proceeding.failed_mailing()
    {
        msg!("letter-how-doubt", id, on = String::from(mailing.day()))
    } else if has_email {
        msg!("letter-how-mail", id)
    } else {
        msg!("letter-how-send", id)
    })
}

/// Whether the law accepts the newest letter only on paper.
fn must_be_on_paper(proceeding: &Proceeding) -> bool {
    standing::paper_ways(proceeding, proceeding.newest_letter_index()).is_some()
}

/// Where the newest letter is saved, and under which name. One that must be on paper is saved only
/// as a PDF.
fn destination_and_stem(proceeding: &Proceeding, to: Option<&Path>) -> (Option<PathBuf>, String) {
    let stem = find_unused_stem(to, &proceeding.file_stem(proceeding.newest_letter_index()));
    if must_be_on_paper(proceeding) && to.is_none_or(is_folder) {
        let folder = to.unwrap_or(Path::new(""));
        return (Some(folder.join(format!("{stem}.pdf"))), stem);
    }
    (to.map(Path::to_owned), stem)
}

/// Writes the newest letter to files, and returns their paths.
fn save_newest_letter(view: &LetterJson, to: Option<&Path>) -> CliResult<Vec<String>> {
    let proceeding = &view.proceeding;
    let index = proceeding.newest_letter_index();
    let Some(letter) = &proceeding.steps[index].letter else {
        return Err(CliError::usage(msg!(
            "letter-none-written",
            id = proceeding.reference()
        )));
    };

    let (destination, stem) = destination_and_stem(proceeding, to);
    letter_files::save(
        letter,
        destination.as_deref(),
        &stem,
        &proceeding.enclosures(index),
    )
}

#[derive(Serialize)]
struct LetterFilesJson<'a> {
    request: &'a str,
    files: &'a [String],
}

/// Handles `letter show R --to FILE`, which writes the newest letter again, or the deadline as an
/// `.ics` file.
pub async fn export(session: &Session, id: &str, to: &Path) -> CliResult {
    let Some(view) = find_letter(session, id).await? else {
        return Err(not_a_letter_error(id));
    };

    let files = if to.extension().is_some_and(|extension| extension == "ics") {
        let event = wording::calendar_event(&view, lang())
            .ok_or_else(|| CliError::usage(msg!("letter-not-running", id)))?;
        vec![write_new(to, &event)?]
    } else {
        save_newest_letter(&view, Some(to))?
    };

    let answer = LetterFilesJson {
        request: &view.proceeding.request,
        files: &files,
    };
    print_json_or_message(&answer, msg!("letter-written", files = files.join(", ")))
}
