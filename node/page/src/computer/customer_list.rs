//! Screens that show a company's customer list, and link a record to a customer or unlink it.

use allod_api::{
    CustomerListJson, LinkByNumber, LinkRecord, LinkedJson, RecordLinkJson, RecordLinkState, SetFields, SetItemJson,
    ShowCustomerList, ShowPeer, ShowRecordLink,
};
use allod_messages::{
    record_text::{record_title, telling_values},
    things,
};
use axum::Router;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        Field, FormData, LINES, Locale, Page, PageContext, PageError, PageResult, Tab, back, bdi, company_places,
        customer_path, get, get_post, go, indexed, post, record_path, search_form,
    },
};

const LIST: &str = "/customer-list";
const LINK: &str = "/customer-list/link";

pub fn routes() -> Router<Page> {
    Router::new()
        .route(LIST, get(list))
        .route(LINK, get_post(confirm, link))
        .route("/customer-list/link-all", post(link_all))
        .route("/customer-list/unlink", post(unlink))
}

/// One sentence about how a record stands, with a link to its customer.
fn standing(locale: &Locale, link: &RecordLinkJson) -> Markup {
    let customer = link.person.as_ref().zip(link.who.as_ref());
    let customer = html! { @if let Some((id, name)) = customer { a href=(customer_path(id)) { (bdi(name)) } } };
    locale.say(msg!(format!("customer-list-is-{}", link.state), peer = customer))
}

/// The button that links a record to the customer whose number it carries. `then` is `list` or `record`.
fn offer(context: &PageContext, record: &str, title: &str, link: &RecordLinkJson, then: &str) -> Markup {
    html! {
        @if let Some(person) = link.person.as_ref().filter(|_| link.state == RecordLinkState::Offered) {
            form method="post" action=(context.to(LINK)) {
                @for (name, value) in [("record", record), ("customer", person), ("then", then)] {
                    input type="hidden" name=(name) value=(value);
                }
                button.second { (context.locale.say("customer-list-link")) span.unseen { " " (bdi(title)) } }
            }
        }
    }
}

async fn list(context: PageContext, asked: FormData) -> PageResult {
    if !context.is_company() {
        return Ok(go("/data"));
    }
    let are_linked = asked.one("show") == "linked";
    let request = ShowCustomerList::new().linked(are_linked).limit(LINES).after(context.skipped().to_string());
    let CustomerListJson { linked, unlinked, page } = indexed(&context, request).await?;
    let locale = &context.locale;
    let title = match linked + unlinked {
        0 => locale.say("customer-list-empty"),
        all => locale.say(msg!("customer-list-title", count = linked, all)),
    };
    let sides = [(false, LIST, "unlinked", unlinked), (true, "/customer-list?show=linked", "linked", linked)];
    let content = html! {
        div.top { h1 { (title) } (company_places(locale, LIST)) p.lead { (locale.say("customer-list-lead")) } }
        (context.shard_places("page-shards-list", LIST))
        div.actions { a.button.second[linked + unlinked > 0] href="/import" { (locale.say("customer-list-bring")) } }
        @if unlinked > 0 {
            form.part method="post" action=(context.to("/customer-list/link-all")) {
                p { (locale.say("customer-list-later")) }
                (locale.submit("customer-list-link-all"))
            }
        }
        @if linked + unlinked > 0 {
            (search_form(locale, "/data", ["customer-list-search", "customer-list-search-for"], ""))
            section.part {
                nav.local aria-label=(locale.text("customer-list-rows")) {
                    @for (side, path, word, count) in sides {
                        a href=(path) aria-current=[(side == are_linked).then_some("true")] {
                            (locale.say(msg!(format!("customer-list-show-{word}"), count)))
                        }
                    }
                }
                ul.ledger {
                    @for row in &page.items {
                        @let title = record_title(locale, &row.record, &row.fields);
                        li {
                            h2.name { a href=(record_path(&row.record)) { (bdi(&title)) } }
                            p.yours { (bdi(&telling_values(locale, &row.fields))) }
                            @if row.link.state != RecordLinkState::Unlinked { p { (standing(locale, &row.link)) } }
                            (offer(&context, &row.record, &title, &row.link, "list"))
                        }
                    }
                }
                (context.pager((if are_linked { linked } else { unlinked }) as usize))
            }
        }
    };
    Ok(context.screen(Tab::Customers, &locale.text("page-place-customer-list"), &content))
}

