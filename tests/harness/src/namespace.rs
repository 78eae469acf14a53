//! Simulated hosts, made of network namespaces on one bridge, each with its own firewall. This
//! needs root.

use std::{
    process::{Command, Stdio},
    sync::atomic::{AtomicU8, Ordering},
};

use super::require_tools;

/// Hosts that can reach each other. They are removed on drop.
pub struct Network {
    bridge: String,
    hosts: Vec<String>,
    subnet: u8,
}

impl Network {
    /// Creates the hosts.
    ///
    /// # Panics
    /// Without iproute2, nftables or root.
    #[must_use]
    pub fn new(hosts: usize) -> Self {
        static NEXT: AtomicU8 = AtomicU8::new(0);
        require_tools(&["ip", "nft"]);
        let number = NEXT.fetch_add(1, Ordering::Relaxed);
        let tag = format!("{:x}{number}", std::process::id());
        let subnet = (std::process::id() % 120) as u8 * 2 + number % 2;
        let mut network = Self {
            bridge: format!("ab{tag}"),
            hosts: Vec::new(),
            subnet,
        };
        assert!(network.make(&tag, hosts), "network namespaces need root");
        network
    }

    fn make(&mut self, tag: &str, hosts: usize) -> bool {
        let bridge = self.bridge.clone();
        if !ip(&format!("link add {bridge} type bridge")) || !ip(&format!("link set {bridge} up")) {
            return false;
        }

        (0..hosts).all(|host| {
            let name = format!("an{tag}-{host}");
            let outside = format!("av{tag}-{host}");
            self.hosts.push(name.clone());
            [
                format!("netns add {name}"),
                format!("link add {outside} type veth peer name eth0 netns {name}"),
                format!("link set {outside} master {bridge} up"),
                format!("-n {name} addr add {}/24 dev eth0", self.address(host)),
                format!("-n {name} link set eth0 up"),
                format!("-n {name} link set lo up"),
            ]
            .iter()
            .all(|line| ip(line))
        })
    }

    /// The address of a host.
    #[must_use]
    pub fn address(&self, host: usize) -> String {
        format!("10.77.{}.{}", self.subnet, host + 1)
    }

    /// The prefix that runs a command on a host.
    #[must_use]
    pub fn command_prefix(&self, host: usize) -> Vec<String> {
        ["ip", "netns", "exec", &self.hosts[host]]
            .map(str::to_owned)
            .to_vec()
    }

    /// Stops `host` from opening connections to `others`. It still answers theirs.
    ///
    /// # Panics
    /// When the firewall takes no rule.
    pub fn block_outgoing(&self, host: usize, others: &[usize]) {
        let mut rules =
            "add table inet door\nadd chain inet door out { type filter hook output priority 0; }\n".to_owned();
        for other in others {
            let address = self.address(*other);
            rules.push_str(&format!(
                "add rule inet door out ip daddr {address} ct state new drop\n"
            ));
        }
        self.firewall(host, &rules);
    }

    /// Keeps a host's announcements from reaching the others.
    ///
    /// # Panics
    /// When the firewall takes no rule.
    pub fn drop_mdns_of(&self, host: usize) {
        let rules = "add table inet quiet
            add chain inet quiet out { type filter hook output priority 0; }
            add rule inet quiet out udp sport 5353 drop\n";
        self.firewall(host, rules);
    }

    /// Adds rules to a host's firewall.
    ///
    /// # Panics
    /// When it does not take them.
    pub fn firewall(&self, host: usize, rules: &str) {
        let mut nft = Command::new("ip");
        nft.args(["netns", "exec", &self.hosts[host], "nft", "-f", "-"]);
        let outcome = super::Outcome::from_command(&mut nft, rules.as_bytes());
        assert_eq!(outcome.exit, 0, "{outcome}");
    }

    /// Runs a line of the shell on a host.
    ///
    /// # Panics
    /// When it fails.
    pub fn run_on(&self, host: usize, line: &str) {
        let mut shell = Command::new("ip");
        let outcome = super::Outcome::from_command(
            shell.args(["netns", "exec", &self.hosts[host], "sh", "-ec", line]),
            b"",
        );
        assert_eq!(outcome.exit, 0, "{line}: {outcome}");
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        for host in &self.hosts {
            ip(&format!("netns del {host}"));
        }
        ip(&format!("link del {}", self.bridge));
    }
}

/// Runs `ip`, and returns whether it succeeded.
fn ip(line: &str) -> bool {
    let mut command = Command::new("ip");
    let status = command
        .args(line.split(' '))
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status();
    status.is_ok_and(|status| status.success())
}
