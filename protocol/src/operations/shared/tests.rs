use std::{collections::BTreeMap, time::Duration};

use super::*;
use crate::{
    back_office::{
        api_keys::{RemoveKey, Scope, SecretHash, UseKey},
        mirror::{DatabaseName, DatabaseUrl, FollowSetting, ReadMirror, RemoveMirror, SetMirror},
        systems::{AddKey, AddSystem, ListSystems, RemoveSystem},
    },
    engine::fixtures::Ours,
    model::{
        codec,
        purpose::Purpose,
        relay::{Proxy, RelayUrl},
        value::Value,
    },
    operations::backup::export_row,
    peer::relationship::Side,
    sharing::recipients::RecipientsTask,
    step::{
        command::{self, Command, Input, PeerState, SetItem},
        tx::open_row,
    },
};

/// The company's table.
#[derive(Clone, Default)]
struct Company(BTreeMap<String, Item>);

impl Company {
    /// Publishes as a node does, but does not tell the engine.
    fn takes(&mut self, shard: &mut Ours) -> Vec<Item> {
        let (mut items, _) = does(shard, ListUnpublished);
        items
            .retain(|item| self.0.get(&item.name).map_or(0, |known| known.version) == item.version);
        items.iter_mut().for_each(|item| item.version += 1);
        self.0
            .extend(items.iter().map(|item| (item.name.clone(), item.clone())));
        items
    }

    fn meets(&mut self, shard: &mut Ours) -> Adopted {
        let mut all = Adopted::default();
        for step in split_into_steps(self.0.values().cloned().collect()) {
            let Adopted { lost, skipped } = does(shard, step);
            all = Adopted {
                lost: [all.lost, lost].concat(),
                skipped: all.skipped + skipped,
            };
        }

        let items = self.takes(shard);
        does(shard, MarkPublished(items));
        all
    }

    fn spreads(&mut self, from: &mut Ours, to: &mut Ours) {
        assert_eq!(
            [self.meets(from), self.meets(to)],
            [Adopted::default(), Adopted::default()]
        );
    }
}

fn does<C: Command>(shard: &mut Ours, command: C) -> C::Output {
    shard.does(command).unwrap().unwrap()
}

fn home() -> Ours {
    Ours::with(Side::Inviter, &["ana"], PeerState::Paired).0
}

fn joined(mut home: Ours, number: u8) -> Ours {
    while !does(&mut home, Join(number)) {}
    home
}

fn company() -> (Company, Ours, Ours) {
    (Company::default(), joined(home(), 0), joined(home(), 1))
}

fn system(answers_rights: bool) -> AddSystem {
    AddSystem {
        name: "crm".to_owned(),
        answers_rights,
        webhook: None,
    }
}

fn key(system: Option<&str>) -> AddKey {
    let name = "site".to_owned();
    let system = system.map(str::to_owned);
    AddKey {
        name,
        scopes: vec![Scope::Feed],
        system,
        until: None,
        hash: SecretHash::from_secret(b"secret"),
    }
}

fn lets_in(shard: &mut Ours) -> bool {
    shard
        .does(UseKey(SecretHash::from_secret(b"secret")))
        .is_ok()
}

fn set(path: &str, text: &str, about: &str) -> command::Set {
    let input = Input::Typed(Value::text(text));
    let item = SetItem {
        path: path.parse().unwrap(),
        explicit_type: None,
        schema_type: None,
        input,
    };
    command::Set {
        about: vec![(item.path.record.clone(), about.to_owned())],
        items: vec![item],
    }
}

fn has(shard: &mut Ours, path: &str, text: &str) -> bool {
    let present = shard
        .sees(|tx| crate::record::current_value(tx, &path.parse().unwrap()))
        .unwrap();
    present.is_some_and(|present| present.value == Value::text(text))
}

