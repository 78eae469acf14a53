//! The part of a company's screen about its newsletters, and the news that they go on after unsubscribing.

use allod_formats::time_text::parse_rfc3339;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    client::{ClientError, Url},
    features::companies::{
        unsubscribe::{UnsubscribeJson, UnsubscribeState, UnsubscribedJson, offered_by},
        who::CompanyJson,
    },
    page::{Item, Locale, PageContext, Rank, Reader, Sent, Shown, Trouble, company_path},
};

/// A newsletter that came after unsubscribing is news for this many days.
const NEWS_DAYS: i64 = 21;

fn objection(locale: &Locale, id: &str) -> Markup {
    let letter = Url::new("/requests/new").with("who", id).with("right", "object");
    html! { a.button.second href=(letter.as_str()) { (locale.word("unsubscribe-object")) } }
}

fn since(locale: &Locale, left: &UnsubscribedJson) -> Markup {
    let (sender, day) = (("sender", (&left.sender).into()), ("day", locale.day(&left.at).into()));
    match &left.goes_on {
        Some(last) => locale.say("unsubscribe-goes-on-why", [sender, day, ("last", locale.day(last).into())]),
        None => locale.say("unsubscribe-since", [sender, day]),
    }
}

/// Renders nothing for a company that sent no newsletter.
pub async fn section(context: &PageContext, one: &CompanyJson) -> Result<Markup, Trouble> {
    let mut lists: Vec<_> = one.mail.iter().filter_map(offered_by).collect();
    if lists.is_empty() && one.mail.iter().all(|sender| sender.ads == 0) {
        return Ok(Markup::default());
    }
    let mut left: Vec<UnsubscribedJson> = context.items(&Url::new("/v1/unsubscribed")).await?;
    left.retain(|left| one.mail.iter().any(|sender| sender.sender == left.sender));
    lists.retain(|list| left.iter().all(|left| left.sender != list.sender || left.goes_on.is_some()));
    let (locale, is_ignored) = (&context.locale, left.iter().any(|left| left.goes_on.is_some() && !left.objected));
    let has_no_way = lists.is_empty() && left.is_empty();
    Ok(html! {
        section.part {
            h2 { (locale.word("unsubscribe-title")) }
            @for left in &left { p { (since(locale, left)) } }
            @if has_no_way { p { (locale.say("unsubscribe-not-offered", [("name", (&one.who.company).into())])) } }
            @if has_no_way || is_ignored { div.actions { (objection(locale, &one.who.id)) } }
            @if !lists.is_empty() {
                form.part method="post" action=(context.to(&format!("{}/unsubscribe", company_path(&one.who.id)))) {
                    p {
                        @for list in &lists {
                            @let facts = [("sender", (&list.sender).into()), ("host", (&list.host).into())];
                            (locale.say("unsubscribe-list", facts)) " "
                        }
                        (locale.word("unsubscribe-learns"))
                    }
                    @let hosts: Vec<_> = lists.iter().map(|list| list.host.as_str()).collect();
                    input type="hidden" name="hosts" value=(hosts.join(" "));
                    div.actions {
                        button.second { (locale.word("unsubscribe-do")) }
                        @if !is_ignored { (objection(locale, &one.who.id)) }
                    }
                }
            }
        }
    })
}

pub async fn unsubscribe(context: PageContext, id: String, sent: Sent) -> Shown {
    let (url, hosts) = (Url::new("/v1/companies").part(&id).word("unsubscribe"), sent.one("hosts").split(' '));
    let here = company_path(&id);
    let done: UnsubscribeJson = (context.try_post_for(&url, json!({ "hosts": hosts.collect::<Vec<_>>() })).await)
        .map_err(|error| context.refused(&here, &error))?;
    let said = |id| context.locale.say(id, [("name", (&done.company).into())]);
    Ok(match done.state {
        UnsubscribeState::Unsubscribed => context.done(&here, said("unsubscribe-done")),
        UnsubscribeState::Offered => context.tell(&here, said("unsubscribe-changed")),
        UnsubscribeState::NotOffered => context.tell(&here, said("unsubscribe-not-offered")),
    })
}

/// Returns an item for each company that still advertises after the person unsubscribed, until they object.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (mut all, locale) = (reader.items::<UnsubscribedJson>(&Url::new("/v1/unsubscribed")).await?, &reader.locale);
    all.retain(|left| {
        let last = left.goes_on.as_deref().and_then(parse_rfc3339).and_then(|last| locale.local_date(last));
        !left.objected && last.is_some_and(|last| last >= locale.day_ahead(-NEWS_DAYS))
    });
    all.dedup_by(|one, other| one.id == other.id);
    let item = |left: &UnsubscribedJson| {
        let title = locale.say("unsubscribe-goes-on", [("name", (&left.company).into())]);
        Item::new(Rank::Dearer, title, company_path(&left.id), since(locale, left))
            .actions(objection(locale, &left.id))
            .notice(locale.text("insights-notice", []), locale.text("unsubscribe-notice", []))
    };
    Ok(all.iter().map(item).collect())
}
