//! Screens that add companies to the register from mail and payments, from the public list, or by
//! hand.

use std::cmp::Reverse;

use allod_api::{
    AddCompany, CNIL, CompanyJson, KnownBy, ListKinds, ListedCompanyJson, NoteCompany,
    RemoveCompany, SearchDirectory, ShowDirectoryLists, Text, UpdateDirectory, Url,
};
use allod_client::ClientError;
use allod_imports_ui::upload::Upload;
use allod_messages::HtmlExt;
use allod_page::{
    computer::tabs::back_to_companies,
    framework::{
        Choice, Field, FormData, PageContext, PageError, PageResult, Routes, Tab, TextArea, bdi,
        company_path, get, labelled_control, load_own_details, own_detail, parts::*, redirect,
        set_own_detail_request, warning_span,
    },
};
use allod_protocol::model::refusal::Code;
use allod_runtime::country;
use axum::extract::{DefaultBodyLimit, Request};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use crate::screens::companies::{
    self, describe_sources,
    list::{company_table, nobody_found_card},
};

/// How many paid companies are shown above the form for the others.
const PAID_SHOWN: usize = 8;

pub fn routes() -> Routes {
    Routes::new()
        .route(
            "/companies/find",
            get(find_sheet)
                .post(read_mail)
                .layer(DefaultBodyLimit::disable()),
        )
        .get_post("/companies/found", found_screen, keep_ticked)
        .get_post("/companies/search", directory_screen, download_directory)
        .get_post("/companies/add", add_sheet, add)
}

