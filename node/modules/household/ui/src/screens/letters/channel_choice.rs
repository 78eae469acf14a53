//! Sends a new request over Allod if possible, and otherwise makes it a letter.

use allod_api::{
    AddCompany, ErrorId, FieldJson, Law, ListRights, RequestDirection, RequestJson, RequestRight,
    RightWord, SentRequestJson, SuggestionsJson, Text, Url, Who,
};
use allod_client::ClientError;
use allod_household_wording::letters::law;
use allod_messages::rights::{path, subject};
use allod_page::{
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Select, TextArea, as_strs,
        company_path, load_own_details, own_detail, parse_choice, parts::*, redirect,
        set_own_detail_request, warning_span,
    },
    rights::new_request::{choose_company, choose_right},
};
use maud::{Html, html};

use super::{
    contract_notices,
    draft::{
        addresses, find_company, find_draft, is_for, new_letter, render_language_field,
        render_name_field, render_return_address, replace_draft,
    },
    load_letter,
};
use crate::screens::{
    companies::disambiguation::{self, confirm},
    suggestions,
};

/// The laws that a letter can use, each with the id of its name.
const LAWS: [(Law, &str); 4] = [
    (Law::Eu, "letter-law-eu"),
    (Law::Fr, "letter-law-fr"),
    (Law::Uk, "letter-law-uk"),
    (Law::California, "letter-law-california"),
];

pub async fn new(context: PageContext, chosen: FormData) -> PageResult {
    if chosen.has("who") {
        return show_form(&context, &chosen).await;
    }
    let Some(id) = chosen.non_empty("draft") else {
        return choose_company(&context).await;
    };

    let draft = load_letter(&context, id).await?.proceeding;
    let contract = draft.notice.clone().unwrap_or_default();
    let number = match draft.move_notice() {
        Some(moving) => &moving.number,
        // An older cancellation has its number in the user's own words.
        None if contract.number.is_empty() => &draft.text,
        None => &contract.number,
    };
    let filled = FormData::from_pairs(&[
        ("right", draft.right.word()),
        ("law", draft.law.word()),
        ("draft", &draft.request),
        ("who", &draft.addressee()),
        ("text", &draft.text),
        ("lang", &draft.lang),
        (
            "kind",
            &draft
                .notice
                .as_ref()
                .map(|notice| notice.kind.word())
                .unwrap_or_default(),
        ),
        ("number", number),
        ("reason", &contract.reason),
        ("price", &contract.price),
        (
            "on",
            &draft
                .moving
                .as_ref()
                .map(|moving| String::from(moving.day))
                .unwrap_or_default(),
        ),
        (
            "notice",
            if draft.move_notice().is_some() {
                "yes"
            } else {
                ""
            },
        ),
        (
            "role",
            &draft
                .move_notice()
                .map(|moving| moving.role.word())
                .unwrap_or_default(),
        ),
        ("return", chosen.value("return")),
    ]);
    show_form(&context, &filled).await
}

/// A form with a law or a path is for a letter, since only a letter has a law or announces a move.
fn goes_over_allod(company: &Who, chosen: &FormData) -> bool {
    company.peer.is_some() && !chosen.has("law") && !chosen.has("path")
}

async fn show_form(context: &PageContext, chosen: &FormData) -> PageResult {
    if is_for(chosen, RightWord::Cancel) || chosen.has("notice") {
        return contract_notices::show_form(context, chosen).await;
    }

    let card = load_own_details(context).await?;
    let found = match find_company(context, chosen.value("who")).await {
        Ok(found) => found,
        Err(error) => {
            let again =
                Url::new("/requests/new").with_optional_param("right", chosen.non_empty("right"));
            return disambiguation::which(context, &error, |id| {
                again.clone().with_param("who", id)
            })
            .await;
        }
    };
    let company = found.as_ref();
    let who = company.map_or(chosen.value("who"), |known| &known.company);
    let direct = company.filter(|known| goes_over_allod(known, chosen));
    let peer = if let Some(known) = direct {
        Some(context.load_peer(known.peer.as_text()).await?)
    } else {
        None
    };
    let is_too_old = peer.as_ref().is_some_and(|peer| peer.needs_letters);
    let peer = if is_too_old { None } else { peer };
    let addressee = company.map_or(who, |known| {
        known.relationship.as_ref().unwrap_or(&known.id)
    });
    let recipient = found.clone().unwrap_or_default();
    // The public list has the address that is meant for requests about data.
    let mut suggested = SuggestionsJson::default();
    if peer.is_none() && !recipient.is_confirmed() && recipient.legal_name.is_none() {
        suggested = suggestions::load(context, &recipient).await?;
    }
    let open_requests = render_open_requests(context, &recipient, chosen).await?;
    let by_letter = html! {
        (open_requests)
        @if is_too_old { (footnote(say_about("letter-too-old", who))) }
        @if peer.is_none() { (render_letter_fields(chosen, &recipient, &suggested, &card)) }
    };

    Ok(choose_right(
        context,
        chosen,
        [addressee, who],
        peer.as_ref(),
        &by_letter,
    ))
}

