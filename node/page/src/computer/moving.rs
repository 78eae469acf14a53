//! Screens that change the person's address, and show which companies have received it.

use allod_api::{FieldJson, PeerJson, ReadFields};
use allod_messages::{
    rights::correct_path,
    things::{self, ME, of_fields},
};
use maud::{Markup, html};

use crate::{
    computer::letters::moving,
    framework::{
        FormData, Holding, Lent, PageContext, PageError, PageResult, Routes, Tab, bdi, company, covers, go, own_detail,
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

/// The companies that have some of the address: those that are kept up to date, and the names of the others.
fn holders(lent: &Lent, paths: &[String]) -> (Vec<Holding>, Vec<String>) {
    let is_moved = |selector: &str| paths.iter().any(|path| covers(selector, path));
    let following = lent.following().having(is_moved);
    let peers = lent.having(is_moved).into_iter().map(|holding| holding.peer);
    let others = peers.filter(|peer| following.binary_search_by(|other| other.peer.cmp(peer)).is_err()).collect();
    (following, others)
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
    let (now, (holders, left)) = (address(&mine), holders(&lent, &paths));
    let following: Vec<&str> = holders.iter().map(|holding| holding.peer.as_str()).collect();
    let by_letter = moving::choices(context, &following, own_detail(&mine, "country"), sent).await?;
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
            section.part hidden[holders.is_empty() && left.is_empty()] {
                h2 { (msg!("page-move-who", count = holders.len())) }
                (ledger(context.paged(&holders), |one| dated_row(bdi(&one.peer), locale().until(one.until))))
                (context.pager(holders.len()))
                (keep_the_old(&left))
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
    let fields = Vec::from_iter(paths.iter().map(|path| (path.clone(), sent.one(things::parts(path).2))));
    // Half an address would send somebody's parcel to a street in another city.
    let is_partial = fields.iter().any(|(_, value)| value.is_empty());
    if is_partial || moving::lacks_day(&context, &sent).await? {
        context.said = Some(say(if is_partial { "page-move-whole" } else { "letter-move-which-day" }));
        return form(&context, &sent).await;
    }
    write(&context, &fields, "/move/sent").await?;
    moving::write(&context, &sent).await?;
    Ok(go("/move/sent"))
}

async fn sent(context: PageContext) -> PageResult {
    let (mine, lent) = (own_details(&context).await?, Lent::all(&context).await?);

    let paths = moved(&context, &mine).await?;
    let (now, (holders, left)) = (address(&mine), holders(&lent, &paths));
    let names: Vec<&str> = context.paged(&holders).iter().map(|holding| holding.peer.as_str()).collect();
    let peers = crate::peers::views(&context, &names).await?;
    let has_it = |peer: &PeerJson| peer.due == 0 && peer.queued == 0;
    let changed = mine.iter().filter(|field| paths.contains(&field.path)).map(|field| field.at);
    let (by_letter, unaddressed) = moving::rows(&context, changed.max().unwrap_or_default()).await?;

    // No event reports that a company has received a value.
    let is_on_its_way = peers.iter().any(|peer| !has_it(peer) && peer.is_within_reach());
    let have = peers.iter().filter(|peer| has_it(peer)).count();
    let title = if holders.is_empty() && !by_letter.is_empty() {
        say(msg!("letter-move-title", count = by_letter.len()))
    } else if holders.is_empty() && !unaddressed.is_empty() {
        say("letter-move-saved")
    } else {
        let id = if names.len() < holders.len() { "page-moved-many" } else { "page-moved-title" };
        say(msg!(id, have, count = holders.len()))
    };
    context.question(Tab::Today, "page-move-title").show(html! {
        div.top {
            h1 { (title) }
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
        (moving::public_bodies(own_detail(&mine, "country")))
        div.actions {
            (button_to("/", "page-back-today"))
            @if have < names.len() { (link_to("/move/sent", "page-look-again")) }
        }
    })
}
