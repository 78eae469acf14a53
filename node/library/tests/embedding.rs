//! Tests of nodes inside this test's process, through the crate's public items alone.

use std::{fs, io, path::Path, sync::mpsc, time::Duration};

use allod::{Client, ClientError, Node, NodeBuilder, api::*};
use tokio::{
    runtime::{Handle, Runtime},
    time::{sleep, timeout},
};

const LOOPBACK: &str = "/ip4/127.0.0.1/tcp/0";
const FRAME: &str = "bike/red/frame_cm";
const PASSPHRASE: &str = "seven green bikes lean on the wall";
/// Far longer than anything here takes.
const PATIENCE: Duration = Duration::from_secs(120);

mod example {
    include!("../examples/lend.rs");

    #[test]
    fn the_example_runs() {
        main().unwrap();
    }
}

#[test]
fn the_readme_and_the_book_show_the_example_as_it_is() {
    let block = format!("```rust\n{}```\n", include_str!("../examples/lend.rs"));
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    for page in ["README.md", "docs/reference/embed.md"] {
        let text = fs::read_to_string(root.join(page)).unwrap();
        assert!(
            text.contains(&block),
            "{page} differs from examples/lend.rs"
        );
    }
}

#[tokio::test]
async fn a_shop_reads_only_the_lent_field_and_nothing_after_its_revocation() {
    let folder = tempfile::tempdir().unwrap();
    let ana = person(folder.path()).start().await.unwrap();
    let shop = company(folder.path()).start().await.unwrap();
    pair(ana.client(), shop.client()).await;

    let fields = vec![
        SetItemJson::new(FRAME, "54"),
        SetItemJson::new("bike/red/lock_code", "7291"),
    ];
    ana.client().call(SetFields::new(fields)).await.unwrap();
    let lend = Lend::new("Shop", [FRAME], "service");
    let loan = ana.client().call(lend).await.unwrap();

    let read = |path| shop.client().call(ReadFields::new([path]).from("Ana"));
    let lent = read("bike/red").await.unwrap().items;
    assert_eq!(lent.len(), 1);
    assert_eq!(
        (lent[0].path.as_str(), &lent[0].value),
        (FRAME, &json!("54"))
    );

    let mut events = shop.client().watch(None).await.unwrap();
    let revoke = RevokeGrant::new(&loan.grant);
    ana.client().call(revoke).await.unwrap();
    assert_eq!(read(FRAME).await.err().unwrap().code(), Some(Code::Revoked));

    let revoked = loop {
        let event = events.next().await.unwrap().unwrap().data;
        if event.event == EventKind::Revoked {
            break event;
        }
    };
    assert_eq!(revoked.grant, Some(loan.grant));
}

#[tokio::test]
async fn a_second_start_opens_the_same_records_and_needs_the_passphrase() {
    let folder = tempfile::tempdir().unwrap();
    let (sender, handed_over) = mpsc::channel();
    let builder = || {
        let sender = sender.clone();
        person(folder.path())
            .on_recovery_words(move |words| sender.send(words.to_owned()).map_err(io::Error::other))
    };

    let node = builder().passphrase(PASSPHRASE).start().await.unwrap();
    let write = SetFields::new(vec![SetItemJson::new(FRAME, "54")]);
    node.client().call(write).await.unwrap();
    node.stop().await.unwrap();

    assert_eq!(refusal_id(builder()).await, "node-passphrase-not-given");
    assert_eq!(
        refusal_id(builder().passphrase("another one")).await,
        "node-wrong-passphrase"
    );

    let node = builder().passphrase(PASSPHRASE).start().await.unwrap();
    let read = node.client().call(ReadFields::new([FRAME])).await.unwrap();
    assert_eq!(read.items[0].value, "54");

    let words = Vec::from_iter(handed_over.try_iter());
    assert_eq!(words.len(), 1);
    node.client().call(Lock::new()).await.unwrap();
    let unlock = Unlock::new().phrase(Secret::new(&words[0]));
    node.client().call(unlock).await.unwrap();
}

#[tokio::test]
async fn a_node_whose_words_were_not_kept_never_runs_and_is_created_anew() {
    let folder = tempfile::tempdir().unwrap();
    let failing = person(folder.path()).on_recovery_words(|_| Err(io::Error::other("no paper")));
    let error = failing.start().await.unwrap_err();
    assert!(error.to_string().contains("no paper"), "{error}");
    assert_eq!(
        refusal_id(Node::builder(folder.path().join("ana"))).await,
        "node-home-half-made"
    );

    let (sender, handed_over) = mpsc::channel();
    let keeping = person(folder.path())
        .on_recovery_words(move |words| sender.send(words.to_owned()).map_err(io::Error::other));
    keeping.start().await.unwrap().stop().await.unwrap();
    assert_eq!(handed_over.try_recv().unwrap().split(' ').count(), 24);
}

