//! A company's first screen: who has just scanned, what waits for it, what customers did earlier
//! today, and its code. It takes the place of a person's Today.

use allod_api::{
    CustomerDeed, CustomerDeedJson, CustomerNewsJson, DeedJson, ListCodes, PeerJson, ShowAsk,
    ShowCustomerNews, ShowPeer, ShowStatus,
};
use allod_client::{Client, ClientError, JsonRequest};
use allod_messages::customers::{describe_deed, short_number};
use itertools::Itertools;
use maud::{Markup, Render, html};

use crate::{
    asks::ask_items,
    computer::{
        checks, codes, collected_folders,
        customer::{label::Label, render_words},
        customers::news,
        daily_backups, limits, reachability, restore_review, selling,
    },
    framework::{
        NewsContext, NewsItem, PageContext, PageError, PageResult, Tab,
        agenda::Agenda,
        bdi,
        customer_names::{CustomerNames, shared_number_tag},
        customer_path,
        parts::*,
        shards::rewrite_links_for_shard,
    },
    peers,
    screens::today::{first_steps_card, way},
    threads,
};

/// How many customers are listed under "Earlier today".
const EARLIER_SHOWN: usize = 6;

pub async fn show(context: &PageContext) -> PageResult {
    let reader = NewsContext::for_screen(context);
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let customers = context.call(ShowCustomerNews::new().so_far(true)).await?;
    let codes = context.list_optional(ListCodes::new()).await?;
    let (mut items, (selling_items, selling_card)) = futures::try_join!(
        load_news(&reader, &customers),
        selling::news::today(&reader)
    )
    .map_err(|error| context.error_screen(&error))?;
    let (check_items, backup_notice) = checks::on_today(context).await?;

    items.extend(check_items);
    items.extend(load_asks_and_doubts(context, &customers).await?);
    items.extend(selling_items);
    let agenda = Agenda::build(&reader, items).await;

    let visits = Visits::of_today(&customers.deeds);
    // The label is read before the names, so that the customer gets one report of both.
    let latest = match visits.latest {
        Some(scan) => Some(LatestScan::load(context, scan, &customers.deeds).await?),
        None => None,
    };
    let shown = visits.latest.iter().chain(&visits.earlier);
    let shown = shown.map(|deed| &deed.who);
    let names = CustomerNames::load(context, shown.collect()).await?;

    let is_complete = context.have_all_shards_answered() && !customers.partial;
    let has_no_customer =
        customers.connected == 0 && customers.requests == 0 && customers.deeds.is_empty();
    let is_new = is_complete && has_no_customer && codes.is_empty();
    let has_nothing_to_do = agenda.is_empty() && selling_card.is_none();
    let main = html! {
        @match &latest {
            Some(latest) => (latest.render(context, &names)),
            None if is_new => (render_first_steps(context)),
            None => (render_no_scan(context)),
        }
        @if !(is_new && has_nothing_to_do) {
            (agenda.card(context, is_complete).footer(render_unlisted(&customers)))
        }
        @if !is_new { (footnote("counter-told")) }
    };

    let (reach_notice, last_reached) = reachability::on_today(context, &status);
    let notices = [reach_notice, backup_notice].into_iter().flatten();
    let notice = Notice::render_joined(notices);
    let aside = html! {
        // While Allod is still reading, the screen's one notice says that.
        @if !customers.partial { (notice) }
        @if !customers.deeds.is_empty() { (render_earlier(&visits.earlier, &names)) }
        @if let Some(code) = codes.first() { (codes::counter_card(code)) }
        (last_reached)
        @if let Some(card) = selling_card { (card) }
    };

    let code_path = match &codes[..] {
        [only] => codes::code_path(only).as_str().to_owned(),
        _ => "/code".to_owned(),
    };
    let show_code = html! { (Icon::Scan) (say("counter-show-code")) };
    let header = PageHeader::new("page-place-today")
        .line(bdi(&status.name))
        .action(secondary_button_to(code_path, show_code));
    context.screen(Tab::Today, "page-place-today").show(html! {
        (header)
        @if customers.partial { (news::still_reading(context, "starting-today")) }
        div data-refresh="/" { (sides(main, aside)) }
    })
}

