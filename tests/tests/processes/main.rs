//! End-to-end tests with real processes of the real program.

/// Makes a test of each story on each engine.
///
/// It is for stories in which the engine matters: kills, full or failing disks, damage, the store's files, and backups.
macro_rules! on_both_engines {
    ($($story:ident),* $(,)?) => {
        mod on_sled {
            $( #[test] fn $story() { super::$story(allod_tests::process::Engine::Sled); } )*
        }
        mod on_redb {
            $( #[test] fn $story() { super::$story(allod_tests::process::Engine::Redb); } )*
        }
    };
}

mod agents;
mod answering;
mod arriving;
mod backup;
mod bills;
mod browser;
mod buying;
mod computed;
mod contract;
mod counter;
mod counter_shards;
mod customers;
mod denied;
mod desktop;
mod devices;
mod domain;
mod downloads;
mod examples;
mod faults;
mod full_disk;
mod gateway;
mod gifts;
mod health;
mod home;
mod ids;
mod insights;
mod large_shard;
mod ledger;
mod lending;
mod letters;
mod linking;
mod mail_reading;
mod mailboxes;
mod mailed_letters;
mod market;
mod market_backup;
mod mirror;
mod moving;
mod moving_house;
mod notices;
mod older_home;
mod one_company;
mod originals;
mod page;
mod papers;
mod phone;
mod reach;
mod readers;
mod records;
mod register;
mod roads;
mod routers;
mod rules;
mod secrecy;
mod server;
mod shop;
mod shop_shards;
mod staff;
mod standby;
mod strangers;
mod tables;
mod taking_back;
mod terms;
mod today;
mod typing;
mod unread;
mod unrecognised;
mod unsubscribing;
mod visits;
