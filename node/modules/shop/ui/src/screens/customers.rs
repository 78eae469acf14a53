//! A company's screens of its customers: the table with its search, what they did, and the
//! downloads.

pub(crate) mod news;

use allod_api::{
    CustomerFileJson, CustomerTableJson, DownloadCustomers, DownloadJson, DownloadRequest,
    ForgetDownload, ListCustomers, ListDownloads, ListedCustomerJson, ListedLoanJson, OptionalWord,
    ShowCustomerNews, Url,
};
use allod_messages::{
    customers::{describe_deed, name, purpose_name, recorded_name},
    fields,
    letter_format::attachment,
    record_text::text_in,
};
use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        FormData, LINES_PER_PAGE, PageContext, PageResult, Routes, Select, Tab,
        address::incomplete_tag,
        bdi,
        customer_names::{CustomerNames, shared_number_tag},
        customer_path,
        history::render_marks,
        lapse, marked,
        parts::*,
        timestamp_of,
    },
};
use allod_protocol::step::command::PeerState;
use allod_text::address::Address;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use self::news::{deeds, still_reading, why_to_delete};

/// Loans of one customer in the table, and details of each. The customer's own screen has them all.
const LOANS_SHOWN: usize = 4;
const DETAILS_SHOWN: usize = 8;

pub fn routes() -> Routes {
    Routes::new()
        .get("/customers", show_customers)
        .get("/activity", show_activity)
        .get_post("/downloads", show_downloads, download)
        .post("/downloads/{id}/gone", forget_download)
}

async fn show_customers(context: PageContext, asked: FormData) -> PageResult {
    for_a_company(&context, "/companies")?;
    let search = asked.non_empty("q");
    let purpose = asked.non_empty("purpose");

    let request = ListCustomers::new()
        .search(search)
        .purpose(purpose)
        .shown(true)
        .limit(LINES_PER_PAGE)
        .after(context.page_offset().to_string());
    let table = context
        .call_or_redirect(request.so_far(true), "/customers")
        .await?;
    let tabs = context.companies_tabs("/customers").await?;
    let listed = table.items.iter().map(|row| &row.who);
    let names = CustomerNames::load(&context, listed.collect()).await?;
    // A download finds nobody by a lent name, unless it is for their purpose.
    let may_differ_from_download = search.is_some() && purpose.is_none() && names.has_lent();

    let header = PageHeader::new("page-place-customers")
        .line(render_count(&table, search, purpose))
        .action(secondary_button_to("/connect", "label-connect"));
    let is_filtered = search.is_some() || purpose.is_some();
    let has_no_customers = table.found == 0 && !is_filtered && !table.partial;

    context.screen(Tab::Customers, "page-place-customers").show(html! {
        (header)
        (tabs)
        @if table.partial { (still_reading(&context, "starting-table")) }
        @if has_no_customers {
            (card(empty_state(Icon::Person, "customers-none-how", button_to("/code", "customers-way-code"))))
        } @else {
            div data-refresh=(context.current_uri.to_string()) {
                (list_card(&context, &table, &names, search, purpose))
            }
        }
        @if table.found > table.unconnected && !table.partial && !may_differ_from_download {
            (card(render_download_form(&context, &table, search, purpose)))
        }
    })
}

/// Renders how many customers were found, once all are known.
fn render_count(table: &CustomerTableJson, search: Option<&str>, purpose: Option<&str>) -> Html {
    if table.partial {
        return Html::default();
    }

    let count = table.found;
    let text = match (search, purpose) {
        (Some(words), _) => msg!("customers-found", count, words),
        (None, Some(_)) => msg!("customers-lending", count),
        (None, None) => msg!("customers-title", count),
    };
    say(text)
}

/// The card with the choice of a purpose, the table and the links below it.
fn list_card(
    context: &PageContext,
    table: &CustomerTableJson,
    names: &CustomerNames,
    search: Option<&str>,
    purpose: Option<&str>,
) -> Card {
    let mut card = Card::untitled()
        .part(render_purpose_form(&table.purposes, search, purpose))
        .part(render_table(&table.items, names));
    if table.found == 0 && search.is_some() && !table.partial {
        let advice = if purpose.is_some() {
            "customers-whole-words"
        } else {
            "customers-name-a-purpose"
        };
        card = card.part(empty_state(Icon::Search, advice, Html::default()));
    }

    card.footer(html! {
        (context.pager(table.found))
        @if let Some(words) = search {
            @if context.is_owner() { (link_to(Url::new("/data").with_param("q", words), "customers-search-records")) }
        }
    })
}

