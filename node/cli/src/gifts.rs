//! The commands `gifts`, `gifts accept` and `gifts refuse`.

use allod_api::{AcceptGift, GiftJson, ListGifts, RefuseGift, ShowGift, ShowPeer};
use allod_messages::{Message, for_shell};
use allod_protocol::step::command::Delivery;
use clap::{Args, Subcommand};

use crate::{
    peers::shown,
    terminal::{Consent, Done, Pages, PagingArgs, Screen, Session, asking, notes::Notes},
};

commands! {
    Gifts(GiftsArgs) => gifts,
        Notes::items::<GiftJson>().example("allod gifts accept 'Corner Shop' invoice");
}

#[derive(Args, Debug)]
pub struct GiftsArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    page: PagingArgs,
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

fn message(id: &str, gift: &GiftJson) -> Message {
    msg!(id, peer = &gift.peer, name = for_shell(&gift.peer), kind = &gift.kind, count = gift.records)
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    let screen = &session.screen;
    let mut pages = Pages::whole(session, ListGifts::new(), page);
    let Some(all) = pages.json_or().await? else { return Ok(()) };
    if all.is_empty() {
        return screen.say("gifts-none");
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
            ("gifts-column-state", screen.text(state)),
        ]
    };
    screen.table(screen.tabulate(&all, row))?;
    screen.note_more(pages.rest());
    all.iter().find(|gift| gift.waits()).map_or(Ok(()), |gift| screen.say(message("gifts-next", gift)))
}

async fn accept(session: &Session, peer: &str, kind: &str, yes: bool) -> Done {
    let (screen, consent) = (&session.screen, asking::consent(yes));
    let gift = session.call(ShowGift::new(peer, kind)).await?;
    if consent == Consent::Asked {
        let giver = session.call(ShowPeer::new(&gift.id)).await?;
        screen.note(&format!("{} {}", screen.text(message("gifts-came", &gift)), shown::unproven(screen, &giver)));
    }
    asking::confirm_or_end(session, consent, message("gifts-ask", &gift)).await?;
    // The request uses the id of the giver that was shown, in case names change meanwhile.
    let Some(gift) = session.answer(AcceptGift::new(gift.id, kind)).await? else { return Ok(()) };
    screen.say(message("gifts-accepted", &gift))
}

async fn refuse(session: &Session, peer: &str, kind: &str) -> Done {
    let screen = &session.screen;
    let Some(gift) = session.answer(RefuseGift::new(peer, kind)).await? else { return Ok(()) };
    screen.say(message("gifts-refused", &gift))?;
    if let Some(told) = gift.told.first() {
        let id = if told.state == Delivery::Delivered { "give-back-told" } else { "give-back-queued" };
        screen.say(message(id, &gift))?;
    }
    if gift.records > 0 { screen.say(message("gifts-to-remove", &gift)) } else { Ok(()) }
}
