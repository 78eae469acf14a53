//! Routes under `/v1/letters`, which write a request as a letter and record its steps.
//!
//! `/v1/rights` lists and shows these requests too.

use allod_api::{
    ADDRESS_PATH, AddLetterStep, AnswerContents, CompanyJson, ContractNotice, Day, LetterMove,
    LetterReply, LetterStep, Medium, MoveRole, Proceeding, RequestJson, RightWord, SentRequestJson,
    StepKind, Time, Who, WriteLetter,
};
use allod_handlers::{
    records::sender::{self, LetterSender},
    server::{Api, Reply, Routes, bad_parameter, internal_failure},
};
use allod_household_wording::letters::{
    contracts::country_of, coverage::covered_questions, law, refusal::LetterRefusal, standing,
};
use allod_messages::{Lang, typed};
use allod_protocol::{exchanges::rights::RequestId, model::value::Type, step::command};
use allod_text::time_text::format_sortable;

use super::{
    cancellations::{self, letter_contracts},
    composer::{Composer, Correction, check_text_length, recipient_for_letter},
    listing::{RequestChannel, add_earlier_request, describe_request, find_request},
    move_plan::MovePlan,
    own_reply::{hold_attachment, preview_reply, send_reply},
    replies::set_reply_aside,
    sending::send_letter,
    store::{self, ListItem},
};
use crate::{companies::lookup, excerpt, mail_accounts, today};

/// The routes of letters and of the replies to them.
pub fn routes() -> Routes {
    routes!(
        "rights",
        [
            write_letter,
            add_letter_step,
            send_letter,
            set_reply_aside,
            letter_contracts,
            hold_attachment,
            preview_reply,
            send_reply
        ]
    )
}

fn letter_response(request: RequestJson) -> SentRequestJson {
    SentRequestJson::new(request, "letter", Vec::new())
}

/// The two sides of a letter.
struct Parties {
    sender: LetterSender,
    company: CompanyJson,
    /// Whether the company is known to have the person's current postal address.
    has_address: bool,
}

impl Parties {
    /// Loads the person's details and the company that `name` names.
    ///
    /// # Errors
    /// Fails if there is no such company, or if the person has not entered their name.
    async fn load(api: &Api, name: &str) -> Reply<Self> {
        let company = lookup::find_company(api, name).await?;

        let mut sender = sender::load_sender(api).await?;
        if sender.name.is_empty() {
            return Err(LetterRefusal::NoName {}.into());
        }
        if sender.email.is_empty() {
            sender.email = choose_own_email(api, &company).await?;
        }

        // After a move the register does not show which address a company has, and a letter must
        // not disclose the new one.
        let holds_an_address = company
            .holds
            .iter()
            .any(|hold| hold.sure && hold.what == ADDRESS_PATH);
        let has_address = holds_an_address && store::load_former_address(api).await?.is_none();

        Ok(Self {
            sender,
            company,
            has_address,
        })
    }
}

/// Chooses the address of a connected mail account: preferably one to which the company writes, and
/// then one that can send. It is empty if no account is connected.
async fn choose_own_email(api: &Api, company: &CompanyJson) -> Reply<String> {
    let is_known_to_company = |address: &str| {
        company
            .mail
            .iter()
            .any(|mail| mail.proven && mail.to.eq_ignore_ascii_case(address))
    };

    let accounts = mail_accounts::load_accounts(api).await?;
    let best = accounts.min_by_key(|account| {
        (
            !is_known_to_company(&account.address),
            account.smtp.is_none(),
        )
    });
    Ok(best.map(|account| account.address).unwrap_or_default())
}

/// Checks that the person confirmed the recipient, as a letter with personal data requires.
/// Approving the letter does not confirm a guess. `about` selects the advice in the refusal.
fn require_confirmed_recipient(company: &Who, about: &str) -> Result<(), LetterRefusal> {
    let (sort, found) = match company.destination() {
        Some(_) if !company.guessed => return Ok(()),
        Some(guess) => ("guess", guess.replace('\n', ", ")),
        None if company.claims.is_empty() => ("none", String::new()),
        None => ("claims", company.claimed_by()),
    };

    Err(LetterRefusal::Unconfirmed {
        peer: company.company.clone(),
        who: company.letter_handle().to_owned(),
        sort: sort.to_owned(),
        found,
        about: about.to_owned(),
    })
}

