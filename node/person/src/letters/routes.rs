//! Routes under `/v1/letters`, which write a request as a letter and record its steps.
//!
//! `/v1/rights` lists and shows these requests too.

use allod_api::{
    ADDRESS_PATH, AddLetterStep, AnswerContents, CompanyJson, ContractNotice, Day, ExplanationJson,
    LetterMove, LetterReply, LetterStep, Medium, MoveRole, Proceeding, RequestJson, RightWord,
    SentRequestJson, StepKind, Time, Who, WriteLetter,
};
use allod_app::{
    records::{sender, sender::LetterSender},
    server::{Api, Reply, Routes, bad_parameter, internal_failure},
};
use allod_formats::time_text::format_sortable;
use allod_messages::{
    Lang,
    letters::{
        contracts::country_of, coverage::covered_questions, law, refusal::LetterRefusal, standing,
    },
    typed,
};
use allod_protocol::{exchanges::rights::RequestId, model::value::Type, step::command};

use super::{
    cancellations,
    cancellations::letter_contracts,
    composer::{Composer, Correction, recipient, within_limits},
    listing::{described, find, today},
    move_plan::Plan,
    own_reply::{hold_attachment, preview_reply, send_reply},
    replies::set_reply_aside,
    sending::send_letter,
    store,
};
use crate::{companies::lookup, excerpt, mailboxes};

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

fn reply(request: RequestJson) -> Reply<SentRequestJson> {
    Ok(SentRequestJson::new(request, "letter", Vec::new()))
}

/// Returns the sender, the recipient, and whether that company is known to have the current postal
/// address.
async fn parties(api: &Api, name: &str) -> Reply<(LetterSender, CompanyJson, bool)> {
    let company = lookup::one(api, name).await?;
    let mut sender = sender::load_sender(api).await?;
    if sender.name.is_empty() {
        return Err(LetterRefusal::NoName {}.into());
    }
    if sender.email.is_empty() {
        sender.email = mailbox_for(api, &company).await?;
    }

    // After a move the register can't tell which address a company has, and a letter must not give
    // the new one away.
    let has_address = company
        .holds
        .iter()
        .any(|hold| hold.sure && hold.what == ADDRESS_PATH)
        && store::former_address(api).await?.is_none();
    Ok((sender, company, has_address))
}

/// The address of the connected mailbox to which a company writes, or else of the first that can
/// send, or of any.
async fn mailbox_for(api: &Api, company: &CompanyJson) -> Reply<String> {
    let is_known = |address: &str| {
        company
            .mail
            .iter()
            .any(|mail| mail.proven && mail.to.eq_ignore_ascii_case(address))
    };
    let accounts = mailboxes::accounts(api).await?;
    let best = accounts.min_by_key(|account| (!is_known(&account.address), account.smtp.is_none()));
    Ok(best.map(|account| account.address).unwrap_or_default())
}

/// Checks that the person confirmed the recipient, as a letter with values requires. Approving the
/// letter does not confirm a guess.
fn confirmed(company: &Who, about: &str) -> Result<(), LetterRefusal> {
    let (sort, found) = match company.destination() {
        Some(_) if !company.guessed => return Ok(()),
        Some(guess) => ("guess", guess.replace('\n', ", ")),
        None if company.claims.is_empty() => ("none", String::new()),
        None => ("claims", company.claimed_by()),
    };
    let peer = company.company.clone();
    let who = company.letter_handle().to_owned();
    Err(LetterRefusal::Unconfirmed {
        peer,
        who,
        sort: sort.to_owned(),
        found,
        about: about.to_owned(),
    })
}