/// What customers did today.
struct Visits<'d> {
    /// The newest scan of a code or an invitation.
    latest: Option<&'d CustomerDeedJson>,
    /// The last thing that each of the other customers did, newest first.
    earlier: Vec<&'d CustomerDeedJson>,
}

impl<'d> Visits<'d> {
    /// Picks them from the customers' activity, which has the newest first.
    fn of_today(deeds: &'d [CustomerDeedJson]) -> Self {
        let locale = locale();
        let today = Some(locale.day_ahead(0));
        let deeds = deeds
            .iter()
            .filter(|deed| locale.local_date(deed.did.at.0) == today);
        let latest = deeds.clone().find(|deed| {
            deed.did.deed == CustomerDeed::Joined || deed.did.deed == CustomerDeed::Returned
        });

        let earlier = deeds
            .filter(|deed| latest.is_none_or(|scan| scan.who.person != deed.who.person))
            .unique_by(|deed| deed.who.person.clone())
            .take(EARLIER_SHOWN)
            .collect();
        Self { latest, earlier }
    }
}

/// The customer who scanned last, with what they lend.
struct LatestScan<'d> {
    scan: &'d CustomerDeedJson,
    /// What they last changed or took back since then.
    since: Option<&'d DeedJson>,
    /// Their shard, if that is another than this node's.
    shard: Option<u8>,
    peer: PeerJson,
    label: Label,
}

impl<'d> LatestScan<'d> {
    /// Fetches the customer of a `scan`, which is one of `deeds`.
    async fn load(
        context: &PageContext,
        scan: &'d CustomerDeedJson,
        deeds: &'d [CustomerDeedJson],
    ) -> Result<Self, PageError> {
        let id = &scan.who.person;
        let last = deeds.iter().find(|deed| deed.who.person == *id);
        let since = last.map(|deed| &deed.did).filter(|did| {
            use CustomerDeed::{Changed, Removed, TookBack};
            matches!(did.deed.known(), Some(Changed | Removed | TookBack))
        });

        let (shard, client) = client_of_shard(context, id).await?;
        let to_screen = |error| context.error_screen(&error);
        let peer = client.call(ShowPeer::new(id)).await.map_err(to_screen)?;
        let label = Label::load(context, &client, &peer)
            .await
            .map_err(to_screen)?;
        Ok(Self {
            scan,
            since,
            shard,
            peer,
            label,
        })
    }

    fn render(&self, context: &PageContext, names: &CustomerNames) -> Markup {
        let Self { peer, label, .. } = self;
        let CustomerDeedJson { who, did } = self.scan;
        let number = short_number(&locale(), peer.number);
        let visit = if did.deed == CustomerDeed::Joined {
            tag(Tone::Good, "counter-new")
        } else {
            tag(Tone::Plain, "counter-returned")
        };

        // A lent name is on the label already.
        let has_own_name = who.shown_number.is_none() || names.is_recorded(&who.person);
        let details = html! {
            @if has_own_name || who.customer.is_some() {
                p {
                    @if has_own_name { (bold(names.render_who(who))) " " }
                    @if let Some(number) = &who.customer { span.hint { (msg!("customers-number", number)) } }
                }
            }
            (label.render_values(context, peer, "/"))
            (label.render_state(peer))
            @if let Some(since) = self.since {
                p.hint.sentence { (describe_deed(&locale(), since)) " · " (locale().time_of_day(since.at.0)) }
            }
        };
        let words = html! { (footnote("counter-same-words")) (render_words(peer)) };

        let card = Card::new(html! { (msg!("counter-latest", number = &number)) " " (visit) (shared_number_tag(who)) })
            .id("latest")
            .hint(locale().time_of_day(did.at.0).render())
            .part(html! { div.halves aria-live="polite" { div.part { (details) } div.part { (words) } } })
            .padded(label.render_actions(context, peer, "/"))
            .footer(link_to(customer_path(&peer.id), "counter-open"));
        rewrite_links_for_shard(self.shard, &card.render())
    }
}

