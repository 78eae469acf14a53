//! Screens that confirm a revocation and show its progress.

pub(crate) mod gift;

use allod_api::{
    FieldJson, GrantDirection, GrantJson, ListUses, ReadHistory, RevokePeer, ShowGrant, Text, Url, UsedJson,
};
use allod_messages::things::{gather, selectors_of, text_field};
use allod_protocol::step::command::{Delivery, Mode, Purge};
use itertools::Itertools;
use maud::{Markup, html};

use crate::framework::{
    FormData, LINES, Lent, PageContext, PageError, PageResult, Routes, Tab, back_to_company, company_path,
    concerns::unconfirmed, covers, go, late, mention, mention_own, parts::*, texts, time,
};

pub fn routes() -> Routes {
    gift::routes().get_post("/take-back", confirm, take_back).get("/taken-back", taken_back)
}

/// Says what a company downloaded, if it did, and that the file may remain.
pub fn downloads<'u>(peer: &str, used: impl IntoIterator<Item = &'u UsedJson>) -> Markup {
    let lines =
        Vec::from_iter(used.into_iter().filter(|used| used.downloaded && used.direction == GrantDirection::Given));
    let Some(last) = lines.last() else { return Markup::default() };
    let paths = lines.iter().map(|used| &used.path).sorted().dedup().collect_vec();
    let downloaded = msg!("page-downloaded", peer, things = mention_own(&paths), day = locale().day(&last.to));
    html! {
        div.note #downloaded {
            (bold_line(downloaded))
            (paragraph("page-downloaded-remains"))
        }
    }
}

async fn confirm(context: PageContext, asked: FormData) -> PageResult {
    let (peer, what) = (asked.one("from"), asked.all("what"));
    let lent = Lent::to(&context, peer).await?;
    let values = values(&context, &lent).await?;
    let context = context.about(peer).await;
    let is_taken = |selector: &str| what.is_empty() || what.iter().any(|path| covers(selector, path));
    let values = values.iter().map(|(selector, value)| (selector.as_str(), value.as_ref()));
    let (taken, kept) = values.partition(|(selector, _)| is_taken(selector));
    let (taken, kept) = (gather(&locale(), taken), gather(&locale(), kept));
    if taken.is_empty() {
        return Ok(go(company_path(peer)));
    }
    let (selectors, used) = (selectors_of(&taken), context.all(ListUses::new().peer(peer)).await?);
    let title = msg!("page-take-back-title", things = mention_own(&selectors), peer);
    let mut hidden = vec![("from", peer)];
    hidden.extend(selectors.iter().filter(|_| !what.is_empty()).map(|selector| ("what", *selector)));
    let ends = |is_gift: bool| {
        let mut grants = lent.grants.iter().filter(|grant| grant.is_gift() == is_gift);
        grants.any(|grant| texts(&grant.selectors).into_iter().any(is_taken))
    };
    context.question(Tab::Companies, "page-take-back").show(html! {
        (back_to_company(peer))
        div.top {
            h1 { (title) }
            @for thing in taken.iter().filter(|thing| !thing.value.is_empty()).take(12) {
                p.lead { mark.yours { (thing.value) } }
            }
        }
        ul.terms {
            (term_item("page-take-back-nothing-new"))
            @if ends(false) { (term_item("page-take-back-drop")) }
            @if ends(true) { (term_item(say_about("page-gift-stays", peer))) }
            (term_item("page-may-remember"))
        }
        (downloads(peer, used.iter().filter(|used| selectors.contains(&used.path.as_str()))))
        (crate::recipients::reached(&context, peer, &context.given(Some(peer)).await?, &selectors))
        (crate::devices::also_lent(&context, &selectors).await?)
        @if !kept.is_empty() {
            p { (msg!("page-take-back-keeps", peer, things = mention(&selectors_of(&kept)))) }
        }
        (context.confirm("/take-back", &hidden, "page-take-back-do", company_path(peer), "page-take-back-leave"))
    })
}

async fn take_back(context: PageContext, sent: FormData) -> PageResult {
    let (peer, what) = (sent.one("from"), sent.all("what"));
    let answer = context.call(RevokePeer::new(peer).selectors(what)).await?;
    let until = answer.lease_until.map(|until| until.to_string());
    let mut url = Url::new("/taken-back").with("from", peer).with_some("until", until.as_deref());
    url = url.with_some("kept", answer.told.iter().any(|told| told.state == Delivery::Kept).then_some("yes"));
    for revoked in &answer.revoked {
        url = url.with("grant", &revoked.grant).with("at", &revoked.at.to_string());
        url = revoked.selectors.iter().fold(url, |url, selector| url.with("what", selector));
    }
    Ok(go(url))
}

