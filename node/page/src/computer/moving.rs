//! Screens that change the person's address, and show which companies have received it.

use allod_api::{FieldJson, PeerJson, ReadFields, Text};
use allod_messages::{
    rights::correct_path,
    things::{self, ME, of_fields},
};
use maud::{Markup, html};

use crate::{
    computer::letters::moving,
    framework::{
        FormData, Holding, Lent, PageContext, PageError, PageResult, Routes, Tab, bdi, company, covers, go,
        own_details, parts::*, take_back_path, texts, time,
    },
    screens::{editing::write, today::address_fields},
};

/// What a move changes.
const FIELDS: [&str; 3] = ["street", "postcode", "city"];

pub fn routes() -> Routes {
    Routes::new().get_post("/move", first, change).get("/move/sent", sent)
}

fn paths() -> [String; 3] {
    FIELDS.map(|field| format!("{ME}/{field}"))
}

/// The fields that a move changes: the person's own, and those of `address/home` while that is the same address.
async fn moved(context: &PageContext, mine: &[FieldJson]) -> Result<Vec<String>, PageError> {
    let home = context.items_if_any(ReadFields::new(["address/home"])).await?;
    let name = |field: &FieldJson| things::parts(&field.path).2.to_owned();
    let lines = home.iter().filter(|line| FIELDS.contains(&name(line).as_str()));
    let is_same = lines.clone().all(|line| mine.iter().any(|own| name(own) == name(line) && own.value == line.value));
    Ok(paths().into_iter().chain(lines.filter(|_| is_same).map(|line| line.path.clone())).collect())
}

/// The address as one line.
fn address(mine: &[FieldJson]) -> String {
    let fields = mine.iter().filter(|field| paths().contains(&field.path));
    of_fields(&locale(), fields).into_iter().map(|thing| thing.value).next().unwrap_or_default()
}

fn country(mine: &[FieldJson]) -> &str {
    mine.iter().find(|field| field.path == format!("{ME}/country")).map_or("", |field| field.value.as_text())
}

/// The companies that have some of the address.
fn holders(lent: &Lent, paths: &[String]) -> Vec<Holding> {
    lent.having(|selector| paths.iter().any(|path| covers(selector, path)))
}

/// The companies that have the address and are not kept up to date.
fn left_behind(lent: &Lent, paths: &[String], following: &[Holding]) -> Vec<String> {
    let peers = holders(lent, paths).into_iter().map(|holding| holding.peer);
    peers.filter(|peer| following.binary_search_by(|other| other.peer.cmp(peer)).is_err()).collect()
}

fn keep_the_old(peers: &[String]) -> Markup {
    html! { @if !peers.is_empty() { p { (locale().about_all("page-move-old", &texts(peers))) } } }
}

async fn first(context: PageContext) -> PageResult {
    form(&context, &FormData::default()).await
}

async fn form(context: &PageContext, sent: &FormData) -> PageResult {
    let (mine, lent) = (own_details(context).await?, Lent::all(context).await?);
    let paths = moved(context, &mine).await?;
    let (now, holders) = (address(&mine), holders(&lent.following(), &paths));
    let following: Vec<&str> = holders.iter().map(|holding| holding.peer.as_str()).collect();
    let by_letter = moving::choices(context, &following, country(&mine), sent).await?;
    context.question(Tab::Today, "page-move-title").show(html! {
        (back("/", "page-place-today"))
        div.top {
            h1 { (say("page-move-title")) }
            p.lead hidden[now.is_empty()] {
                (say("page-move-now")) " "
                @if holders.is_empty() { span.yours { (now) } } @else { mark.yours { (now) } }
            }
        }
        (context.form("/move", html! {
            div.part { (address_fields(FIELDS.map(|name| sent.one(name)))) (moving::day(sent)) }
            section.part hidden[self::holders(&lent, &paths).is_empty()] {
                h2 { (msg!("page-move-who", count = holders.len())) }
                ul.ledger {
                    @for holding in context.paged(&holders) {
                        li {
                            (dated_row(bdi(&holding.peer), locale().until(holding.until)))
                        }
                    }
                }
                (context.pager(holders.len()))
                (keep_the_old(&left_behind(&lent, &paths, &holders)))
                @if let Some(holding) = holders.first() {
                    @let path = if holders.len() == 1 {
                        take_back_path(&holding.peer, &paths)
                    } else {
                        "/companies".to_owned()
                    };
                    p { (say("page-move-not-know")) " " (link_to(path, "page-move-take-back")) }
                }
            }
            (by_letter)
            (submit_or("page-move-do", "/", "page-not-now"))
        }))
    })
}

