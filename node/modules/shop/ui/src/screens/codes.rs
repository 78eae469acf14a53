//! A company's screens for its counter codes.

use allod_api::{
    AddCode, CodeJson, CodeReach, CodeRisk, ListCodes, OptionalWord, OrText, PlannedAskJson,
    RemoveCode, ReplaceCodes, ShowDomain, ShowStatus, Text, Url, Word,
};
use allod_messages::customers::{labels, purpose_name};
use allod_page::{
    computer::{app_address, tabs::for_a_company},
    framework::{
        FormData, PageContext, PageError, PageResult, Routes, Tab,
        ask_form::{self, AskDraft},
        bdi,
        document::LOGO,
        help::Topic,
        not_found_screen,
        parts::*,
        timestamp_of,
    },
    pairing::drawn,
};
use maud::{Html, ToHtml, html};

use crate::screens::{
    checkout::{self, DAY_S},
    restore_review::load_codes_notice,
    sign_test,
};

pub fn routes() -> Routes {
    Routes::new()
        .get("/code", show_codes)
        .get_post("/code/new", show_empty_form, add)
        .get_post("/code/replace", ask_to_replace, replace)
        .get("/code/{id}", show_sign)
        .get_post("/code/{id}/withdraw", ask_to_withdraw, withdraw)
}

/// The codes for the counter. That of the web checkout has a screen of its own.
async fn load_codes(context: &PageContext) -> Result<Vec<CodeJson>, PageError> {
    let mut codes = context.list_first_page(ListCodes::new()).await?;
    codes.retain(|code| !code.checkout);
    Ok(codes)
}

async fn load_code(context: &PageContext, id: &str) -> Result<Option<CodeJson>, PageError> {
    Ok(load_codes(context)
        .await?
        .into_iter()
        .find(|code| code.id == id))
}

pub fn code_path(code: &CodeJson) -> Url {
    Url::new("/code").segment(&code.id)
}

async fn show_codes(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    let codes = load_codes(&context).await?;
    if codes.is_empty() {
        return show_form(&context, &FormData::default(), None).await;
    }

    let tabs = context.companies_tabs("/code").await?;
    let header = PageHeader::new("page-place-code")
        .action(sign_test::render_button(&context))
        .action(secondary_button_to("/code/new", "page-code-another"))
        .menu(Menu::new("page-place-code").link("/code/replace", "page-code-replace"));

    context.screen(Tab::Customers, "page-place-code").show(html! {
        (header)
        (tabs)
        (load_codes_notice(&context).await)
        @for code in &codes {
            (sides(render_code_card(code), Card::untitled().padded(render_picture(code)).to_html()))
        }
        (footnote(html! { (say("page-code-lead")) " " (help_link(Topic::Customers)) }))
    })
}

fn render_code_card(code: &CodeJson) -> Html {
    let title = say(msg!("page-code-made", day = locale().day(&code.made)));
    let actions = html! {
        div.actions {
            (row_link(code_path(code), "page-code-print", &title))
            (row_link(code_path(code).literal_segment("withdraw"), "label-withdraw", &title))
        }
    };

    Card::new(html! { (title) " " (render_reach_tag(code)) })
        .padded(render_problems(code))
        .part(render_request(code))
        .part(facts(html! {
            @if let Some(app) = code.app_host() { (fact("page-code-opens", bdi(app))) }
        }))
        .part(fold(
            "page-code-as-text",
            html! { p.code { (code.qr_text()) } },
        ))
        .footer(actions)
        .to_html()
}

fn render_picture(code: &CodeJson) -> Html {
    html! { div.qr role="img" aria-label=(say_text("page-code-picture")) { (drawn(code.qr_text())) } }
}

/// The card on the counter, which says what the code asks for and whether it works.
pub fn counter_card(code: &CodeJson) -> Card {
    Card::new(html! { (say("counter-your-code")) " " (render_reach_tag(code)) })
        .id("code")
        .part(render_request(code))
        .footer(html! {
            (link_to(code_path(code), "page-code-print"))
            (link_to("/code", "counter-all-codes"))
        })
}

