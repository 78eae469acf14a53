//! Lists on Today what an upgrade could not bring over.

use allod_api::{ListUpgradeNotes, UpgradeNoteJson};
use allod_client::ClientError;

use crate::framework::{NewsContext, NewsItem, Rank, company_path};

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let notes = reader.call(ListUpgradeNotes::new()).await?;
    let item = |UpgradeNoteJson { id, peer, .. }| {
        let link = match (id.as_str(), &peer) {
            ("upgrade-signs", _) => "/code".to_owned(),
            ("upgrade-domain-file", _) => "/settings/check".to_owned(),
            ("upgrade-check-in", _) | (_, None) => "/connect".to_owned(),
            (_, Some(peer)) => company_path(peer),
        };
        let peer = peer.unwrap_or_default();
        NewsItem::new(Rank::Waits, "upgrade-notes", link, msg!(&id, peer = &peer))
            .cause(format!("{id} {peer}"))
    };
    Ok(notes.items.into_iter().map(item).collect())
}