/// Composes the first letter of a new request, and stores the request unless this is a dry run.
async fn write_letter(api: Api, input: WriteLetter) -> Reply<SentRequestJson> {
    let reason = input.contract.as_ref().map(|contract| &contract.reason);
    let own_texts = input.paths.iter().chain([&input.text, &input.number]);
    check_text_length(own_texts.chain(reason))?;

    let Parties {
        sender,
        company,
        has_address,
    } = Parties::load(&api, &input.who).await?;
    let lang = Lang::from_locale(&input.lang);
    let today = today(&api);
    let stated_day = parse_optional_day(&input.on, lang)?;
    // This is set if the person cancelled without a letter, for example on the company's site.
    let cancelled_by = input.contract.as_ref().and_then(|contract| contract.by);

    let mut plan = None;
    let mut moving = None;
    if input.right == RightWord::Rectify && input.paths == [ADDRESS_PATH] {
        plan = MovePlan::load_to_announce(&api).await?;
        let move_day = stated_day.or(plan.as_ref().map(|plan| plan.day));
        moving = build_move_notice(&input, &company, move_day)?;
    }
    let notice = build_cancellation_notice(&input, &api, &sender, &company).await?;
    let corrections = match plan {
        Some(plan) => vec![plan.to_correction(store::load_former_address(&api).await?, lang)],
        None if input.right == RightWord::Rectify => {
            load_corrections(&api, &sender, &input.paths, lang).await?
        }
        None => Vec::new(),
    };

    let law = input
        .law
        .unwrap_or_else(|| law::propose_law(&sender.country, &sender.postcode, lang));
    let text = input.text.trim().to_owned();
    if law::needs_text(law, input.right) && text.is_empty() && corrections.is_empty() {
        return Err(LetterRefusal::NeedsText {
            right: input.right.word().to_owned(),
        }
        .into());
    }
    if input.return_address && sender.address.is_empty() {
        return Err(LetterRefusal::NoAddress {}.into());
    }

    let _guard = store::lock(&api).await;
    let mut proceeding = Proceeding {
        request: allocate_request_id(&api, input.request).await?,
        who: company.who.company.clone(),
        company: company.who.id.clone(),
        right: input.right,
        law,
        lang: lang.as_str().to_owned(),
        authority: String::new(),
        written: format_sortable(api.now()),
        paths: input.paths,
        text,
        notice,
        moving,
        steps: Vec::new(),
        mailings: Vec::new(),
        replies: Vec::new(),
        own_replies: Vec::new(),
    };

    let company = recipient_for_letter(company.who, &proceeding, 0);
    if cancelled_by.is_none() && (proceeding.reveals_personal_data() || input.return_address) {
        let must_be_on_paper = standing::paper_ways(&proceeding, 0).is_some();
        let about = if must_be_on_paper {
            "paper"
        } else {
            proceeding.family()
        };
        require_confirmed_recipient(&company, about)?;
    }

    let composer = Composer::new(&proceeding, &sender, &company, today);
    let authority = composer.authority_name();
    let first_letter = composer.compose_request(&corrections, has_address || input.return_address);
    proceeding.authority = authority;
    proceeding.steps = vec![first_letter];
    if let Some(medium) = cancelled_by {
        let cancelled_on = stated_day.unwrap_or(today);
        mark_cancelled_without_letter(&mut proceeding, medium, cancelled_on, today)?;
    }

    if !input.dry_run {
        store::insert(&api, &proceeding).await?;
    }

    let mut request = describe_request(proceeding, today, RequestChannel::Letter);
    add_earlier_request(&api, &mut request).await?;
    Ok(letter_response(request))
}

/// The customer number that the person typed, or else the one in the register. It may be empty.
fn customer_number(input: &WriteLetter, company: &CompanyJson) -> String {
    let typed = input.number.trim();
    if typed.is_empty() {
        company.who.number.clone().unwrap_or_default()
    } else {
        typed.to_owned()
    }
}