async fn change(mut context: PageContext, sent: FormData) -> PageResult {
    let paths = moved(&context, &own_details(&context).await?).await?;
    let fields: Vec<(String, &str)> =
        paths.iter().map(|path| (path.clone(), sent.one(things::parts(path).2))).collect();
    // Half an address would send somebody's parcel to a street in another city.
    if fields.iter().any(|(_, value)| value.is_empty()) {
        context.said = Some(say("page-move-whole"));
        return form(&context, &sent).await;
    }
    if moving::lacks_day(&context, &sent).await? {
        context.said = Some(say("letter-move-which-day"));
        return form(&context, &sent).await;
    }
    write(&context, &fields, "/move/sent").await?;
    moving::write(&context, &sent).await?;
    Ok(go("/move/sent"))
}

async fn sent(context: PageContext) -> PageResult {
    let (mine, lent) = (own_details(&context).await?, Lent::all(&context).await?);

    let paths = moved(&context, &mine).await?;
    let holders = holders(&lent.following(), &paths);
    let names: Vec<&str> = context.paged(&holders).iter().map(|holding| holding.peer.as_str()).collect();
    let peers = crate::peers::views(&context, &names).await?;
    let has_it = |peer: &PeerJson| peer.due == 0 && peer.queued == 0;
    let (now, left) = (address(&mine), left_behind(&lent, &paths, &holders));
    let changed = mine.iter().filter(|field| paths.contains(&field.path)).map(|field| field.at);
    let (by_letter, unaddressed) = moving::rows(&context, changed.max().unwrap_or_default()).await?;

    // No event reports that a company has received a value.
    let is_on_its_way = peers.iter().any(|peer| !has_it(peer) && peer.is_within_reach());
    let have = peers.iter().filter(|peer| has_it(peer)).count();
    context.question(Tab::Today, "page-move-title").show(html! {
        div.top {
            @if holders.is_empty() && !by_letter.is_empty() {
                h1 { (msg!("letter-move-title", count = by_letter.len())) }
            } @else if holders.is_empty() && !unaddressed.is_empty() {
                h1 { (say("letter-move-saved")) }
            } @else {
                @let id = if names.len() < holders.len() { "page-moved-many" } else { "page-moved-title" };
                h1 { (msg!(id, have, count = holders.len())) }
            }
            p.lead { @if holders.is_empty() { span.yours { (now) } } @else { mark.yours { (now) } } }
        }
        ul.ledger aria-live="polite" data-wait[is_on_its_way] {
            @for peer in &peers {
                li {
                    div.row {
                        h2.name { (company(&peer.peer)) }
                        p.end { (if has_it(peer) { succeeded("page-moved-has") } else { say("page-moved-waits") }) }
                    }
                    @if !has_it(peer) && !peer.is_within_reach() {
                        @let since = time(&peer.last_seen).map(|at| locale().since(at)).unwrap_or_default();
                        p { (msg!("page-moved-away", since)) }
                    }
                }
            }
            @for row in unaddressed.iter().chain(&by_letter) { (row) }
        }
        (context.pager(holders.len()))
        (keep_the_old(&left))
        @for peer in &left {
            (link_line(correct_path(peer, ME), say_about("letter-send-details", peer)))
        }
        (moving::public_bodies(country(&mine)))
        div.actions {
            (button_to("/", "page-back-today"))
            @if have < names.len() { (link_to("/move/sent", "page-look-again")) }
        }
    })
}
