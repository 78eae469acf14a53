//! Routes under `/v1/today`, which remember the items that are done, put off or notified, and
//! list the notes of an upgrade.

use allod_api::{
    Day, DoneJson, HiddenItemJson, HideItem, Items, ListHiddenItems, ListUpgradeNotes,
    NotifiedItemsJson, SetNotifiedItems, ShowNotifiedItems, UpgradeNoteJson,
};
use allod_protocol::{model::codec::Coded, operations::upgraded::ListOlderPeers};
use allod_upgrade::report::{ListLosses, Loss};
use serde::{Deserialize, Serialize};

use crate::server::{Api, Reply, Routes, input::bad_parameter, rows::SingletonRow};

/// The most hidden items, which is enough for years of use. Beyond it the oldest is dropped, which
/// only makes that item appear again.
const HIDDEN_MAX: usize = 1_000;
/// The most items whose notification is remembered. Today never has as many.
const NOTIFIED_MAX: usize = 1_000;

/// The news items that the user has hidden from Today, newest first. Each is the item's digest,
/// with the day on which it comes back, or `None` if it is hidden for good.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct HiddenItems(Vec<(u64, Option<String>)>);

impl Coded for HiddenItems {}

impl SingletonRow for HiddenItems {
    const NAME: &'static str = "today.hidden";
}

impl HiddenItems {
    fn remove(&mut self, item: u64) {
        self.0.retain(|(known, _)| *known != item);
    }

    /// Hides the news item with the digest `item` until that day, or for good. It also drops the
    /// entries whose day is past.
    fn add(&mut self, item: u64, until: Option<Day>, today: Day) {
        self.remove(item);
        // An entry is not needed once its item is shown again.
        self.0.retain(|(_, until)| {
            until
                .as_deref()
                .and_then(Day::parse)
                .is_none_or(|day| today.days_since(day) <= 0)
        });
        self.0
            .insert(0, (item, until.map(|day| day.date().to_string())));
        self.0.truncate(HIDDEN_MAX);
    }
}

/// The digests of the news items that the user has been notified of.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct NotifiedItems(Vec<u64>);

impl Coded for NotifiedItems {}

impl SingletonRow for NotifiedItems {
    const NAME: &'static str = "today.notified";
}

pub fn routes() -> Routes {
    routes!(
        "today",
        [
            list_hidden_items,
            hide_item,
            show_notified_items,
            set_notified_items,
            list_upgrade_notes
        ]
    )
}

/// Handles `GET /v1/today/upgrade-notes`.
async fn list_upgrade_notes(api: Api, _: ListUpgradeNotes) -> Reply<Items<UpgradeNoteJson>> {
    let note = |(id, peer): (&'static str, Option<&str>)| {
        let (detail, _) = allod_messages::english(msg!(id, peer = peer.unwrap_or_default()));
        UpgradeNoteJson {
            id: id.to_owned(),
            detail,
            peer: peer.map(str::to_owned),
        }
    };
    let losses = api.output(ListLosses).await?;
    let older_peers = api.output(ListOlderPeers).await?;

    let older = older_peers
        .iter()
        .map(|peer| ("upgrade-older-peer", Some(peer.as_str())));
    Ok(losses
        .iter()
        .map(Loss::message)
        .chain(older)
        .map(note)
        .collect())
}

fn parse_item_id(parameter: &'static str, id: &str) -> Reply<u64> {
    u64::from_str_radix(id, 16).map_err(|_| bad_parameter(parameter, "is not the id of an item"))
}

/// Handles `GET /v1/today/notified`.
async fn show_notified_items(api: Api, _: ShowNotifiedItems) -> Reply<NotifiedItemsJson> {
    let NotifiedItems(items) = api.load_row().await?;
    let ids = items.iter().map(|item| format!("{item:016x}"));
    Ok(NotifiedItemsJson { ids: ids.collect() })
}

/// Handles `POST /v1/today/notified`.
async fn set_notified_items(api: Api, request: SetNotifiedItems) -> Reply<DoneJson> {
    let mut items = Vec::new();
    for id in request.ids.iter().take(NOTIFIED_MAX) {
        items.push(parse_item_id("ids", id)?);
    }

    api.note_in_row(move |row: &mut NotifiedItems| row.0 = items)
        .await?;
    Ok(DoneJson::done())
}

/// Handles `GET /v1/today/hidden`.
async fn list_hidden_items(api: Api, _: ListHiddenItems) -> Reply<Items<HiddenItemJson>> {
    let HiddenItems(marks) = api.load_row().await?;
    Ok(marks
        .into_iter()
        .map(|(item, until)| HiddenItemJson {
            item: format!("{item:016x}"),
            until,
        })
        .collect())
}

/// Handles `POST /v1/today/hidden/{id}`, which hides a news item until a day or for good. With
/// `undo` it shows the item again.
async fn hide_item(api: Api, HideItem { id, until, undo }: HideItem) -> Reply<DoneJson> {
    let item = parse_item_id("id", &id)?;
    let until = until
        .map(|day| Day::parse(&day).ok_or_else(|| bad_parameter("until", "is not a day")))
        .transpose()?;

    let today = Day::from_timestamp(api.now());
    api.change_row(move |marks: &mut HiddenItems| {
        if undo {
            marks.remove(item)
        } else {
            marks.add(item, until, today)
        }
    })
    .await?;
    Ok(DoneJson::done())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_that_have_run_out_go_first_and_then_the_oldest() {
        let mut marks = HiddenItems::default();
        let today = Day::parse("2031-01-06").unwrap();
        marks.add(0, None, today);
        marks.add(1, Some(today.add_days(1)), today);
        marks.add(2, None, today.add_days(2));
        assert_eq!(marks.0, [(2, None), (0, None)]);

        for item in (3..).take(HIDDEN_MAX - 1) {
            marks.add(item, None, today);
        }
        assert_eq!(
            (marks.0.len(), marks.0.last()),
            (HIDDEN_MAX, Some(&(2, None)))
        );
    }
}
