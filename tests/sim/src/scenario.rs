//! Methods of [`World`] for writing scenarios: pair, set, grant, read, revoke and so on.
//!
//! Each waits for its answer, and panics with a plain message if the answer is unexpected.
//! [`World::try_run`] and [`World::refused`] return refusals instead.

use std::time::Duration;

use allod_protocol::{
    model::{
        id::InvitationId,
        path::{Path, Selector},
        purpose::Purpose,
        refusal::{Code, Refusal},
        time::Timestamp,
        value::{Scalar, Value},
    },
    operations::view,
    peer::relays::{ManageRelays, Relay},
    sharing::grant::hex,
    step::command::{
        self, AskView, Command, Direction, FieldView, GrantView, GrantedView, Input, Lending, Mode,
        NodeKind, Outcome, Page, PairingStage, PairingView, PeerView, RevokedView, SetItem,
        UsedView, WordsComparison,
    },
};

use crate::{
    disk::SimDisk,
    network::NodeId,
    node::Reach,
    relay::url,
    world::{CommandResult, World},
};

/// The mode, duration and lease of a grant.
#[derive(Clone, Debug)]
pub struct GrantOptions {
    pub mode: Mode,
    pub until: Option<Duration>,
    pub lease: Option<Duration>,
}

impl Default for GrantOptions {
    fn default() -> Self {
        Self {
            mode: Mode::Follow,
            until: None,
            lease: None,
        }
    }
}

impl World {
    /// A person whose node can be dialled.
    pub fn person(&mut self, name: &str) -> NodeId {
        self.node(name, NodeKind::Person, Reach::Anyone)
    }

    /// A person whose node can't be dialled.
    pub fn person_behind_nat(&mut self, name: &str) -> NodeId {
        self.node(name, NodeKind::Person, Reach::Nobody)
    }

    /// A person behind a router, who uses the relays of these names.
    pub fn person_at_home(&mut self, name: &str, relays: &[&str]) -> NodeId {
        let node = self.node(name, NodeKind::Person, Reach::Private);
        relays.iter().for_each(|relay| self.add_relay(node, relay));
        node
    }

    /// A node's person adds the relay of this name.
    pub fn add_relay(&mut self, node: NodeId, name: &str) {
        self.run_ok(
            node,
            ManageRelays::Add(Relay {
                url: url(name),
                proxy: None,
                sells: Vec::new(),
                areas: Vec::new(),
            }),
        );
    }

    /// A company.
    pub fn company(&mut self, name: &str) -> NodeId {
        self.node(name, NodeKind::Company, Reach::Anyone)
    }

    /// A person and a company who are paired and call each other by their names.
    pub fn paired(&mut self, person: &str, company: &str) -> (NodeId, NodeId) {
        let person = self.person(person);
        let company = self.company(company);
        self.pair(person, company);
        (person, company)
    }

    /// What came of a command that must be answered, with who has received what it wrote.
    ///
    /// # Panics
    /// If the node stopped or said nothing.
    pub fn run_with_delivery<C: Command>(
        &mut self,
        node: NodeId,
        command: C,
    ) -> Outcome<C::Output> {
        let words = format!("{command:?}");
        match self.command(node, command) {
            CommandResult::Answer(outcome) => outcome,
            came => panic!(
                "seed {}: {} was told {words} and did not answer: {came:?}",
                self.seed,
                self.name(node)
            ),
        }
    }

    /// The output of a command that must be done.
    ///
    /// # Panics
    /// If it was refused.
    pub fn run_ok<C: Command>(&mut self, node: NodeId, command: C) -> C::Output {
        let words = format!("{command:?}");
        match self.try_run(node, command) {
            Ok(answer) => answer,
            Err(refusal) => panic!(
                "seed {}: {} refused {words}: {refusal:?}",
                self.seed,
                self.name(node)
            ),
        }
    }

    /// The output of a command, or why it was refused.
    pub fn try_run<C: Command>(&mut self, node: NodeId, command: C) -> Result<C::Output, Refusal> {
        Ok(self.run_with_delivery(node, command)?.0)
    }

    // Pairing.