#[test]
fn a_home_marks_nothing_until_it_is_a_shard_and_then_all_that_it_had() {
    let mut first = home();
    does(&mut first, system(false));
    does(&mut first, key(Some("crm")));
    for number in 0..LISTED_AT_ONCE + 1 {
        does(
            &mut first,
            set(&format!("price/{number}/net"), "1", "everybody"),
        );
    }

    does(&mut first, set("note/1/text", "ours", "nobody"));
    does(&mut first, set("contact/me/name", "Shop", "nobody"));
    assert!(does(&mut first, ListUnpublished).0.is_empty());

    let mut company = Company::default();
    let mut first = joined(first, 0);
    let mut second = joined(home(), 1);
    company.meets(&mut first);
    company.spreads(&mut first, &mut second);
    assert_eq!(company.0.len(), LISTED_AT_ONCE + 4);
    assert!(
        lets_in(&mut second)
            && has(&mut second, "price/7/net", "1")
            && has(&mut second, "contact/me/name", "Shop")
    );
    assert!(
        company.0.values().all(|item| item.version == 1),
        "neither adopting nor using a key publishes"
    );
}

#[test]
fn replacing_the_codes_on_one_shard_moves_the_counter_of_each_once() {
    let (mut company, mut first, mut second) = company();
    second.draws_apart();
    let url = RelayUrl::parse("relay.example").unwrap();
    let relay = relays::Relay {
        url,
        proxy: None,
        sells: Vec::new(),
        areas: Vec::new(),
    };
    does(&mut first, relays::ManageRelays::Add(relay));
    company.spreads(&mut first, &mut second);
    let counter = |shard: &mut Ours| {
        let code = does(
            shard,
            command::AddCode {
                ask: None,
                at: command::CodeAddresses::Here,
            },
        );
        crate::peer::pairing::invitation::parse_scanned(&code.text)
            .unwrap()
            .named_mailboxes()
    };
    let before = [counter(&mut first), counter(&mut second)];

    does(&mut first, code::ReplaceCodes);
    company.spreads(&mut first, &mut second);

    let after = [counter(&mut first), counter(&mut second)];
    assert!(after[0] != before[0] && after[1] != before[1] && after[0] != after[1]);
    company.spreads(&mut second, &mut first);
    assert_eq!([counter(&mut first), counter(&mut second)], after);
}

#[test]
fn all_shards_have_the_same_app_address() {
    use app_address::{SetAppAddress, ShowAppAddress};

    let (mut company, mut first, mut second) = company();
    let url = Some("https://app.example/".to_owned());
    does(&mut first, SetAppAddress(url.clone()));
    company.spreads(&mut first, &mut second);
    assert_eq!(does(&mut second, ShowAppAddress), url);

    does(&mut second, SetAppAddress(None));
    company.spreads(&mut second, &mut first);
    assert_eq!(does(&mut first, ShowAppAddress), None);
}

#[test]
fn all_shards_have_the_same_recipients() {
    let (mut company, mut first, mut second) = company();
    let dpd = command::Recipient::new(
        "DPD".into(),
        "dpd.example".into(),
        vec!["contact/me/name".parse().unwrap()],
    );
    let listed = does(
        &mut first,
        RecipientsTask::Add(Purpose::parse("delivery").unwrap(), dpd),
    );
    company.spreads(&mut first, &mut second);
    assert_eq!(does(&mut second, RecipientsTask::List), listed);

    does(&mut second, RecipientsTask::Remove("DPD".into()));
    company.spreads(&mut second, &mut first);
    assert_eq!(does(&mut first, RecipientsTask::List), []);
}

#[test]
fn of_two_changes_the_first_published_wins_and_the_other_shard_learns_that() {
    let (mut company, mut first, mut second) = company();
    does(&mut first, system(true));
    let changed = crate::step::shared::ChangedNames::default();
    let command = system(false)
        .into_any()
        .recording_changes_in(changed.clone());
    second.takes(crate::step::event::Event::Command {
        ticket: command::Ticket(1),
        command,
    });
    company.meets(&mut first);
    assert_eq!(Some(&company.meets(&mut second).lost), changed.get());
    assert!(does(&mut second, ListSystems)[0].system.answers_rights);
}