async fn write_letter(api: Api, new: WriteLetter) -> Reply<SentRequestJson> {
    let reason = new.contract.as_ref().map(|contract| &contract.reason);
    within_limits(
        new.paths
            .iter()
            .chain([&new.text, &new.number])
            .chain(reason),
    )?;
    let (sender, company, has_address) = parties(&api, &new.who).await?;
    let lang = Lang::from_locale(&new.lang);
    let today = today(&api);
    let on = typed_day(&new.on, lang)?;
    let by = new.contract.as_ref().and_then(|contract| contract.by);
    let is_move = new.right == RightWord::Rectify && new.paths == [ADDRESS_PATH];
    let plan = if is_move {
        Plan::to_announce(&api).await?
    } else {
        None
    };
    let moving = if is_move {
        moving(&new, &company, on.or(plan.as_ref().map(|plan| plan.day)))?
    } else {
        None
    };
    let notice = notice(&new, &api, &sender, &company).await?;
    let WriteLetter {
        right,
        paths,
        text,
        law,
        dry_run,
        request,
        return_address,
        ..
    } = new;
    let law = law.unwrap_or_else(|| law::propose_law(&sender.country, &sender.postcode, lang));
    let corrections = match plan {
        Some(plan) => vec![plan.correction(store::former_address(&api).await?)],
        None if right == RightWord::Rectify => corrections(&api, &sender, &paths).await?,
        None => Vec::new(),
    };
    if law::needs_text(law, right) && text.trim().is_empty() && corrections.is_empty() {
        return Err(LetterRefusal::NeedsText {
            right: right.word().to_owned(),
        }
        .into());
    }
    if return_address && sender.address.is_empty() {
        return Err(LetterRefusal::NoAddress {}.into());
    }

    let _turn = store::lock(&api).await;
    let mut proceeding = Proceeding {
        request: new_id(&api, request).await?,
        who: company.who.company.clone(),
        company: company.who.id.clone(),
        right,
        law,
        lang: lang.as_str().to_owned(),
        authority: String::new(),
        written: format_sortable(api.now()),
        paths,
        text: text.trim().to_owned(),
        notice,
        moving,
        steps: Vec::new(),
        mailings: Vec::new(),
        replies: Vec::new(),
        own_replies: Vec::new(),
    };
    let company = recipient(company.who, &proceeding, 0);
    if by.is_none() && (proceeding.reveals_personal_data() || return_address) {
        confirmed(
            &company,
            standing::paper_ways(&proceeding, 0).map_or(proceeding.family(), |_| "paper"),
        )?;
    }
    let composer = Composer::new(&proceeding, &sender, &company, today);
    let authority = composer.authority();
    let first_letter = composer.request(&corrections, has_address || return_address);
    proceeding.authority = authority;
    proceeding.steps = vec![first_letter];
    if let Some(by) = by {
        without_a_letter(&mut proceeding, by, on.unwrap_or(today), today)?;
    }
    if !dry_run {
        store::add(&api, &proceeding).await?;
    }
    reply(described(proceeding, today, false))
}

fn number_at(new: &WriteLetter, company: &CompanyJson) -> String {
    let typed = Some(new.number.trim()).filter(|number| !number.is_empty());
    typed
        .or(company.who.number.as_deref())
        .unwrap_or_default()
        .to_owned()
}

async fn notice(
    new: &WriteLetter,
    api: &Api,
    sender: &LetterSender,
    company: &CompanyJson,
) -> Reply<Option<ContractNotice>> {
    let asked = match (new.right, new.contract.clone()) {
        (RightWord::Cancel, asked) => asked.unwrap_or_default(),
        (_, None) => return Ok(None),
        (_, Some(_)) => return Err(bad_parameter("contract", "is only for cancel")),
    };

    // The remembered number may be that of another contract with this company.
    let must_be_typed = asked.kind.is_tenancy() || company.guess.contracts.len() > 1;
    let number = if must_be_typed {
        new.number.trim().to_owned()
    } else {
        number_at(new, company)
    };
    if number.is_empty() && new.text.trim().is_empty() && asked.by.is_none() {
        return Err(LetterRefusal::NeedsNumber {}.into());
    }

    Ok(Some(ContractNotice {
        number,
        ..cancellations::notice(&asked, api, company, country_of(&sender.country, new.law)).await?
    }))
}

/// A company with a contract gets a notice, which must name the day.
fn moving(
    new: &WriteLetter,
    company: &CompanyJson,
    day: Option<Day>,
) -> Result<Option<LetterMove>, LetterRefusal> {
    let number = number_at(new, company);
    match (MoveRole::guess(company), day) {
        (MoveRole::Other, None) => Ok(None),
        (_, None) => Err(LetterRefusal::NeedsDay {
            peer: company.who.company.clone(),
        }),
        (role, Some(day)) => Ok(Some(LetterMove { day, role, number })),
    }
}