    /// Pairs two nodes; both people find the words the same.
    pub fn pair(&mut self, inviter: NodeId, scanner: NodeId) {
        let (inviter, scanner) = match self.nodes[inviter.0].reach {
            Reach::Anyone | Reach::Private | Reach::Public => (inviter, scanner),
            Reach::Nobody => (scanner, inviter),
        };
        let (invited, text) = self.invitation(inviter);
        let scanned = self.accept_invitation(scanner, &text);
        let shown = self.pairing(inviter, invited, PairingStage::Open);
        assert_eq!(shown.stage, PairingStage::Comparing, "{:?}", shown.ended);
        assert_eq!(shown.words, scanned.words);

        for (node, id) in [(inviter, invited), (scanner, scanned.id)] {
            self.run_ok(
                node,
                command::Confirm {
                    id,
                    words: WordsComparison::Same,
                },
            );
        }

        for (node, id) in [(inviter, invited), (scanner, scanned.id)] {
            let view = self.pairing(node, id, PairingStage::Waiting);
            assert_eq!(
                view.stage,
                PairingStage::Paired,
                "{}: {:?}",
                self.name(node),
                view.ended
            );
        }
    }

    /// An open invitation: its id and text.
    pub fn invitation(&mut self, inviter: NodeId) -> (InvitationId, String) {
        let (id, text, _) = self.run_ok(inviter, command::Invite::new(Duration::from_secs(120)));
        (id, text)
    }

    /// Accepts an invitation, and waits for the words.
    pub fn accept_invitation(&mut self, scanner: NodeId, text: &str) -> PairingView {
        self.run_ok(
            scanner,
            command::Accept {
                text: text.to_owned(),
                petname: None,
            },
        )
    }

    /// Where a pairing stands once it is past `seen`.
    pub fn pairing(&mut self, node: NodeId, id: InvitationId, seen: PairingStage) -> PairingView {
        self.run_ok(node, command::AwaitPairing { id, seen })
    }

    /// What one node knows of another.
    pub fn peer(&mut self, node: NodeId, other: NodeId) -> PeerView {
        let name = self.name_at(node, other);
        self.run_ok(node, command::Peer { name: name.into() })
    }

    /// Ends a relationship.
    pub fn forget(&mut self, node: NodeId, other: NodeId) {
        let peer = self.name_at(node, other);
        self.run_ok(node, command::Forget { peer: peer.into() });
    }

    /// Resumes the grants to a peer after a restore, and returns them.
    pub fn resume(&mut self, node: NodeId, other: NodeId) -> Vec<GrantView> {
        let peer = self.name_at(node, other);
        self.run_ok(node, command::Resume { peer })
    }

    /// Says yes to a restore that nobody has announced, with the words that the restored node
    /// shows, and lets the two meet.
    pub fn confirm_restore(&mut self, node: NodeId, restored: NodeId) {
        self.say_yes_to(node, restored);
        // A claimant that can't be dialled calls again within five minutes.
        self.run_for(std::time::Duration::from_secs(330));
    }

    /// Stops a node, and restores it from a backup.
    pub fn stop_and_restore(&mut self, node: NodeId, backup: SimDisk) {
        self.stop(node);
        self.restore(node, backup);
        self.start(node);
    }

    // Records.

    /// Writes a text. Returns its version.
    pub fn set(&mut self, node: NodeId, path: &str, text: &str) -> u64 {
        self.run_ok(node, set(path, text))[0].version
    }

    /// Writes a text of a company's record, and says whom the record is about: a peer's name,
    /// `everybody` or `nobody`.
    pub fn set_about(&mut self, node: NodeId, path: &str, text: &str, whom: &str) {
        let items = set(path, text).items;
        let about = vec![(items[0].path.record.clone(), self.id_of(node, whom))];
        self.run_ok(node, command::Set { items, about });
    }

    /// Confirms a peer's current name as typed, so that records can be about that name.
    pub fn confirm_name(&mut self, node: NodeId, name: &str) {
        self.run_ok(
            node,
            command::Rename {
                old: name.to_owned(),
                new: name.to_owned(),
            },
        );
    }

    /// Says whom a company's record is about, and writes nothing else of it.
    pub fn set_subject(&mut self, node: NodeId, record: &str, whom: &str) {
        let about = vec![(record.parse().expect("a record"), self.id_of(node, whom))];
        self.run_ok(
            node,
            command::Set {
                items: Vec::new(),
                about,
            },
        );
    }

    /// Removes a field or a record.
    pub fn remove(&mut self, node: NodeId, path: &str) {
        self.run_ok(
            node,
            command::Remove {
                path: path.parse().expect("a path"),
            },
        );
    }

    /// What a node reads of its own.
    pub fn own_text(&mut self, node: NodeId, path: &str) -> String {
        let command = command::Get::new(vec![parsed(path)], None);
        let fields = self.run_ok(node, command);
        text_of(&fields[0].value)
    }

    // Lending.

    /// Lends without an end, and returns the grant's id.
    pub fn grant<const N: usize>(
        &mut self,
        owner: NodeId,
        company: NodeId,
        selectors: [&str; N],
    ) -> String {
        self.grant_on(owner, company, selectors, GrantOptions::default())
    }