#[test]
fn a_crash_after_publishing_is_no_conflict_and_a_change_during_it_is_not_lost() {
    let (mut company, mut first, mut second) = company();
    does(&mut first, set("price/1/net", "1", "everybody"));
    company.takes(&mut first);
    first.starts_again();
    company.spreads(&mut first, &mut second);
    does(&mut first, set("price/1/net", "2", "everybody"));
    let under_way = company.takes(&mut first);
    does(&mut first, set("price/1/net", "3", "everybody"));
    does(&mut first, MarkPublished(under_way));
    company.spreads(&mut first, &mut second);
    assert!(has(&mut second, "price/1/net", "3"));
}

#[test]
fn a_removed_system_ends_the_key_that_another_shard_made_for_it_meanwhile() {
    let (mut company, mut first, mut second) = company();
    does(&mut first, system(false));
    company.spreads(&mut first, &mut second);
    does(&mut first, RemoveSystem("crm".to_owned()));
    does(&mut second, key(Some("crm")));
    company.meets(&mut second);
    company.meets(&mut first);
    assert!(!lets_in(&mut first));
    company.spreads(&mut second, &mut first);
    assert!(!lets_in(&mut second));
}

#[test]
fn a_system_that_was_replaced_while_a_shard_was_down_has_confirmed_nothing_there() {
    let (mut company, mut first, mut second) = company();
    does(&mut first, system(false));
    company.spreads(&mut first, &mut second);
    let (cursor, _) = does(&mut second, systems::ListDueWebhooks);
    does(
        &mut second,
        systems::ConfirmProgress {
            system: "crm".to_owned(),
            cursor,
            except: Vec::new(),
        },
    );
    assert_eq!(does(&mut second, ListSystems)[0].behind, 0);

    does(&mut first, RemoveSystem("crm".to_owned()));
    first.late += Duration::from_secs(1);
    does(&mut first, system(false));
    company.spreads(&mut first, &mut second);
    assert_eq!(does(&mut second, ListSystems)[0].behind, 1);
}

#[test]
fn a_table_that_went_back_brings_no_key_back() {
    let (mut company, mut first, mut second) = company();
    does(&mut first, key(None));
    company.spreads(&mut first, &mut second);
    let mut older = company.clone();
    does(&mut first, RemoveKey("site".to_owned()));
    company.meets(&mut first);
    older.spreads(&mut first, &mut second);
    assert!(!lets_in(&mut first) && !lets_in(&mut second));
}

#[test]
fn what_a_newer_program_wrote_is_read_as_far_as_it_is_known_and_never_changed() {
    let (mut company, mut first, mut second) = company();
    does(&mut first, system(true));
    company.meets(&mut first);
    company.0.get_mut("system/crm").unwrap().value.push(7);
    for name in ["coupon/1", "domain/"] {
        company.0.insert(
            name.to_owned(),
            Item {
                name: name.to_owned(),
                version: 1,
                value: vec![9, 0, 1].into(),
            },
        );
    }

    let before = company.0.clone();
    assert_eq!(
        company.meets(&mut second),
        Adopted {
            lost: Vec::new(),
            skipped: 2
        }
    );
    assert!(company.0 == before && does(&mut second, ListSystems).len() == 1);
    assert_eq!(
        does(&mut second, ListVersions(None)),
        [("system/crm".to_owned(), 1)]
    );
}

#[test]
fn a_record_leaves_all_shards_when_it_is_no_longer_about_everybody_and_overwrites_no_other() {
    let (mut company, mut first, mut second) = company();
    does(&mut second, set("price/2/net", "private", "nobody"));
    for path in ["price/1/net", "price/1/gross", "price/2/net"] {
        does(&mut first, set(path, "1", "everybody"));
    }

    company.meets(&mut first);
    assert_eq!(company.meets(&mut second).skipped, 1);
    assert!(has(&mut second, "price/2/net", "private"));

    does(
        &mut first,
        command::Remove {
            path: "price/1/gross".parse().unwrap(),
        },
    );
    company.meets(&mut first);
    company.meets(&mut second);
    assert!(has(&mut second, "price/1/net", "1") && !has(&mut second, "price/1/gross", "1"));

    does(&mut first, set("price/1/net", "1", "nobody"));
    company.meets(&mut first);
    company.meets(&mut second);
    assert!(has(&mut first, "price/1/net", "1") && !has(&mut second, "price/1/net", "1"));
}

