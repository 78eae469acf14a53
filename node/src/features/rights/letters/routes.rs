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
    cancelling::{self, NoticeRequest, country_of},
    compose::{Composer, Correction},
    contracts::{Medium, Notice},
    law::Law,
    mail::{self, Outcome},
    moving::{Move, Role},
    proceeding::{Found, LetterJson, LetterStepRequest, Proceeding, Step, What},
    store::{self, Writing},
};
use crate::{
    api::{Api, Body, Items, PathPart, Reply, Routes, bad_parameter, internal, known_time, routes},
    features::{
        companies::who::{self, CompanyJson, Who},
        mailboxes,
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
    routes!("rights", [write_letter, add_letter_step]).merge(cancelling::routes())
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
    /// For `cancel`: which contract. Without it, the kind is `other`.
    contract: Option<NoticeRequest>,
    /// For `cancel` and a move: the contract's or customer's number; else the one that is noted for the company. For a
    /// tenancy it is the address of the home.
    #[serde(default)]
    number: String,
    /// The day of a move, or of a cancellation without a letter.
    #[serde(default)]
    on: String,
    /// The letter gives the person's postal address even to a company that is not known to have it.
    #[serde(default)]
    return_address: bool,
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

pub(super) fn today(api: &Api) -> Day {
    Day::of(api.node().clock().now().wall)
}

pub(super) fn described(mut proceeding: Proceeding, today: Day, over_allod: bool) -> RequestJson {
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
        shard: None,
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
        sent: proceeding.mailings.iter().rfind(|mailing| mailing.outcome == Outcome::Sent).cloned(),
        replies: Some(proceeding.arrived().into_iter().cloned().collect()),
        letter: Some(LetterJson { proceeding, standing, over_allod, outgoing: None }),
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
        proceeding.replies.iter_mut().for_each(|reply| reply.text.clear());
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
async fn parties(api: &Api, name: &str) -> Result<(Sender, CompanyJson, bool), Failure> {
    let (company, mut sender) = (who::one(api, name).await?, sender::sender(api).await?);
    if sender.name.is_empty() {
        return Err(LetterRefusal::NoName {}.into());
    }
    if sender.email.is_empty() {
        sender.email = mailbox_for(api, &company).await?;
    }
    // After a move the register can't tell which address a company has, and a letter must not give the new one away.
    let has_address = company.holds.iter().any(|hold| hold.sure && hold.what == ADDRESS)
        && store::former_address(api).await?.is_none();
    Ok((sender, company, has_address))
}

/// The address of the connected mailbox to which a company writes, or else of the first that can send, or of any.
async fn mailbox_for(api: &Api, company: &CompanyJson) -> Result<String, Failure> {
    let is_known = |address: &str| company.mail.iter().any(|mail| mail.proven && mail.to.eq_ignore_ascii_case(address));
    let accounts = mailboxes::all(api).await?.into_iter().map(|mailbox| mailbox.account);
    let best = accounts.min_by_key(|account| (!is_known(&account.address), account.smtp.is_none()));
    Ok(best.map(|account| account.address).unwrap_or_default())
}

/// The company with the addresses that serve for the letter at this index.
pub(super) fn recipient(company: Who, proceeding: &Proceeding, place: usize) -> Who {
    match (proceeding.family(), proceeding.paper_ways(place)) {
        ("data", _) => company,
        (_, None) => company.for_a_contract(),
        (_, Some(_)) => Who { email: None, web: None, claims: Vec::new(), ..company.for_a_contract() },
    }
}

/// Checks that the person confirmed the recipient, as a letter with values requires. Approving the letter does not
/// confirm a guess.
fn confirmed(company: &Who, about: &str) -> Result<(), LetterRefusal> {
    let (sort, found) = match company.email.as_ref().or(company.address.as_ref()).or(company.web.as_ref()) {
        Some(_) if !company.guessed => return Ok(()),
        Some(guess) => ("guess", guess.replace('\n', ", ")),
        None if company.claims.is_empty() => ("none", String::new()),
        None => ("claims", company.claimed_by()),
    };
    let (peer, who) = (company.company.clone(), company.letter_handle().to_owned());
    Err(LetterRefusal::Unconfirmed { peer, who, sort: sort.to_owned(), found, about: about.to_owned() })
}

/// Writes a request as a letter. It stays a draft until the person says that they sent it.
#[utoipa::path(post, path = "/v1/letters", request_body = NewLetterRequest,
    responses((status = 200, body = SentRequestJson)))]
async fn write_letter(api: Api, Body(new): Body<NewLetterRequest>) -> Reply<SentRequestJson> {
    let reason = new.contract.as_ref().map(|contract| &contract.reason);
    within_limits(new.paths.iter().chain([&new.text, &new.number]).chain(reason))?;
    let (sender, company, has_address) = parties(&api, &new.who).await?;
    let (lang, today) = (Lang::of_locale(&new.lang), today(&api));
    let (on, by) = (typed_day(&new.on, lang)?, new.contract.as_ref().and_then(|contract| contract.by));
    let (notice, moving) = (new.notice(&api, &sender, &company).await?, new.moving(&company, on)?);
    let NewLetterRequest { right, paths, text, law, dry_run, request, return_address, .. } = new;
    let law = law.unwrap_or_else(|| Law::of(&sender.country, &sender.postcode, lang));
    let corrections = if right == RightWord::Rectify { corrections(&api, &sender, &paths).await? } else { Vec::new() };
    if law.needs_text(right) && text.trim().is_empty() && corrections.is_empty() {
        return Err(LetterRefusal::NeedsText { right: Right::from(right).word().to_owned() }.into());
    }
    if return_address && sender.address.is_empty() {
        return Err(LetterRefusal::NoAddress {}.into());
    }
    let writing = api.kept::<Writing>();
    let _turn = writing.0.lock().await;
    let mut proceeding = Proceeding {
        request: new_id(&api, request).await?,
        who: company.who.company.clone(),
        company: company.who.id.clone(),
        right,
        law,
        lang: lang.as_str().to_owned(),
        authority: String::new(),
        written: known_time(api.node().clock().now().wall),
        paths,
        text: text.trim().to_owned(),
        notice,
        moving,
        steps: Vec::new(),
        mailings: Vec::new(),
        replies: Vec::new(),
    };
    let company = recipient(company.who, &proceeding, 0);
    if by.is_none() && (proceeding.has_values() || return_address) {
        confirmed(&company, proceeding.paper_ways(0).map_or(proceeding.family(), |_| "paper"))?;
    }
    let composer = Composer::new(&proceeding, &sender, &company, today);
    (proceeding.authority, proceeding.steps) =
        (composer.authority(), vec![composer.request(&corrections, has_address || return_address)]);
    if let Some(by) = by {
        without_a_letter(&mut proceeding, by, on.unwrap_or(today), today)?;
    }
    if !dry_run {
        store::add(&api, &proceeding).await?;
    }
    reply(described(proceeding, today, false))
}

impl NewLetterRequest {
    fn number_at(&self, company: &CompanyJson) -> String {
        let typed = Some(self.number.trim()).filter(|number| !number.is_empty());
        typed.or(company.who.number.as_deref()).unwrap_or_default().to_owned()
    }

    async fn notice(&self, api: &Api, sender: &Sender, company: &CompanyJson) -> Result<Option<Notice>, Failure> {
        let other = NoticeRequest::default();
        let asked = match (self.right, &self.contract) {
            (RightWord::Cancel, asked) => asked.as_ref().unwrap_or(&other),
            (_, None) => return Ok(None),
            (_, Some(_)) => return Err(bad_parameter("contract", "is only for cancel")),
        };
        // The remembered number may be that of another contract with this company.
        let must_be_typed = asked.kind.is_tenancy() || company.guess.contracts.len() > 1;
        let number = if must_be_typed { self.number.trim().to_owned() } else { self.number_at(company) };
        if number.is_empty() && self.text.trim().is_empty() && asked.by.is_none() {
            return Err(LetterRefusal::NeedsNumber {}.into());
        }
        Ok(Some(Notice { number, ..asked.notice(api, company, country_of(&sender.country, self.law)).await? }))
    }

    /// A company with a contract gets a notice, which must name the day.
    fn moving(&self, company: &CompanyJson, day: Option<Day>) -> Result<Option<Move>, LetterRefusal> {
        if self.right != RightWord::Rectify || self.paths != [ADDRESS] {
            return Ok(None);
        }
        let number = self.number_at(company);
        match (Role::of(company), day) {
            (Role::Other, None) => Ok(None),
            (_, None) => Err(LetterRefusal::NeedsDay { peer: company.who.company.clone() }),
            (role, Some(day)) => Ok(Some(Move { day, role, number })),
        }
    }
}

/// Replaces the letter with a note that the contract was cancelled in another way.
fn without_a_letter(proceeding: &mut Proceeding, by: Medium, on: Day, today: Day) -> Result<(), Failure> {
    if !by.needs_no_letter() {
        return Err(bad_parameter("by", "is not button or insurer"));
    }
    proceeding.steps = vec![Step { on, ..Step::default() }];
    let sent = Step { what: What::Sent, on, by: Some(by), ..Step::default() };
    proceeding.allows(&sent, today)?;
    proceeding.steps.push(sent);
    Ok(())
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
    let LetterStepRequest {
        what,
        on,
        received,
        ends,
        by,
        ground,
        text,
        told,
        mut found,
        reply: filed,
        named,
        lang,
        dry_run,
    } = new;
    within_limits(told.iter().chain([&ground, &text]))?;
    if matches!(what, What::Request | What::Escalation | What::Bounced) {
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
        proceeding.sent(proceeding.newest()).filter(|_| what == What::Sent)
    {
        (on, received, by) = (on.or(Some(*sent_on)), received.or(*came), by.or(*way));
    }
    if !filed.is_empty() {
        let reply = reply_to_file(&proceeding, &filed, what)?;
        // The provider's clock and the day that the person noted may both be a little off.
        let sent_on = proceeding.posted().first().map(|first| first.sent.on);
        on = on.or(Some(reply.day().min(today)).max(sent_on));
        found.covers.extend(answer::covered(&proceeding, &reply.text).into_iter().filter(|_| what.is_answer()));
    }
    if what.is_answer() {
        found.covers.extend(answer::covered(&proceeding, &text));
    }
    let on = on.or(received).unwrap_or(today);
    let ends = typed_day(&ends, lang)?;
    let mut step = Step { what, on, received, ends, by, ground, text, told, found, reply: filed, ..Step::default() };
    match proceeding.allows(&step, today) {
        // A reminder about a request over Allod is not stored, so it can't be required.
        Err(refusal) if over_allod && refusal.id == "letter-remind-first" => {}
        other => other?,
    }
    if what.is_letter() {
        // An older letter has only a name, which may have been a peer's.
        let (sender, company, has_address) = match parties(&api, &proceeding.addressee()).await {
            Err(_) if proceeding.company.is_empty() => parties(&api, &proceeding.who).await?,
            found => found?,
        };
        let company = recipient(company.who, &proceeding, proceeding.steps.len());
        // A return address that the first letter gave is no news to the company.
        let first = proceeding.steps[0].letter.as_ref().zip(sender.address.first());
        let has_address = has_address || first.is_some_and(|(letter, street)| letter.from.contains(street));
        let what = if what == What::Complaint && proceeding.escalates() { What::Escalation } else { what };
        // A complaint goes to the authority, whose address is no guess.
        if what != What::Complaint && (proceeding.has_values() || !step.text.is_empty()) {
            confirmed(&company, proceeding.family())?;
        }
        step = Composer::new(&proceeding, &sender, &company, today).follow_up(what, &step.text, named, has_address);
    }
    proceeding.steps.push(step);
    if !dry_run && !over_allod {
        store::append(&api, &proceeding).await?;
    }
    reply(described(proceeding, today, over_allod))
}

fn reply_to_file<'p>(proceeding: &'p Proceeding, reply: &str, what: What) -> Result<&'p mail::Reply, LetterRefusal> {
    let id = proceeding.reference();
    match proceeding.reply(reply) {
        None => Err(LetterRefusal::NoReply { id }),
        Some(reply) if !reply.may_answer() || !(what.is_answer() || what == What::Extended) => {
            Err(LetterRefusal::NoAnswer { id })
        }
        Some(_) if proceeding.steps.last().is_some_and(|last| last.reply == reply && last.what == what) => {
            Err(LetterRefusal::FiledAlready { id })
        }
        Some(reply) => Ok(reply),
    }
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
    let (sender, company, _) = parties(api, &peer.id.long()).await?;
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
        notice: None,
        moving: None,
        steps,
        mailings: Vec::new(),
        replies: Vec::new(),
    };
    proceeding.authority = Composer::new(&proceeding, &sender, &company.who, today(api)).authority();
    Ok(proceeding)
}