/// Renders from where the code works, as far as its addresses tell.
fn render_reach_tag(code: &CodeJson) -> Html {
    match code.reach.known() {
        _ if code.risk.is(CodeRisk::Down) => tag(Tone::Bad, "systems-webhook-failing"),
        _ if code.risk.is(CodeRisk::Unfiled) => tag(Tone::Doubt, "systems-webhook-failing"),
        Some(CodeReach::Internet) => tag(Tone::Doubt, "page-code-untested"),
        Some(CodeReach::Relay) if code.has_only_trial_relays() => {
            tag(Tone::Plain, "page-code-local")
        }
        Some(CodeReach::Relay) if code.link.is_none() => tag(Tone::Doubt, "page-code-no-camera"),
        Some(CodeReach::Relay) => tag(Tone::Good, "page-code-reach-relay"),
        Some(CodeReach::Network) => tag(Tone::Plain, "page-code-local"),
        Some(CodeReach::Computer) if locale().in_demo => tag(Tone::Plain, "page-code-local"),
        Some(CodeReach::Computer) => tag(Tone::Bad, "page-code-local"),
        Some(CodeReach::Nowhere) | None => tag(Tone::Bad, "page-code-outdated"),
    }
}

/// Renders what could keep customers from using the code, which matters before it is printed.
fn render_problems(code: &CodeJson) -> Html {
    let line = |id: &'static str, is_broken: bool| html! { p.hint.late[is_broken] { (say(id)) } };

    // A code that no customer can use has that one problem.
    match code.reach.known() {
        Some(CodeReach::Computer) if locale().in_demo => {
            return line("page-code-reach-demo", false);
        }
        Some(CodeReach::Computer) => return line("page-code-reach-computer", true),
        Some(CodeReach::Nowhere) | None => return line("page-code-reach-nowhere", true),
        Some(CodeReach::Relay | CodeReach::Internet | CodeReach::Network) => {}
    }

    html! {
        @if code.reach == CodeReach::Internet { (line("page-code-reach-internet", false)) }
        @if code.reach == CodeReach::Network { (line("page-code-reach-network", false)) }
        @match code.risk.as_ref().and_then(Word::known) {
            Some(CodeRisk::Unfiled) => (line("code-risk-unfiled", true)),
            Some(CodeRisk::Down) => (line("page-code-risk-down", true)),
            Some(CodeRisk::OneComputer) => (line("code-risk-one-computer", false)),
            None => {},
        }
        @if let Some(id) = code.phones_message_id() {
            (line(id, code.dead_for_phones || code.too_much_for_phones))
        }
        @if code.link.is_none() {
            p.hint.late { (say("app-page-none")) " " (link_to(app_address::IN_SETTINGS, "app-page-set")) }
        }
    }
}

/// Renders what the code asks for, as facts for a card.
fn render_request(code: &CodeJson) -> Html {
    let Some(ask) = &code.ask else {
        return facts(fact("page-asking-is-needed", say("label-nothing")));
    };

    let names = |selectors| join_all_names(labels(&locale(), selectors));
    let lasts = match (ask.lasts_s, timestamp_of(&ask.until)) {
        (Some(seconds), None) => checkout::describe_duration(seconds),
        (None, None) => say("page-serve-no-end"),
        (_, until) => locale().until(until),
    };
    facts(html! {
        @if !ask.selectors.is_empty() { (fact("page-asking-is-needed", names(&ask.selectors))) }
        @if !ask.optional.is_empty() { (fact("page-asking-is-optional", names(&ask.optional))) }
        (fact("column-purpose", bdi(&purpose_name(&locale(), ask.purpose.as_text()))))
        (fact("page-code-lasts", lasts))
    })
}

async fn show_empty_form(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    show_form(&context, &FormData::default(), None).await
}

