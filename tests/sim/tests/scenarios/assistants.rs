//! Tests of an assistant's engine beside the person's, under a clock that the test moves.

use std::time::Duration;

use allod_crypto::{Phrase, Protection, Vault};
use allod_protocol::{
    engine::{Settings, host::Host},
    model::{
        answer::{Month, MonthlyAnswers},
        path::Path,
        purpose::Purpose,
        relay::ComputedAnswer,
        time::{Now, Timestamp},
        value::{Scalar, Value},
    },
    operations::{restore, view},
    record::answers::PinAnswers,
    sharing::agent::{AgentId, PERSON},
    step::{
        command::{
            self, Command, Input, Lending, Mode, NodeKind, Outcome, Page, PurgeState, SetItem,
            Ticket,
        },
        effect::Effect,
        event::Event,
        store::View,
        table::Table,
    },
};
use allod_sim::{disk::SimDisk, rng::TestRng, world::typed};

const CITY: &str = "contact/me/city";
const MINUTE: Duration = Duration::from_secs(60);

struct Home {
    host: Host,
    store: SimDisk,
    phrase: Phrase,
    rng: TestRng,
    now: Now,
}

fn open(store: &mut SimDisk, vault: Vault, now: Now, rng: &mut TestRng) -> Host {
    let settings = Settings::new("Ana", NodeKind::Person);
    let (host, step) = Host::open(store, vault, settings, now, rng).unwrap();
    store.commit(&step.writes).unwrap();
    host
}

impl Home {
    fn with_max() -> Self {
        let mut rng = TestRng::stream(1, "assistants");
        let mut store = SimDisk::new(Vec::new());
        let now = Now {
            wall: Timestamp::from_millis(1_800_000_000_000),
            running: Duration::ZERO,
        };
        let (vault, phrase) = Vault::create(Protection::Passphrase(b"hers"), &mut rng);
        let mut home = Self {
            host: open(&mut store, vault, now, &mut rng),
            store,
            phrase,
            rng,
            now,
        };

        let city = SetItem {
            path: CITY.parse().unwrap(),
            explicit_type: None,
            schema_type: None,
            input: Input::Typed(Value::text("Lyon")),
        };
        home.does(command::Set {
            items: vec![city],
            about: Vec::new(),
        })
        .unwrap();
        home.add().unwrap();
        home
    }

    fn handle(&mut self, event: Event) -> Option<Outcome> {
        let step = self
            .host
            .handle(event, self.now, &mut self.rng, &self.store)
            .unwrap();
        self.store.commit(&step.writes).unwrap();
        step.effects
            .into_iter()
            .fold(None, |reply, effect| match effect {
                Effect::Reply { outcome, .. } => Some(outcome),
                Effect::ReplaceVault => self.handle(Event::VaultReplaced).or(reply),
                Effect::Dial { .. } | Effect::Send { .. } => {
                    panic!("it reaches for the network: {effect:?}")
                }
                _ => reply,
            })
    }

    /// Lets time pass, and returns the answer that came meanwhile.
    fn wait(&mut self, span: Duration) -> Option<Outcome> {
        self.now = Now {
            wall: self.now.wall.after(span),
            running: self.now.running + span,
        };
        let mut reply = None;
        while self.host.wake_in(self.now) == Some(Duration::ZERO) {
            reply = self.handle(Event::Tick).or(reply);
        }
        reply
    }

    fn does<C: Command>(&mut self, command: C) -> Result<C::Output, &'static str> {
        let reply = self
            .handle(Event::Command {
                ticket: Ticket(1),
                command: command.into_any(),
            })
            .or(self.wait(Duration::ZERO));
        reply
            .expect("nothing waits for a timeout")
            .map(|answer| typed(answer).0)
            .map_err(|refusal| refusal.id())
    }

    fn add(&mut self) -> Result<(), &'static str> {
        self.does(command::AddAgent {
            name: "Max".into(),
            company: None,
        })
    }

    fn max<C: Command>(&mut self, command: C) -> Result<C::Output, &'static str> {
        self.does(command::AsAgent(AgentId::from_name("Max"), command))
    }

    fn for_a_day(&self, peer: &str, selector: &str) -> Lending {
        let selectors = vec![selector.parse().unwrap()];
        let purpose = Purpose::parse("service").unwrap();
        Lending {
            peer: peer.into(),
            selectors,
            purpose,
            until: Some(self.now.wall.after(1_440 * MINUTE)),
            mode: Mode::Reference,
            terms: None,
        }
    }

    fn lend(
        &mut self,
        selector: &str,
        until: Option<Timestamp>,
        mode: Option<Mode>,
    ) -> Result<command::GrantedView, &'static str> {
        let ask = command::Ask {
            lending: self.for_a_day(PERSON, selector),
            optional: Vec::new(),
            reason: None,
            benefit: None,
            lease: None,
        };
        let ask = self.max(ask)?;
        self.does(command::AnswerAsk {
            ask,
            only: Vec::new(),
            until,
            mode,
            lease: None,
            terms: None,
            address: None,
        })
    }

    fn reads(&mut self) -> bool {
        self.max(command::Get::new(
            vec![Path::Field(CITY.parse().unwrap())],
            Some(PERSON.into()),
        ))
        .is_ok()
    }

    fn restart(&mut self, meanwhile: impl FnOnce(&mut Self, &mut Vault)) {
        let mut vault = Vault::read(&self.host.person().vault_bytes(&mut self.rng))
            .unwrap()
            .unlock_phrase(&self.phrase)
            .unwrap();
        meanwhile(self, &mut vault);
        self.host = open(&mut self.store, vault, self.now, &mut self.rng);
    }
}