async fn link_all(context: PageContext) -> PageResult {
    let LinkedJson { linked } = context.call(LinkByNumber::new()).await?;
    Ok(context.tell(LIST, context.locale.say(msg!("customer-list-linked-now", count = linked))))
}

/// The part of a company's record that says whom it is linked to, and changes that.
pub async fn section(context: &PageContext, record: &str, title: &str) -> Result<Markup, PageError> {
    let link = context.call(ShowRecordLink::new(record)).await?;
    let locale = &context.locale;
    Ok(html! {
        section.part #link {
            p { (standing(locale, &link)) }
            (offer(context, record, title, &link, "record"))
            @if matches!(link.state.known(), Some(RecordLinkState::Linked | RecordLinkState::Everybody)) {
                (context.drawer(
                    locale.say("customer-list-unlink"),
                    "/customer-list/unlink",
                    "customer-list-unlink-do",
                    html! {
                        input type="hidden" name="record" value=(record);
                        p { (locale.say("customer-list-unlink-what")) }
                    },
                ))
            } @else {
                details {
                    summary.button.second { (locale.say("customer-list-choose")) }
                    form.opened action=(LINK) {
                        input type="hidden" name="record" value=(record);
                        (Field::text("who", locale.say("customer-list-who"), ""))
                        (locale.submit("page-go-on"))
                    }
                }
            }
        }
    })
}

/// Shows who was meant before anything is linked, since anybody can give himself any name.
async fn confirm(mut context: PageContext, asked: FormData) -> PageResult {
    context.locale.of_person = true;
    let (locale, record, who) = (&context.locale, asked.one("record"), asked.one("who"));
    let (fields, up) = (context.fields_or_none(record).await?, record_path(record));
    if who.is_empty() {
        return Ok(context.tell(&up, locale.say("customer-list-type-who")));
    }
    let peer = context.try_call(ShowPeer::new(who)).await.map_err(|error| context.refused(&up, &error))?;
    let values = Vec::from_iter(things::in_order(&fields).iter().map(|field| things::value(locale, field)));
    let content = html! {
        (back(&up, locale.say("customer-list-back")))
        div.top {
            h1 { (locale.about("customer-list-confirm", &peer.peer)) }
            p.lead.yours { (bdi(&things::shortened(&values.join(" · ")))) }
            p {
                (locale.say(msg!("customer-list-since", day = locale.day(&peer.since)))) " "
                (identity(locale, &peer))
            }
        }
        section.note {
            @if peer.self_named && who == peer.peer { p { b { (locale.say("customer-list-own-name")) } } }
            p { (locale.say("customer-list-link-what")) }
        }
        (context.confirm(
            LINK,
            &[("record", record), ("customer", &peer.id)],
            locale.say("customer-list-link"),
            &up,
            "page-not-now",
        ))
    };
    Ok(context.question(Tab::Data, &locale.text("customer-list-choose"), &content))
}

async fn link(context: PageContext, sent: FormData) -> PageResult {
    let then = if sent.one("then") == "list" { LIST.to_owned() } else { record_path(sent.one("record")) };
    let linked = context.try_call(LinkRecord::new(sent.one("record"), sent.one("customer"))).await;
    linked.map_err(|error| context.refused(&then, &error))?;
    Ok(context.done(&then, context.locale.say("customer-list-linked-one")))
}

async fn unlink(context: PageContext, sent: FormData) -> PageResult {
    let record = sent.one("record");
    let item = SetItemJson { path: record.to_owned(), about: Some("nobody".to_owned()), ..SetItemJson::default() };
    context.call(SetFields::new(vec![item])).await?;
    Ok(context.done(&record_path(record), context.locale.say("customer-list-unlinked-one")))
}