/// Identifies the contract that a cancellation ends. Returns `None` for any other right.
async fn build_cancellation_notice(
    input: &WriteLetter,
    api: &Api,
    sender: &LetterSender,
    company: &CompanyJson,
) -> Reply<Option<ContractNotice>> {
    let contract = match (input.right, input.contract.clone()) {
        (RightWord::Cancel, contract) => contract.unwrap_or_default(),
        (_, None) => return Ok(None),
        (_, Some(_)) => return Err(bad_parameter("contract", "is only for cancel")),
    };

    // The number in the register may be that of another contract with this company.
    let must_be_typed = contract.kind.is_tenancy() || company.guess.contracts.len() > 1;
    let number = if must_be_typed {
        input.number.trim().to_owned()
    } else {
        customer_number(input, company)
    };
    if number.is_empty() && input.text.trim().is_empty() && contract.by.is_none() {
        return Err(LetterRefusal::NeedsNumber {}.into());
    }

    let country = country_of(&sender.country, input.law);
    let notice = cancellations::build_contract_notice(&contract, api, company, country).await?;
    Ok(Some(ContractNotice { number, ..notice }))
}

/// Builds the details of a move for a letter. The day is required if the person has a contract with
/// the company. Otherwise a letter without a day is a plain correction, and the result is `None`.
fn build_move_notice(
    input: &WriteLetter,
    company: &CompanyJson,
    day: Option<Day>,
) -> Result<Option<LetterMove>, LetterRefusal> {
    let number = customer_number(input, company);
    let role = input.role.unwrap_or_else(|| MoveRole::guess(company));
    match (role, day) {
        (MoveRole::Other, None) => Ok(None),
        (_, None) => Err(LetterRefusal::NeedsDay {
            peer: company.who.company.clone(),
        }),
        (role, Some(day)) => Ok(Some(LetterMove { day, role, number })),
    }
}

/// Replaces the letter with a note that the contract was cancelled in another way.
fn mark_cancelled_without_letter(
    proceeding: &mut Proceeding,
    medium: Medium,
    on: Day,
    today: Day,
) -> Reply<()> {
    if !medium.needs_no_letter() {
        return Err(bad_parameter("by", "is not button or insurer"));
    }

    proceeding.steps = vec![LetterStep {
        on,
        ..LetterStep::default()
    }];

    let sent = LetterStep {
        what: StepKind::Sent,
        on,
        by: Some(medium),
        ..LetterStep::default()
    };
    standing::check_next_step(proceeding, &sent, today)?;
    proceeding.steps.push(sent);
    Ok(())
}

/// Returns the id for a new request: the one that a dry run showed, or else a random one.
async fn allocate_request_id(api: &Api, previewed_id: Option<String>) -> Reply<String> {
    let invalid = || bad_parameter("request", "is not a whole, unused id");

    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|_| internal_failure("random"))?;
    if let Some(id) = previewed_id {
        let parsed = RequestId::parse_prefix(&id).ok_or_else(invalid)?;
        bytes = parsed.try_into().map_err(|_| invalid())?;
    }

    let id = RequestId::from_bytes(bytes).to_full_string();
    if find_request(api, &id).await.is_ok() {
        return Err(invalid());
    }
    Ok(id)
}

/// Loads the current values at `paths`, for a rectification to state. A plain word that is not a
/// path has no value.
async fn load_corrections(
    api: &Api,
    sender: &LetterSender,
    paths: &[String],
    lang: Lang,
) -> Reply<Vec<Correction>> {
    let mut corrections = Vec::new();
    for path in paths {
        if path == ADDRESS_PATH {
            if sender.address.is_empty() {
                return Err(LetterRefusal::NoAddress {}.into());
            }
            let former = store::load_former_address(api).await?;
            corrections.push(Correction::moved(&sender.address, former.as_ref(), lang));
        } else if path.contains('/') {
            let fields = sender::load_fields(api, path)
                .await?
                .into_iter()
                .filter(|field| !field.path.ends_with("/id"));
            corrections.extend(fields.map(|field| Correction::Value {
                value: sender::field_text(&field),
                path: field.path,
            }));
        }
    }
    Ok(corrections)
}

