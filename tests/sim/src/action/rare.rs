//! Rare actions, which cover the commands, options and types that everyday actions leave out.

use std::time::Duration;

use allod_imports_engine::page::ImportPage;
use allod_protocol::{
    model::{
        path::{FieldPath, Path, Selector},
        value::{Date, Decimal, Moment, Scalar, Type, Value},
    },
    operations::view,
    step::command::{
        self, AskDirection, AskState, Command, Consent, ImportCounts, ImportItem, ImportedView,
        Input, Lending, Mode, Page, PairingStage, SetItem, StatusView, WordsComparison, downcast,
    },
};

use super::{Actors, Done, purpose};
use crate::{
    network::NodeId,
    scenario::{full_page, set, text_of},
};

impl Actors<'_> {
    /// Runs one rare action.
    pub fn act_rarely(&mut self) {
        let Some(actor) = self.someone() else { return };
        match self.rng.below(24) {
            0 | 1 => self.write_several(actor),
            2 | 3 => self.import_twice(actor),
            4 | 5 => self.lend_with_ids(actor),
            6 | 7 => self.take_all_back(actor),
            8 | 9 => self.ask_in_detail(actor),
            10 | 11 => self.withdraw_ask(actor),
            12 | 13 => self.read_record(actor),
            14 | 15 => self.rename(actor),
            16 | 17 => self.find_words_different(actor),
            18 | 19 => self.look_around(actor),
            20..=22 => self.act_at_once(actor),
            _ => self.write_much(actor),
        }
    }

    fn number(&mut self) -> u64 {
        *self.next_text += 1;
        *self.next_text
    }

    /// Writes fields of several types in one command, which must be atomic.
    fn write_several(&mut self, node: NodeId) {
        let number = self.number();
        let integer = Scalar::Integer(number.into());
        let moment = i64::try_from(number)
            .ok()
            .and_then(Moment::from_micros)
            .expect("a simulation has few numbers");
        let year = 2_000 + number / 336;
        let month = 1 + number / 28 % 12;
        let day = Date::parse(&format!("{year}-{month:02}-{:02}", 1 + number % 28))
            .expect("a day of its own");

        let values = [
            ("since", Value::Scalar(Scalar::Date(day))),
            (
                "photo",
                Value::Scalar(Scalar::Bytes(number.to_le_bytes().to_vec())),
            ),
            ("seen", Value::Scalar(Scalar::Instant(moment))),
            (
                "limit",
                Value::Scalar(Scalar::Decimal(Decimal::new(number.into(), 2))),
            ),
            (
                "sizes",
                Value::List(vec![Scalar::Boolean(true), integer.clone()]),
            ),
            (
                "notes",
                Value::Map(vec![
                    ("first".to_owned(), integer),
                    ("second".to_owned(), Scalar::Boolean(false)),
                ]),
            ),
        ];
        let mut items = Vec::new();
        let mut wrote = Vec::new();

        let mut write = |field: &str, text: String, explicit: Option<Type>, input: Input| {
            let path: FieldPath = format!("preference/me/{field}")
                .parse()
                .expect("a field path");
            wrote.push((path.clone(), text));
            items.push(SetItem {
                path,
                explicit_type: explicit,
                schema_type: None,
                input,
            });
        };

        for (field, value) in values {
            write(field, text_of(&value), None, Input::Typed(value));
        }

        let written = Input::Written {
            text: format!(" {number} "),
            readings: Vec::new(),
        };
        write("count", number.to_string(), Some(Type::Integer), written);
        let wall = self.world.wall_clock(node);
        self.say(|world| format!("{} writes several fields", world.name(node)));
        let done = self.command(
            node,
            command::Set {
                items,
                about: Vec::new(),
            },
        );

        if !self.model.is_tampered(node) {
            let stored = wrote
                .iter()
                .map(|(path, _)| self.world.stored_value(node, path).map(|(text, _)| text));
            let there = stored
                .zip(&wrote)
                .filter(|(stored, (_, text))| stored.as_ref() == Some(text))
                .count();
            assert!(
                there == 0 || there == wrote.len(),
                "I5: {there} of {} fields were written",
                wrote.len()
            );
        }

        for (path, text) in wrote {
            self.model.record_write(
                self.world,
                node,
                &path,
                &text,
                done.span,
                wall,
                done.acknowledged(),
            );
        }
    }

    /// A value that is sealed in pieces, and too long for a first message between two nodes.
    fn write_much(&mut self, node: NodeId) {
        let number = self.number();
        let path = "contact/me/street";
        let long = usize::try_from(self.rng.between(66_000, 250_000)).expect("a value has an end");
        let text = format!("text {number} {}", "x".repeat(long));
        let wall = self.world.wall_clock(node);
        self.say(|world| format!("{} writes much to {path}", world.name(node)));
        let done = self.command(node, set(path, &text));
        let path = path.parse().expect("a field path");
        self.model.record_write(
            self.world,
            node,
            &path,
            &text,
            done.span,
            wall,
            done.acknowledged(),
        );
    }

    /// Checks that a dry run predicts an import, and that repeating the import changes nothing.
    fn import_twice(&mut self, node: NodeId) {
        let texts = [self.text(), self.text(), self.text()];
        let first = self.rng.below(30);
        let wall = self.world.wall_clock(node);
        let wrote: Vec<(FieldPath, String)> = (first..)
            .zip(texts)
            .map(|(record, text)| {
                (
                    format!("consumption/r{record}/amount")
                        .parse()
                        .expect("a field path"),
                    text,
                )
            })
            .collect();

        let item = |(path, text): &(FieldPath, String)| ImportItem {
            about: self.world.about(node, &path.record),
            ..ImportItem::new(
                path.record.clone(),
                vec![(path.field.clone(), Value::text(text.clone()))],
            )
        };
        let items: Vec<ImportItem> = wrote.iter().map(item).collect();
        let import = |dry_run| {
            let items = items.clone();
            let source = "meter.csv".to_owned();
            allod_imports_engine::commands::Import {
                page: ImportPage {
                    items,
                    source,
                    dry_run,
                    consent: Consent::Given,
                    ..ImportPage::default()
                },
            }
        };
        self.say(|world| format!("{} imports the same twice", world.name(node)));
        let tried = self.command(node, import(true));
        let done = self.command(node, import(false));

        for (path, text) in &wrote {
            self.model.record_write(
                self.world,
                node,
                path,
                text,
                done.span,
                wall,
                done.acknowledged(),
            );
        }

        let again = self.command(node, import(false));
        if let [Some(tried), Some(done), Some(again)] = [&tried, &done, &again].map(counts) {
            assert_eq!(tried, done, "an import does other things than it said");
            assert_eq!(
                again.unchanged, again.records,
                "an import that was done changes something"
            );
        }
    }

    /// A column together with the ids of its records.
    fn lend_with_ids(&mut self, owner: NodeId) {
        let Some((peer, petname)) = self.peer(owner) else {
            return;
        };

        let selectors = ["transaction/*/id", "transaction/*/amount"].into_iter();
        let selectors: Vec<Selector> = selectors
            .map(|selector| selector.parse().expect("a selector"))
            .collect();
        self.say(|world| {
            format!(
                "{} lends transactions with their ids to {}",
                world.name(owner),
                world.name(peer)
            )
        });

        let lending = Lending {
            peer: petname.into(),
            selectors,
            purpose: purpose(),
            until: None,
            mode: Mode::Follow,
            terms: None,
        };

        let done = self.command(
            owner,
            command::Grant {
                lending,
                lease: None,
                address: None,
            },
        );
        self.gave(owner, &done);
    }

    /// Revokes everything that is lent to a peer, in one command.
    fn take_all_back(&mut self, owner: NodeId) {
        let Some((peer, petname)) = self.peer(owner) else {
            return;
        };

        self.say(|world| {
            format!(
                "{} takes back all from {}",
                world.name(owner),
                world.name(peer)
            )
        });
        let done = self.command(
            owner,
            command::RevokePeer {
                peer: petname.clone().into(),
                selectors: Vec::new(),
            },
        );
        self.took_back(owner, &done);

        if matches!(done.answer, Some(Ok(_))) && !self.model.is_tampered(owner) {
            // Grants that expire need not be revoked.
            let given = self.given_to(owner, &petname).into_iter();
            let mut given = given.filter(|facts| !facts.lost && facts.not_after.is_none());
            let left = given.find(|facts| facts.taken.iter().any(Option::is_none));
            assert!(
                left.is_none(),
                "I2: all was taken back, and {left:?} goes on"
            );
        }
    }

    // Asking.

    fn ask_in_detail(&mut self, company: NodeId) {
        let Some((peer, petname)) = self.peer(company) else {
            return;
        };

        let required = self.selectors(false);
        let optional = self.selectors(true);
        let mode = *self
            .rng
            .pick(&[Mode::Follow, Mode::Once, Mode::Reference])
            .expect("three modes");
        let until = self
            .world
            .wall_clock(company)
            .after(self.pace * Duration::from_secs(self.rng.between(600, 40_000)));
        self.say(|world| {
            format!(
                "{} asks {} in detail",
                world.name(company),
                world.name(peer)
            )
        });

        let lending = Lending {
            peer: petname.into(),
            selectors: required,
            purpose: purpose(),
            until: Some(until),
            mode,
            terms: None,
        };
        let reason = Some("to deliver".to_owned());
        let benefit = Some("it comes sooner".to_owned());

        self.command(
            company,
            command::Ask {
                lending,
                optional,
                reason,
                benefit,
                lease: None,
            },
        );
    }

    fn withdraw_ask(&mut self, company: NodeId) {
        let done = self.command(
            company,
            view::ListAsks {
                direction: Some(AskDirection::Out),
                only_open: false,
                page: full_page(),
            },
        );

        let Some(Ok((asks, _))) = done.answer else {
            return;
        };

        let open: Vec<_> = asks
            .items
            .into_iter()
            .filter(|ask| ask.state == AskState::Open)
            .collect();
        let Some(ask) = self.rng.pick(&open).map(|ask| ask.ask.clone()) else {
            return;
        };

        self.say(|world| format!("{} withdraws the ask {ask}", world.name(company)));
        self.command(company, command::WithdrawAsk { ask });
    }

    // Reading.

    /// Reads a whole record of a peer, which mixes copies and live reads.
    fn read_record(&mut self, reader: NodeId) {
        let Some((owner, petname)) = self.peer(reader) else {
            return;
        };

        self.say(|world| {
            format!(
                "{} reads a record of {}",
                world.name(reader),
                world.name(owner)
            )
        });
        let record: Path = "contact/me".parse().expect("a path");
        let done = self.command(reader, command::Get::new(vec![record], Some(petname)));
        let Some(Ok((fields, _))) = done.answer else {
            return;
        };

        if [reader, owner]
            .iter()
            .any(|node| self.model.is_tampered(*node))
        {
            return;
        }

        for field in fields {
            let path: FieldPath = field.path.parse().expect("a field path");
            let text = text_of(&field.value);
            let source = self.model.source_of_text(owner, &path, &text);
            let wrote = self.model.ever_had(owner, &source, &text);
            assert!(
                wrote,
                "I5: {} reads of {path} what its owner never wrote",
                self.world.name(reader)
            );
        }
    }

    // Peers.

    fn rename(&mut self, node: NodeId) {
        let Some((peer, old)) = self.peer(node) else {
            return;
        };

        let new = format!("friend {}", self.number());
        self.say(|world| format!("{} calls {} {new}", world.name(node), world.name(peer)));
        let done = self.command(
            node,
            command::Rename {
                old: old.clone(),
                new,
            },
        );

        if matches!(done.answer, Some(Ok(_))) {
            let found = self
                .command(node, command::Peer { name: old.into() })
                .answer;
            assert!(
                !matches!(found, Some(Ok(_))),
                "a peer is still there under its old name"
            );
        }
    }

    /// Two strangers find that the words differ, and a third node tries the same invitation. Nobody
    /// may end up paired.
    fn find_words_different(&mut self, one: NodeId) {
        let others = self
            .world
            .nodes
            .iter()
            .filter(|node| node.id != one && node.engine.is_some());
        let others: Vec<NodeId> = others.map(|node| node.id).collect();
        let have_met = |one, other| self.world.relationship_with(one, other).is_some();
        let strangers = others
            .iter()
            .copied()
            .filter(|other| !have_met(one, *other) && !have_met(*other, one));
        let strangers: Vec<NodeId> = strangers.collect();
        let Some(other) = self.rng.pick(&strangers).copied() else {
            return;
        };

        let is_reachable = !self.world.nodes[one.0].addresses().is_empty();
        let (inviter, scanner) = if is_reachable {
            (one, other)
        } else {
            (other, one)
        };
        self.say(|world| {
            format!(
                "{} and {} find different words",
                world.name(inviter),
                world.name(scanner)
            )
        });
        let done = self.command(inviter, command::Invite::new(Duration::from_secs(120)));
        let Some(Ok(((invited, text, _), _))) = done.answer else {
            return;
        };
        let Some((id, PairingStage::Comparing)) = self.accepted(scanner, &text) else {
            return;
        };

        if let Some(third) = others
            .into_iter()
            .find(|third| ![inviter, scanner].contains(third))
            && !self.model.is_tampered(inviter)
        {
            let shown = self
                .accepted(third, &text)
                .is_some_and(|(_, stage)| stage == PairingStage::Comparing);
            assert!(
                !shown,
                "{} scans an invitation that was used",
                self.world.name(third)
            );
        }

        let (trusting, careful) = if self.rng.below(2) == 0 {
            ((inviter, invited), (scanner, id))
        } else {
            ((scanner, id), (inviter, invited))
        };
        self.command(
            trusting.0,
            command::Confirm {
                id: trusting.1,
                words: WordsComparison::Same,
            },
        );

        self.command(
            careful.0,
            command::Confirm {
                id: careful.1,
                words: WordsComparison::Different,
            },
        );
        let paired = [(inviter, scanner), (scanner, inviter)]
            .map(|(node, other)| self.world.petname(node, other));
        assert_eq!(
            paired,
            [None, None],
            "two are paired who found different words"
        );
    }

    /// Accepts an invitation, and returns the pairing with its progress.
    fn accepted(
        &mut self,
        node: NodeId,
        text: &str,
    ) -> Option<(allod_protocol::model::id::InvitationId, PairingStage)> {
        let command = command::Accept {
            text: text.to_owned(),
            petname: None,
        };
        match self.command(node, command).answer {
            Some(Ok((view, _))) => Some((view.id, view.stage)),
            _ => None,
        }
    }

    /// Checks that the read-only commands succeed.
    fn look_around(&mut self, node: NodeId) {
        let few = || Page {
            limit: 3,
            after: None,
        };
        let shown = [
            command::Status {}.into_any(),
            command::Peers {}.into_any(),
            command::Invitations {}.into_any(),
            command::Sync { peer: None }.into_any(),
            view::ListGrants {
                direction: None,
                peer: None,
                page: few(),
            }
            .into_any(),
            view::ListAsks {
                direction: None,
                only_open: false,
                page: few(),
            }
            .into_any(),
            view::ListUses {
                peer: None,
                since: None,
                page: few(),
            }
            .into_any(),
            view::ListEntries {
                peer: None,
                since: None,
                page: few(),
            }
            .into_any(),
            command::List {
                kind: None,
                record: None,
                from: None,
                page: few(),
            }
            .into_any(),
        ];

        for command in shown {
            let words = format!("{command:?}");
            let [done] = self.commands(node, [command]);
            match done
                .answer
                .map(|outcome| outcome.map(downcast::<StatusView>))
            {
                Some(Ok(Some((status, _)))) if !self.model.is_tampered(node) => {
                    let there = self
                        .model
                        .present(node)
                        .filter(|(_, present)| present.is_some())
                        .count()
                        + self.world.gifts(node).len();
                    assert_eq!(
                        status.fields, there as u64,
                        "I5: {} counts other fields than it has",
                        status.name
                    );
                }
                Some(Err(refusal)) => {
                    panic!("{} refused {words}: {refusal:?}", self.world.name(node))
                }
                _ => {}
            }
        }
    }
}

fn counts(done: &Done<ImportedView>) -> Option<ImportCounts> {
    match &done.answer {
        Some(Ok((view, _))) => Some(view.counts),
        _ => None,
    }
}
