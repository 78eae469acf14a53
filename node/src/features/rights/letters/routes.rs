//! Routes under `/v1/letters`, which write a request as a letter and record its steps.
//!
//! `/v1/rights` lists and shows these requests too.

use allod_core::failure::Failure;
use allod_formats::time_text::parse_rfc3339;
use allod_protocol::{
    exchanges::rights::{self, RequestId, Right},
    model::refusal::Refusal,
    step::command::{self, Page},
};
use axum::Json;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{
    LetterRefusal, answer,
    calendar::Day,
    compose::{Composer, Correction},
    law::{Law, family},
    proceeding::{Found, LetterJson, LetterStepRequest, Proceeding, Step, What},
    store,
};
use crate::{
    api::{Api, Body, Items, PathPart, Reply, Routes, bad_parameter, internal, known_time, routes},
    features::{
        companies::who::{self, Who},
        records::sender::{self, ADDRESS, Sender},
        rights::{
            json::{ExplanationJson, NextStepJson, RequestJson, RightOutcomeJson, SentRequestJson},
            right::RightWord,
        },
    },
    messages::Lang,
    typed,
};

/// The limit for the person's own text in one step, in characters. This is about two pages.
const TEXT_MAX: usize = 8_000;

pub fn routes() -> Routes {
    routes!("rights", [write_letter, add_letter_step])
}

/// What `POST /v1/letters` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewLetterRequest {
    who: String,
    right: RightWord,
    /// Paths or plain words. For `rectify`, the letter gives the present value of each path, and `address` tells of a
    /// move.
    #[serde(default)]
    paths: Vec<String>,
    #[serde(default)]
    text: String,
    /// Without it, the person's country decides.
    law: Option<Law>,
    /// `en` or `fr`.
    #[serde(default)]
    lang: String,
    /// Shows the letter and stores nothing.
    #[serde(default)]
    dry_run: bool,
    /// The id that a dry run gave, so that the letter keeps the reference that the person saw.
    request: Option<String>,
}

/// Lock held from reading a request to storing its next step, so that two steps can't get the same index.
#[derive(Default)]
struct Writing(tokio::sync::Mutex<()>);

fn today(api: &Api) -> Day {
    Day::of(api.node().clock().now().wall)
}

fn described(mut proceeding: Proceeding, today: Day, over_allod: bool) -> RequestJson {
    unaddress_draft(&mut proceeding);
    let (standing, sent) = (proceeding.standing(today), proceeding.last_posted(What::Request).map(|first| first.sent));
    let explained = |step: &Step| ExplanationJson {
        at: step.on.noon(),
        ground: step.ground.clone(),
        text: step.text.clone(),
        passed_to: step.told.clone(),
    };
    let next = NextStepJson { what: standing.next.clone(), to: standing.next_to.clone(), on: standing.next_on.end() };
    RequestJson {
        request: proceeding.request.clone(),
        who: proceeding.who.clone(),
        person: None,
        direction: "out".to_owned(),
        right: proceeding.right,
        paths: proceeding.paths.clone(),
        text: proceeding.text.clone(),
        state: standing.state.clone(),
        asked: sent.map_or_else(|| proceeding.written.clone(), |sent| sent.on.noon()),
        received: sent.and_then(|sent| sent.received).map(Day::noon),
        due: standing.due.end(),
        next: Some(next).filter(|next| !next.what.is_empty()),
        extension: proceeding.last(What::Extended).map(explained),
        answer: proceeding.answer().map(explained),
        in_doubt: false,
        outcome: RightOutcomeJson {
            records: proceeding.answer().map(|answer| answer.found.records),
            ..Default::default()
        },
        letter: Some(LetterJson { proceeding, standing, over_allod }),
    }
}

/// Removes a guessed recipient from an unsent letter with values. Older versions of Allod wrote such letters.
fn unaddress_draft(proceeding: &mut Proceeding) {
    let has_values = proceeding.has_values();
    if let Some(step) = proceeding.steps.last_mut().filter(|step| step.guessed && has_values) {
        (step.address, step.web, step.guessed) = (String::new(), String::new(), false);
        if let Some(letter) = &mut step.letter {
            letter.email.clear();
            letter.to = vec![proceeding.who.clone()];
        }
    }
}

