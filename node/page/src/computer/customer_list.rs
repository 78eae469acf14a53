//! Screens that show a company's customer list, and link a record to a customer or unlink it.

use allod_api::{
    CustomerListJson, LinkByNumber, LinkRecord, RecordLinkJson, RecordLinkState, SetFields, SetItemJson,
    ShowCustomerList, ShowPeer, ShowRecordLink,
};
use allod_messages::{
    record_text::{record_title, telling_values},
    things,
};
use itertools::Itertools;
use maud::{Markup, html};

use crate::{
    computer::places::for_a_company,
    domain::identity,
    framework::{
        Field, FormData, LINES, Locale, PageContext, PageError, PageResult, Routes, Tab, bdi, company_places,
        customer_path, indexed, parts::*, record_path, search_form,
    },
};

const LIST: &str = "/customer-list";
const LINK: &str = "/customer-list/link";

pub fn routes() -> Routes {
    Routes::new()
        .get(LIST, list)
        .get_post(LINK, confirm, link)
        .post("/customer-list/link-all", link_all)
        .post("/customer-list/unlink", unlink)
}

/// One sentence about how a record stands, with a link to its customer.
fn standing(link: &RecordLinkJson) -> Markup {
    let customer = link.person.as_ref().zip(link.who.as_ref());
    let customer = html! { @if let Some((id, name)) = customer { (name_link(customer_path(id), name)) } };
    say(msg!(format!("customer-list-is-{}", link.state), peer = customer))
}

/// The button that links a record to the customer whose number it carries. `then` is `list` or `record`.
fn offer(context: &PageContext, record: &str, title: &str, link: &RecordLinkJson, then: &str) -> Markup {
    html! {
        @if let Some(person) = link.person.as_ref().filter(|_| link.state == RecordLinkState::Offered) {
            form method="post" action=(context.to(LINK)) {
                (hidden_field("record", record)) (hidden_field("customer", person)) (hidden_field("then", then))
                (second_button(with_unseen("customer-list-link", bdi(title))))
            }
        }
    }
}

async fn list(context: PageContext, asked: FormData) -> PageResult {
    for_a_company(&context, "/data")?;
    let are_linked = asked.one("show") == "linked";
    let request = ShowCustomerList::new().linked(are_linked).limit(LINES).after(context.skipped().to_string());
    let CustomerListJson { linked, unlinked, page } = indexed(&context, request).await?;
    let all = linked + unlinked;
    let title = if all == 0 { "customer-list-empty".into() } else { msg!("customer-list-title", count = linked, all) };
    let sides = [(false, LIST, "unlinked", unlinked), (true, "/customer-list?show=linked", "linked", linked)];
    context.screen(Tab::Customers, "page-place-customer-list").show(html! {
        div.top { h1 { (title) } (company_places(LIST)) (lead_line("customer-list-lead")) }
        (context.shard_places("page-shards-list", LIST))
        div.actions { a.button.second[all > 0] href="/import" { (say("customer-list-bring")) } }
        @if unlinked > 0 {
            (context.part_form("/customer-list/link-all", html! {
                (paragraph("customer-list-later"))
                (submit("customer-list-link-all"))
            }))
        }
        @if all > 0 {
            (search_form("/data", ["customer-list-search", "customer-list-search-for"], ""))
            section.part {
                nav.local aria-label=(say_text("customer-list-rows")) {
                    @for (side, path, word, count) in sides {
                        a href=(path) aria-current=[(side == are_linked).then_some("true")] {
                            (msg!(format!("customer-list-show-{word}"), count))
                        }
                    }
                }
                (ledger(&page.items, |row| html! {
                    @let title = record_title(&locale(), &row.record, &row.fields);
                    h2.name { (name_link(record_path(&row.record), &title)) }
                    p.yours { (bdi(&telling_values(&locale(), &row.fields))) }
                    @if row.link.state != RecordLinkState::Unlinked { p { (standing(&row.link)) } }
                    (offer(&context, &row.record, &title, &row.link, "list"))
                }))
                (context.pager((if are_linked { linked } else { unlinked }) as usize))
            }
        }
    })
}

async fn link_all(context: PageContext) -> PageResult {
    let count = context.call(LinkByNumber::new()).await?.linked;
    Ok(context.tell(LIST, msg!("customer-list-linked-now", count)))
}

/// The part of a company's record that says whom it is linked to, and changes that.
pub async fn section(context: &PageContext, record: &str, title: &str) -> Result<Markup, PageError> {
    let link = context.call(ShowRecordLink::new(record)).await?;
    Ok(html! {
        section.part #link {
            p { (standing(&link)) }
            (offer(context, record, title, &link, "record"))
            @if matches!(link.state.known(), Some(RecordLinkState::Linked | RecordLinkState::Everybody)) {
                (context.drawer(
                    "customer-list-unlink",
                    "/customer-list/unlink",
                    "customer-list-unlink-do",
                    html! {
                        (hidden_field("record", record))
                        (paragraph("customer-list-unlink-what"))
                    },
                ))
            } @else {
                details {
                    summary.button.second { (say("customer-list-choose")) }
                    form.opened action=(LINK) {
                        (hidden_field("record", record))
                        (Field::text("who", "customer-list-who", ""))
                        (submit("page-go-on"))
                    }
                }
            }
        }
    })
}

/// Shows who was meant before anything is linked, since anybody can choose any name.
async fn confirm(context: PageContext, asked: FormData) -> PageResult {
    Locale::set_of_person(true);
    let (record, who) = (asked.one("record"), asked.one("who"));
    let (fields, up) = (context.fields_or_none(record).await?, record_path(record));
    if who.is_empty() {
        return Ok(context.tell(&up, "customer-list-type-who"));
    }
    let peer = context.call_or_back(ShowPeer::new(who), &up).await?;
    let values = things::in_order(&fields).iter().map(|field| things::value(&locale(), field)).join(" · ");
    context.question(Tab::Data, "customer-list-choose").show(html! {
        (back(&up, "customer-list-back"))
        div.top {
            h1 { (say_about("customer-list-confirm", &peer.peer)) }
            p.lead.yours { (bdi(&things::shortened(&values))) }
            p {
                (msg!("customer-list-since", day = locale().day(&peer.since))) " "
                (identity(&peer))
            }
        }
        section.note {
            @if peer.self_named && who == peer.peer { (bold_line("customer-list-own-name")) }
            (paragraph("customer-list-link-what"))
        }
        (context.confirm(
            LINK,
            &[("record", record), ("customer", &peer.id)],
            "customer-list-link",
            &up,
            "page-not-now",
        ))
    })
}

async fn link(context: PageContext, sent: FormData) -> PageResult {
    let then = if sent.one("then") == "list" { LIST.to_owned() } else { record_path(sent.one("record")) };
    context.call_or_back(LinkRecord::new(sent.one("record"), sent.one("customer")), &then).await?;
    Ok(context.done(&then, "customer-list-linked-one"))
}

async fn unlink(context: PageContext, sent: FormData) -> PageResult {
    let record = sent.one("record");
    let item = SetItemJson { path: record.to_owned(), about: Some("nobody".to_owned()), ..SetItemJson::default() };
    context.call(SetFields::new(vec![item])).await?;
    Ok(context.done(record_path(record), "customer-list-unlinked-one"))
}
