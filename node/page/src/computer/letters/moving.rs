//! Change-of-address letters for companies that have the old address and do not get the new one over Allod.

use std::sync::Mutex;

use allod_api::{
    ADDRESS_PATH, AddCompany, CompanyJson, Day, ListCompanies, ListRights, MaybeTime, MoveRole, RequestDirection,
    RequestJson, RequestState, RightWord, ShowCompany, Text, Time, WriteLetter, addressee,
};
use allod_client::ClientError;
use allod_messages::{letters::moving::Group, rights::path};
use maud::{Markup, html};

use super::hinted_label;
use crate::{
    computer::companies::{self, told_apart},
    framework::{Choice, Field, FormData, PageContext, PageError, bdi, company_path, locked, parts::*},
    rights::new::request_path,
};

const LISTED_MAX: usize = 10_000;

/// The day of the move, and the ids of the companies whose letter waits for a confirmed recipient.
#[derive(Default)]
struct Unaddressed(Mutex<(String, Vec<String>)>);

/// Renders the field for the day of the move.
pub fn day(sent: &FormData) -> Markup {
    Field::date("on", hinted_label("letter-move-day"), sent.one("on")).checked(sent.has("letter") && !sent.has("on"))
}

/// Renders whom to tell, the most urgent first. Those in `following` get the address over Allod and need no letter.
/// `sent` is the form, if it came back.
pub async fn choices(
    context: &PageContext,
    following: &[&str],
    country: &str,
    sent: &FormData,
) -> Result<Markup, PageError> {
    let mut companies = context.items(ListCompanies::new().has(ADDRESS_PATH)).await?;
    companies.retain(|company| !following.contains(&company.who.peer.as_text()));
    Ok(html! {
        div.part { (subheading("letter-move-who")) (paragraph("letter-move-how")) }
        @for group in Group::all(companies, country, lang()) {
            @let [title, needs] = group.texts(lang());
            @let boxes = html! {
                @for (place, company) in group.companies.iter().enumerate() {
                    (choice(company, group.role, &format!("{}{place}", group.role.word()), sent))
                }
            };
            @let has_ticks = group.companies.iter().any(|company| is_ticked(company, group.role, sent));
            @if group.role == MoveRole::Other && !has_ticks {
                details {
                    summary { (title) " (" (group.companies.len()) ")" }
                    div.opened { p { (needs) } div.choices { (boxes) } }
                }
            } @else {
                fieldset.part {
                    legend { (title) }
                    p { (needs) }
                    @if !group.companies.is_empty() { div.choices { (boxes) } }
                    @else if group.bodies.is_empty() { (aside("letter-move-nobody")) }
                    (bodies(&group))
                }
            }
        }
    })
}

fn bodies(group: &Group) -> Markup {
    html! {
        @if !group.bodies.is_empty() {
            (ledger(&group.bodies, |[name, needs]| html! { b { (name) } span.soft { (needs) } }))
        }
    }
}

/// Whether the company surely has the old address.
fn is_sure(company: &CompanyJson) -> bool {
    company.holds.iter().any(|hold| hold.sure)
}

fn is_ticked(company: &CompanyJson, role: MoveRole, sent: &FormData) -> bool {
    if ["street", "postcode", "city"].iter().any(|name| sent.has(name)) {
        return sent.all("letter").contains(&company.who.handle.as_str());
    }
    // A connected company that does not follow the address was left out by the user's own choice.
    company.who.peer.is_none() && (role < MoveRole::Public || is_sure(company))
}

fn choice(company: &CompanyJson, role: MoveRole, id: &str, sent: &FormData) -> Markup {
    let who = &company.who;
    let is_confirmed =
        if role == MoveRole::Other { who.is_confirmed() } else { who.clone().for_a_contract().is_confirmed() };
    let hint = html! {
        (say(if is_sure(company) { "letter-move-has" } else { "letter-move-may-have" }))
        @if !is_confirmed { " " (say("letter-move-ask-where")) }
    };
    let (name, number) = (format!("number-{}", who.handle), format!("{id}-number"));
    html! {
        (Choice::checkbox("letter", id, &who.handle)
            .checked(is_ticked(company, role, sent))
            .titled(bdi(&told_apart(who)), hint))
        @if role != MoveRole::Other {
            div.field.if-ticked {
                label for=(number) { (say_about("letter-move-number", &who.company)) }
                input type="text" id=(number) name=(name) autocomplete="off" maxlength="200"
                    value=(sent.one_or(&name, who.number.as_text()));
            }
        }
    }
}

