//! How long the gateway keeps a connection on which nothing is sent.

use std::{io::Read, net::TcpStream, thread, time::Duration};

use allod_harness::{Engine, World, http::Client};

use super::Shop;

/// Load balancers reuse an idle connection for 60 seconds.
const IDLE: Duration = Duration::from_secs(62);
const PATIENCE: Duration = Duration::from_secs(30);

#[test]
fn only_a_connection_that_has_shown_a_key_outlasts_a_load_balancers_pause() {
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("shop", "company"));
    let key = shop.key("crm --scope feed");
    let with_key = format!("host: shop\nauthorization: Bearer {key}");

    let keyed = Client::tcp(&shop.address, PATIENCE).unwrap();
    let read_feed = || keyed.call("GET /v1/feed", &with_key, "").unwrap().status;
    assert_eq!(read_feed(), 200);
    let reader = Client::tcp(&shop.address, PATIENCE).unwrap();
    let read_document = || reader.call("GET /v1/openapi.json", "host: shop", "");
    assert_eq!(read_document().unwrap().status, 200);
    let mut silent = TcpStream::connect(&shop.address).unwrap();

    thread::sleep(IDLE);
    assert_eq!(read_feed(), 200);
    assert!(read_document().is_err());
    silent.set_read_timeout(Some(PATIENCE)).unwrap();
    assert_eq!(silent.read(&mut [0]).unwrap(), 0);
}