#[test]
fn a_loan_ends_after_an_hour_whatever_was_asked_and_the_assistant_still_works_months_later() {
    let mut home = Home::with_max();
    home.does(command::AddAgent {
        name: "Eve".into(),
        company: None,
    })
    .unwrap();
    for _ in 0..3 {
        home.lend(CITY, None, None).unwrap();
        home.wait(59 * MINUTE);
        home.restart(|_, _| ());
        assert!(home.reads());
        home.wait(MINUTE);
        assert!(!home.reads());
        home.wait(40 * 1_440 * MINUTE);
    }
}

#[test]
fn an_assistant_gets_no_copy_no_column_no_more_than_a_day_and_nothing_unasked() {
    let mut home = Home::with_max();
    let tries = [
        home.lend(CITY, None, Some(Mode::Follow)),
        home.lend("contact/*/city", None, None),
        home.lend(CITY, Some(home.now.wall.after(1_441 * MINUTE)), None),
        home.does(command::Grant {
            lending: home.for_a_day("Max", CITY),
            lease: None,
            address: None,
        }),
    ];
    assert_eq!(tries.map(Result::unwrap_err), ["agent-terms"; 4]);
    assert_eq!(home.add().unwrap_err(), "agent-name-taken");
}

#[test]
fn on_a_full_disk_an_assistant_can_be_removed_and_none_can_be_added() {
    let mut home = Home::with_max();
    home.lend(CITY, None, None).unwrap();
    home.handle(Event::DiskFull { is_full: true });
    assert!(home.reads());
    home.does(command::Forget { peer: "Max".into() }).unwrap();
    assert_eq!(home.add().unwrap_err(), "disk-full");
    home.wait(10 * MINUTE);
    for table in [Table::Agents, Table::AgentVaults, Table::AgentRows] {
        assert_eq!(home.store.scan(&[table.byte()], None, 1).unwrap(), []);
    }
}

#[test]
fn removing_restoring_or_dropping_the_passphrase_leaves_nothing_to_the_next_assistant_of_that_name()
{
    let ends: [fn(&mut Home); 3] = [
        |home| drop(home.does(command::Forget { peer: "Max".into() }).unwrap()),
        |home| home.restart(|home, vault| vault.set_passphrase(Protection::None, &mut home.rng)),
        |home| {
            home.restart(|home, vault| {
                let (writes, _) = restore::prepare_page(
                    &home.store,
                    vault,
                    NodeKind::Person,
                    home.now,
                    &mut home.rng,
                    None,
                )
                .unwrap();
                home.store.commit(&writes).unwrap();
            });
        },
    ];
    for end in ends {
        let mut home = Home::with_max();
        home.lend(CITY, None, None).unwrap();
        end(&mut home);
        home.wait(10 * MINUTE);
        for table in [Table::Agents, Table::AgentVaults, Table::AgentRows] {
            assert_eq!(home.store.scan(&[table.byte()], None, 1).unwrap(), []);
        }

        let Ok(grants) = home.does(view::ListGrants {
            direction: None,
            peer: Some("Max".into()),
            page: Page::ALL,
        }) else {
            panic!()
        };
        assert_eq!(grants.items[0].purge, PurgeState::Confirmed);
        home.add().unwrap();
        assert!(!home.reads());
    }
}

#[test]
fn an_assistant_keeps_reading_the_answer_of_the_month_that_it_was_lent() {
    let mut home = Home::with_max();
    let answer = ComputedAnswer::AgeBand;
    let fix = |month, band| {
        let month = Month {
            year: 2027,
            month,
            ends: Timestamp::NEVER,
        };
        PinAnswers(MonthlyAnswers {
            month,
            values: vec![(answer, Scalar::Integer(band))],
            typed: Vec::new(),
        })
    };
    home.does(fix(1, 26)).unwrap();
    home.lend(answer.as_str(), None, None).unwrap();
    home.wait(MINUTE);
    home.does(fix(2, 35)).unwrap();

    let read = home
        .max(command::Get::new(
            vec![Path::Field(answer.path())],
            Some(PERSON.into()),
        ))
        .unwrap();
    assert_eq!(read[0].value.to_string(), "26");
}