    /// Lends on terms.
    pub fn grant_on<const N: usize>(
        &mut self,
        owner: NodeId,
        company: NodeId,
        selectors: [&str; N],
        terms: GrantOptions,
    ) -> String {
        self.grant_with_view(owner, company, &selectors, terms)
            .grant
    }

    /// Lends on terms, and returns all that the command answers.
    pub fn grant_with_view(
        &mut self,
        owner: NodeId,
        company: NodeId,
        selectors: &[&str],
        terms: GrantOptions,
    ) -> GrantedView {
        let command = self.grant_command(owner, company, selectors, &terms);
        self.run_ok(owner, command)
    }

    /// The command that lends.
    #[must_use]
    pub fn grant_command(
        &self,
        owner: NodeId,
        company: NodeId,
        selectors: &[&str],
        terms: &GrantOptions,
    ) -> command::Grant {
        let lending = self.lending(owner, company, selectors, terms.mode, terms.until);
        command::Grant {
            lending,
            lease: terms.lease,
            address: None,
        }
    }

    fn lending(
        &self,
        owner: NodeId,
        company: NodeId,
        selectors: &[&str],
        mode: Mode,
        until: Option<Duration>,
    ) -> Lending {
        Lending {
            peer: self.name_at(owner, company).into(),
            selectors: selectors
                .iter()
                .map(|selector| selector.parse().expect("a selector"))
                .collect(),
            purpose: Purpose::parse("DeliveryOfGoods").expect("a known purpose"),
            until: until.map(|span| self.wall_clock(owner).after(span)),
            mode,
            terms: None,
        }
    }

    /// What a node's wall clock says.
    #[must_use]
    pub fn wall_clock(&self, node: NodeId) -> Timestamp {
        self.nodes[node.0].now(self.now_us).wall
    }

    /// How many keys of what is lent to it a node keeps unwrapped.
    #[must_use]
    pub fn cached_keys(&self, node: NodeId) -> usize {
        self.nodes[node.0]
            .engine
            .as_ref()
            .expect("it runs")
            .cached_key_count()
    }

    /// Takes back a whole grant.
    pub fn revoke(&mut self, owner: NodeId, grant: &str) -> RevokedView {
        self.run_ok(
            owner,
            command::RevokeGrant {
                grant: grant.to_owned(),
            },
        )
    }

    /// Ends a grant that a node holds.
    pub fn give_back(&mut self, holder: NodeId, grant: &str) {
        self.run_ok(
            holder,
            command::GiveBack {
                grant: grant.into(),
            },
        );
    }

    /// Takes back some selectors, whatever grants they stand in.
    pub fn revoke_fields(
        &mut self,
        owner: NodeId,
        company: NodeId,
        selectors: &[&str],
    ) -> RevokedView {
        let selectors = selectors
            .iter()
            .map(|selector| selector.parse().expect("a selector"))
            .collect();
        let peer = self.name(company).to_owned();
        self.run_ok(
            owner,
            command::RevokePeer {
                peer: peer.into(),
                selectors,
            },
        )
    }

    /// One grant, as a node sees it.
    pub fn grant_of(&mut self, node: NodeId, grant: &str) -> GrantView {
        self.run_ok(
            node,
            view::GrantDetail {
                grant: grant.to_owned(),
            },
        )
        .0
    }

    /// All grants of a node in a direction.
    pub fn grants(&mut self, node: NodeId, direction: Direction) -> Vec<GrantView> {
        self.run_ok(
            node,
            view::ListGrants {
                direction: Some(direction),
                peer: None,
                page: full_page(),
            },
        )
        .items
    }

    /// What a node reads of what another lends it.
    pub fn read(
        &mut self,
        reader: NodeId,
        owner: NodeId,
        path: &str,
    ) -> Result<FieldView, Refusal> {
        let command = command::Get::new(vec![parsed(path)], Some(self.name_at(reader, owner)));
        self.try_run(reader, command)
            .map(|mut fields| fields.remove(0))
    }

    /// The command that reads what another lends.
    #[must_use]
    pub fn get_command(&self, owner: NodeId, path: &str) -> command::Get {
        command::Get::new(vec![parsed(path)], Some(self.name(owner).to_owned()))
    }

    /// The text that a node reads of what another lends it.
    ///
    /// # Panics
    /// If it can't read it.
    pub fn text(&mut self, reader: NodeId, owner: NodeId, path: &str) -> String {
        match self.read(reader, owner, path) {
            Ok(field) => text_of(&field.value),
            Err(refusal) => panic!(
                "seed {}: {} can't read {path}: {refusal:?}",
                self.seed,
                self.name(reader)
            ),
        }
    }