#[test]
fn outside_secrets_reach_every_shard_and_no_backup() {
    let (mut company, mut first, mut second) = company();
    let webhook = systems::Webhook {
        url: "https://crm.example/?token=sesame".to_owned(),
        secret: "whsec_sesame".to_owned(),
    };
    let add_system = AddSystem {
        webhook: Some(webhook.clone()),
        ..system(false)
    };
    let proxy_url = "socks5://sesame:sesame@proxy.example:1080";
    let relay = relays::Relay {
        url: RelayUrl::parse("relay.example").unwrap(),
        proxy: Some(Proxy::new(proxy_url)),
        sells: Vec::new(),
        areas: Vec::new(),
    };
    let database_url = "postgresql://shop:sesame@db";
    let set_mirror = SetMirror {
        database: database_name(),
        url: DatabaseUrl(database_url.to_owned()),
        old_copies_are_gone: false,
    };
    does(&mut first, add_system);
    does(&mut first, relays::ManageRelays::Add(relay));
    does(&mut first, set_mirror);
    company.spreads(&mut first, &mut second);

    for shard in [&mut first, &mut second] {
        let proxy = does(shard, relays::ManageRelays::List).remove(0).proxy;
        assert_eq!(proxy.unwrap().url(), Some(proxy_url));
        assert_eq!(does(shard, ListSystems)[0].webhook, Some(webhook.clone()));
        assert_eq!(does(shard, ReadMirror).url.unwrap().0, database_url);

        let backup = shard.sees(opened_backup);
        assert!(backup.contains("proxy.example") && !backup.contains("sesame"));
    }
}

#[test]
fn a_proxy_that_lacks_its_login_has_no_url_and_one_that_needs_none_keeps_its_own() {
    let as_stored = |url| {
        let mut bytes = Vec::new();
        codec::encode_into(&Proxy::new(url), &mut bytes);
        codec::decode_stored_prefix::<Proxy>(&mut bytes.as_slice()).unwrap()
    };
    let tor = "socks5://127.0.0.1:9050";
    assert_eq!(as_stored(tor).url(), Some(tor));
    assert_eq!(as_stored("socks5://ana:sesame@127.0.0.1:9050").url(), None);
}

/// All that a backup holds of the sealed rows, opened.
fn opened_backup(tx: &mut Tx<'_>) -> String {
    let (view, vault) = tx.snapshot();
    let mut text = String::new();
    for (key, stored) in view.scan(&[], None, usize::MAX).unwrap() {
        if let Some(exported) = export_row(vault, &key, &stored, tx.rng).unwrap()
            && let Ok((_, plain)) = open_row(vault, &key, &exported)
        {
            text += &String::from_utf8_lossy(&plain);
        }
    }
    text
}

fn database_name() -> DatabaseName {
    DatabaseName {
        location: "db".to_owned(),
        selection_hash: [0; 32],
    }
}

#[test]
fn a_mirror_that_another_shard_removed_holds_purges_back_until_it_is_left() {
    let (mut company, mut first, mut second) = company();
    does(
        &mut first,
        SetMirror {
            database: database_name(),
            url: DatabaseUrl("postgresql://db".to_owned()),
            old_copies_are_gone: false,
        },
    );
    company.spreads(&mut first, &mut second);
    assert_ne!(
        does(&mut first, ReadMirror).node,
        does(&mut second, ReadMirror).node
    );

    does(
        &mut first,
        RemoveMirror {
            old_copies_are_gone: false,
        },
    );
    company.spreads(&mut first, &mut second);
    assert_eq!(does(&mut second, ListSystems).len(), 1);

    let next = does(&mut second, ReadMirror).next.unwrap();
    does(&mut second, FollowSetting(next.at));
    assert!(
        does(&mut second, ListSystems).is_empty()
            && does(&mut second, ListUnpublished).0.is_empty()
    );
}