/// Shows the three steps of a revocation: revoked here, received by the peer, and dropped by the peer.
async fn taken_back(context: PageContext, asked: FormData) -> PageResult {
    let (peer, what) = (asked.one("from"), asked.all("what"));
    let mut grants = Vec::new();
    for id in asked.all("grant") {
        grants.push(context.call(ShowGrant::new(id)).await?.grant);
    }
    let (view, used) = (context.peer(peer).await?, context.all(ListUses::new().peer(peer)).await?);
    let context = context.about(peer).await;
    let dropped = grants.iter().all(|grant| grant.purge != Purge::Awaited);
    let heard = dropped && grants.iter().all(|grant| !grant.is_gift()) || view.queued == 0;
    let at = time(asked.one("at")).map(|at| locale().moment(at)).unwrap_or_default();
    let until = time(asked.one("until")).filter(|_| !dropped).map(|day| say(msg!("page-taken-until", day)));
    let why = unconfirmed(&grants).or(until).unwrap_or_default();
    let steps = [
        (true, "page-taken-you", say(msg!("page-taken-you-at", at))),
        match heard {
            true => (true, "page-taken-heard", html! {}),
            false if view.unrecognised.is_some() => {
                (false, "page-taken-unheard", say_about("unrecognised-taken", peer))
            }
            false if asked.has("kept") => (false, "page-markets-taken", say_about("page-markets-taken-how", peer)),
            false if context.is_phone() => (false, "page-taken-unheard", late(say_about("phone-taken-unsent", peer))),
            false => (false, "page-taken-unheard", say_about("page-taken-away", peer)),
        },
        if grants.iter().all(GrantJson::is_gift) && !grants.is_empty() {
            (true, "page-gift-stays", html! {})
        } else {
            (dropped, if dropped { "page-taken-dropped" } else { "page-taken-waiting" }, why)
        },
    ];
    let done = steps.iter().take_while(|(done, ..)| *done).count();
    let title = if what.is_empty() { "page-taken-title-all" } else { "page-taken-title" };
    context.question(Tab::Companies, "page-take-back").show(html! {
        (headline(msg!(title, things = mention_own(&what))))
        ol.way aria-live="polite" {
            @for (place, (_, id, more)) in steps.iter().enumerate() {
                li.now[place + 1 == done && done < steps.len()].ahead[place >= done] {
                    b { (msg!(id, peer)) } span.soft { (more) }
                }
            }
        }
        (downloads(peer, used.iter().filter(|used| what.is_empty() || what.contains(&used.path.as_str()))))
        (crate::recipients::reached(&context, peer, &grants, &what))
        div.actions {
            a.button href=(company_path(peer)) { span { (say_about("page-back-company", peer)) } }
            @if !dropped { (link_to(context.here.to_string(), "page-look-again")) }
        }
    })
}

/// The values that a company has, with the selector under which it has them.
pub async fn values(context: &PageContext, lent: &Lent) -> Result<Vec<(String, Option<FieldJson>)>, PageError> {
    let selectors = lent.by_company().into_iter().flat_map(|holding| holding.selectors).collect_vec();
    let is_column = allod_messages::things::is_column;
    let single = selectors.iter().map(String::as_str).filter(|selector| !is_column(selector)).collect_vec();
    let mut fields = Vec::new();
    for some in single.chunks(LINES) {
        fields.extend(context.preview(&lent.grants[0].peer, some).await?);
    }
    // A paused loan follows too, once it is resumed.
    let follows = |path: &str| {
        let mut following =
            lent.grants.iter().filter(|grant| matches!(grant.mode.known(), Some(Mode::Follow | Mode::Reference)));
        following.any(|grant| grant.selectors.iter().any(|selector| covers(selector, path)))
    };
    let mut values = Vec::new();
    for selector in selectors {
        let field = fields.iter().find(|field| field.selector.as_text() == selector);
        let grants = lent.grants.iter().filter(|grant| grant.selectors.contains(&selector));
        let lent_at = grants.map(|grant| grant.from).max();
        let value = match field {
            _ if is_column(&selector) => Some(text_field(say_text("page-column-all"))),
            // A value that was lent once stays as it was then, even if it has changed here.
            Some(field) if Some(field.at) > lent_at && !follows(&selector) => {
                let history = context.all(ReadHistory::new(&field.path)).await?;
                let then = history.into_iter().filter(|version| Some(version.at) <= lent_at);
                then.max_by_key(|version| version.version).or_else(|| Some(field.clone()))
            }
            field => field.cloned(),
        };
        values.push((selector, value));
    }
    Ok(values)
}
