//! The commands `gifts`, `gifts accept` and `gifts refuse`.

use allod_api::{AcceptGift, GiftJson, ListGifts, RefuseGift, ShowGift, ShowPeer};
use allod_messages::{Message, for_shell};
use allod_protocol::step::command::Delivery;
use clap::Subcommand;

use crate::{
    peers::shown,
    terminal::{Consent, Done, Pages, PagingArgs, Screen, Session, arguments::ListingArgs, asking, notes::Notes},
};

commands! {
    Gifts(ListingArgs<Action>) => gifts,
        Notes::items::<GiftJson>().example("allod gifts accept 'Corner Shop' invoice");
}

#[derive(Subcommand)]
pub enum Action {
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

async fn gifts(session: &Session, args: ListingArgs<Action>) -> Done {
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
    let mut pages = Pages::whole(session, ListGifts::new(), page);
    let all = pages.answer().await?;
    if all.is_empty() {
        return session.say("gifts-none");
    }
    let row = |screen: &Screen, gift: &GiftJson| {
        let state = match (gift.accepted, gift.waits()) {
            (true, _) => "gifts-state-accepted",
            (false, true) => "gifts-state-waiting",
            (false, false) => "gifts-state-refused",
        };
        row! {
            "gifts-column-from" => gift.peer,
            "gifts-column-kind" => gift.kind,
            "gifts-column-records" => gift.records.to_string(),
            "gifts-column-state" => screen.text(state),
        }
    };
    session.print_table(&all, row)?;
    session.note_more(pages.rest());
    all.iter().find(|gift| gift.waits()).map_or(Ok(()), |gift| session.say(message("gifts-next", gift)))
}

async fn accept(session: &Session, peer: &str, kind: &str, yes: bool) -> Done {
    let consent = asking::consent(yes);
    let gift = session.call(ShowGift::new(peer, kind)).await?;
    if consent == Consent::Asked {
        let giver = session.call(ShowPeer::new(&gift.id)).await?;
        session.note(&format!("{} {}", session.text(message("gifts-came", &gift)), shown::unproven(session, &giver)));
    }
    session.confirm_or_end(consent, message("gifts-ask", &gift)).await?;
    // The request uses the id of the giver that was shown, in case names change meanwhile.
    let gift = session.answer(AcceptGift::new(gift.id, kind)).await?;
    session.say(message("gifts-accepted", &gift))
}

async fn refuse(session: &Session, peer: &str, kind: &str) -> Done {
    let gift = session.answer(RefuseGift::new(peer, kind)).await?;
    session.say(message("gifts-refused", &gift))?;
    if let Some(told) = gift.told.first() {
        let id = if told.state == Delivery::Delivered { "give-back-told" } else { "give-back-queued" };
        session.say(message(id, &gift))?;
    }
    if gift.records > 0 { session.say(message("gifts-to-remove", &gift)) } else { Ok(()) }
}