fn reply(request: RequestJson) -> Reply<SentRequestJson> {
    Ok(Json(SentRequestJson {
        request,
        via: "letter".to_owned(),
        files: Vec::new(),
        told: Vec::new(),
        left_out: Vec::new(),
        left_out_more: None,
    }))
}

/// One page of all requests, by letter and over Allod, oldest first.
pub async fn list(api: &Api, ours: Option<bool>, page: Page) -> Result<Items<RequestJson>, Failure> {
    let letters = if ours == Some(false) { Vec::new() } else { store::all(api, "").await? };
    if letters.is_empty() {
        return Ok(Items::of(api.run(rights::List { ours, page }).await?.0));
    }
    let (others, _) = api.run(rights::List { ours, page: Page { limit: usize::MAX, after: None } }).await?;
    let mut all = Items::<RequestJson>::of(others).items;
    for mut proceeding in letters {
        proceeding.steps.iter_mut().for_each(|step| step.letter = None);
        all.push(described(proceeding, today(api), false));
    }
    all.sort_by(|one, other| one.asked.cmp(&other.asked));
    Ok(Items::of(page.of(all, |request| request.request.clone())))
}

/// The request whose id begins like this, by letter or over Allod.
pub async fn find(api: &Api, beginning: &str) -> Result<RequestJson, Failure> {
    let other = api.run(rights::Show(beginning.to_owned())).await.map(|(view, _)| RequestJson::from(view));
    match (store::named(api, beginning).await?, other) {
        (Some(letter), Ok(other)) => {
            let fits = format!("{}, {}", letter.request, other.request);
            Err(Refusal::Ambiguous { beginning: beginning.to_owned(), fits }.into())
        }
        (Some(letter), Err(failure)) if failure.id != "ambiguous-id" => Ok(described(letter, today(api), false)),
        (_, other) => other,
    }
}

fn within_limits<'t>(texts: impl Iterator<Item = &'t String>) -> Result<(), LetterRefusal> {
    let length: usize = texts.map(|text| text.chars().count()).sum();
    if length > TEXT_MAX { Err(LetterRefusal::TooLong { most: TEXT_MAX as u64 }) } else { Ok(()) }
}

/// Returns the sender, the recipient, and whether that company is known to have the current postal address.
async fn parties(api: &Api, name: &str, right: RightWord) -> Result<(Sender, Who, bool), Failure> {
    let (company, sender) = (who::one(api, name).await?, sender::sender(api).await?);
    if sender.name.is_empty() {
        return Err(LetterRefusal::NoName {}.into());
    }
    // After a move the register can't tell which address a company has, and a letter must not give the new one away.
    let has_address = company.holds.iter().any(|hold| hold.sure && hold.what == ADDRESS)
        && store::former_address(api).await?.is_none();
    Ok((sender, if family(right) == "contract" { company.who.for_a_contract() } else { company.who }, has_address))
}

/// Checks that the person confirmed the recipient, as a letter with values requires. Approving the letter does not
/// confirm a guess.
fn confirmed(company: &Who) -> Result<(), LetterRefusal> {
    let (sort, found) = match company.email.as_ref().or(company.address.as_ref()).or(company.web.as_ref()) {
        Some(_) if !company.guessed => return Ok(()),
        Some(guess) => ("guess", guess.replace('\n', ", ")),
        None if company.claims.is_empty() => ("none", String::new()),
        None => ("claims", company.claimed_by()),
    };
    let (peer, who) = (company.company.clone(), company.letter_handle().to_owned());
    Err(LetterRefusal::Unconfirmed { peer, who, sort: sort.to_owned(), found })
}

/// Writes a request as a letter. It stays a draft until the person says that they sent it.
#[utoipa::path(post, path = "/v1/letters", request_body = NewLetterRequest,
    responses((status = 200, body = SentRequestJson)))]
