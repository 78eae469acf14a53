//! Screens that add companies to the register from mail and payments, from the public list, or by
//! hand.

use std::cmp::Reverse;

use allod_api::{
    AddCompany, CNIL, CompanyJson, KnownBy, ListKinds, NoteCompany, RemoveCompany, SearchDirectory,
    ShowDirectoryLists, Text, UpdateDirectory, Url,
};
use allod_client::{
    ClientError,
    imports::survey::{SurveyMode, send_survey},
};
use allod_core::country;
use allod_protocol::model::refusal::Code;
use axum::extract::{DefaultBodyLimit, Request};
use itertools::Itertools;
use maud::{Render, html};

use super::importing::LastUpload;
use crate::{
    computer::{companies, search::hits, tabs::back_to_companies},
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, Tab, TextArea, bdi, company_path,
        get, load_own_details, locked, own_detail, parts::*, redirect, set_own_detail_request,
        warning_span,
    },
    server::Upload,
};

/// How many paid companies are shown above the form for the others.
const PAID_SHOWN: usize = 8;

pub fn routes() -> Routes {
    Routes::new()
        .route(
            "/companies/find",
            get(find).post(read_mail).layer(DefaultBodyLimit::disable()),
        )
        .get_post("/companies/found", found, keep)
        .get_post("/companies/search", search, update)
        .get_post("/companies/add", ask_to_add, add)
}

async fn find(context: PageContext) -> PageResult {
    let kinds = context.list_first_page(ListKinds::new()).await?;
    let payments = kinds
        .iter()
        .find(|kind| kind.kind == "transaction")
        .map_or(0, |kind| kind.records);
    context.question_screen(Tab::Companies, "page-find-title").show(html! {
        (back_to_companies())
        form.stack method="post" enctype="multipart/form-data" action=(context.form_action("/companies/find")) {
            div.part {
                (heading("page-find-title", "page-find-lead"))
                div.field {
                    label for="file" { (say("page-find-mail")) }
                    input type="file" id="file" name="file" multiple aria-describedby="only";
                    p.hint #only {
                        (say("page-find-only")) " " (link_to("/import/how/mail", "page-find-how"))
                    }
                }
                p {
                    @if payments > 0 {
                        (msg!("page-find-payments", count = payments))
                    } @else {
                        (link_to("/import/how/bank", "page-find-no-payments"))
                    }
                }
            }
            (submit_or("page-find-do", "/companies/search", "page-find-by-name"))
        }
    })
}

async fn read_mail(context: PageContext, form: Request) -> PageResult {
    let Upload {
        files,
        mail,
        aborted: stopped,
        ..
    } = Upload::read(form).await;
    if let Some((name, survey)) = mail {
        send_survey(
            context.page.client(),
            &name,
            &survey,
            None,
            SurveyMode::Store,
        )
        .await
        .map_err(|error| context.error_screen(&error))?;
        context.set_flash(msg!("companies-mail-read", count = survey.mails));
        *locked(&context.page.screen_state::<LastUpload>().people) = survey.people;
    } else if !files.is_empty() && stopped.is_empty() {
        return Ok(
            context.redirect_with_message("/companies/find", failure_text("page-find-no-mail"))
        );
    }

    if let Some((name, why)) = stopped.first() {
        return Ok(context.redirect_with_message(
            "/companies/find",
            warning_span(locale().stopped_text(name, *why)),
        ));
    }
    Ok(redirect("/companies/found"))
}

async fn found(context: PageContext) -> PageResult {
    let known = companies::without_allod(&context)
        .await?
        .into_iter()
        .filter(|one| !one.shop);
    let (paid, mut writing): (Vec<_>, Vec<_>) = known.partition(|one| one.bank.is_some());
    writing.retain(|one| !one.mail.is_empty());
    let count = paid.len() + writing.len();

    // A company with a note of the user is certain, and unticking it would remove the note.
    writing.retain(|one| one.known_by == [KnownBy::Mail]);
    writing.sort_by_cached_key(|one| Reverse(one.mail_count()));
    let shown = context.current_page(&writing);
    let people = locked(&context.page.screen_state::<LastUpload>().people).clone();
    let title = say_text(msg!("page-found-companies", count));
    context.screen(Tab::Companies, &title).show(html! {
        (back_to_companies())
        div.top {
            h1 { (title) }
            @if count > 0 {
                (lead_line("page-found-companies-lead"))
            } @else {
                (link_line("/companies/find", "page-register-find"))
            }
        }
        @if !paid.is_empty() && context.page_offset() == 0 {
            section.part {
                (subheading("page-found-paid"))
                (companies::company_list(&paid[..paid.len().min(PAID_SHOWN)], &[]))
                @if paid.len() > PAID_SHOWN {
                    (link_line("/companies", msg!("page-all-companies", count)))
                }
            }
        }
        @if !shown.is_empty() {
            (context.form("/companies/found", html! {
                fieldset.part {
                    (legend("page-found-writing"))
                    (paragraph("page-found-untick"))
                    div.choices {
                        @for (place, one) in shown.iter().enumerate() {
                            (Choice::checkbox("kept", &format!("c{place}"), &one.who.handle)
                                .checked(true)
                                .label_with_title(bdi(&one.who.company), companies::summary(one)))
                        }
                    }
                }
                @for one in shown { (hidden_field("shown", &one.who.handle)) }
                @if context.page_offset() + shown.len() < writing.len() {
                    (hidden_field("skipped", context.page_offset()))
                }
                div.actions {
                    (main_button("page-found-keep"))
                    (value_button("none", "true", "page-found-keep-none"))
                }
            }))
        }
        (context.pager(writing.len()))
        @if !people.is_empty() {
            (collapsible(msg!("page-found-people", count = people.len()), html! {
                p { span.yours { (join_short_names(&people)) } ". " (say("page-found-people-why")) }
                (link_line("/companies/add", "page-found-people-add"))
            }))
        }
    })
}

