//! The parts of the `rights` command that handle letters.

mod mail;
mod notices;

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use serde_json::{Value, json};

use self::notices::NoticeOptions;
use super::{
    LetterRefusal,
    answer::{self, steps_url},
    cancelling::NoticeRequest,
    contracts::Medium,
    deadlines::question,
    law::Law,
    proceeding::{LetterJson, LetterStepRequest, What},
};
use crate::{
    cli::{
        CliError, Consent, Done, Screen, Session, answers, asking, forms,
        letter_files::{free_stem, is_folder, places, write_new},
        new_file::{Former, NewFile},
    },
    client::Url,
    features::{
        companies::{commands::say_how_to_address, who::CompanyJson},
        rights::{
            json::{NewRightRequest, OutcomeWord, RequestJson, RightAnswerRequest},
            right::RightWord,
        },
    },
    messages::{Facts, plain},
};

/// The actions of `rights` that exist for letters.
#[derive(Subcommand, Debug)]
pub enum Action {
    Send(mail::SendArgs),
    Sent {
        #[command(flatten)]
        step: Dated,
        #[arg(long, value_name = "DATE")]
        received: Option<String>,
        #[arg(long)]
        by: Option<Medium>,
    },
    Remind(FollowUp),
    Complain {
        #[command(flatten)]
        letter: FollowUp,
        #[arg(long)]
        named: bool,
    },
    Pause(Dated),
    Resume(Dated),
    Ends {
        request: String,
        #[arg(value_name = "DATE")]
        day: String,
    },
    Moving,
}

#[derive(Args, Debug)]
pub struct Dated {
    request: String,
    #[arg(long, value_name = "DATE")]
    on: Option<String>,
}

#[derive(Args, Debug)]
pub struct FollowUp {
    request: String,
    #[arg(long)]
    text: Option<String>,
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
    #[arg(long, short)]
    yes: bool,
}

#[derive(Args, Debug)]
pub struct LetterOptions {
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
    #[arg(long)]
    law: Option<Law>,
    #[arg(long)]
    return_address: bool,
    #[command(flatten)]
    notice: NoticeOptions,
    #[arg(skip)]
    contract: Option<NoticeRequest>,
}

impl LetterOptions {
    /// Asks what a cancellation needs. Returns whether the request may go over Allod.
    pub async fn prepare(&mut self, session: &Session, new: &NewRightRequest, yes: bool) -> Done<bool> {
        if new.right != RightWord::Cancel {
            return Ok(true);
        }
        let asked = self.notice.ask(session, (&new.who, &new.text), self.law, asking::consent(yes));
        let (contract, may_go_direct) = asked.await?;
        self.contract = Some(contract);
        Ok(may_go_direct)
    }

    /// The person's own words, after the number of the contract that is cancelled.
    pub fn with_number(&self, text: &str) -> String {
        let number = self.notice.number.as_deref().filter(|_| self.contract.is_some());
        format!("{} {text}", number.unwrap_or_default()).trim().to_owned()
    }

    /// Notes the number with the company, so that the next letter need not ask for it.
    pub async fn remember(&self, session: &Session, company: &str) -> Done {
        let is_tenancy = self.contract.as_ref().is_some_and(|contract| contract.kind.is_tenancy());
        if let Some(number) = self.notice.number.as_ref().filter(|number| !is_tenancy && !number.is_empty()) {
            session.post(&Url::new("/v1/companies"), json!({ "name": company, "number": number })).await?;
        }
        Ok(())
    }
}

#[derive(Args, Debug)]
pub struct FilingOptions {
    #[arg(long)]
    file: Vec<PathBuf>,
    #[arg(long, value_name = "ID")]
    reply: Option<String>,
    #[arg(long, value_name = "DATE")]
    on: Option<String>,
}

pub async fn run(session: &Session, action: Action) -> Done {
    let lang = session.screen.lang().as_str();
    let (what, Dated { request, on }, received, by) = match action {
        Action::Send(args) => return mail::send(session, args).await,
        Action::Remind(letter) => return follow_up(session, What::Reminder, letter, false).await,
        Action::Complain { letter, named } => return follow_up(session, What::Complaint, letter, named).await,
        Action::Moving => return notices::moving(session).await,
        Action::Ends { request, day } => {
            return note(session, &request, json!({ "what": What::Checked, "ends": day, "lang": lang })).await;
        }
        Action::Sent { step, received, by } => (What::Sent, step, received, by),
        Action::Pause(step) => (What::Paused, step, None, None),
        Action::Resume(step) => (What::Resumed, step, None, None),
    };
    let (on, received) = (on.unwrap_or_default(), received.unwrap_or_default());
    note(session, &request, json!({ "what": what, "on": on, "received": received, "by": by, "lang": lang })).await
}

