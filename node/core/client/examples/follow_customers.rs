//! Shows what a shop's customers lend for deliveries, and keeps that in step by the node's events.
//! The copy is only in memory, and is dropped whenever the stream ends.
//!
//!     cargo run -p allod-client --example follow_customers -- DATA_FOLDER

use std::{collections::BTreeMap, time::Duration};

use allod_api::{EventKind, ListPeers, ListRecords, ReadFields};
use allod_client::{Client, ClientError, Event};

/// The fields of each record, by its customer's id and its own.
type Lent = BTreeMap<(String, String), Vec<(String, serde_json::Value)>>;
type Done = Result<(), ClientError>;

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let home = std::env::args_os().nth(1).expect("name the data folder");
    let client = Client::new(home);
    loop {
        let ended = follow(&client).await;
        println!("The copy is dropped, since the stream has ended: {ended:?}");
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}

async fn follow(client: &Client) -> Done {
    let mut copy = Lent::new();
    let mut events = client.watch(Some(Event::NONE_YET)).await?;
    while let Some(Event { data, .. }) = events.next().await? {
        match (data.event.known(), data.peer_id, data.record) {
            (Some(EventKind::RecordChanged), Some(peer), Some(record)) => {
                read_record(client, &mut copy, peer, record).await?;
            }
            (Some(EventKind::RecordRemoved), Some(peer), Some(record)) => {
                copy.remove(&(peer, record));
            }
            (Some(EventKind::KindChanged), Some(peer), _) => {
                read_customer(client, &mut copy, &peer).await?;
            }
            (Some(EventKind::Missed), ..) => {
                copy.clear();
                for peer in client.call(ListPeers::new()).await?.items {
                    read_customer(client, &mut copy, &peer.id).await?;
                }
            }
            _ => continue,
        }
        println!("{copy:?}");
    }
    Ok(())
}

async fn read_customer(client: &Client, copy: &mut Lent, peer: &str) -> Done {
    copy.retain(|(lender, _), _| lender != peer);
    for record in client.list_all(ListRecords::new().from(peer)).await? {
        read_record(client, copy, peer.to_owned(), record.id).await?;
    }
    Ok(())
}

async fn read_record(client: &Client, copy: &mut Lent, peer: String, record: String) -> Done {
    // What is lent by reference may be read, but not kept.
    let read = ReadFields::new([&record]).from(&peer).copies_only(true);
    let key = (peer, record);
    copy.remove(&key);
    let fields = match client.call(read.purpose("delivery")).await {
        // It was taken back meanwhile, or is lent for another purpose.
        Err(ClientError::Rejected(_)) => return Ok(()),
        answer => answer?.items,
    };

    for field in fields {
        let kept = copy.entry(key.clone()).or_default();
        kept.push((field.path, field.value));
    }
    Ok(())
}
