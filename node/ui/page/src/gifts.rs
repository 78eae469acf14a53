//! The sheet and the news items that ask whether a gift counts as the person's own.

use std::cmp::Reverse;

use allod_api::{
    AcceptGift, CHECK_KIND, FieldJson, GiftJson, INVOICE_KIND, ListGifts, RefuseGift, ShowGift, Url,
};
use allod_client::ClientError;
use allod_messages::{
    Message,
    fields::{self, field_label, kind_label, split_path},
};
use allod_protocol::model::sorting::CompactSort;
use maud::{Html, html};

use crate::{
    domain::identity,
    framework::{
        FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Section,
        back_to_company, bdi, call_with_index, company_path, parts::*, record_path,
    },
};

/// How many questions about one giver Today shows at a time. The giver chooses how many kinds it
/// gives.
pub const ITEMS_PER_GIVER: usize = 3;
/// How many values of each example are shown.
const VALUES_SHOWN: usize = 6;

pub fn routes() -> Routes {
    Routes::new().get_post("/gifts/{peer}/{kind}", gift_sheet, decide)
}

/// Returns the path of a gift's sheet. It uses the giver's id, which survives a rename.
pub fn path(giver: &str, kind: &str) -> Url {
    Url::new("/gifts").segment(giver).segment(kind)
}

fn gift_path(gift: &GiftJson) -> Url {
    path(&gift.id, &gift.kind)
}

/// Returns the message `id` with the facts of a gift. Its wording may differ for bills.
fn about_gift(id: &str, gift: &GiftJson) -> Message {
    msg!(
        id,
        peer = &gift.peer,
        kind = &kind_label(&locale(), &gift.kind),
        bills = u64::from(gift.kind == INVOICE_KIND),
        count = gift.records
    )
}

/// Returns an item for each gift that waits for a yes or a no, the largest of each giver first.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    // A phone has no figures that a gift could count towards, and lists each bill by itself.
    if reader.page().host().phone().is_some() {
        return Ok(Vec::new());
    }

    let mut waiting = reader.list_first_page(ListGifts::new()).await?;
    // A check of her age counts towards nothing, and the company's screen tells of it.
    waiting.retain(|gift| gift.awaits_decision() && gift.kind != CHECK_KIND);
    waiting.compact_sort_by_cached_key(|gift| (gift.peer.clone(), Reverse(gift.records)));

    let by_giver = waiting.chunk_by(|gift, next| gift.id == next.id);
    Ok(by_giver
        .flat_map(|gifts| gifts.iter().take(ITEMS_PER_GIVER))
        .map(gift_item)
        .collect())
}

fn gift_item(gift: &GiftJson) -> NewsItem {
    let icon = if gift.kind == INVOICE_KIND {
        Icon::Bill
    } else {
        Icon::Mail
    };
    let line = about_gift("page-gifts-gave", gift);

    NewsItem::new(Rank::Waits, bdi(&gift.peer), gift_path(gift), line)
        .sent_by(&gift.peer)
        .icon(icon)
        .cause(gift.records)
        .action(gift_path(gift), "label-review")
        .notification(
            msg!("page-gifts-notice", peer = &gift.peer),
            "page-gifts-apart",
        )
}

async fn gift_sheet(context: PageContext, peer_and_kind: String) -> PageResult {
    let (peer, kind) = peer_and_kind.rsplit_once('/').unwrap_or_default();
    let gift = call_with_index(&context, ShowGift::new(peer, kind)).await?;
    let giver = context.load_peer(&gift.id).await?;
    let mut examples = Vec::new();
    let mut described = Vec::new();
    for module in context.page.modules() {
        described.extend(module.gift_rows(&context, &gift.kind).await?);
    }
    for record in &gift.newest {
        examples.push(
            match described.iter().position(|(path, _)| path == record) {
                Some(place) => described.swap_remove(place).1,
                None => example_row(record, &context.load_fields_or_empty(record).await?),
            },
        );
    }

    let state = if gift.accepted {
        tag(Tone::Good, "page-gifts-is-accepted")
    } else if gift.awaits_decision() {
        tag(Tone::Doubt, "label-unchecked")
    } else {
        tag(Tone::Plain, "page-gifts-is-refused")
    };
    let received = Card::new(about_gift("page-gifts-came", &gift))
        .part(rows(examples))
        .hint(state);

    let warning = context.section(Section::BeforeAccepting(&giver)).await?;
    let title = about_gift("page-gifts-question", &gift);
    context.sheet(&title).show(html! {
        (back_to_company(&gift.peer))
        (heading(title, identity(&giver)))
        (warning)
        (received)
        (render_decision(&context, &gift))
    })
}

/// Renders what each answer means, and its button. An answer that was already given is replaced by
/// the way back.
fn render_decision(context: &PageContext, gift: &GiftJson) -> Html {
    let may_accept = !gift.accepted && !gift.is_reserved();
    let may_refuse = !gift.refused;
    let consequences = facts(html! {
        @if may_accept { (fact("page-gifts-yes", say(about_gift("page-gifts-if-yes", gift)))) }
        @if may_refuse { (fact("label-say-no", say(about_gift("page-gifts-if-no", gift)))) }
    });

    let no = if may_refuse {
        value_button("answer", "no", "label-say-no")
    } else {
        secondary_button_to(company_path(&gift.peer), "page-not-now")
    };
    let yes =
        html! { @if may_accept { button name="answer" value="yes" { (say("page-gifts-yes")) } } };
    html! {
        (card(consequences))
        (context.form(gift_path(gift), decision(Html::default(), no, yes)))
    }
}

/// Returns a row with a record's first values.
fn example_row(record: &str, fields: &[FieldJson]) -> Row {
    let values = html! {
        @for (place, field) in fields::in_schema_order(fields).iter().take(VALUES_SHOWN).enumerate() {
            @let (kind, _, name) = split_path(&field.path);
            @if place > 0 { " · " }
            span.soft { (bdi(&field_label(&locale(), kind, name))) } " "
            (bdi(&fields::shortened(&fields::format_field(&locale(), field))))
        }
    };
    Row::plain(html! { span.small { (values) } }).action(row_link(
        record_path(record),
        "page-today-view",
        values,
    ))
}

async fn decide(context: PageContext, peer_and_kind: String, form: FormData) -> PageResult {
    let (peer, kind) = peer_and_kind.rsplit_once('/').unwrap_or_default();
    let outcome = if form.value("answer") == "yes" {
        about_gift(
            "page-gifts-accepted",
            &context.call(AcceptGift::new(peer, kind)).await?,
        )
    } else {
        about_gift(
            "page-gifts-refused",
            &context.call(RefuseGift::new(peer, kind)).await?,
        )
    };
    Ok(context.redirect_with_success("/", outcome))
}
