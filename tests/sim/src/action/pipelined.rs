//! Actions that submit several commands without waiting for answers.
//!
//! The commands take effect in order, even if one commit holds all of them.

use allod_protocol::{
    model::path::{FieldPath, Path, Selector},
    step::command::{self, Command, Direction, Lending, Mode},
};

use super::{Actors, Done, FIELDS, purpose};
use crate::{
    network::NodeId,
    scenario::{set, text_of},
};

impl Actors<'_> {
    /// Does several things at once.
    pub(super) fn act_at_once(&mut self, owner: NodeId) {
        match self.rng.below(3) {
            0 => self.write_around_a_revocation(owner),
            1 => self.lend_and_remove(owner),
            _ => self.take_back_twice(owner),
        }
    }

    /// Writes one field before revoking all grants to a peer, and another afterwards. The second
    /// must not be delivered.
    fn write_around_a_revocation(&mut self, owner: NodeId) {
        let Some((peer, petname)) = self.peer(owner) else {
            return;
        };

        let fields: Vec<FieldPath> = FIELDS
            .iter()
            .map(|field| field.parse().expect("a field path"))
            .collect();
        let Some(before) = self.rng.pick(&fields).cloned() else {
            return;
        };

        let others: Vec<FieldPath> = fields
            .into_iter()
            .filter(|field| *field != before)
            .collect();
        let Some(after) = self.rng.pick(&others).cloned() else {
            return;
        };

        let first = self.text();
        let second = self.text();
        let wall = self.world.wall_clock(owner);
        self.say(|world| {
            format!(
                "{} writes, takes all back from {}, and writes",
                world.name(owner),
                world.name(peer)
            )
        });

        let [wrote_first, took_back, wrote_second, read] = self.commands(
            owner,
            [
                set(&before.to_string(), &first).into_any(),
                command::RevokePeer {
                    peer: petname.clone().into(),
                    selectors: Vec::new(),
                }
                .into_any(),
                set(&after.to_string(), &second).into_any(),
                command::Get::new(vec![Path::Field(after.clone())], None).into_any(),
            ],
        );

        let [wrote_first, wrote_second] =
            &[wrote_first, wrote_second].map(Done::of::<command::Set>);
        let took_back = took_back.of::<command::RevokePeer>();
        let read = read.of::<command::Get>();
        self.took_back(owner, &took_back);
        for (path, text, wrote) in [
            (&before, &first, wrote_first),
            (&after, &second, wrote_second),
        ] {
            self.model.record_write(
                self.world,
                owner,
                path,
                text,
                wrote.span,
                wall,
                wrote.acknowledged(),
            );
            if let Some(Ok((_, told))) = &wrote.answer {
                self.check_copies(owner, path, told, Some(text));
            }
        }

        if self.model.is_tampered(owner) {
            return;
        }
        let Some(Ok(_)) = &wrote_second.answer else {
            return;
        };

        if let Some(Ok((fields, _))) = &read.answer {
            assert_eq!(
                text_of(&fields[0].value),
                second,
                "I5: {} reads what it had before",
                self.world.name(owner)
            );
        }

        let as_it_was =
            !self.model.is_tampered(peer) && !self.model.restored_us.contains_key(&owner);
        if took_back.answer.is_none() || !as_it_was {
            return;
        }

        for facts in self.given_to(owner, &petname) {
            let places = (0..)
                .zip(&facts.selectors)
                .filter(|(_, one)| **one == Selector::Field(after.clone()));
            for (place, selector) in places {
                let late =
                    self.world.held_text(peer, facts.id, place, None).as_ref() == Some(&second);
                assert!(
                    !late,
                    "I1: {} got {selector}, written after it was taken back",
                    self.world.name(peer)
                );
            }
        }
    }

    /// A field is lent, and removed before anybody has it.
    fn lend_and_remove(&mut self, owner: NodeId) {
        let Some((peer, petname)) = self.peer(owner) else {
            return;
        };

        let there = self
            .model
            .present(owner)
            .filter(|(_, present)| present.is_some())
            .map(|(path, _)| path.clone());
        let there: Vec<FieldPath> = there.collect();
        let Some(path) = self.rng.pick(&there).cloned() else {
            return;
        };

        self.say(|world| {
            format!(
                "{} lends {path} to {}, and removes it",
                world.name(owner),
                world.name(peer)
            )
        });
        let selectors = vec![Selector::Field(path.clone())];
        let lending = Lending {
            peer: petname.into(),
            selectors,
            purpose: purpose(),
            until: None,
            mode: Mode::Follow,
            terms: None,
        };

        let lend = command::Grant {
            lending,
            lease: None,
            address: None,
        };
        let remove = command::Remove {
            path: Path::Field(path.clone()),
        };
        let [lent, removed] = self.commands(owner, [lend.into_any(), remove.into_any()]);
        let removed = removed.of::<command::Remove>();
        self.gave(owner, &lent.of::<command::Grant>());
        self.model
            .record_removal(self.world, owner, &path, removed.acknowledged());
        if let Some(Ok((_, told))) = &removed.answer {
            self.check_copies(owner, &path, told, None);
        }
    }

    /// Revokes a grant twice at once. Only one of the commands ends it.
    fn take_back_twice(&mut self, owner: NodeId) {
        let given = self.world.stored_grants(owner, Direction::Given);
        let going: Vec<_> = given
            .iter()
            .filter(|grant| grant.ended.is_none())
            .map(|grant| grant.id)
            .collect();
        let Some(grant) = self.rng.pick(&going).copied() else {
            return;
        };

        self.say(|world| format!("{} takes back {grant}, twice", world.name(owner)));
        let revoke = || {
            command::RevokeGrant {
                grant: grant.to_full_string(),
            }
            .into_any()
        };
        let done = self
            .commands(owner, [revoke(), revoke()])
            .map(Done::of::<command::RevokeGrant>);
        for one in &done {
            self.took_back(owner, one);
        }

        let times = done
            .iter()
            .filter(|one| matches!(one.answer, Some(Ok(_))))
            .count();
        assert!(
            times < 2,
            "{} took back {grant} twice",
            self.world.name(owner)
        );
    }
}