/// Names the letters that the company has yet to answer, so that the user does not ask twice.
async fn render_open_requests(
    context: &PageContext,
    company: &Who,
    chosen: &FormData,
) -> Result<Html, PageError> {
    let requests: Vec<RequestJson> = context
        .list_all(ListRights::new().direction(RequestDirection::Out))
        .await?;
    let open = requests.iter().filter_map(|request| {
        let letter = request.letter.as_ref()?;
        let earlier = letter.as_earlier(std::slice::from_ref(&company.id), request.right)?;
        (request.request != chosen.value("draft")).then_some((request, earlier))
    });

    Ok(html! {
        @for (request, earlier) in open {
            @let what = subject(request, lang());
            @let day = locale().date_text(earlier.on.0);
            (link_line(path(&request.request), msg!("letter-earlier-open", what, day)))
        }
    })
}

fn render_letter_fields(
    chosen: &FormData,
    company: &Who,
    suggested: &SuggestionsJson,
    card: &[FieldJson],
) -> Html {
    let own = |name| own_detail(card, name);
    let law = chosen.value_or(
        "law",
        law::propose_law(own("country"), own("postcode"), lang()).word(),
    );
    let known = company.clone();
    let known = if is_for(chosen, RightWord::Undo) {
        known.with_contract_addresses()
    } else {
        known
    };
    let [email, address] = addresses(chosen, company, known.is_confirmed(), suggested);
    let email_label = email.label("letter-their-email");
    let laws = LAWS.map(|(law, name)| (law.word(), name));
    let settings = html! {
        (Select::new("law", "letter-where-you-live").options(laws).selected(law))
        (render_language_field(chosen))
    };

    html! {
        @if suggested.recipient().is_none() { (disambiguation::guesses(&known)) }
        @if known.needs_country {
            (footnote(link_to(company_path(&known.handle), "letter-needs-country")))
        }
        div.fields {
            (Field { input_type: "email", ..Field::text("email", email_label, email.value) })
            (TextArea::new("address", address.label("letter-their-address"), address.value).rows(2))
            (render_name_field(chosen, card))
        }
        (render_return_address(chosen, card))
        (fold("letter-settings", settings))
    }
}

pub async fn send(mut context: PageContext, sent: FormData) -> PageResult {
    match make_request(&context, &sent).await {
        Ok(made) => Ok(redirect(path(&made.request.request))),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            show_form(&context, &sent).await
        }
    }
}

async fn make_request(
    context: &PageContext,
    sent: &FormData,
) -> Result<SentRequestJson, ClientError> {
    let who = sent.value("who");
    let found = find_company(context, who).await?;
    let company = found.as_ref();
    let name = company.map_or(who, |known| &known.company);
    let addressee = company
        .and_then(|known| known.relationship.as_deref())
        .unwrap_or(who);
    let right = parse_choice::<RightWord>(sent.value("right"))?;
    let text = sent.value("text");

    if company.is_some_and(|known| goes_over_allod(known, sent)) {
        match context
            .try_call(RequestRight::new(addressee, right).text(text))
            .await
        {
            Err(ClientError::Rejected(error)) if error.id == ErrorId::PeerTooOld => {
                context.set_flash(say_about("letter-too-old", name));
            }
            other => return other,
        }
    }

    // A guess stays a guess unless the user chose it or typed an address.
    let [email, address] =
        ["email", "address"].map(|name| sent.non_empty(name).map(|typed| typed.replace('\r', "")));
    let is_new = |known: &Who| {
        let both = [(&email, &known.email), (&address, &known.address)];
        both.iter()
            .any(|(typed, noted)| typed.is_some() && (typed != noted || known.guessed))
    };
    let addressee = if let Some(known) = company.filter(|known| !is_new(known)) {
        confirm(context, &known.id, sent).await?;
        addressee.to_owned()
    } else {
        let name = company.map_or(who, |known| &known.id);
        context
            .try_call(AddCompany::new(name).email(email).address(address))
            .await?
            .who
            .id
    };

    if let Some(name) = sent.non_empty("name") {
        context
            .try_call(set_own_detail_request("name", name))
            .await?;
    }

    let former = find_draft(context, sent.value("draft")).await?;
    let paths = match &former {
        Some(former) if former.right == right => as_strs(&former.paths),
        _ if right == RightWord::Rectify => Vec::from_iter(sent.non_empty("path")),
        _ => Vec::new(),
    };
    let law: Option<Law> = sent.non_empty("law").map(parse_choice).transpose()?;
    let new = new_letter(&addressee, right, sent)
        .text(text)
        .paths(paths)
        .law(law)
        .on(sent.value("on"));
    replace_draft(context, new, sent).await
}