#[tokio::test]
async fn a_folder_that_is_not_what_the_program_expects_is_refused() {
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path().join("ana");
    assert_eq!(refusal_id(Node::builder(&home)).await, "node-no-home");

    let node = person(folder.path()).start().await.unwrap();
    assert_eq!(
        refusal_id(person(folder.path())).await,
        "node-already-running"
    );
    node.stop().await.unwrap();

    let as_company = Node::builder(&home).create_company("Ana");
    assert_eq!(refusal_id(as_company).await, "node-home-exists");
    let with_passphrase = person(folder.path()).passphrase(PASSPHRASE);
    assert_eq!(refusal_id(with_passphrase).await, "node-no-passphrase-set");
    let among_other_files = Node::builder(folder.path()).create("Ana");
    assert_eq!(refusal_id(among_other_files).await, "node-home-not-empty");
}

#[tokio::test]
async fn stopped_nodes_leave_no_task_in_the_programs_runtime() {
    let folder = tempfile::tempdir().unwrap();
    let ana = person(folder.path()).start().await.unwrap();
    let shop = company(folder.path()).start().await.unwrap();
    pair(ana.client(), shop.client()).await;

    let client = ana.client().clone();
    ana.stop().await.unwrap();
    drop(shop);

    let metrics = Handle::current().metrics();
    let all_ended = async {
        while metrics.num_alive_tasks() > 0 {
            sleep(Duration::from_millis(20)).await;
        }
    };
    let ended = timeout(PATIENCE, all_ended).await;
    assert!(
        ended.is_ok(),
        "{} tasks are left",
        metrics.num_alive_tasks()
    );

    let answer = client.call(ShowStatus::new()).await;
    assert!(matches!(answer, Err(ClientError::NotRunning)));
    company(folder.path()).start().await.unwrap();
}

#[tokio::test]
async fn the_program_learns_that_a_caller_of_the_socket_stopped_its_node() {
    let folder = tempfile::tempdir().unwrap();
    // Only a future that is `Send` can be spawned.
    let starting = tokio::spawn(person(folder.path()).start());
    let node = starting.await.unwrap().unwrap();

    let caller = Client::new(folder.path().join("ana"));
    caller.call(Stop::new()).await.unwrap();
    timeout(PATIENCE, node.stopped()).await.unwrap().unwrap();
    node.stop().await.unwrap();
}

#[test]
fn a_program_that_ends_its_runtime_without_a_stop_loses_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let node = Runtime::new().unwrap().block_on(async {
        let node = person(folder.path()).start().await.unwrap();
        let write = SetFields::new(vec![SetItemJson::new(FRAME, "54")]);
        node.client().call(write).await.unwrap();
        node
    });
    drop(node);

    Runtime::new().unwrap().block_on(async {
        let node = person(folder.path()).start().await.unwrap();
        let read = node.client().call(ReadFields::new([FRAME])).await.unwrap();
        assert_eq!(read.items[0].value, "54");
    });
}

fn person(folder: &Path) -> NodeBuilder {
    Node::builder(folder.join("ana")).create("Ana")
}

fn company(folder: &Path) -> NodeBuilder {
    Node::builder(folder.join("shop"))
        .create_company("Shop")
        .listen(LOOPBACK)
}

async fn pair(ana: &Client, shop: &Client) {
    let invited = shop.call(Invite::new()).await.unwrap();
    let accept = AcceptInvitation::new(invited.invitation);
    let at_ana = ana.call(accept).await.unwrap();
    let at_shop = shop.call(ShowPairing::new(invited.id)).await.unwrap();
    assert_eq!(at_ana.words, at_shop.words);

    shop.call(ConfirmPairing::new(&at_shop.id, true))
        .await
        .unwrap();
    ana.call(ConfirmPairing::new(&at_ana.id, true))
        .await
        .unwrap();
    let paired = ShowPairing::new(&at_ana.id).seen(PairingState::Waiting);
    assert!(ana.call(paired).await.unwrap().stage == PairingState::Paired);
}

async fn refusal_id(builder: NodeBuilder) -> String {
    match builder.start().await {
        Err(ClientError::Rejected(error)) => error.id,
        other => panic!("the start was not refused: {other:?}"),
    }
}