/// Replaces the letter with a note that the contract was cancelled in another way.
fn without_a_letter(proceeding: &mut Proceeding, by: Medium, on: Day, today: Day) -> Reply<()> {
    if !by.needs_no_letter() {
        return Err(bad_parameter("by", "is not button or insurer"));
    }

    proceeding.steps = vec![LetterStep {
        on,
        ..LetterStep::default()
    }];
    let sent = LetterStep {
        what: StepKind::Sent,
        on,
        by: Some(by),
        ..LetterStep::default()
    };
    standing::check_next_step(proceeding, &sent, today)?;
    proceeding.steps.push(sent);
    Ok(())
}

async fn new_id(api: &Api, wanted: Option<String>) -> Reply<String> {
    let mut random = [0; 16];
    getrandom::fill(&mut random).map_err(|_| internal_failure("random"))?;
    let bytes = wanted.map_or(Some(random), |id| {
        RequestId::parse_prefix(&id)?.try_into().ok()
    });
    match bytes.map(|bytes| RequestId::from_bytes(bytes).long()) {
        Some(id) if find(api, &id).await.is_err() => Ok(id),
        _ => Err(bad_parameter("request", "is not a whole, unused id")),
    }
}

async fn corrections(api: &Api, sender: &LetterSender, paths: &[String]) -> Reply<Vec<Correction>> {
    let mut all = Vec::new();
    for path in paths {
        if path == ADDRESS_PATH && sender.address.is_empty() {
            return Err(LetterRefusal::NoAddress {}.into());
        } else if path == ADDRESS_PATH {
            all.push(Correction::Moved {
                new: sender.address.join(", "),
                old: store::former_address(api).await?,
            });
        } else if path.contains('/') {
            let fields = sender::load_fields(api, path)
                .await?
                .into_iter()
                .filter(|field| !field.path.ends_with("/id"));
            all.extend(fields.map(|field| Correction::Value {
                value: sender::field_text(&field),
                path: field.path,
            }));
        }
    }
    Ok(all)
}

async fn add_letter_step(api: Api, new: AddLetterStep) -> Reply<SentRequestJson> {
    let AddLetterStep {
        id,
        what,
        mut by,
        ground,
        text,
        told,
        mut found,
        reply: filed,
        ..
    } = new;
    within_limits(told.iter().chain([&ground, &text]))?;

    if matches!(
        what,
        StepKind::Request | StepKind::Escalation | StepKind::Bounced
    ) {
        return Err(bad_parameter("what", "is not a step that can be added"));
    }

    let lang = Lang::from_locale(&new.lang);
    let today = today(&api);
    let mut on = typed_day(&new.on, lang)?;
    let mut received = typed_day(&new.received, lang)?;
    let _turn = store::lock(&api).await;
    let (mut proceeding, over_allod) = match find(&api, &id).await? {
        RequestJson {
            letter: Some(letter),
            ..
        } => (letter.proceeding, false),
        request if request.is_ours() && what.is_letter() => {
            (adopted(&api, request, lang).await?, true)
        }
        _ => return Err(LetterRefusal::OverAllod { id }.into()),
    };

    // A proof of delivery arrives days later, and is merged with the details noted before.
    if what == StepKind::Sent
        && let Some(noted) = proceeding.sent_step(proceeding.newest_letter_index())
    {
        on = on.or(Some(noted.on));
        received = received.or(noted.received);
        by = by.or(noted.by);
    }

    if !filed.is_empty() {
        let reply = reply_to_file(&proceeding, &filed, what)?;
        // The provider's clock and the day that the person noted may both be a little off.
        let sent_on = proceeding
            .posted_letters()
            .first()
            .map(|first| first.sent.on);
        on = on.or(Some(reply.day().min(today)).max(sent_on));
        if what.is_answer() {
            found
                .covers
                .extend(covered_questions(&proceeding, &reply.text));
        }
    }

    if what.is_answer() {
        found.covers.extend(covered_questions(&proceeding, &text));
    }

    let on = on.or(received).unwrap_or(today);
    let ends = typed_day(&new.ends, lang)?;
    let mut step = LetterStep {
        what,
        on,
        received,
        ends,
        by,
        ground,
        text,
        told,
        found,
        reply: filed,
        ..LetterStep::default()
    };

    match standing::check_next_step(&proceeding, &step, today) {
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
        let first = proceeding.steps[0]
            .letter
            .as_ref()
            .zip(sender.address.first());
        let has_address =
            has_address || first.is_some_and(|(letter, street)| letter.from.contains(street));
        let what = if what == StepKind::Complaint && standing::escalates(&proceeding) {
            StepKind::Escalation
        } else {
            what
        };

        // A complaint goes to the authority, whose address is not a guess.
        if what != StepKind::Complaint
            && (proceeding.reveals_personal_data() || !step.text.is_empty())
        {
            confirmed(&company, proceeding.family())?;
        }

        step = Composer::new(&proceeding, &sender, &company, today).follow_up(
            what,
            &step.text,
            new.named,
            has_address,
        );
    }

    proceeding.steps.push(step);
    if !new.dry_run && !over_allod {
        store::write(&api, &proceeding, &[("steps", proceeding.steps.len() - 1)]).await?;
    }
    reply(described(proceeding, today, over_allod))
}