/// Whether the form lacks the day although a notice must name it, or has something else in its place.
pub async fn lacks_day(context: &PageContext, sent: &FormData) -> Result<bool, PageError> {
    if let Some(day) = sent.some("on") {
        return Ok(Day::parse(day).is_none());
    }
    let (ticked, companies) = (sent.all("letter"), ListCompanies::new().has(ADDRESS_PATH));
    let needs_it =
        |one: &CompanyJson| MoveRole::of(one) != MoveRole::Other && ticked.contains(&one.who.handle.as_str());
    Ok(!ticked.is_empty() && context.items(companies).await?.iter().any(needs_it))
}

/// Writes a draft for each ticked company. The user reads and sends them one by one.
pub async fn write(context: &PageContext, sent: &FormData) -> Result<(), PageError> {
    let (mut unaddressed, on, lang) = (Vec::new(), sent.one("on"), lang().as_str());
    for who in sent.all("letter") {
        let id = companies::read(context, who).await?.who.id;
        if let Some(number) = sent.some(&format!("number-{who}")) {
            context.call(AddCompany::new(&id).number(number)).await?;
        }
        match context.try_call(WriteLetter::new(who, RightWord::Rectify).paths([ADDRESS_PATH]).on(on).lang(lang)).await
        {
            Err(ClientError::Answered(error)) if error.id == "letter-unconfirmed" => unaddressed.push(id),
            written => drop(written.map_err(|error| context.refused("/move/sent", &error))?),
        }
    }
    *locked(&context.page.kept::<Unaddressed>().0) = (on.to_owned(), unaddressed);
    Ok(())
}

/// Renders the public bodies, which the user tells without Allod.
pub fn public_bodies(country: &str) -> Markup {
    let groups = Group::all(Vec::new(), country, lang());
    html! { section.part { (subheading("letter-move-yourself")) @for group in &groups { (bodies(group)) } } }
}

/// Returns the rows for letters written since the address changed, and the rows for those that lack a recipient.
pub async fn rows(context: &PageContext, changed: Time) -> Result<(Vec<Markup>, Vec<Markup>), PageError> {
    let mut letters = context.at_least(LISTED_MAX, ListRights::new().direction(RequestDirection::Out)).await?;
    letters.retain(|one| {
        let written = one.letter.as_ref().and_then(|letter| letter.proceeding.written.timestamp());
        one.right == RightWord::Rectify
            && one.state != RequestState::Withdrawn
            && one.paths.first().is_some_and(|path| path == ADDRESS_PATH)
            && written.unwrap_or_default() >= changed.0
    });
    let id =
        |one: &RequestJson| addressee(one.letter.as_ref().map_or("", |letter| &letter.proceeding.company), &one.who);
    let ((on, mut unaddressed), mut waiting) = (locked(&context.page.kept::<Unaddressed>().0).clone(), Vec::new());
    unaddressed.retain(|company| letters.iter().all(|letter| id(letter) != *company));
    for id in unaddressed {
        let Some(company) = context.call_or_none(ShowCompany::new(&id)).await? else { continue };
        let (name, is_notice) = (&company.who.company, MoveRole::of(&company) != MoveRole::Other);
        let form = request_path(&id, "rectify").with("path", ADDRESS_PATH);
        let form = form.with("on", &on).with_some("notice", is_notice.then_some("yes"));
        waiting.push(row(&id, name, form.as_str(), ["letter-move-say-where", "letter-move-unaddressed"]));
    }
    let rows = letters.iter().map(|one| {
        let is_draft = one.state == RequestState::Draft;
        let words = if is_draft { ["letter-read", "letter-move-ready"] } else { ["letter-back", "letter-move-sent"] };
        row(&id(one), &one.who, &path(&one.request), words)
    });
    Ok((rows.collect(), waiting))
}

fn row(company: &str, name: &str, link: &str, [action, state]: [&'static str; 2]) -> Markup {
    html! {
        li {
            div.row {
                h2.name { (name_link(company_path(company), name)) }
                p.end { (link_to(link, with_unseen(action, name))) }
            }
            (paragraph(state))
        }
    }
}
