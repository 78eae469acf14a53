//! Runs the end-to-end tests of `tests/lab` in which nodes behind real routers meet, through relays
//! or a forwarded port.

use std::process::Command;

use allod_harness::{Outcome, binary, require_tools, root};

fn holds(scenario: &str) {
    holds_in("reach.py", scenario);
}

/// Runs one end-to-end test of a file in `tests/lab`.
pub fn holds_in(file: &str, scenario: &str) {
    holds_with(file, scenario, &[]);
}

/// The same, with these variables in its environment.
pub fn holds_with(file: &str, scenario: &str, environment: &[(&str, &str)]) {
    require_tools(&["unshare", "ip", "nft", "openssl", "python3"]);
    assert_eq!(
        Outcome::from_command(Command::new("unshare").args(["-nm", "true"]), b"").exit,
        0,
        "network namespaces need root"
    );

    let mut lab = Command::new("python3");
    lab.envs(environment.iter().copied());
    let ended = lab
        .arg("-B")
        .arg(root().join("tests/lab").join(file))
        .arg(scenario)
        .env("ALLOD_BIN", binary())
        .output();
    let ended = ended.unwrap();
    assert!(
        ended.status.success(),
        "{}",
        String::from_utf8_lossy(&ended.stderr)
    );
}

#[test]
fn two_homes_without_a_relay_are_told_that_they_need_one() {
    holds("no_relay");
}

#[test]
fn two_homes_behind_the_hardest_routers_pair_lend_and_take_back() {
    holds("hard_routers");
}

#[test]
fn a_small_shops_counter_code_works_through_a_relay_that_the_customer_agreed_to() {
    holds("counter_code");
}

#[test]
fn a_proxy_hides_her_address_and_keeps_its_password_and_locking_ends_all_contact() {
    holds("proxy_and_lock");
}

#[test]
fn a_change_and_a_taking_back_arrive_although_the_two_are_never_online_together() {
    holds("asleep");
}

#[test]
fn both_move_and_meet_again_at_a_relay_that_lost_its_disk() {
    holds("both_move");
}

#[test]
fn either_of_two_relays_is_enough() {
    holds("relay_dies");
}

#[test]
fn status_says_how_a_node_is_reached_and_a_public_company_is_dialled_directly() {
    holds("says_how");
}

#[test]
fn a_network_that_drops_one_ip_family_stops_neither_a_pairing_nor_a_revocation() {
    holds_in("paths.py", "one_family");
}

#[test]
fn a_daemon_that_was_started_at_home_takes_the_offices_proxy_from_a_command() {
    holds_in("paths.py", "home_and_office");
}

#[test]
fn the_systems_proxy_gets_a_name_that_nobody_checked_only_after_her_yes() {
    holds_in("paths.py", "office_without_names");
}

#[test]
fn a_shop_without_a_relay_is_dialled_through_the_systems_proxy() {
    holds_in("paths.py", "shop_through_proxy");
}

#[test]
fn a_socks_proxy_outlasts_commands_and_restarts_until_she_replaces_or_removes_it() {
    holds_in("paths.py", "socks_stays");
}

#[test]
fn a_new_socks_proxy_ends_direct_connections_and_doctor_notices_a_dead_one() {
    holds_in("paths.py", "socks_ends_direct");
}

#[test]
fn a_pairing_without_an_open_path_names_the_true_cause() {
    holds_in("paths.py", "true_causes");
}

fn holds_with_miniupnpd(scenario: &str) {
    assert!(
        std::path::Path::new("/usr/sbin/miniupnpd").exists(),
        "this test needs miniupnpd"
    );
    holds_in("outside.py", scenario);
}

#[test]
fn a_router_forwards_the_port_only_while_the_owner_wants_it_and_a_call_from_outside_is_remembered()
{
    holds_with_miniupnpd("forwarded_port");
}

#[test]
fn a_providers_nat_is_recognised_and_a_relay_works_behind_it() {
    holds_with_miniupnpd("providers_nat");
}