async fn write_letter(api: Api, Body(new): Body<NewLetterRequest>) -> Reply<SentRequestJson> {
    let NewLetterRequest { who, right, paths, text, law, lang, dry_run, request } = new;
    within_limits(paths.iter().chain([&text]))?;
    let ((sender, company, has_address), lang) = (parties(&api, &who, right).await?, Lang::of_locale(&lang));
    let law = law.unwrap_or_else(|| Law::of(&sender.country, &sender.postcode, lang));
    let corrections = if right == RightWord::Rectify { corrections(&api, &sender, &paths).await? } else { Vec::new() };
    if law.needs_text(right) && text.trim().is_empty() && corrections.is_empty() {
        return Err(LetterRefusal::NeedsText { right: Right::from(right).word().to_owned() }.into());
    }
    let writing = api.kept::<Writing>();
    let _turn = writing.0.lock().await;
    let mut proceeding = Proceeding {
        request: new_id(&api, request).await?,
        who: company.company.clone(),
        company: company.id.clone(),
        right,
        law,
        lang: lang.as_str().to_owned(),
        authority: String::new(),
        written: known_time(api.node().clock().now().wall),
        paths,
        text: text.trim().to_owned(),
        steps: Vec::new(),
    };
    if proceeding.has_values() {
        confirmed(&company)?;
    }
    let composer = Composer::new(&proceeding, &sender, &company, today(&api));
    (proceeding.authority, proceeding.steps) =
        (composer.authority(), vec![composer.request(&corrections, has_address)]);
    if !dry_run {
        store::append(&api, &proceeding).await?;
    }
    reply(described(proceeding, today(&api), false))
}

async fn new_id(api: &Api, wanted: Option<String>) -> Result<String, Failure> {
    let mut random = [0; 16];
    getrandom::fill(&mut random).map_err(|_| internal("random"))?;
    let bytes = wanted.map_or(Some(random), |id| RequestId::beginning(&id)?.try_into().ok());
    match bytes.map(|bytes| RequestId::from_bytes(bytes).long()) {
        Some(id) if find(api, &id).await.is_err() => Ok(id),
        _ => Err(bad_parameter("request", "is not a whole, unused id")),
    }
}

async fn corrections(api: &Api, sender: &Sender, paths: &[String]) -> Result<Vec<Correction>, Failure> {
    let mut all = Vec::new();
    for path in paths {
        if path == ADDRESS && sender.address.is_empty() {
            return Err(LetterRefusal::NoAddress {}.into());
        } else if path == ADDRESS {
            all.push(Correction::Moved { old: store::former_address(api).await? });
        } else if path.contains('/') {
            let fields = sender::fields(api, path).await?.into_iter().filter(|field| !field.path.ends_with("/id"));
            all.extend(fields.map(|field| Correction::Value { value: sender::written(&field), path: field.path }));
        }
    }
    Ok(all)
}

/// Notes that a letter was sent or answered, stops or restarts its clock, or writes the next letter.
#[utoipa::path(post, path = "/v1/letters/{id}/steps", request_body = LetterStepRequest,
    responses((status = 200, body = SentRequestJson)))]