fn reply_to_file<'p>(
    proceeding: &'p Proceeding,
    reply: &str,
    what: StepKind,
) -> Result<&'p LetterReply, LetterRefusal> {
    let id = proceeding.reference();
    match proceeding.find_reply(reply) {
        None => Err(LetterRefusal::NoReply { id }),
        Some(reply) if !reply.may_answer() || !(what.is_answer() || what == StepKind::Extended) => {
            Err(LetterRefusal::NoAnswer { id })
        }
        Some(_)
            if proceeding
                .steps
                .last()
                .is_some_and(|last| last.reply == reply && last.what == what) =>
        {
            Err(LetterRefusal::FiledAlready { id })
        }
        Some(reply) => Ok(reply),
    }
}

pub(super) fn typed_day(text: &str, lang: Lang) -> Result<Option<Day>, LetterRefusal> {
    let written = typed::normalise(Type::Date, text, lang);
    match Day::parse(written.as_deref().unwrap_or(text)) {
        None if !text.is_empty() => Err(LetterRefusal::BadDay {
            text: excerpt(text),
        }),
        day => Ok(day),
    }
}

/// Converts a request that went over Allod into steps, so that a reminder or a complaint can be
/// written about it.
async fn adopted(api: &Api, request: RequestJson, lang: Lang) -> Reply<Proceeding> {
    let RequestJson {
        request,
        who,
        right,
        paths,
        text,
        asked,
        received,
        state,
        extension,
        answer,
        ..
    } = request;
    let peer = api.output(command::Peer { name: who.clone() }).await?;
    let (sender, company, _) = parties(api, &peer.id.long()).await?;
    let day = |at: Time| Day::from_timestamp(at.0);
    let step = |what, at| LetterStep {
        what,
        on: day(at),
        ..LetterStep::default()
    };
    let sent = LetterStep {
        received: received.map(day),
        ..step(StepKind::Sent, asked)
    };
    let mut steps = vec![step(StepKind::Request, asked), sent];
    steps.extend(extension.map(|extension| step(StepKind::Extended, extension.at)));
    let law = law::propose_law(&sender.country, &sender.postcode, lang);

    if let Some(ExplanationJson { at, ground, .. }) = answer {
        let what = [StepKind::Refused, StepKind::Withdrawn]
            .into_iter()
            .find(|what| what.word() == state.as_str());

        // The answer was not compared with the questions, so the letter must not call any of them
        // open.
        let found = AnswerContents {
            covers: [law::questions(law, right), &paths].concat(),
            ..AnswerContents::default()
        };
        steps.push(LetterStep {
            ground,
            found,
            ..step(what.unwrap_or(StepKind::Partly), at)
        });
    }

    let mut proceeding = Proceeding {
        request,
        who,
        company: peer.id.long(),
        right,
        law,
        lang: lang.as_str().to_owned(),
        authority: String::new(),
        written: asked.to_string(),
        paths,
        text,
        notice: None,
        moving: None,
        steps,
        mailings: Vec::new(),
        replies: Vec::new(),
        own_replies: Vec::new(),
    };

    proceeding.authority =
        Composer::new(&proceeding, &sender, &company.who, today(api)).authority();
    Ok(proceeding)
}
