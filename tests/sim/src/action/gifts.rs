//! Actions in which companies give invoices, and holders accept them or give grants back.

use allod_protocol::{
    model::path::RecordPath,
    sharing::gift::acceptance::Decide,
    step::command::{self, Direction, Lending, Mode, NodeKind},
};

use super::{Actors, purpose};
use crate::network::NodeId;

impl Actors<'_> {
    /// Gives an invoice, or gives a grant back.
    pub fn give_or_give_back(&mut self) {
        let Some(actor) = self.someone() else { return };
        if self.world.nodes[actor.0].kind == NodeKind::Company && self.rng.below(5) > 0 {
            self.give(actor);
        } else if self.rng.below(3) == 0 {
            self.give_back(actor);
        }
    }

    /// Writes an invoice about a peer, and half of the time gives it or all of that peer's
    /// invoices.
    fn give(&mut self, company: NodeId) {
        let Some((peer, petname)) = self.peer(company) else {
            return;
        };

        let record: RecordPath = format!("invoice/r{}", self.rng.below(4))
            .parse()
            .expect("a record");
        self.write(company, &format!("{record}/total"));
        let about = vec![(record.clone(), self.world.id_of(company, &petname))];
        let done = self.command(
            company,
            command::Set {
                items: Vec::new(),
                about,
            },
        );
        self.model
            .abouts
            .observe(self.world, company, &record, done.span);
        let selector = match self.rng.below(4) {
            0 => format!("{record}/total"),
            1 => "invoice/*/total".to_owned(),
            _ => return,
        };

        // A person's acceptance changes nothing on the wire. A company refuses the gift unless it
        // accepted beforehand.
        if self.world.is_running(peer)
            && self.rng.below(2) == 0
            && let Some(giver) = self.world.petname(peer, company)
        {
            self.say(|world| {
                format!(
                    "{} accepts the invoices of {}",
                    world.name(peer),
                    world.name(company)
                )
            });
            let decide = Decide {
                peer: giver,
                kind: record.kind.clone(),
                accepts: true,
            };
            self.command(peer, decide);
        }

        self.say(|world| {
            format!(
                "{} gives {selector} to {}",
                world.name(company),
                world.name(peer)
            )
        });
        let selectors = vec![selector.parse().expect("a selector")];
        let lending = Lending {
            peer: petname.into(),
            selectors,
            purpose: purpose(),
            until: None,
            mode: Mode::Give,
            terms: None,
        };

        let done = self.command(
            company,
            command::Grant {
                lending,
                lease: None,
                address: None,
            },
        );
        self.gave(company, &done);
    }

    fn give_back(&mut self, holder: NodeId) {
        let mut held = self.world.stored_grants(holder, Direction::Held);
        held.retain(|grant| grant.ended.is_none());
        let Some(grant) = self.rng.pick(&held) else {
            return;
        };

        self.say(|world| format!("{} gives back {}", world.name(holder), grant.id));
        self.model.given_back.insert(grant.id);
        let done = self.long_job(
            "giving back cut off",
            holder,
            command::GiveBack {
                grant: grant.shown_id.into(),
            },
        );

        if matches!(done.answer, Some(Ok(_))) {
            let kept = grant
                .live_indexes()
                .into_iter()
                .any(|place| self.world.has_key(holder, grant.shown_id, place));
            assert!(
                !kept,
                "I2: {} gave back {} and has a key of it",
                self.world.name(holder),
                grant.id
            );
        }
    }
}