async fn keep(context: PageContext, sent: FormData) -> PageResult {
    let kept = if sent.has("none") {
        Vec::new()
    } else {
        sent.values("kept")
    };
    for name in sent
        .values("shown")
        .into_iter()
        .filter(|name| !kept.contains(name))
    {
        context.call(RemoveCompany::new(name)).await?;
    }

    context.set_flash(success_text(msg!("page-found-kept", count = kept.len())));
    let Ok(skipped) = sent.value("skipped").parse::<u32>() else {
        return Ok(redirect("/companies"));
    };

    Ok(redirect(format!(
        "/companies/found?skip={}",
        skipped as usize + kept.len()
    )))
}

/// Passes on `q`, which is searched in the public list, and `name`, the company of the register
/// whose address is looked for.
fn with_search(context: &PageContext, path: &str) -> Url {
    Url::new(path)
        .with_param("q", context.query.untrimmed("q"))
        .with_param("name", context.query.untrimmed("name"))
}

async fn search(context: PageContext, wanted: FormData) -> PageResult {
    let words = wanted.untrimmed("q");
    let name = wanted.untrimmed("name");
    let list = context.call(SearchDirectory::new().q(words)).await?;
    let listed = list.companies;
    let title = match listed == 0 || words.trim().is_empty() {
        true => say_text("page-directory-search"),
        false => say_text(msg!("page-companies-found", count = list.found, words)),
    };
    let day = locale().day(&list.date);
    let lists = context.call(ShowDirectoryLists::new()).await?;
    let card = load_own_details(&context).await?;
    let country = own_detail(&card, "country");
    let may_be_french = country.is_empty() || country::find_code(country) == Some("fr");

    context.screen(Tab::Companies, &title).show(html! {
        (back_to_companies())
        (headline(title.render()))
        @if lists.lost.contains(&true) { p.note { (say("page-directory-lost-why")) } }
        @if listed > 0 {
            form.search role="search" {
                input type="search" name="q" value=(words) aria-label=(say_text("page-companies-search"));
                (main_button("page-search"))
                (hidden_field("name", name))
            }
        }
        @if !list.items.is_empty() {
            ul.ledger {
                @for (place, one) in (context.page_offset()..).zip(context.current_page(&list.items)) {
                    @let known = one.known_as.as_deref();
                    @let pick = with_search(&context, "/companies/add").with_param("pick", &place.to_string());
                    @let href = match known {
                        Some(known) if name.is_empty() => company_path(known),
                        _ => pick.as_str().to_owned(),
                    };
                    li {
                        div.row {
                            a href=(href) {
                                bdi { (hits(&one.company, words)) }
                            }
                            p.end.until {
                                (say(if known.is_some() { "page-directory-known" } else { "page-directory-unknown" }))
                            }
                        }
                        @let ways = [&one.domain, &one.email, &one.address].into_iter().flatten().join(" · ");
                        p.small.soft { (bdi(&ways.replace('\n', ", "))) }
                    }
                }
            }
        }
        (context.pager(list.items.len()))
        (context.part_form(with_search(&context, "/companies/search"), html! {
            @if listed > 0 {
                (muted_paragraph(msg!("companies-updated", count = listed, day)))
            }
            @if country.is_empty() {
                (Field::country(with_hint("page-register-country", "page-directory-country")))
            }
            @let [has_general, has_french] = [0, 1].map(|list| lists.here.get(list) == Some(&true));
            @if !has_general { (paragraph("page-directory-none")) }
            div.actions {
                button.second[has_general] {
                    (say(if has_general { "page-directory-newest" } else { "page-directory-fetch" }))
                }
            }
            @if may_be_french || lists.lost.get(1) == Some(&true) {
                @if !has_french { (paragraph("page-directory-cnil")) }
                div.actions {
                    @let id = if has_french { "page-directory-cnil-newest" } else { "page-directory-cnil-fetch" };
                    (value_button("from", CNIL, id))
                }
            }
        }))
        (link_line(with_search(&context, "/companies/add"), "page-directory-by-hand"))
    })
}