async fn find_sheet(context: PageContext) -> PageResult {
    let kinds = context.list_first_page(ListKinds::new()).await?;
    let payments = kinds
        .iter()
        .find(|kind| kind.kind == "transaction")
        .map_or(0, |kind| kind.records);

    let statements = Row::new("label-payments");
    let statements = if payments > 0 {
        statements.line(msg!("page-find-payments", count = payments))
    } else {
        statements.action(row_link(
            "/import/how/bank",
            "label-import",
            say("label-payments"),
        ))
    };
    let file = html! { input type="file" #file name="file" multiple aria-describedby="only"; };
    let mail = html! {
        (labelled_control("file", &say("page-find-mail"), file))
        p.hint #only { (say("page-find-only")) " " (link_to("/import/how/mail", "page-find-how")) }
    };

    context.sheet("page-find-title").show(html! {
        (back_to_companies())
        (headline("page-find-title"))
        form.stack method="post" enctype="multipart/form-data" action=(context.form_action("/companies/find")) {
            (Card::untitled().padded(mail).part(rows([statements])))
            (submit_or("page-find-do", "/companies/search", "page-find-by-name"))
        }
    })
}

async fn read_mail(context: PageContext, form: Request) -> PageResult {
    let Upload {
        files,
        mail,
        aborted,
        ..
    } = Upload::read_and_import_mail(form, context.page.client())
        .await
        .map_err(|error| context.error_screen(&error))?;
    if let Some(count) = mail.and_then(|(_, answer)| answer.mails) {
        context.set_flash(msg!("companies-mail-read", count));
    } else if !files.is_empty() && aborted.is_empty() {
        return Ok(
            context.redirect_with_message("/companies/find", failure_text("page-find-no-mail"))
        );
    }

    if let Some((name, why)) = aborted.first() {
        return Ok(context.redirect_with_message(
            "/companies/find",
            warning_span(locale().stopped_text(name, *why)),
        ));
    }
    Ok(redirect("/companies/found"))
}

async fn found_screen(context: PageContext) -> PageResult {
    let known = companies::without_allod(&context)
        .await?
        .into_iter()
        .filter(|company| !company.shop);
    let (paid, mut senders): (Vec<_>, Vec<_>) = known.partition(|company| company.bank.is_some());
    senders.retain(|company| !company.mail.is_empty());
    let count = paid.len() + senders.len();

    // A company with a note of the user is certain, and unticking it would remove the note.
    senders.retain(|company| company.known_by == [KnownBy::Mail]);
    senders.sort_by_cached_key(|company| Reverse(company.mail_count()));

    let paid_card = Card::with_count("page-found-paid", paid.len())
        .link("/companies", "page-see-all")
        .part(company_table(&paid[..paid.len().min(PAID_SHOWN)], &[]));
    let title = msg!("page-found-companies", count);
    context.screen(Tab::Companies, &title).show(html! {
        (back_to_companies())
        (headline(title.clone()))
        @if count == 0 { (nobody_found_card()) }
        @if context.page_offset() == 0 { (paid_card) }
        (senders_form(&context, &senders))
        (context.pager(senders.len()))
    })
}

/// Renders a page of the companies that are only known from their mail, each with a box to untick.
fn senders_form(context: &PageContext, senders: &[CompanyJson]) -> Html {
    let shown = context.current_page(senders);
    if shown.is_empty() {
        return Html::default();
    }

    let choices = html! {
        @for (index, company) in shown.iter().enumerate() {
            (Choice::checkbox("kept", &format!("c{index}"), &company.who.handle)
                .checked(true)
                .label_with_title(bdi(&company.who.company), describe_sources(company)))
        }
    };
    let footer = html! {
        (footnote("page-found-untick"))
        div.actions { (main_button("page-found-keep")) (value_button("none", "true", "page-found-keep-none")) }
    };
    context.form("/companies/found", html! {
        (Card::with_count("page-found-writing", senders.len()).part(choices).footer(footer))
        @for company in shown { (hidden_field("shown", &company.who.handle)) }
        @if context.page_offset() + shown.len() < senders.len() { (hidden_field("skipped", context.page_offset())) }
    })
}

async fn keep_ticked(context: PageContext, sent: FormData) -> PageResult {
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

    context.set_flash(success_text("page-saved"));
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

async fn directory_screen(context: PageContext, query: FormData) -> PageResult {
    let search = query.untrimmed("q");
    let directory = context.call(SearchDirectory::new().q(search)).await?;
    let numbered = (context.page_offset()..).zip(context.current_page(&directory.items));
    let mut results = rows(numbered.map(|(index, entry)| directory_row(&context, index, entry)));
    if results.is_empty() && !search.trim().is_empty() {
        results = empty_state(Icon::Search, "page-companies-no-match", Html::default());
    }

    let mut downloads = load_downloads_card(&context).await?;
    if directory.companies > 0 {
        let day = locale().day(&directory.date);
        downloads = downloads.footer(footnote(msg!(
            "companies-updated",
            count = directory.companies,
            day
        )));
    }

    let by_hand = secondary_button_to(
        with_search(&context, "/companies/add"),
        "page-directory-by-hand",
    );
    context
        .screen(Tab::Companies, "page-directory-title")
        .show(html! {
            (back_to_companies())
            (PageHeader::new("page-directory-title").action(by_hand))
            @if directory.companies > 0 {
                form.inline {
                    (Field::text("q", "page-register-add-name", search))
                    (main_button("page-search"))
                    (hidden_field("name", query.untrimmed("name")))
                }
                (card(results))
                (context.pager(directory.items.len()))
            }
            (context.form(with_search(&context, "/companies/search"), downloads.to_html()))
        })
}

/// Renders an entry of the public list, which leads to the form that adds it or fills in an address.
fn directory_row(context: &PageContext, index: usize, entry: &ListedCompanyJson) -> Row {
    let link = match &entry.known_as {
        Some(known) if context.query.untrimmed("name").is_empty() => company_path(known),
        _ => with_search(context, "/companies/add")
            .with_param("pick", &index.to_string())
            .as_str()
            .to_owned(),
    };
    let ways = [&entry.domain, &entry.email, &entry.address]
        .into_iter()
        .flatten()
        .join(" · ");

    let row = Row::new(name_link(link, &entry.company)).line(bdi(&ways.replace('\n', ", ")));
    if entry.known_as.is_some() {
        row.tag(Tone::Good, "page-directory-known")
    } else {
        row
    }
}

/// Loads the card of a form that downloads the public lists.
async fn load_downloads_card(context: &PageContext) -> Result<Card, PageError> {
    let lists = context.call(ShowDirectoryLists::new()).await?;
    let own_details = load_own_details(context).await?;
    let country = own_detail(&own_details, "country");
    let may_be_french = country.is_empty() || country::find_code(country) == Some("fr");

    let source_row = |index: usize, from: &str, name: &str, line: &'static str| {
        let is_here = lists.here.get(index) == Some(&true);
        let action = if is_here {
            "page-directory-newest"
        } else {
            "label-download"
        };
        let button = html! { button.quiet name="from" value=(from) { (with_screen_reader_text(action, name)) } };
        Row::new(name.to_html()).line(line).action(button)
    };
    let mut sources = vec![source_row(
        0,
        "",
        "datenanfragen.de",
        "page-directory-general",
    )];
    if may_be_french || lists.lost.get(1) == Some(&true) {
        sources.push(source_row(1, CNIL, "CNIL", "page-directory-cnil"));
    }

    let country_field =
        Field::country(with_hint("page-register-country", "page-directory-country"));
    Ok(Card::new("insights-sources")
        .hint("page-directory-whole")
        .padded(html! { @if country.is_empty() { (country_field) } })
        .part(rows(sources)))
}

async fn download_directory(context: PageContext, sent: FormData) -> PageResult {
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

async fn add_sheet(context: PageContext, query: FormData) -> PageResult {
    let words = query.untrimmed("q");
    let name = query.untrimmed("name");
    let (company, [email, address, web]) = match query.value("pick").parse() {
        Ok(place) => {
            let picked = context
                .call(SearchDirectory::new().q(words))
                .await?
                .items
                .into_iter()
                .nth(place);
            picked
                .map(|entry| (entry.company, [entry.email, entry.address, entry.web]))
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

/// Shows the form for a new company, or for the address of the one in `known`.
fn add_form(context: &PageContext, sent: &FormData, wrong_field: &str) -> PageResult {
    let known = sent.value("known");
    let shown_name = sent.value_or("name", known);
    let (title, back) = if known.is_empty() {
        (say_text("page-register-add-do"), "/companies".to_owned())
    } else {
        (
            say_text(msg!("page-register-where-title", name = shown_name)),
            company_path(known),
        )
    };

    let field = |name, label, input_type| {
        Field {
            input_type,
            ..Field::text(name, label, sent.value(name))
        }
        .render_invalid_if(name == wrong_field)
    };
    let has_label = with_hint("page-register-add-has", "page-register-add-has-how");
    let fields = html! {
        (hidden_field("known", known))
        @if known.is_empty() {
            (field("name", "page-register-add-name", "text"))
            (TextArea::new("has", has_label, sent.value("has")))
            h2 { (say("page-register-where")) }
        } @else {
            (hidden_field("name", shown_name))
        }
        div.fields {
            (field("email", "companies-thing-email", "email"))
            (TextArea::new("address", "companies-thing-address", sent.value("address")))
            (field("web", "page-register-add-web", "text"))
        }
        (footnote("page-register-where-how"))
        (submit_or("page-save", back, "page-not-now"))
    };

    context.sheet(&title).show(html! {
        (headline(title.to_html()))
        (context.form("/companies/add", fields))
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