/// Adds a step, and prints the request's new state.
pub async fn note(session: &Session, request: &str, step: Value) -> Done {
    tell(&session.screen, &session.post(&steps_url(request), step).await?)
}

/// The request with this id, if it went by letter.
pub async fn by_letter(session: &Session, id: &str) -> Done<Option<LetterJson>> {
    Ok(session.fetch::<RequestJson>(&Url::new("/v1/rights").part(id)).await?.letter)
}

pub async fn request(session: &Session, new: &NewRightRequest, options: &LetterOptions, yes: bool) -> Done {
    let NewRightRequest { who, right, paths, text } = new;
    let [number, on] = [&options.notice.number, &options.notice.on].map(|typed| typed.clone().unwrap_or_default());
    let body = json!({
        "who": who, "right": right, "paths": paths, "text": text, "law": options.law, "request": null,
        "contract": options.contract, "number": number, "on": on, "return_address": options.return_address,
        "lang": session.screen.lang().as_str(),
    });
    if options.contract.as_ref().is_some_and(|contract| contract.by.is_some()) {
        return tell(&session.screen, &session.post(&Url::new("/v1/letters"), body).await?);
    }
    write(session, &Url::new("/v1/letters"), body, options.to.as_deref(), yes).await
}

async fn follow_up(session: &Session, what: What, args: FollowUp, named: bool) -> Done {
    let body = json!({ "what": what, "text": args.text.unwrap_or_default(), "named": named });
    write(session, &steps_url(&args.request), body, args.to.as_deref(), args.yes).await
}

/// Shows a letter and its recipient. After confirmation, stores it and writes it to files.
async fn write(session: &Session, url: &Url, mut body: Value, to: Option<&Path>, yes: bool) -> Done {
    let (screen, lang, consent) = (&session.screen, session.screen.lang(), asking::consent(yes));
    (body["lang"], body["dry_run"]) = (lang.as_str().into(), true.into());
    let draft = letter_of(&session.post(url, body.clone()).await?)?;
    let place = draft.proceeding.newest();
    let step = &draft.proceeding.steps[place];
    // Check that the files can be created before anything is stored.
    let (to, stem) = target(&draft, to);
    for (_, path) in places(to.as_deref(), &stem) {
        NewFile::begin(&path, Former::Kept)?;
    }
    if consent == Consent::Asked || !screen.is_json() {
        let letter = step.letter.clone().unwrap_or_default();
        screen.note(&letter.text());
        for (by, to) in [("email", &letter.email), ("post", &step.address), ("form", &step.web)] {
            if !to.is_empty() {
                let by = if draft.proceeding.paper_ways(place).is_some() { "registered" } else { by };
                screen
                    .note(&screen.text(&format!("letter-by-{by}"), &Facts::none().text("to", to.replace('\n', ", "))));
            }
        }
        if step.what != What::Complaint && !step.address.is_empty() && letter.from.len() < 3 && place == 0 {
            screen.note(&screen.word("letter-how-return"));
        }
        screen.note(&draft.law_note(lang));
        draft.warnings(lang, step).iter().for_each(|line| screen.note(line));
        if step.what != What::Complaint && (step.guessed || (letter.email.is_empty() && step.address.is_empty())) {
            let company: CompanyJson =
                session.fetch(&Url::new("/v1/companies").part(&draft.proceeding.addressee())).await?;
            say_how_to_address(screen, &company.who);
        }
    }
    asking::confirm_or_end(session, consent, "letter-ask", &Facts::none()).await?;
    body["dry_run"] = false.into();
    if let Some(request) = body.get_mut("request") {
        *request = draft.proceeding.request.as_str().into();
    }
    let mut stored = session.post(url, body).await?;
    let files = save(screen, &letter_of(&stored)?, to.as_deref())?;
    stored["files"] = files.clone().into();
    screen.json_or_say(&stored, "letter-written", &Facts::none().text("files", files.join(", ")))?;
    if screen.is_json() || draft.over_allod {
        Ok(())
    } else {
        screen.print(&draft.say(lang, &format!("letter-how-{}", how_to_send(&draft)), step.on))
    }
}