async fn update(context: PageContext, sent: FormData) -> PageResult {
    if let Some(country) = sent.non_empty("country") {
        context
            .call(set_own_detail_request("country", country))
            .await?;
    }
    let from = sent.non_empty("from").filter(|from| *from == CNIL);
    let back = with_search(&context, "/companies/search");
    context
        .call_or_redirect(UpdateDirectory::new().from(from), &back)
        .await?;
    Ok(redirect(back))
}

async fn ask_to_add(context: PageContext, wanted: FormData) -> PageResult {
    let words = wanted.untrimmed("q");
    let name = wanted.untrimmed("name");
    let (company, [email, address, web]) = match wanted.value("pick").parse() {
        Ok(place) => {
            let picked = context
                .call(SearchDirectory::new().q(words))
                .await?
                .items
                .into_iter()
                .nth(place);
            picked
                .map(|one| (one.company, [one.email, one.address, one.web]))
                .unwrap_or_default()
        }
        _ if name.is_empty() => (words.to_owned(), Default::default()),
        _ => {
            let who = companies::read(&context, name).await?.who;
            (who.company, [who.email, who.address, who.web])
        }
    };

    let shown = if name.is_empty() {
        company
    } else {
        companies::read(&context, name).await?.who.company
    };
    let filled = FormData::from_pairs(&[
        ("known", name),
        ("name", &shown),
        ("email", email.as_text()),
        ("address", address.as_text()),
        ("web", web.as_text()),
    ]);
    add_form(&context, &filled, "")
}

/// The form for a new company, or for the address of the one in `known`.
fn add_form(context: &PageContext, sent: &FormData, wrong: &str) -> PageResult {
    let known = sent.value("known");
    let field = |name, id, kind| {
        Field {
            input_type: kind,
            ..Field::text(name, id, sent.value(name))
        }
        .render_invalid_if(name == wrong)
    };
    let shown = sent.value_or("name", known);

    let (title, up) = match known {
        "" => (say_text("page-register-add-title"), "/companies".to_owned()),
        name => (
            say_text(msg!("page-register-write", name = shown)),
            company_path(name),
        ),
    };
    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link(&up, if known.is_empty() { say("page-place-companies") } else { bdi(shown) }))
        (context.form("/companies/add", html! {
            div.part {
                (headline(title.render()))
                @if known.is_empty() {
                    (field("name", "page-register-add-name", "text"))
                    @let label = with_hint("page-register-add-has", "page-register-add-has-how");
                    (TextArea::new("has", label, sent.value("has")))
                }
            }
            fieldset.part {
                (legend("page-register-where"))
                (paragraph("page-register-where-how"))
                (field("email", "companies-thing-email", "email"))
                div.field {
                    label for="address" { (say("companies-thing-address")) }
                    textarea #address name="address" autocomplete="off" { (sent.value("address")) }
                }
                (field("web", "page-register-add-web", "text"))
            }
            (submit_or(if known.is_empty() { "page-register-add-do" } else { "page-save" }, &up, "page-not-now"))
            (hidden_field("known", known))
            @if !known.is_empty() { (hidden_field("name", shown)) }
        }))
    })
}

async fn add(mut context: PageContext, sent: FormData) -> PageResult {
    let is_new = sent.value("known").is_empty();
    let name = sent.value(if is_new { "name" } else { "known" });
    // The form for a new company did not show what may be known under that name, so it clears
    // nothing.
    let [email, address, web] = ["email", "address", "web"]
        .map(|way| Some(sent.value(way)).filter(|text| !is_new || !text.is_empty()));
    let mut added = context
        .try_call(AddCompany::new(name).email(email).address(address).web(web))
        .await;
    let has: Vec<&str> = sent
        .value("has")
        .lines()
        .filter(|line| !line.trim().is_empty())
        .collect();

    if let Ok(company) = &added
        && !has.is_empty()
    {
        added = context
            .try_call(NoteCompany::new(&company.who.id, has))
            .await;
    }

    match added {
        Ok(CompanyJson { who, .. }) => {
            let id = if is_new {
                "companies-added"
            } else {
                "companies-noted"
            };
            Ok(context
                .redirect_with_success(company_path(&who.handle), msg!(id, name = &who.company)))
        }
        Err(ClientError::Rejected(error)) if error.code == Code::Usage => {
            context.flash = Some(warning_span(context.error_text(&error)));
            add_form(&context, &sent, error.fact("what"))
        }
        Err(error) => Err(context.error_screen(&error)),
    }
}