/// Records what happened to a request, or composes its next letter.
async fn add_letter_step(api: Api, input: AddLetterStep) -> Reply<SentRequestJson> {
    let kind = input.what;
    check_text_length(input.told.iter().chain([&input.ground, &input.text]))?;
    if matches!(
        kind,
        StepKind::Request | StepKind::Escalation | StepKind::Bounced
    ) {
        return Err(bad_parameter("what", "is not a step that can be added"));
    }

    let lang = Lang::from_locale(&input.lang);
    let today = today(&api);
    let mut on = parse_optional_day(&input.on, lang)?;
    let mut received = parse_optional_day(&input.received, lang)?;
    let mut by = input.by;
    let mut found = input.found;

    let _guard = store::lock(&api).await;
    let request = find_request(&api, &input.id).await?;
    let (mut proceeding, channel) = if let Some(letter) = request.letter {
        (letter.proceeding, RequestChannel::Letter)
    } else if request.is_ours() && kind.is_letter() {
        let proceeding = proceeding_from_allod_request(&api, request, lang).await?;
        (proceeding, RequestChannel::Allod)
    } else {
        return Err(LetterRefusal::OverAllod { id: input.id }.into());
    };

    // A proof of delivery arrives days later, and is merged with the details noted before.
    if kind == StepKind::Sent
        && let Some(noted) = proceeding.sent_step(proceeding.newest_letter_index())
    {
        on = on.or(Some(noted.on));
        received = received.or(noted.received);
        by = by.or(noted.by);
    }

    if !input.reply.is_empty() {
        let reply = find_reply_to_file(&proceeding, &input.reply, kind)?;
        on = on.or(Some(plausible_reply_day(&proceeding, reply, today)));
        if kind.is_answer() {
            found
                .covers
                .extend(covered_questions(&proceeding, &reply.text));
        }
    }
    if kind.is_answer() {
        found
            .covers
            .extend(covered_questions(&proceeding, &input.text));
    }

    let mut step = LetterStep {
        what: kind,
        on: on.or(received).unwrap_or(today),
        received,
        ends: parse_optional_day(&input.ends, lang)?,
        by,
        ground: input.ground,
        text: input.text,
        told: input.told,
        found,
        reply: input.reply,
        ..LetterStep::default()
    };
    match standing::check_next_step(&proceeding, &step, today) {
        // A reminder about a request over Allod is not stored, so it can't be required.
        Err(refusal) if channel == RequestChannel::Allod && refusal.id == "letter-remind-first" => {
        }
        other => other?,
    }
    if kind.is_letter() {
        step = write_follow_up(&api, &proceeding, &step, input.named, today).await?;
    }

    let index = proceeding.steps.len();
    proceeding.steps.push(step);
    if !input.dry_run && channel == RequestChannel::Letter {
        store::save_items(&api, &proceeding, &[ListItem::Step(index)]).await?;
    }
    Ok(letter_response(describe_request(
        proceeding, today, channel,
    )))
}

/// The day of a reply, but not after today or before the first letter was sent. The provider's
/// clock and the day that the person noted may both be a little off.
fn plausible_reply_day(proceeding: &Proceeding, reply: &LetterReply, today: Day) -> Day {
    let day = reply.day().min(today);
    match proceeding.posted_letters().first() {
        Some(first) => day.max(first.sent.on),
        None => day,
    }
}

/// Composes the reminder or the complaint that `step` asks for. `may_be_named` allows the authority
/// to tell the company who complains.
async fn write_follow_up(
    api: &Api,
    proceeding: &Proceeding,
    step: &LetterStep,
    may_be_named: bool,
    today: Day,
) -> Reply<LetterStep> {
    let Parties {
        sender,
        company,
        has_address,
    } = match Parties::load(api, &proceeding.addressee()).await {
        // An older request has only a name, which may have been a peer's.
        Err(_) if proceeding.company.is_empty() => Parties::load(api, &proceeding.who).await?,
        parties => parties?,
    };
    let company = recipient_for_letter(company.who, proceeding, proceeding.steps.len());

    // The company also has the address if the first letter gave it as the return address.
    let first_line = sender.address.fields().next();
    let first_letter_had_address = match (&proceeding.steps[0].letter, first_line) {
        (Some(letter), Some((_, street))) => letter.from.iter().any(|line| line == street),
        _ => false,
    };
    let has_address = has_address || first_letter_had_address;

    let kind = if step.what == StepKind::Complaint && standing::escalates(proceeding) {
        StepKind::Escalation
    } else {
        step.what
    };

    // A complaint goes to the authority, whose address is not a guess.
    if kind != StepKind::Complaint && (proceeding.reveals_personal_data() || !step.text.is_empty())
    {
        require_confirmed_recipient(&company, proceeding.family())?;
    }

    let composer = Composer::new(proceeding, &sender, &company, today);
    Ok(composer.compose_follow_up(kind, &step.text, may_be_named, has_address))
}