fn letter_of(answer: &Value) -> Done<LetterJson> {
    answers::read::<RequestJson>(answer)?.letter.ok_or_else(|| CliError::internal("the answer has no letter"))
}

fn how_to_send(view: &LetterJson) -> &'static str {
    let (proceeding, place) = (&view.proceeding, view.proceeding.newest());
    match &proceeding.steps[place].letter {
        _ if proceeding.paper_ways(place).is_some() => "post",
        _ if proceeding.is_in_doubt() => "doubt",
        Some(letter) if !letter.email.is_empty() => "mail",
        _ => "send",
    }
}

/// Where the newest letter is saved, and under which name. One that must be on paper is saved only as a PDF.
fn target(LetterJson { proceeding, .. }: &LetterJson, to: Option<&Path>) -> (Option<PathBuf>, String) {
    let place = proceeding.newest();
    let stem = free_stem(to, &proceeding.stem(place));
    if proceeding.paper_ways(place).is_some() && to.is_none_or(is_folder) {
        return (Some(to.unwrap_or(Path::new("")).join(format!("{stem}.pdf"))), stem);
    }
    (to.map(Path::to_owned), stem)
}

fn save(screen: &Screen, view: &LetterJson, to: Option<&Path>) -> Done<Vec<String>> {
    let (proceeding, place, (to, stem)) = (&view.proceeding, view.proceeding.newest(), target(view, to));
    let none = || CliError::usage("letter-none-written", Facts::none().text("id", proceeding.reference()));
    let letter = proceeding.steps[place].letter.as_ref().ok_or_else(none)?;
    letter.save(screen, to.as_deref(), &stem, &proceeding.enclosed(place))
}

fn over_allod(id: &str) -> CliError {
    let refusal = LetterRefusal::OverAllod { id: id.to_owned() };
    CliError::failed(refusal.code(), refusal.id(), refusal.facts().into())
}

/// Handles `rights show R --to FILE`, which writes the newest letter again, or the deadline as an `.ics` file.
pub async fn export(session: &Session, id: &str, to: &Path) -> Done {
    let (screen, view) = (&session.screen, by_letter(session, id).await?.ok_or_else(|| over_allod(id))?);
    let files = if to.extension().is_some_and(|ending| ending == "ics") {
        let none = || CliError::usage("letter-not-running", Facts::none().text("id", id));
        vec![write_new(to, &view.ics(screen.lang()).ok_or_else(none)?)?]
    } else {
        save(screen, &view, Some(to))?
    };
    let answer = json!({ "request": view.proceeding.request, "files": files });
    screen.json_or_say(&answer, "letter-written", &Facts::none().text("files", files.join(", ")))
}

/// Files what a company answered to a letter. Returns false for a request that goes over Allod.
pub async fn file_answer(
    session: &Session,
    id: &str,
    answer: &RightAnswerRequest,
    options: &FilingOptions,
    yes: bool,
) -> Done<bool> {
    let Some(view) = by_letter(session, id).await? else {
        if !options.file.is_empty() {
            return Err(CliError::usage("rights-takes-no-file", Facts::none()));
        }
        return if options.on.is_none() && options.reply.is_none() { Ok(false) } else { Err(over_allod(id)) };
    };
    if let Some(reply) = options.reply.as_ref().and_then(|id| view.proceeding.reply(id)).filter(|one| one.may_answer())
    {
        mail::confirm_reply(session, &view, reply, yes).await?;
    }
    let mut files = Vec::new();
    for path in &options.file {
        let bytes = std::fs::read(path).map_err(|error| CliError::file(path, &error))?;
        files.push((path.file_name().unwrap_or_default().to_string_lossy().into_owned(), bytes.into()));
    }
    let step = LetterStepRequest {
        what: match answer.outcome {
            OutcomeWord::Done => What::Answered,
            OutcomeWord::Partly => What::Partly,
            OutcomeWord::Refuse => What::Refused,
            OutcomeWord::Extend => What::Extended,
        },
        on: options.on.clone().unwrap_or_default(),
        ground: answer.ground.clone(),
        text: answer.text.clone(),
        told: answer.told.clone(),
        reply: options.reply.clone().unwrap_or_default(),
        lang: session.screen.lang().as_str().to_owned(),
        ..LetterStepRequest::default()
    };
    let filed = answer::file(&session.client, &view.proceeding, step, files).await;
    tell(&session.screen, &filed.map_err(|error| session.explain(error))?).map(|()| true)
}