async fn show_form(context: &PageContext, sent: &FormData, mistake: Option<Html>) -> PageResult {
    let tabs = context.companies_tabs("/code").await?;
    let screen = context
        .screen(Tab::Customers, "page-code-another")
        .bad_request_if(mistake.is_some());

    screen.show(html! {
        (headline("page-code-another"))
        (tabs)
        @if let Some(mistake) = mistake { div role="alert" { (Notice::warning(mistake)) } }
        form.stack method="post" action=(context.form_action("/code/new")) data-still {
            (ask_form::questions_for_phones(sent))
            (submit("page-code-make"))
        }
    })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let AskDraft {
        selectors,
        optional,
        purpose,
        reason,
        days,
    } = match AskDraft::from_form(&sent) {
        Ok(draft) => draft,
        Err(id) => return show_form(&context, &sent, Some(say(id))).await,
    };
    let lasts_s = days.map(|days| u64::from(days) * DAY_S);

    let ask = PlannedAskJson {
        selectors,
        optional,
        purpose: OrText::Text(purpose),
        reason,
        lasts_s,
        ..PlannedAskJson::default()
    };

    match context.try_call(AddCode::new().ask(ask)).await {
        Ok(_) => Ok(context.redirect_with_success("/code", "page-code-added")),
        Err(error) => {
            let reason = bdi(&context.refusal_text(&error)?);
            show_form(&context, &sent, Some(reason)).await
        }
    }
}

/// Shows the sign for the counter or a letter. Nothing else on the screen is printed.
async fn show_sign(context: PageContext, id: String) -> PageResult {
    let Some(code) = load_code(&context, &id).await? else {
        return Ok(not_found_screen(context).await);
    };

    let status = context.call(ShowStatus::new().brief(true)).await?;
    let purpose = code.ask.as_ref().map(|ask| ask.purpose.as_text());

    context.sheet("page-place-code").show(html! {
        (back_link("/code", "page-place-code"))
        div.stack.unprinted data-still {
            (render_problems(&code))
            div.actions data-print=(say_text("page-code-print")) {}
        }
        div.cover.tall {
            header { span.brand { (Html::from_already_escaped_const(LOGO)) span { "Allod" } } }
            div {
                h1 { (say(sign_sentence_id(&code))) }
                p.soft {
                    (bdi(&status.name))
                    @if let Some(purpose) = purpose { " · " (bdi(&purpose_name(&locale(), purpose))) }
                }
            }
            (render_picture(&code))
            p.hint {
                @match code.app_host() {
                    Some(app) => (msg!("page-code-sheet-opens", app)),
                    None => (say("page-code-sheet-in-allod")),
                }
            }
        }
        p.hint.unprinted { (say("page-code-print-how")) }
    })
}

/// The id of the sign's one sentence, which says what the code asks for.
fn sign_sentence_id(code: &CodeJson) -> &'static str {
    match &code.ask {
        Some(ask) if ask.selectors.iter().any(|path| path.ends_with("/street")) => {
            "page-code-sheet-address"
        }
        Some(_) => "page-code-sheet-details",
        None => "page-code-sheet-connect",
    }
}

async fn ask_to_withdraw(context: PageContext, id: String) -> PageResult {
    let Some(code) = load_code(&context, &id).await? else {
        return Ok(not_found_screen(context).await);
    };

    let decide = decision(
        "page-code-withdraw-how",
        secondary_button_to("/code", "page-not-now"),
        main_button("label-withdraw"),
    );
    context.sheet("page-code-withdraw-title").show(html! {
        (heading("page-code-withdraw-title", msg!("page-code-made", day = locale().day(&code.made))))
        (card(render_request(&code)))
        (context.form(code_path(&code).literal_segment("withdraw"), decide))
    })
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(RemoveCode::new(id)).await?;
    Ok(context.redirect_with_success("/code", "page-code-withdrawn"))
}

async fn ask_to_replace(context: PageContext) -> PageResult {
    for_a_company(&context, "/connect")?;
    context.sheet("page-code-replace-title").show(html! {
        (heading("page-code-replace-title", "page-code-replace-why"))
        (Card::untitled().padded(paragraph("page-code-replace-how")))
        (context.confirmation_form("/code/replace", &[], "page-code-replace", "/code", "page-not-now"))
    })
}

async fn replace(context: PageContext) -> PageResult {
    let codes = context.call(ReplaceCodes::new()).await?.items;
    // The published file names the card key, which has changed.
    let has_domain = context
        .try_call(ShowDomain::new().unchecked(true))
        .await
        .is_ok();
    let message = html! {
        (say("page-code-replaced"))
        @if codes.iter().any(|code| code.checkout) {
            " " (link_to(checkout::HERE, "page-checkout-upload"))
        } @else if has_domain {
            " " (say("page-code-replaced-publish"))
        }
    };
    Ok(context.redirect_with_success("/code", message))
}