/// Renders the form that shows what is lent for a purpose. It keeps the words of the search.
fn render_purpose_form(purposes: &[String], search: Option<&str>, chosen: Option<&str>) -> Html {
    if purposes.is_empty() && chosen.is_none() {
        return Html::default();
    }

    let purposes = purposes.iter().map(String::as_str).chain(chosen).unique();
    html! {
        form.part #show action="/customers" {
            @if let Some(words) = search { (hidden_field("q", words)) }
            div.inline {
                (Select::new("purpose", "customers-purpose")
                    .option("", "page-asking-purpose-choose")
                    .options(purposes.map(|purpose| (purpose, purpose_name(&locale(), purpose).to_html())))
                    .selected(chosen.unwrap_or_default()))
                (secondary_button("label-show"))
                (footnote("customers-counted"))
            }
        }
    }
}

/// Renders the table. It has a column for the company's own records only if it has any.
fn render_table(customers: &[ListedCustomerJson], names: &CustomerNames) -> Html {
    let has_records = customers.iter().any(|customer| customer.contact.is_some());
    let lines = customers.iter().map(|customer| {
        let mut line = named_line(customer, names);
        if has_records {
            line = line.cell(html! {
                @if let Some(contact) = &customer.contact { (render_own_values(&contact.fields)) }
            });
        }
        line.cell(render_lent(customer))
            .cell(render_last_deed(customer))
    });

    let mut table = Table::new("page-place-customers", "customers-column-name");
    if has_records {
        table = table.column("customers-column-record");
    }
    table
        .column("customers-column-lends")
        .column("customers-column-last")
        .lines(lines)
        .to_html()
}

/// Begins a customer's line with a link to their screen. The name in the company's own record comes
/// before what they call themselves.
fn named_line(customer: &ListedCustomerJson, names: &CustomerNames) -> TableLine {
    let who = &customer.who;
    let line = match (&customer.contact, recorded_name(customer)) {
        (Some(contact), _) if customer.state.is_none() => {
            let path = Url::new("/customer-list/row").segment(fields::split_path(&contact.record).1);
            TableLine::new(name_link(path, &fields::shortened(&who.name))).badge(letter_badge(&who.name))
        }
        (_, Some(recorded)) => TableLine::new(name_link(customer_path(&who.person), &recorded))
            .badge(letter_badge(&recorded))
            .line(html! { @if recorded != who.name { (msg!("customers-in-allod", name = name(&locale(), who))) } }),
        _ => TableLine::new(link_to(customer_path(&who.person), names.render_who(who)))
            .badge(names.badge(who)),
    };

    line.line(html! {
        @if let Some(number) = &who.customer {
            (msg!("customers-number", number))
        } @else if who.self_named {
            (say("page-domain-unverified"))
        }
        @if who.shown_number.is_some() { (shared_number_tag(who)) }
    })
}

/// Renders a customer's loans, or why there are none.
fn render_lent(customer: &ListedCustomerJson) -> Html {
    html! {
        @if customer.since.is_none() {
            (tag(Tone::Plain, "customers-unconnected"))
        } @else if customer.state.is(PeerState::Frozen) {
            (tag(Tone::Bad, "customers-frozen"))
        } @else if customer.paused {
            (tag(Tone::Ask, "customers-on-pause"))
        } @else if !customer.connected {
            (tag(Tone::Plain, "customers-disconnected"))
        } @else if let Some(loan) = customer.lapsed.first() {
            (lapse::state_tag(timestamp_of(&loan.lapses)))
            span.hint { (locale().day(&loan.lapses)) }
        } @else if customer.lent.is_empty() && customer.open_orders.is_none() {
            (muted_text("page-has-nothing"))
        }
        @if let Some(count) = customer.open_orders { p { (msg!("parcel-open-orders", count)) } }
        @for loan in customer.lent.iter().take(LOANS_SHOWN) { (render_loan(loan)) }
        @if customer.lent.len() > LOANS_SHOWN { p { "…" } }
        @if customer.lent.iter().any(|loan| customer.has_incomplete_address(&loan.purpose)) { (incomplete_tag()) }
    }
}

fn render_last_deed(customer: &ListedCustomerJson) -> Html {
    html! {
        @if let Some(last) = &customer.last {
            p.sentence.small { (describe_deed(&locale(), last)) }
            span.hint { (locale().moment(last.at.0)) }
        }
    }
}

/// How to reach a customer, by the company's own record.
fn render_own_values(fields: &serde_json::Value) -> Html {
    let mut lines = Address::from_fn(|name| text_in(fields, name)).lines(lang());
    lines.extend(["email", "phone"].map(|name| text_in(fields, name)));
    html! { @for line in lines.iter().filter(|line| !line.is_empty()) { p.small { (bdi(&fields::shortened(line))) } } }
}

