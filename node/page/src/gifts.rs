//! Screen and news items that ask whether a gift counts as the person's own.

use std::cmp::Reverse;

use allod_api::{
    AcceptGift, CHECK_KIND, FieldJson, GiftJson, INVOICE_KIND, ListGifts, RefuseGift, ShowGift, Url,
};
use allod_client::ClientError;
use allod_messages::fields::{self, field_label, kind_label, split_path};
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Tab, bdi,
        call_with_index, company_path, parts::*, peer_mention, record_path,
    },
};

/// How many questions about one giver Today shows at a time. The giver chooses how many kinds it
/// gives.
const ASKED_AT_ONCE: usize = 3;
/// Values that are shown of each example.
const VALUES_SHOWN: usize = 6;

pub fn routes() -> Routes {
    Routes::new().get_post("/gifts/{peer}/{kind}", question, decide)
}

/// Returns the path of a gift's screen. It uses the giver's id, which survives a rename.
fn path(gift: &GiftJson) -> Url {
    Url::new("/gifts").segment(&gift.id).segment(&gift.kind)
}

fn about_gift(id: &str, gift: &GiftJson) -> Markup {
    naming(bdi(&gift.peer), id, gift)
}

fn naming(peer: Markup, id: &str, gift: &GiftJson) -> Markup {
    let kind = bdi(&kind_label(&locale(), &gift.kind));
    say(msg!(id, peer, kind, count = gift.records))
}

/// The gifts that wait for a yes or a no, the largest of each giver first.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut waiting = reader.list_first_page(ListGifts::new()).await?;
    // A check of her age counts towards nothing, and the company's screen tells of it.
    waiting.retain(|gift| gift.awaits_decision() && gift.kind != CHECK_KIND);
    waiting.sort_by_cached_key(|gift| (gift.peer.clone(), Reverse(gift.records)));
    let item = |gift: &GiftJson| {
        let title = if gift.kind == INVOICE_KIND {
            "page-gifts-billed"
        } else {
            "page-gifts-gave"
        };
        NewsItem::new(
            Rank::Waits,
            about_gift(title, gift),
            path(gift),
            Markup::default(),
        )
        .caveat("page-gifts-apart")
        .cause(gift.records)
        .done_label("page-today-ignore")
        .action(path(gift), "page-gifts-look")
        .notification(
            msg!("page-gifts-notice", peer = &gift.peer),
            "page-gifts-apart",
        )
    };
    let by_giver = waiting.chunk_by(|one, other| one.id == other.id);
    Ok(by_giver
        .flat_map(|gifts| gifts.iter().take(ASKED_AT_ONCE))
        .map(item)
        .collect())
}

async fn question(context: PageContext, named: String) -> PageResult {
    let (peer, kind) = named.rsplit_once('/').unwrap_or_default();
    let gift = call_with_index(&context, ShowGift::new(peer, kind)).await?;
    let giver = context.load_peer(&gift.id).await?;
    let mut examples = Vec::new();
    for record in &gift.newest {
        examples.push(example(
            record,
            &context.load_fields_or_empty(record).await?,
        ));
    }

    let title = match (gift.accepted, gift.awaits_decision()) {
        (true, _) => "page-gifts-is-accepted",
        (false, true) => "page-gifts-question",
        (false, false) => "page-gifts-is-refused",
    };
    let if_yes = if gift.kind == INVOICE_KIND {
        "page-gifts-if-yes-bills"
    } else {
        "page-gifts-if-yes"
    };
    let may_accept = !gift.accepted && !gift.is_reserved();
    let may_refuse = !gift.refused;

    context.question_screen(Tab::Today, msg!("page-gifts-notice", peer = &gift.peer)).show(html! {
        (back_link("/", "page-place-today"))
        div.top {
            h1 { (naming(peer_mention(&gift.peer), title, &gift)) }
            p.lead { (about_gift("page-gifts-came", &gift)) }
            (muted_paragraph(identity(&giver)))
        }
        @if !examples.is_empty() {
            section.part {
                (subheading(if gift.records > examples.len() as u64 { "page-gifts-some" } else { "page-gifts-all" }))
                ul.ledger { @for example in &examples { (example) } }
            }
        }
        @if may_accept { p { (about_gift(if_yes, &gift)) } }
        @if may_refuse { p { (about_gift("page-gifts-if-no", &gift)) } }
        (context.actions_form(path(&gift), html! {
            @if may_accept { (value_button("answer", "yes", "page-gifts-yes")) }
            @if may_refuse { (value_button("answer", "no", "page-gifts-no")) }
        }))
        @if gift.records > 0 { (link_line(company_path(&gift.peer), "page-gifts-to-remove")) }
    })
}

/// A record's first values in one line.
fn example(record: &str, fields: &[FieldJson]) -> Markup {
    html! {
        li {
            a.yours href=(record_path(record)) {
                @for (place, field) in fields::in_schema_order(fields).iter().take(VALUES_SHOWN).enumerate() {
                    @let (kind, _, name) = split_path(&field.path);
                    @if place > 0 { " · " }
                    @let value = &fields::shortened(&fields::format_field(&locale(), field));
                    (msg!("page-gifts-value", label = &field_label(&locale(), kind, name), value))
                }
            }
        }
    }
}

async fn decide(context: PageContext, named: String, sent: FormData) -> PageResult {
    let (peer, kind) = named.rsplit_once('/').unwrap_or_default();
    let (gift, done) = match sent.value("answer") {
        "yes" => (
            context.call(AcceptGift::new(peer, kind)).await?,
            "page-gifts-accepted",
        ),
        _ => (
            context.call(RefuseGift::new(peer, kind)).await?,
            "page-gifts-refused",
        ),
    };
    Ok(context.redirect_with_success("/", about_gift(done, &gift)))
}
