//! A few of the random runs of `simulate`, as ordinary tests.

use allod_sim::simulation::Simulation;
use allod_sim::theft::Theft;

#[test]
fn a_seed_gives_the_same_run_twice_to_the_last_byte() {
    // One seed for each fault profile.
    for seed in 0..8 {
        let [one, other] = [(); 2].map(|()| Simulation::from_seed(seed).run());
        assert!(
            one.steps > 100 && one.digest != [0; 32],
            "seed {seed} does some work"
        );
        assert_eq!(one, other, "seed {seed}");
    }
}

#[test]
fn two_seeds_give_two_runs() {
    assert_ne!(
        Simulation::from_seed(1).run().digest,
        Simulation::from_seed(9).run().digest
    );
}

#[test]
fn taking_back_holds_beside_thieves_closed_phones_and_lost_relays() {
    let reports = Vec::from_iter((0..12).map(|seed| Theft::from_seed(seed).run()));
    for fault in [
        "a thief uses a backup",
        "a device stays closed",
        "relay lost its disk",
        "a relay ends",
        "both sides are restored",
    ] {
        assert!(
            reports
                .iter()
                .any(|report| report.faults.contains_key(fault)),
            "{fault}"
        );
    }
    assert!(
        reports
            .iter()
            .flat_map(|report| report.events.values())
            .sum::<u64>()
            > 0,
        "nothing was ever confirmed"
    );
}