fn render_loan(loan: &ListedLoanJson) -> Html {
    let written = loan.values.iter().map(|one| {
        (
            &one.selector,
            fields::format_value(&locale(), &one.selector, one.r#type.as_str(), &one.value),
        )
    });
    let values = written.into_group_map();
    let field = |selector: &String| {
        let rest = if fields::is_column(selector) {
            "…"
        } else {
            ""
        };
        values
            .get(selector)
            .map(|texts| fields::text_field(texts.join(", ") + rest))
    };
    let fields: Vec<_> = loan.selectors.iter().map(field).collect();
    let selectors = loan.selectors.iter().map(String::as_str);
    let details = fields::group_fields(
        &locale(),
        selectors.zip(fields.iter().map(Option::as_ref)).collect(),
    );

    html! {
        @if values.is_empty() {
            (render_marks(&loan.selectors))
        } @else {
            @for detail in details.iter().take(DETAILS_SHOWN) {
                p {
                    span.soft.small { (bdi(&detail.label)) } " "
                    @if detail.value.is_empty() {
                        (muted_text("page-value-none"))
                    } @else {
                        (marked(bdi(&fields::shortened(&detail.value))))
                    }
                }
            }
            @if details.len() > DETAILS_SHOWN { p { "…" } }
        }
        span.hint {
            (bdi(&purpose_name(&locale(), &loan.purpose)))
            @if let Some(ends) = timestamp_of(&loan.ends) { ", " (locale().until(Some(ends))) }
        }
        (lapse::line_for_company(timestamp_of(&loan.lapses)))
    }
}

fn render_download_form(
    context: &PageContext,
    table: &CustomerTableJson,
    search: Option<&str>,
    purpose: Option<&str>,
) -> Html {
    let count = table.found - table.unconnected;
    html! {
        details.fold {
            summary { (say("downloads-form")) }
            form.part #download method="post" action=(context.form_action("/downloads")) {
                (paragraph(if purpose.is_some() { "downloads-form-values" } else { "downloads-form-names" }))
                @if table.unconnected > 0 { (footnote("downloads-form-connected")) }
                (footnote("downloads-zeros"))
                input type="hidden" name="q" value=[search];
                input type="hidden" name="purpose" value=[purpose];
                (secondary_submit(msg!("downloads-form-do", count)))
            }
        }
    }
}

async fn download(context: PageContext, sent: FormData) -> PageResult {
    let [search, purpose] = ["q", "purpose"].map(|name| sent.non_empty(name).map(str::to_owned));
    let body = DownloadRequest {
        search,
        purpose,
        file: None,
        lang: Some(lang().as_str().to_owned()),
    };
    let CustomerFileJson { recorded, csv } = context
        .call_or_redirect(DownloadCustomers { body }, "/downloads")
        .await?;
    Ok(attachment(&recorded.file, "text/csv; charset=utf-8", csv))
}

async fn show_downloads(context: PageContext) -> PageResult {
    let downloads = context.list_first_page(ListDownloads::new()).await?;
    let tabs = context.companies_tabs("/downloads").await?;
    let shown = context.current_page(&downloads);
    let table = Table::new("label-downloads", "downloads-column-file")
        .column("page-serve-date")
        .column("page-place-customers")
        .state_column("page-status")
        .lines(
            shown
                .iter()
                .map(|download| download_line(&context, download)),
        );

    context
        .screen(Tab::Customers, "label-downloads")
        .show(html! {
            (headline("label-downloads"))
            (tabs)
            @if downloads.is_empty() {
                (card(empty_state(Icon::Bill, "downloads-lead", Html::default())))
            } @else {
                (Card::untitled().part(table).footer(context.pager(downloads.len())))
            }
        })
}

fn download_line(context: &PageContext, download: &DownloadJson) -> TableLine {
    let contents = match &download.purpose {
        Some(purpose) => bdi(&purpose_name(&locale(), purpose)),
        None => say("downloads-no-values"),
    };
    let line = TableLine::new(html! { span id=(download.download) { (bdi(&download.file)) } })
        .line(contents)
        .cell(locale().day(&download.at))
        .cell(download.rows);

    let line = if download.delete_for.is_empty() {
        line.tag(Tone::Plain, "downloads-keep")
    } else {
        line.line(why_to_delete(download))
            .tag(Tone::Bad, "downloads-due")
    };
    let path = format!("/downloads/{}/gone?then=/downloads", download.download);
    line.action(context.post_form(path, row_button("downloads-say-gone", bdi(&download.file))))
}

async fn forget_download(context: PageContext, id: String) -> PageResult {
    context.call(ForgetDownload::new(&id)).await?;
    Ok(context.redirect_with_success(context.query.return_path(), "downloads-forgotten"))
}

async fn show_activity(context: PageContext) -> PageResult {
    let news = context.call(ShowCustomerNews::new().so_far(true)).await?;
    let shown = context.current_page(&news.deeds);
    let customers = shown.iter().map(|deed| &deed.who);
    let names = CustomerNames::load(&context, customers.collect()).await?;

    context.screen(Tab::Today, "customers-deeds").show(html! {
        (back_link("/", "page-place-today"))
        (heading("customers-deeds", "customers-deeds-kept"))
        (Card::untitled()
            .part(deeds(shown, &names))
            .footer(context.pager(news.deeds.len())))
    })
}
