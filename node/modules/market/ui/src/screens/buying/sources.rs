//! Where offers come from: markets, companies whose standing offers the user follows, and blocked
//! web sites.

use allod_api::{
    BlockDomain, BlockedJson, FollowOffers, FollowedJson, ListBlocked, ListFollowed, ListPeers,
    OptionalWord, PeerJson, QuoteRequestJson, Request, UnblockDomain, UnfollowOffers, to_texts,
};
use allod_page::{
    computer::links::CONTRACTS_TAB,
    framework::{
        Choice, FormData, LINES_PER_PAGE, PageContext, PageError, PageResult, bdi,
        company_page_link, company_path, parts::*,
    },
};
use allod_protocol::{model::relay::Category, step::command::PeerState, wire::body::NodeKind};
use maud::{Html, ToHtml, html};
use strum::IntoEnumIterator;

use super::parts::quote_request_path;
use crate::screens::category_name;

const SOURCES_PATH: &str = "/buy/sources";
const BLOCK_PATH: &str = "/buy/sources/block";
const FOLLOW_PATH: &str = "/buy/sources/follow";

fn join_categories(words: &[String]) -> Html {
    join_full_list(words.iter().map(|word| category_name(word)))
}

pub async fn show(context: PageContext) -> PageResult {
    let blocked = context.list_first_page(ListBlocked::new()).await?;
    let followed = context.list_first_page(ListFollowed::new()).await?;

    let removal = |action: &str, name: &str, value: &str, text: &'static str| {
        context.post_form(action, html! {
            (hidden_field("remove", "yes"))
            (hidden_field("then", SOURCES_PATH))
            button.quiet name=(name) value=(value) { (with_screen_reader_text(text, bdi(value))) }
        })
    };
    let followed_row = |FollowedJson {
                            peer, categories, ..
                        }: &FollowedJson| {
        Row::new(company_page_link(peer))
            .badge(letter_badge(peer))
            .line(join_categories(categories))
            .action(removal(
                FOLLOW_PATH,
                "peer",
                peer,
                "quote-requests-page-unfollow",
            ))
    };
    let blocked_row = |BlockedJson { domain }: &BlockedJson| {
        Row::new(bdi(domain)).action(removal(
            BLOCK_PATH,
            "domain",
            domain,
            "quote-requests-page-unblock",
        ))
    };
    let followed_list = if followed.is_empty() {
        empty_state(
            Icon::Shop,
            "quote-requests-page-followed-none",
            Html::default(),
        )
    } else {
        rows(followed.iter().map(followed_row))
    };

    context
        .screen(CONTRACTS_TAB, "quote-requests-page-sources")
        .show(html! {
            (back_link("/buy", "page-place-buy"))
            (PageHeader::new("quote-requests-page-sources")
                .action(secondary_button_to("/settings/relays", "page-relays-title")))
            (Card::new("quote-requests-page-followed").part(followed_list))
            (Card::new("quote-requests-page-blocked").part(rows(blocked.iter().map(blocked_row))))
        })
}

pub async fn ask_to_block(context: PageContext, wanted: FormData) -> PageResult {
    let domain = wanted.value("domain");
    let then = wanted.return_path();
    let hidden = [("domain", domain), ("then", &then)];

    context.sheet("quote-requests-page-block").show(html! {
        (heading(say_about("devices-page-block-title", domain), "quote-requests-page-block-what"))
        (context.confirmation_form(BLOCK_PATH, &hidden, "quote-requests-page-block", &then, "page-not-now"))
    })
}

pub async fn block(context: PageContext, sent: FormData) -> PageResult {
    let domain = sent.value("domain");
    let then = sent.return_path();
    let (call, said) = if sent.has("remove") {
        (
            UnblockDomain::new(domain).to_call(),
            "quote-requests-unblocked",
        )
    } else {
        (BlockDomain::new(domain).to_call(), "quote-requests-blocked")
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

    let (call, said) = if wanted.is_empty() {
        (
            UnfollowOffers::new(peer).to_call(),
            "quote-requests-unfollowed",
        )
    } else {
        (
            FollowOffers::new(peer).categories(&wanted).to_call(),
            "quote-requests-follows",
        )
    };
    context.call_or_redirect(call, &then).await?;
    Ok(context.redirect_with_success(
        &then,
        msg!(said, peer, categories = join_categories(&wanted)),
    ))
}

/// The fold on a quote request's screen that asks a connected company for its standing offers. It
/// is empty if none is left.
pub async fn load_follow_form(
    context: &PageContext,
    quote_request: &QuoteRequestJson,
) -> Result<Html, PageError> {
    if !quote_request.is_open() {
        return Ok(Html::default());
    }

    let followed = context.list_first_page(ListFollowed::new()).await?;
    let mut peers = context.list_first_page(ListPeers::new()).await?;
    let is_followed = |peer: &str| {
        followed.iter().any(|one| {
            one.peer == peer && one.categories.contains(&quote_request.category.to_string())
        })
    };
    peers.retain(|one| {
        one.kind.is(NodeKind::Company) && one.state == PeerState::Paired && !is_followed(&one.peer)
    });

    if peers.is_empty() {
        return Ok(Html::default());
    }

    let buttons = context.actions_form(FOLLOW_PATH, html! {
        (hidden_field("also", quote_request.category.as_str()))
        (hidden_field("then", quote_request_path(&quote_request.quote_request).as_str()))
        @for PeerJson { peer, .. } in peers.iter().take(LINES_PER_PAGE) {
            button.quiet name="peer" value=(peer) { span { (say_about("quote-requests-page-follow", peer)) } }
        }
    });
    Ok(fold(
        "quote-requests-page-way-follow",
        html! { (footnote("quote-requests-page-way-follow-how")) (buttons) },
    ))
}

/// The card of a company's screen in which the user follows its standing offers.
pub async fn of_company(context: &PageContext, peer: &PeerJson) -> Result<Html, PageError> {
    let name = &peer.peer;
    let all_followed = context.list_first_page(ListFollowed::new()).await?;
    let followed = all_followed.iter().find(|followed| followed.peer == *name);
    let ticked = followed.map_or(&[][..], |followed| &followed.categories);

    let fields = html! {
        (hidden_field("peer", name))
        (hidden_field("then", company_path(name)))
        fieldset {
            legend.hint { (say_about("quote-requests-page-follow-which", name)) }
            @for word in Category::iter().map(Category::as_str) {
                (Choice::checkbox("category", &format!("follow-{word}"), word)
                    .checked(ticked.iter().any(|category| category == word))
                    .label(category_name(word).to_html()))
            }
        }
    };
    let summary = facts(html! {
        @if let Some(followed) = followed {
            (fact("quote-requests-page-following", join_categories(ticked)))
            (fact("quote-requests-column-offers", link_to("/buy", followed.offers.to_html())))
        }
    });

    let form = context.folded_form(
        "quote-requests-page-follow-begin",
        FOLLOW_PATH,
        "page-save",
        fields,
    );
    Ok(Card::untitled()
        .id("offers")
        .part(summary)
        .part(form)
        .to_html())
}