async fn add_letter_step(
    api: Api,
    PathPart(id): PathPart,
    Body(new): Body<LetterStepRequest>,
) -> Reply<SentRequestJson> {
    let LetterStepRequest { what, on, received, by, ground, text, told, mut found, named, lang, dry_run } = new;
    within_limits(told.iter().chain([&ground, &text]))?;
    if matches!(what, What::Request | What::Escalation) {
        return Err(bad_parameter("what", "is not a step that can be added").into());
    }
    let (lang, today, writing) = (Lang::of_locale(&lang), today(&api), api.kept::<Writing>());
    let (mut on, mut received, mut by) = (typed_day(&on, lang)?, typed_day(&received, lang)?, by);
    let _turn = writing.0.lock().await;
    let (mut proceeding, over_allod) = match find(&api, &id).await? {
        RequestJson { letter: Some(letter), .. } => (letter.proceeding, false),
        request if request.direction == "out" && what.is_letter() => (adopted(&api, request, lang).await?, true),
        _ => return Err(LetterRefusal::OverAllod { id }.into()),
    };
    // A proof of delivery arrives days later, and is merged with the details noted before.
    if let Some(Step { on: sent_on, received: came, by: way, .. }) =
        proceeding.steps[proceeding.newest()..].iter().rfind(|step| what == What::Sent && step.what == What::Sent)
    {
        (on, received, by) = (on.or(Some(*sent_on)), received.or(*came), by.or(*way));
    }
    if what.is_answer() {
        found.covers.extend(answer::covered(&proceeding, &text));
    }
    let on = on.or(received).unwrap_or(today);
    let mut step = Step { what, on, received, by, ground, text, told, found, ..Step::default() };
    match proceeding.allows(&step, today) {
        // A reminder about a request over Allod is not stored, so it can't be required.
        Err(refusal) if over_allod && refusal.id == "letter-remind-first" => {}
        other => other?,
    }
    if what.is_letter() {
        // An older letter has only a name, which may have been a peer's.
        let (sender, company, has_address) = match parties(&api, &proceeding.addressee(), proceeding.right).await {
            Err(_) if proceeding.company.is_empty() => parties(&api, &proceeding.who, proceeding.right).await?,
            found => found?,
        };
        let what = if what == What::Complaint && proceeding.escalates() { What::Escalation } else { what };
        // A complaint goes to the authority, whose address is no guess.
        if what != What::Complaint && (proceeding.has_values() || !step.text.is_empty()) {
            confirmed(&company)?;
        }
        step = Composer::new(&proceeding, &sender, &company, today).follow_up(what, &step.text, named, has_address);
    }
    proceeding.steps.push(step);
    if !dry_run && !over_allod {
        store::append(&api, &proceeding).await?;
    }
    reply(described(proceeding, today, over_allod))
}

fn typed_day(text: &str, lang: Lang) -> Result<Option<Day>, LetterRefusal> {
    let written = typed::written(allod_protocol::model::value::Type::Date, text, lang);
    match Day::parse(written.as_deref().unwrap_or(text)) {
        None if !text.is_empty() => Err(LetterRefusal::BadDay { text: text.chars().take(64).collect() }),
        day => Ok(day),
    }
}

/// Converts a request that went over Allod into steps, so that a reminder or a complaint can be written about it.
async fn adopted(api: &Api, request: RequestJson, lang: Lang) -> Result<Proceeding, Failure> {
    let RequestJson { request, who, right, paths, text, asked, received, state, extension, answer, .. } = request;
    let (peer, _) = api.run(command::Peer { name: who.clone() }).await?;
    let (sender, company, _) = parties(api, &peer.id.long(), right).await?;
    let day = |at: &str| parse_rfc3339(at).map(Day::of).unwrap_or_default();
    let step = |what, at: &str| Step { what, on: day(at), ..Step::default() };
    let sent = Step { received: received.as_deref().map(day), ..step(What::Sent, &asked) };
    let mut steps = vec![step(What::Request, &asked), sent];
    steps.extend(extension.map(|extension| step(What::Extended, &extension.at)));
    let law = Law::of(&sender.country, &sender.postcode, lang);
    if let Some(ExplanationJson { at, ground, .. }) = answer {
        let what = [What::Refused, What::Withdrawn].into_iter().find(|what| what.word() == state);
        // The answer was not compared with the questions, so the letter must not call any of them open.
        let found = Found { covers: [law.questions(right), &paths].concat(), ..Found::default() };
        steps.push(Step { ground, found, ..step(what.unwrap_or(What::Partly), &at) });
    }
    let (lang, authority) = (lang.as_str().to_owned(), String::new());
    let mut proceeding = Proceeding {
        request,
        who,
        company: peer.id.long(),
        right,
        law,
        lang,
        authority,
        written: asked,
        paths,
        text,
        steps,
    };
    proceeding.authority = Composer::new(&proceeding, &sender, &company, today(api)).authority();
    Ok(proceeding)
}
