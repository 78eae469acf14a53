//! Where offers come from: markets, companies whose standing offers the user follows, and blocked
//! web sites.

use allod_api::{
    BlockDomain, BlockedJson, FollowOffers, ListBlocked, ListFollowed, ListPeers, OptionalWord,
    PeerJson, Request, UnblockDomain, UnfollowOffers, WishJson, to_texts,
};
use allod_messages::buying;
use allod_protocol::{model::market::Category, step::command::PeerState, wire::body::NodeKind};
use maud::{Markup, Render, html};
use strum::IntoEnumIterator;

use super::parts::path;
use crate::framework::{
    Choice, FormData, LINES_PER_PAGE, PageContext, PageError, PageResult, Tab, bdi,
    company_page_link, company_path, parts::*,
};

const HERE: &str = "/buy/sources";
const BLOCK: &str = "/buy/sources/block";
const FOLLOW: &str = "/buy/sources/follow";

fn categories(words: &[String]) -> Markup {
    join_full_list(words.iter().map(|word| buying::category(lang(), word)))
}

pub async fn all(context: PageContext) -> PageResult {
    let blocked = context.list_first_page(ListBlocked::new()).await?;
    let followed = context.list_first_page(ListFollowed::new()).await?;
    let removal = |action: &str, name: &str, value: &str, id| {
        html! {
            form.end method="post" action=(context.form_action(action)) {
                (hidden_field("remove", "yes"))
                (hidden_field("then", HERE))
                button.plain name=(name) value=(value) { (with_screen_reader_text(id, bdi(value))) }
            }
        }
    };

    context.screen(Tab::Buy, "wishes-page-sources").show(html! {
        (back_link("/buy", "page-place-buy"))
        (headline("wishes-page-sources"))
        section.part {
            (subheading("wishes-page-markets"))
            (paragraph("wishes-page-market-how"))
            (link_line("/settings/markets", "wishes-page-markets-see"))
        }
        section.part {
            (subheading("wishes-page-followed"))
            @if followed.is_empty() {
                (paragraph("wishes-page-followed-none"))
            } @else {
                (ledger(&followed, |one| html! {
                    div.row { b { (company_page_link(&one.peer)) } (removal(FOLLOW, "peer", &one.peer, "wishes-page-unfollow")) }
                    p { (categories(&one.categories)) }
                }))
            }
        }
        @if !blocked.is_empty() {
            section.part {
                (subheading("wishes-page-blocked"))
                (ledger(&blocked, |BlockedJson { domain }| html! {
                    div.row { b { (bdi(domain)) } (removal(BLOCK, "domain", domain, "wishes-page-unblock")) }
                }))
            }
        }
    })
}

pub async fn block_first(context: PageContext, wanted: FormData) -> PageResult {
    let domain = wanted.value("domain");
    let then = wanted.return_path();
    context.question_screen(Tab::Buy, "wishes-page-block").show(html! {
        (back_link(&then, "wishes-page-back"))
        (heading(msg!("wishes-page-block-title", peer = domain), "wishes-page-block-what"))
        (context.confirmation_form(BLOCK, &[("domain", domain), ("then", &then)], "wishes-page-block", &then, "page-not-now"))
    })
}

pub async fn block(context: PageContext, sent: FormData) -> PageResult {
    let domain = sent.value("domain");
    let then = sent.return_path();
    let (call, said) = match sent.has("remove") {
        true => (UnblockDomain::new(domain).to_call(), "wishes-unblocked"),
        false => (BlockDomain::new(domain).to_call(), "wishes-blocked"),
    };
    context.call_or_redirect(call, &then).await?;
    Ok(context.redirect_with_success(&then, msg!(said, domain)))
}

/// Follows the ticked categories of a company, or none. With `also`, that one is added to those
/// already followed.
pub async fn follow(context: PageContext, sent: FormData) -> PageResult {
    let peer = sent.value("peer");
    let then = sent.return_path();
    let mut wanted = to_texts(sent.values("category"));
    if let Some(also) = sent.non_empty("also") {
        let followed = context.list_first_page(ListFollowed::new()).await?;
        wanted.extend(
            followed
                .into_iter()
                .filter(|one| one.peer == peer)
                .flat_map(|one| one.categories),
        );
        wanted.retain(|category| category != also);
        wanted.push(also.to_owned());
    }

    let (call, said) = match wanted.is_empty() {
        true => (UnfollowOffers::new(peer).to_call(), "wishes-unfollowed"),
        false => (
            FollowOffers::new(peer).categories(&wanted).to_call(),
            "wishes-follows",
        ),
    };
    context.call_or_redirect(call, &then).await?;
    Ok(context.redirect_with_success(&then, msg!(said, peer, categories = categories(&wanted))))
}

/// The line on a wish's screen that asks a connected company for its standing offers. It is empty
/// if none is left.
pub async fn for_a_wish(context: &PageContext, wish: &WishJson) -> Result<Markup, PageError> {
    if !wish.is_open() {
        return Ok(Markup::default());
    }

    let followed = context.list_first_page(ListFollowed::new()).await?;
    let mut peers = context.list_first_page(ListPeers::new()).await?;
    let is_followed = |peer: &str| {
        followed
            .iter()
            .any(|one| one.peer == peer && one.categories.contains(&wish.category.to_string()))
    };
    peers.retain(|one| {
        one.kind.is(NodeKind::Company) && one.state == PeerState::Paired && !is_followed(&one.peer)
    });

    Ok(html! {
        @if !peers.is_empty() {
            li {
                h3.name { (say("wishes-page-way-follow")) }
                (paragraph("wishes-page-way-follow-how"))
                (context.actions_form(FOLLOW, html! {
                    (hidden_field("also", wish.category.as_str()))
                    (hidden_field("then", path(&wish.intent).as_str()))
                    @for PeerJson { peer, .. } in peers.iter().take(LINES_PER_PAGE) {
                        button.plain name="peer" value=(peer) { span { (say_about("wishes-page-follow", peer)) } }
                    }
                }))
            }
        }
    })
}

/// The part of a company's screen in which the user follows its standing offers.
pub async fn of_company(context: &PageContext, peer: &PeerJson) -> Result<Markup, PageError> {
    let name = &peer.peer;
    let now = context
        .list_first_page(ListFollowed::new())
        .await?
        .into_iter()
        .find(|one| one.peer == *name);
    let ticked = now.as_ref().map_or(&[][..], |now| &now.categories);
    let fields = html! {
        (hidden_field("peer", name))
        (hidden_field("then", company_path(name)))
        fieldset {
            legend.label { (say_about("wishes-page-follow-which", name)) }
            @for word in Category::iter().map(Category::as_str) {
                (Choice::checkbox("category", &format!("follow-{word}"), word)
                    .checked(ticked.iter().any(|one| one == word))
                    .label(buying::category(lang(), word).render()))
            }
        }
    };

    Ok(html! {
        section.part #offers {
            @if let Some(now) = &now {
                p {
                    (msg!("wishes-page-following", categories = categories(ticked), count = now.offers)) " "
                    (link_to("/buy", "page-place-buy"))
                }
            }
            @let summary = if now.is_some() { "wishes-page-follow-change" } else { "wishes-page-follow-begin" };
            (context.drawer_form(summary, FOLLOW, "page-save", fields))
        }
    })
}