/// Finds the received reply that the person files as a step of this kind.
///
/// # Errors
/// Fails if there is no such reply, if it can't be such a step, or if it was just filed as one.
fn find_reply_to_file<'p>(
    proceeding: &'p Proceeding,
    reply_id: &str,
    kind: StepKind,
) -> Result<&'p LetterReply, LetterRefusal> {
    let id = proceeding.reference();
    let Some(reply) = proceeding.find_reply(reply_id) else {
        return Err(LetterRefusal::NoReply { id });
    };

    let is_step_of_company = kind.is_answer() || kind == StepKind::Extended;
    if !reply.may_answer() || !is_step_of_company {
        return Err(LetterRefusal::NoAnswer { id });
    }

    let last_step = proceeding.steps.last();
    if last_step.is_some_and(|step| step.reply == reply_id && step.what == kind) {
        return Err(LetterRefusal::FiledAlready { id });
    }
    Ok(reply)
}

/// Parses a day as a person types it in this language. An empty text gives `None`.
pub(crate) fn parse_optional_day(text: &str, lang: Lang) -> Result<Option<Day>, LetterRefusal> {
    let normalised = typed::normalise(Type::Date, text, lang);
    let day = Day::parse(normalised.as_deref().unwrap_or(text));
    if day.is_none() && !text.is_empty() {
        return Err(LetterRefusal::BadDay {
            text: excerpt(text),
        });
    }
    Ok(day)
}

/// Converts a request that went over Allod into steps, so that a reminder or a complaint can be
/// written about it.
async fn proceeding_from_allod_request(
    api: &Api,
    request: RequestJson,
    lang: Lang,
) -> Reply<Proceeding> {
    let name = request.who.clone();
    let peer = api.output(command::Peer { name: name.into() }).await?;
    let Parties {
        sender, company, ..
    } = Parties::load(api, &peer.id.to_full_string()).await?;
    let law = law::propose_law(&sender.country, &sender.postcode, lang);

    let day_of = |at: Time| Day::from_timestamp(at.0);
    let step_at = |what, at| LetterStep {
        what,
        on: day_of(at),
        ..LetterStep::default()
    };

    let sent = LetterStep {
        received: request.received.map(day_of),
        ..step_at(StepKind::Sent, request.asked)
    };
    let mut steps = vec![step_at(StepKind::Request, request.asked), sent];
    if let Some(extension) = request.extension {
        steps.push(step_at(StepKind::Extended, extension.at));
    }

    if let Some(answer) = request.answer {
        let kind = [StepKind::Refused, StepKind::Withdrawn]
            .into_iter()
            .find(|kind| kind.word() == request.state.as_str())
            .unwrap_or(StepKind::Partly);

        // The answer was not compared with the questions, so the letter must not call any of them
        // open.
        let found = AnswerContents {
            covers: [law::questions(law, request.right), &request.paths].concat(),
            ..AnswerContents::default()
        };
        steps.push(LetterStep {
            ground: answer.ground,
            found,
            ..step_at(kind, answer.at)
        });
    }

    let mut proceeding = Proceeding {
        request: request.request,
        who: request.who,
        company: peer.id.to_full_string(),
        right: request.right,
        law,
        lang: lang.as_str().to_owned(),
        authority: String::new(),
        written: request.asked.to_string(),
        paths: request.paths,
        text: request.text,
        notice: None,
        moving: None,
        steps,
        mailings: Vec::new(),
        replies: Vec::new(),
        own_replies: Vec::new(),
    };

    proceeding.authority =
        Composer::new(&proceeding, &sender, &company.who, today(api)).authority_name();
    Ok(proceeding)
}
