//! Sends a new request over Allod if possible, and otherwise makes it a letter.

use allod_api::{
    AddCompany, AddLetterStep, FieldJson, Law, RequestJson, RequestRight, RequestState, RightWord, SentRequestJson,
    SetFields, SetItemJson, ShowCompany, ShowRight, StepKind, Text, Url, Who, WriteLetter,
};
use allod_client::ClientError;
use allod_messages::{letters::law, rights::path};
use clap::ValueEnum;
use maud::{Markup, html};

use super::{hinted, load, notice};
use crate::{
    computer::companies::choices::{self, confirm},
    framework::{Choice, Field, FormData, PageContext, PageResult, chosen, company_path, go, late, own_details, texts},
    rights::new::{choose_company, choose_right},
};

pub async fn new(context: PageContext, chosen: FormData) -> PageResult {
    if !chosen.one("draft").is_empty() && chosen.one("who").is_empty() {
        let draft = load(&context, chosen.one("draft")).await?.proceeding;
        let (who, contract) = (draft.addressee(), draft.notice.clone().unwrap_or_default());
        let kind = draft.notice.as_ref().map(|notice| notice.kind.word()).unwrap_or_default();
        let on = draft.moving.as_ref().map(|moving| String::from(moving.day)).unwrap_or_default();
        let number = match draft.move_notice() {
            Some(moving) => &moving.number,
            // An older cancellation has its number in the person's own words.
            None if contract.number.is_empty() => &draft.text,
            None => &contract.number,
        };
        let pairs = [
            ("right", draft.right.word()),
            ("law", draft.law.word()),
            ("draft", &draft.request),
            ("who", &who),
            ("text", &draft.text),
            ("lang", &draft.lang),
            ("kind", &kind),
            ("number", number),
            ("reason", &contract.reason),
            ("price", &contract.price),
            ("on", &on),
            ("notice", if draft.move_notice().is_some() { "yes" } else { "" }),
            ("return", chosen.one("return")),
        ];
        return form(&context, &FormData::of(&pairs)).await;
    }
    if !chosen.one("who").is_empty() {
        return form(&context, &chosen).await;
    }
    choose_company(&context).await
}

/// A form with a law or a path is for a letter, since only a letter has a law or announces a move.
fn goes_over_allod(company: &Who, chosen: &FormData) -> bool {
    company.peer.is_some() && chosen.one("law").is_empty() && chosen.one("path").is_empty()
}

async fn form(context: &PageContext, chosen: &FormData) -> PageResult {
    if chosen.one("right") == "cancel" || chosen.some("notice").is_some() {
        return notice::form(context, chosen).await;
    }
    let (locale, card) = (&context.locale, own_details(context).await?);
    let company = match context.try_call_or_none(ShowCompany::new(chosen.one("who"))).await {
        Ok(company) => company.map(|company| company.who),
        Err(error) => {
            let again = Url::new("/requests/new").with_some("right", chosen.some("right"));
            return choices::which(context, &error, |id| again.clone().with("who", id).as_str().to_owned()).await;
        }
    };
    let who = company.as_ref().map_or(chosen.one("who"), |known| &known.company);
    let direct = company.as_ref().filter(|known| goes_over_allod(known, chosen));
    let peer = if let Some(known) = direct { Some(context.peer(known.peer.as_text()).await?) } else { None };
    let is_too_old = peer.as_ref().is_some_and(|peer| peer.needs_letters);
    let peer = peer.filter(|_| !is_too_old);
    let addressee = company.as_ref().map_or(who, |known| known.relationship.as_ref().unwrap_or(&known.id));
    let by_letter = html! {
        @if is_too_old { p { (locale.about("letter-too-old", who)) } }
        @if peer.is_none() { (letter_fields(context, chosen, &company.clone().unwrap_or_default(), &card)) }
    };
    Ok(choose_right(context, chosen, [addressee, who], peer.as_ref(), &by_letter))
}

fn letter_fields(context: &PageContext, chosen: &FormData, company: &Who, card: &[FieldJson]) -> Markup {
    let locale = &context.locale;
    let own = |name| notice::own(card, name);
    let law = chosen.some("law").unwrap_or(law::proposed(own("country"), own("postcode"), locale.lang()).word());
    let known = company.clone();
    let known = if chosen.one("right") == "undo" { known.for_a_contract() } else { known };
    // A guess is not filled in, because submitting the form would confirm it.
    let typed = |name, noted| chosen.some(name).or(Option::as_deref(noted).filter(|_| known.is_confirmed()));
    let email = typed("email", &company.email).unwrap_or_default();
    let address = typed("address", &company.address).unwrap_or_default();
    html! {
        fieldset.part {
            legend { (locale.say("letter-where")) }
            (choices::guesses(locale, &known))
            @if known.needs_country {
                p {
                    (locale.say("page-register-country-why")) " "
                    (locale.link(company_path(&known.handle), "page-register-country-link"))
                }
            }
            (Field {
                name: "email",
                label: hinted(context, "letter-their-email"),
                kind: "email",
                complete: "off",
                value: email,
            })
            div.field {
                label for="address" { (locale.say("letter-their-address")) }
                textarea #address name="address" { (address) }
            }
            (return_address(context, chosen, card))
            (notice::own_name(context, chosen, card))
            div.field {
                label for="law" { (locale.say("letter-where-you-live")) }
                select #law name="law" {
                    @for each in Law::value_variants() {
                        option value=(each.word()) selected[each.word() == law] {
                            (locale.say(format!("letter-law-{}", each.word())))
                        }
                    }
                }
            }
            (language(context, chosen))
        }
    }
}

