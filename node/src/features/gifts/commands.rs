//! The commands `gifts`, `gifts accept` and `gifts refuse`.

use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::GiftJson;
use crate::{
    cli::{Consent, Done, Page, Pages, Screen, Session, asking, forms},
    client::Url,
    features::peers::shown,
    messages::{Facts, for_shell},
};

#[derive(Args, Debug)]
pub struct GiftsArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    page: Page,
}

#[derive(Subcommand, Debug)]
enum Action {
    Accept {
        peer: String,
        kind: String,
        #[arg(long, short)]
        yes: bool,
    },
    Refuse {
        peer: String,
        kind: String,
    },
}

pub async fn gifts(session: &Session, args: GiftsArgs) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(Action::Accept { peer, kind, yes }) => accept(session, &peer, &kind, yes).await,
        Some(Action::Refuse { peer, kind }) => refuse(session, &peer, &kind).await,
    }
}

fn url(peer: &str) -> Url {
    Url::new("/v1/gifts").part(peer)
}

fn facts(gift: &GiftJson) -> Facts {
    let facts = Facts::none().text("peer", &gift.peer).text("name", for_shell(&gift.peer));
    facts.text("kind", &gift.kind).number("count", gift.records)
}

async fn list(session: &Session, page: &Page) -> Done {
    let screen = &session.screen;
    let mut pages = Pages::whole(session, Url::new("/v1/gifts"), page);
    let Some(all) = pages.json_or::<GiftJson>().await? else { return Ok(()) };
    if all.is_empty() {
        return screen.say("gifts-none", &Facts::none());
    }
    let row = |screen: &Screen, gift: &GiftJson| {
        let state = match (gift.accepted, gift.waits()) {
            (true, _) => "gifts-state-accepted",
            (false, true) => "gifts-state-waiting",
            (false, false) => "gifts-state-refused",
        };
        vec![
            ("gifts-column-from", gift.peer.clone()),
            ("gifts-column-kind", gift.kind.clone()),
            ("gifts-column-records", gift.records.to_string()),
            ("gifts-column-state", screen.word(state)),
        ]
    };
    screen.table(screen.tabulate(&all, row))?;
    screen.note_more(pages.rest());
    all.iter().find(|gift| gift.waits()).map_or(Ok(()), |gift| screen.say("gifts-next", &facts(gift)))
}

async fn accept(session: &Session, peer: &str, kind: &str, yes: bool) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(yes));
    let gift: GiftJson = session.fetch(&url(peer).with("kind", kind)).await?;
    if consent == Consent::Asked {
        let giver = session.fetch(&Url::new("/v1/peers").part(&gift.id)).await?;
        screen.note(&format!("{} {}", screen.text("gifts-came", &facts(&gift)), shown::unproven(screen, &giver)));
    }
    asking::confirm_or_end(session, consent, "gifts-ask", &facts(&gift)).await?;
    // The request uses the id of the giver that was shown, in case names change meanwhile.
    let answer = session.post(&url(&gift.id).word("accept").with("kind", kind), json!({})).await?;
    let Some(gift) = screen.json_or::<GiftJson>(&answer)? else { return Ok(()) };
    screen.say("gifts-accepted", &facts(&gift))
}

async fn refuse(session: &Session, peer: &str, kind: &str) -> Done {
    let (screen, answer) =
        (&session.screen, session.post(&url(peer).word("refuse").with("kind", kind), json!({})).await?);
    let Some(gift) = screen.json_or::<GiftJson>(&answer)? else { return Ok(()) };
    screen.say("gifts-refused", &facts(&gift))?;
    if let Some(told) = gift.told.first() {
        let id = if forms::text(&told.state) == "delivered" { "give-back-told" } else { "give-back-queued" };
        screen.say(id, &facts(&gift))?;
    }
    if gift.records > 0 { screen.say("gifts-to-remove", &facts(&gift)) } else { Ok(()) }
}