fn render_no_scan(context: &PageContext) -> Markup {
    let text = context.count_title(0, "counter-no-scan");
    Card::untitled()
        .id("latest")
        .part(empty_state(Icon::Scan, text, Markup::default()))
        .render()
}

fn render_earlier(deeds: &[&CustomerDeedJson], names: &CustomerNames) -> Markup {
    let earlier = deeds.iter().map(|CustomerDeedJson { who, did }| {
        Row::new(html! { (link_to(customer_path(&who.person), names.render_who(who))) (shared_number_tag(who)) })
            .badge(names.badge(who))
            .line(html! { (describe_deed(&locale(), did)) " · " (locale().time_of_day(did.at.0)) })
    });

    Card::new("counter-earlier")
        .id("activity")
        .part(rows(earlier))
        .footer(link_to("/activity", "customers-deeds"))
        .render()
}

async fn load_news(
    reader: &NewsContext,
    customers: &CustomerNewsJson,
) -> Result<Vec<NewsItem>, ClientError> {
    let sources: [Vec<NewsItem>; 6] = futures::try_join!(
        news::items(reader, customers),
        collected_folders::news(reader),
        restore_review::news(reader),
        limits::news(reader),
        daily_backups::news(reader),
        threads::news(reader)
    )?
    .into();
    Ok(sources.into_iter().flatten().collect())
}

/// Loads the items for the first few customers who ask for details, or whose identity is in doubt.
async fn load_asks_and_doubts(
    context: &PageContext,
    customers: &CustomerNewsJson,
) -> Result<Vec<NewsItem>, PageError> {
    let mut asks = Vec::new();
    for id in &customers.asks {
        let (_, detail) = call_on_its_shard(context, id, ShowAsk::new(id)).await?;
        asks.push(detail.ask);
    }

    let mut items = ask_items(&asks);
    for id in &customers.doubted {
        let (shard, peer) = call_on_its_shard(context, id, ShowPeer::new(id)).await?;
        items.extend(peers::doubt_item(context, &peer, shard));
    }
    Ok(items)
}

/// Fetches what has this id, with its shard if that is another than this node's.
async fn call_on_its_shard<R: JsonRequest>(
    context: &PageContext,
    id: &str,
    request: R,
) -> Result<(Option<u8>, R::Answer), PageError> {
    let (shard, client) = client_of_shard(context, id).await?;
    let answer = client.call(request).await;
    Ok((shard, answer.map_err(|error| context.error_screen(&error))?))
}

/// Returns a client of the shard that has this id, with its number if that is not this node's.
async fn client_of_shard(
    context: &PageContext,
    id: &str,
) -> Result<(Option<u8>, Client), PageError> {
    let shard = context.find_other_shard(id).await?;
    let client = context.client.with_fresh_scope();
    if let Some(shard) = shard {
        client.pin_to_shard(shard);
    }
    Ok((shard, client))
}

/// Renders the footer of "To do", about the requests, asks and doubts that have no row.
fn render_unlisted(customers: &CustomerNewsJson) -> Markup {
    html! {
        @if customers.requests > customers.due.len() && !customers.partial {
            (link_to("/requests", msg!("customers-requests-all", count = customers.requests)))
        }
        @if customers.others > 0 { (footnote(msg!("customers-today-others", count = customers.others))) }
    }
}

fn render_first_steps(context: &PageContext) -> Markup {
    let ways = html! {
        (way("/code", "customers-way-code", "customers-way-code-how"))
        @if context.is_owner() { (way("/import", "customers-way-list", "customers-way-list-how")) }
    };
    first_steps_card(ways)
        .footer(footnote("customers-welcome-lead"))
        .render()
}