fn tell(screen: &Screen, answer: &Value) -> Done {
    if screen.is_json() { screen.json(answer) } else { show(screen, &letter_of(answer)?) }
}

/// Prints the state of a request, what happened so far, and what to do next.
pub fn show(screen: &Screen, view: &LetterJson) -> Done {
    let (LetterJson { proceeding, standing, .. }, lang) = (view, screen.lang());
    let mut lines = vec![format!("{}  {}", proceeding.reference(), view.subject(lang))];
    for (day, what, place) in view.history(lang) {
        lines.push(format!("  {:>17}  {what}", day.long(lang)));
        let Some(step) = place.map(|place| &proceeding.steps[place]) else { continue };
        let mut more = vec![plain(&step.ground), plain(&step.text)];
        if !step.told.is_empty() {
            more.push(format!("{} {}", screen.word("rights-column-passed"), forms::texts(&step.told)));
        }
        for file in &step.found.files {
            more.push(screen.text("letter-file", &file.facts()));
            more.extend(file.would_leave.then(|| screen.text("node-import-would-leave", &Facts::none())));
            let stopped = file.stopped.map(|why| allod_core::failure::Failure::stopped(why, &file.name));
            more.extend(stopped.map(|failure| screen.text(failure.id, &failure.facts.into())));
        }
        if !step.found.things.is_empty() {
            more.push(screen.text("letter-things", &Facts::none().text("things", step.found.things.join(", "))));
        }
        lines.extend(more.iter().filter(|line| !line.is_empty()).map(|line| format!("{:21}{line}", "")));
    }
    for reply in proceeding.arrived() {
        lines.push(String::new());
        lines.extend(mail::lines(screen, view, reply));
        if proceeding.is_open(reply) {
            let facts = view.facts(lang, standing.today).text("reply", &reply.reply);
            lines.push(format!("  {}", screen.text("letter-how-reply", &facts)));
        }
    }
    lines.extend(view.is_full().then(|| screen.word("letter-replies-full")));
    lines.extend(proceeding.replies.first().map(|_| String::new()));
    lines.push(format!("{}.", view.title(lang)));
    lines.extend(view.mishap_note(lang));
    lines.extend(view.ending(lang));
    lines.extend(view.clock_notes(lang));
    lines.extend(view.advice(lang));
    let mut hows = Vec::new();
    match (standing.next.as_str(), standing.state.as_str()) {
        ("", "answered" | "partly") if !standing.missing.is_empty() => {
            lines.push(screen.word("letter-not-found"));
            lines.extend(standing.missing.iter().map(|asked| format!("  {}", plain(&question(lang, asked)))));
            hows.push("missing");
        }
        ("", "partly") => hows.push("missing"),
        ("", "refused") => hows.push("complain"),
        ("", _) => {}
        ("send", _) if proceeding.mishap().is_some() && !proceeding.is_in_doubt() => {
            hows.extend(["correct", how_to_send(view)]);
        }
        ("send", _) => hows.push(how_to_send(view)),
        ("resume", _) => hows.push("resume"),
        (next @ ("remind" | "complain"), _) if view.is_time() => hows.extend([next, "answer"]),
        _ => hows.extend(["calendar", "answer"]),
    }
    if proceeding.replies.iter().any(|reply| proceeding.is_open(reply) && !reply.is_doubtful()) {
        hows.retain(|how| *how != "answer");
    }
    hows.extend(view.ending(lang).filter(|_| standing.state != "draft").map(|_| "ends"));
    let tried_on = proceeding.mishap().map_or(standing.today, |mailing| mailing.day());
    let facts = view.facts(lang, standing.today).text("on", String::from(tried_on));
    let facts = facts.text("who", proceeding.addressee()).text("about", proceeding.family());
    lines.extend(hows.iter().map(|how| screen.text(&format!("letter-how-{how}"), &facts)));
    screen.print(&lines.join("\n"))
}
