//! Tests of locking, unlocking and replacing the vault.

use super::*;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_engine_that_runs_is_not_replaced_by_another_unlocking() {
    let rig = Rig::open().await;
    rig.engine.run(set()).await.unwrap();
    rig.script.seen();
    rig.engine.unlock(opener(&rig.script)).await.unwrap();

    // A second engine would have been told where the node listens, and would number its writes
    // anew.
    assert!(rig.script.seen().is_empty());
    let Ok((written, _)) = rig.engine.run(set()).await else {
        panic!("it goes on")
    };
    assert_eq!(written[0].version, 2);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_engine_hears_of_addresses_that_came_while_the_node_was_locked() {
    let rig = Rig::open().await;
    rig.engine.lock().await.unwrap();
    let addresses = vec!["/ip4/192.0.2.1/tcp/1".to_owned()];
    rig.events
        .send(NetworkEvent::Listening {
            addresses: addresses.clone(),
        })
        .await
        .unwrap();

    // Callers and the network take turns.
    for _ in 0..2 {
        rig.engine.store_state().await.unwrap();
    }

    rig.script.seen();
    rig.engine.unlock(opener(&rig.script)).await.unwrap();
    assert_eq!(
        rig.script.seen(),
        [format!("Listening {{ addresses: {addresses:?} }}")]
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn while_locked_commands_and_requests_are_refused_and_links_are_closed() {
    let mut rig = Rig::open().await;
    rig.events
        .send(NetworkEvent::LinkUp {
            link: Link(3),
            dialled: None,
            origin: None,
        })
        .await
        .unwrap();
    rig.events.send(request(3, 1, b"x")).await.unwrap();
    assert_eq!(rig.command().await, "answer 1 with 1 bytes");

    rig.engine.lock().await.unwrap();
    assert_eq!(rig.command().await, "close 3");
    assert_eq!(rig.command().await, "subscribe []");
    assert_eq!(
        rig.engine
            .run(command::Status {})
            .await
            .unwrap_err()
            .code
            .as_str(),
        "locked"
    );
    rig.events
        .send(NetworkEvent::LinkUp {
            link: Link(4),
            dialled: None,
            origin: None,
        })
        .await
        .unwrap();
    rig.events.send(request(4, 2, b"x")).await.unwrap();
    assert_eq!(rig.command().await, "close 4");
    assert_eq!(rig.command().await, "refuse 2");
    assert!(rig.engine.store_state().await.unwrap().locked);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn locking_overwrites_what_steps_left_on_the_stack() {
    let rig = Rig::open().await;
    rig.engine.check_store().await.unwrap().unwrap();
    let left = || {
        let mut stack = vec![0; LEFT_BYTES];
        let at = rig.store.left_at.load(Ordering::SeqCst) as u64;
        std::fs::File::open("/proc/self/mem")
            .unwrap()
            .read_exact_at(&mut stack, at)
            .unwrap();
        stack
            .chunks(16)
            .filter(|piece| piece.iter().all(|byte| *byte == LEFT))
            .count()
    };
    assert!(
        left() > 1_000,
        "it is there as long as the node is open: else this shows nothing"
    );
    rig.engine.lock().await.unwrap();
    assert_eq!(left(), 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn locking_tells_those_who_wait() {
    let rig = Rig::open().await;
    let (reply, waiting) = oneshot::channel();
    let long = command::AwaitPairing {
        id: InvitationId::from_bytes([0; 16]),
        seen: PairingStage::Open,
    };
    rig.engine
        .orders
        .try_send(Order::Command {
            command: long.into_any(),
            reply,
        })
        .unwrap();
    rig.engine.lock().await.unwrap();
    assert_eq!(waiting.await.unwrap().unwrap_err().id, "locked");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_an_outbound_call_of_a_former_engine_brings_is_dropped() {
    let mut rig = Rig::open().await;
    rig.engine.run(command::Sync { peer: None }).await.unwrap();
    let NetworkCommand::Dial {
        outbound_id: former,
        ..
    } = rig.commands.recv().await.unwrap()
    else {
        panic!("a dial")
    };

    rig.engine.lock().await.unwrap();
    rig.engine.unlock(opener(&rig.script)).await.unwrap();
    rig.engine.run(command::Sync { peer: None }).await.unwrap();
    assert_eq!(rig.command().await, "subscribe []");

    let NetworkCommand::Dial { outbound_id, .. } = rig.commands.recv().await.unwrap() else {
        panic!("a dial")
    };
    assert_ne!(outbound_id, former);

    rig.script.seen();
    for outbound_id in [former, outbound_id, OutboundId(5)] {
        rig.events
            .send(NetworkEvent::Answered {
                outbound_id,
                bytes: vec![0; 8].into(),
            })
            .await
            .unwrap();
    }

    rig.engine.run(command::Status {}).await.unwrap();
    rig.engine.run(command::Status {}).await.unwrap();
    let answered: Vec<_> = rig
        .script
        .seen()
        .into_iter()
        .filter(|seen| seen.starts_with("Answered"))
        .collect();
    assert_eq!(answered.len(), 1);
    assert!(answered[0].starts_with("Answered { outbound_id: OutboundId(5),"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rotation_reaches_the_vault_file_before_the_engine_is_told() {
    let rig = Rig::open().await;
    let path = "contact/me/city"
        .parse()
        .map(allod_protocol::model::path::Path::Field)
        .unwrap();
    rig.engine.run(command::Remove { path }).await.unwrap();

    // The reply goes out before the vault is replaced, so wait for the next answer.
    rig.engine.run(command::Status {}).await.unwrap();
    assert!(rig.script.seen().contains(&"VaultReplaced".to_owned()));
    let vault = rig
        .vault_file
        .unlock(&allod_data_folder::vault_file::VaultSecret::None)
        .unwrap();
    assert!(vault.bucket(1).previous().is_some());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rotation_that_does_not_reach_the_vault_file_ends_the_thread() {
    let rig = Rig::open().await;
    // A file can't replace a directory.
    std::fs::create_dir(rig.vault_file.path()).unwrap();
    let path = "contact/me/city"
        .parse()
        .map(allod_protocol::model::path::Path::Field)
        .unwrap();
    assert_eq!(
        rig.engine
            .run(command::Remove { path })
            .await
            .unwrap_err()
            .id,
        "node-outcome-unknown"
    );

    let seen = rig.script.seen();
    assert!(
        !seen.contains(&"VaultReplaced".to_owned()),
        "rows would be sealed under a key that is in no file"
    );
    assert!(matches!(rig.end.await.unwrap(), ThreadExit::Vault(_)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_engine_writes_what_it_holds_before_it_goes() {
    let rig = Rig::open().await;
    let before = rig.event_buffer.newest_number();
    rig.engine.run(set()).await.unwrap();
    assert_eq!(rig.event_buffer.newest_number(), before + 1);
    rig.script.seen();
    rig.engine.lock().await.unwrap();
    assert_eq!(rig.script.seen(), ["Closing"]);
    rig.engine.unlock(opener(&rig.script)).await.unwrap();
    rig.engine.stop().await;
    assert_eq!(rig.script.seen().last().unwrap(), "Closing");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_the_engine_held_is_in_the_store_when_it_is_gone() {
    let rig = Rig::open().await;
    *rig.script.write_bytes.lock().unwrap() = 1;
    rig.engine.lock().await.unwrap();
    assert!(rig.store.get(&row_key(1)).unwrap().is_some());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_step_follows_one_that_replaces_the_vault_until_it_is_replaced() {
    let rig = Rig::open().await;
    rig.script.seen();
    let held = rig.script.events.lock().unwrap();
    let path = || {
        "contact/me/city"
            .parse()
            .map(allod_protocol::model::path::Path::Field)
            .unwrap()
    };

    let asked: Vec<_> = [
        command::Status {}.into_any(),
        command::Remove { path: path() }.into_any(),
        set().into_any(),
    ]
    .into_iter()
    .map(|command| {
        let (reply, answer) = oneshot::channel();
        rig.engine
            .orders
            .try_send(Order::Command { command, reply })
            .unwrap();
        answer
    })
    .collect();
    drop(held);
    for answer in asked {
        answer.await.unwrap().unwrap();
    }
    assert_eq!(
        rig.script.seen(),
        ["Status", "Remove", "VaultReplaced", "Set"]
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_changes_a_passphrase_is_told_why_its_vault_was_not_written() {
    let rig = Rig::open().await;
    // A file can't replace a directory.
    std::fs::create_dir(rig.vault_file.path()).unwrap();
    let failure = rig.engine.change_passphrase(None).await.unwrap_err();
    assert_eq!(failure.id, "node-home-io");
    assert_eq!(rig.end.await.unwrap(), ThreadExit::Vault(failure));
}