pub fn language(context: &PageContext, chosen: &FormData) -> Markup {
    let locale = &context.locale;
    html! {
        div.field {
            label for="lang" { (locale.say("letter-language")) }
            select #lang name="lang" {
                @for (tag, name) in [("en", "English"), ("fr", "Français")] {
                    option value=(tag) lang=(tag)
                        selected[tag == chosen.some("lang").unwrap_or(locale.lang().as_str())]
                    {
                        (name)
                    }
                }
            }
        }
    }
}

/// Offers to put the person's postal address on the letter.
pub fn return_address(context: &PageContext, chosen: &FormData, card: &[FieldJson]) -> Markup {
    let (locale, is_wanted) = (&context.locale, chosen.some("return").is_some());
    html! {
        @if card.iter().any(|field| field.path == "contact/me/street") {
            (Choice::new("checkbox", "return", "return", "yes")
                .checked(is_wanted)
                .label(hinted(context, "letter-return")))
        } @else if is_wanted {
            p { (locale.say("letter-no-address")) " " (locale.link("/data/contact/me", "page-place-data")) }
        }
    }
}

/// A letter with what the form says about its language and its return address.
pub fn new_letter(context: &PageContext, who: &str, right: RightWord, sent: &FormData) -> WriteLetter {
    let lang = sent.some("lang").unwrap_or(context.locale.lang().as_str());
    WriteLetter::new(who, right).lang(lang).return_address(sent.some("return").is_some())
}

/// Closes the draft that a new letter replaces. A letter that went out meanwhile stays.
pub async fn drop_draft(context: &PageContext, draft: &str) -> Result<(), ClientError> {
    if former(context, draft).await?.is_some_and(|former| former.state == RequestState::Draft) {
        context.try_call(AddLetterStep::new(draft, StepKind::Withdrawn)).await?;
    }
    Ok(())
}

async fn former(context: &PageContext, draft: &str) -> Result<Option<RequestJson>, ClientError> {
    if draft.is_empty() { Ok(None) } else { context.try_call_or_none(ShowRight::new(draft)).await }
}

pub async fn send(mut context: PageContext, sent: FormData) -> PageResult {
    match request(&context, &sent).await {
        Ok(made) => Ok(go(&path(&made.request.request))),
        Err(error) => {
            context.said = Some(late(context.refusal(&error)?));
            form(&context, &sent).await
        }
    }
}

async fn request(context: &PageContext, sent: &FormData) -> Result<SentRequestJson, ClientError> {
    let who = sent.one("who");
    let company = context.try_call_or_none(ShowCompany::new(who)).await?.map(|company| company.who);
    let name = company.as_ref().map_or(who, |known| &known.company);
    let addressee = company.as_ref().and_then(|known| known.relationship.as_deref()).unwrap_or(who);
    let (right, text) = (chosen::<RightWord>(sent.one("right"))?, sent.one("text"));
    if company.as_ref().is_some_and(|known| goes_over_allod(known, sent)) {
        match context.try_call(RequestRight::new(addressee, right).text(text)).await {
            Err(ClientError::Answered(error)) if error.id == "peer-too-old" => {
                context.say_next(context.locale.about("letter-too-old", name));
            }
            other => return other,
        }
    }
    // A guess stays a guess unless the person chose it or typed an address.
    let [email, address] =
        ["email", "address"].map(|name| Some(sent.one(name).replace('\r', "")).filter(|typed| !typed.is_empty()));
    let is_new = |known: &Who| {
        let both = [(&email, &known.email), (&address, &known.address)];
        both.iter().any(|(typed, noted)| typed.is_some() && (typed != noted || known.guessed))
    };
    let addressee = if let Some(known) = company.as_ref().filter(|known| !is_new(known)) {
        confirm(context, &known.id, sent).await?;
        addressee.to_owned()
    } else {
        let name = company.as_ref().map_or(who, |known| &known.id);
        context.try_call(AddCompany::new(name).email(email).address(address)).await?.who.id
    };
    if !sent.one("name").is_empty() {
        context.try_call(SetFields::new(vec![SetItemJson::new("contact/me/name", sent.one("name"))])).await?;
    }
    let former = former(context, sent.one("draft")).await?;
    let paths = match &former {
        Some(former) if former.right == right => texts(&former.paths),
        _ => Vec::from_iter(sent.some("path").filter(|_| right == RightWord::Rectify)),
    };
    let law: Option<Law> = sent.some("law").map(chosen).transpose()?;
    let new = new_letter(context, &addressee, right, sent).text(text).paths(paths).law(law).on(sent.one("on"));
    let made = context.try_call(new).await?;
    drop_draft(context, sent.one("draft")).await?;
    Ok(made)
}