    /// Why a node can't read what another does not lend it.
    ///
    /// # Panics
    /// If it can.
    pub fn refused(&mut self, reader: NodeId, owner: NodeId, path: &str) -> Code {
        match self.read(reader, owner, path) {
            Ok(field) => panic!(
                "seed {}: {} reads {path}: {}",
                self.seed,
                self.name(reader),
                text_of(&field.value)
            ),
            Err(refusal) => refusal.code(),
        }
    }

    /// The records of a kind that a node can list of another, with their fields.
    pub fn list_lent(
        &mut self,
        reader: NodeId,
        owner: NodeId,
        kind: &str,
    ) -> Vec<(String, Vec<String>)> {
        let from = Some(self.name_at(reader, owner));
        let kind = Some(allod_protocol::model::path::Kind::parse(kind).expect("a kind"));
        self.run_ok(
            reader,
            command::List {
                kind,
                record: None,
                from,
                page: full_page(),
            },
        )
        .items
        .into_iter()
        .map(|view| (view.id, view.fields))
        .collect()
    }

    /// The values of a whole column that a node reads of another, sorted.
    pub fn column(
        &mut self,
        reader: NodeId,
        owner: NodeId,
        kind: &str,
        field: &str,
    ) -> Vec<String> {
        let records = self.list_lent(reader, owner, kind);
        let mut values: Vec<String> = records
            .into_iter()
            .filter(|(_, fields)| fields.iter().any(|has| has == field))
            .map(|(id, _)| self.text(reader, owner, &format!("{id}/{field}")))
            .collect();
        values.sort();
        values
    }

    /// Uses that a node knows of with another.
    pub fn reported_uses(&mut self, node: NodeId, other: NodeId) -> Vec<UsedView> {
        let peer = Some(self.name_at(node, other));
        self.run_ok(
            node,
            view::ListUses {
                peer,
                since: None,
                page: full_page(),
            },
        )
        .items
    }

    /// Asks another for fields. Returns the ask's id.
    pub fn ask(
        &mut self,
        company: NodeId,
        person: NodeId,
        required: &[&str],
        optional: &[&str],
    ) -> String {
        let lending = self.lending(company, person, required, Mode::Follow, None);
        let optional = optional
            .iter()
            .map(|selector| selector.parse().expect("a selector"))
            .collect();
        let command = command::Ask {
            lending,
            optional,
            reason: Some("to deliver order 7".to_owned()),
            benefit: None,
            lease: None,
        };
        self.run_ok(company, command)
    }

    /// Lends what was asked for: all of it, or only some.
    pub fn answer_ask(&mut self, person: NodeId, ask: &str, only: &[&str]) -> String {
        let only: Vec<Selector> = only
            .iter()
            .map(|selector| selector.parse().expect("a selector"))
            .collect();
        self.run_ok(
            person,
            command::AnswerAsk {
                ask: ask.to_owned(),
                only,
                until: None,
                mode: None,
                lease: None,
                terms: None,
                address: None,
            },
        )
        .grant
    }

    /// All asks that a node knows.
    pub fn asks(&mut self, node: NodeId) -> Vec<AskView> {
        self.run_ok(
            node,
            view::ListAsks {
                direction: None,
                only_open: false,
                page: full_page(),
            },
        )
        .items
    }

    /// Verifies the logs of a node.
    ///
    /// # Panics
    /// If they do not verify.
    pub fn verify(&mut self, node: NodeId) {
        let view = self.run_ok(node, view::Verify { peer: None });
        assert!(view.ok, "{}: {:?}", self.name(node), view.gaps);
    }
}

/// The command that writes a text.
#[must_use]
pub fn set(path: &str, text: &str) -> command::Set {
    let item = SetItem {
        path: path.parse().expect("a field path"),
        explicit_type: None,
        schema_type: None,
        input: Input::Typed(Value::text(text)),
    };
    command::Set {
        items: vec![item],
        about: Vec::new(),
    }
}

/// A page that holds everything.
#[must_use]
pub fn full_page() -> Page {
    Page {
        limit: 1_000_000,
        after: None,
    }
}

fn parsed(path: &str) -> Path {
    path.parse().expect("a path")
}

/// A value's written form, with bytes in hexadecimal.
#[must_use]
pub fn text_of(value: &Value) -> String {
    match value {
        Value::Scalar(Scalar::Bytes(bytes)) => hex(bytes),
        other => other.to_string(),
    }
}
