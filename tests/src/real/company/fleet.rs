//! The company's nodes: a writer and a standby, which its operator keeps running.

use std::{
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use allod_harness::{Gateway, company::store_files, free_port};

use super::within;
use crate::real::{
    kill::{begin, spoke_of_a_panic},
    process::{Node, tail},
};

/// An older program needs the option.
const JOIN: [&str; 3] = ["join", "--shard", "0"];

pub struct Fleet {
    pub homes: Vec<Node>,
    /// Those of the homes, in the same order.
    pub gateways: Vec<Gateway>,
    /// The secret of the programs' key.
    pub key: String,
    /// How many writers ended because they were fenced.
    pub fenced: usize,
    files: [PathBuf; 2],
}

impl Fleet {
    /// Starts a company with a mirror in the same database.
    pub fn start(exe: &Path, dir: &Path, url: &str) -> Result<Self, String> {
        let files = store_files(dir, url);
        let mut fleet = Self {
            homes: Vec::new(),
            gateways: Vec::new(),
            key: String::new(),
            fenced: 0,
            files,
        };
        let places = [(); 2].map(|()| format!("/ip4/127.0.0.1/udp/{}/quic-v1", free_port()));
        for (place, letter) in places.iter().zip(["a", "b"]) {
            let name = format!("shop-{letter}");
            let address = format!("127.0.0.1:{}", free_port());
            let mut node = Node::new(exe, &dir.join(&name), &name, vec![place.clone()]);
            let words = [
                "--standby",
                "--gateway",
                &address,
                "--announce",
                &places[0],
                "--announce",
                &places[1],
            ];
            node.run_with = words.map(str::to_owned).to_vec();

            if letter == "a" {
                node.init("sled", "company");
                node.store(&["move"], &fleet.files)?;
            } else {
                node.store(&JOIN, &fleet.files)?;
            }
            begin(&mut node)?;
            fleet.homes.push(node);
            fleet.gateways.push(Gateway { address });
        }

        fleet.key = fleet.add_key("programs")?;
        let writer = fleet.writer()?;
        fleet.homes[writer].does(&[
            "admin",
            "mirror",
            "set",
            "--url-file",
            &fleet.files[0].to_string_lossy(),
        ])?;
        Ok(fleet)
    }

    /// Adds a key for the company's programs at the writer, and returns its secret.
    pub fn add_key(&mut self, name: &str) -> Result<String, String> {
        let writer = self.writer()?;
        let made = self.homes[writer].does(&[
            "admin",
            "key",
            "add",
            name,
            "--scope",
            "give,read:DeliveryOfGoods",
        ])?;
        Ok(made["secret"].as_str().expect("a secret").to_owned())
    }

    /// Stops a node as its service would.
    pub fn stop(&mut self, home: usize) -> Result<(), String> {
        let node = &mut self.homes[home];
        node.stop()
            .map_err(|ended| format!("{} did not stop in order: {ended:?}", node.name))?;
        spoke_of_a_panic(node).map_or(Ok(()), Err)
    }

    /// Starts a stopped home with another program.
    pub fn start_as(&mut self, home: usize, exe: &Path) -> Result<(), String> {
        exe.clone_into(&mut self.homes[home].exe);
        begin(&mut self.homes[home])
    }

    /// Waits until there is one writer and one standby, and returns the writer. A fenced node is
    /// started again.
    pub fn writer(&mut self) -> Result<usize, String> {
        within("a writer and a standby", || {
            self.restart_if_fenced(0)?;
            self.restart_if_fenced(1)?;
            Ok(match (self.role(0).as_str(), self.role(1).as_str()) {
                ("writer", "standby") => Some(0),
                ("standby", "writer") => Some(1),
                _ => None,
            })
        })
    }

    /// Waits until the other home writes, and returns that.
    pub fn successor(&self, home: usize) -> Result<usize, String> {
        let other = home ^ 1;
        within(
            &format!("the takeover by {}", self.homes[other].name),
            || Ok((self.role(other) == "writer").then_some(other)),
        )
    }

    /// Kills a node and deletes its home.
    pub fn destroy(&mut self, home: usize) -> Result<(), String> {
        let node = &mut self.homes[home];
        node.kill();
        fs::remove_dir_all(&node.home).expect("the home is there");
        spoke_of_a_panic(node).map_or(Ok(()), Err)
    }

    /// Starts a new home in the place of one that was destroyed.
    pub fn replace(&mut self, home: usize) -> Result<(), String> {
        self.homes[home].store(&JOIN, &self.files)?;
        begin(&mut self.homes[home])
    }

    /// Returns whether the node had ended. Any end but that of a fenced writer is a finding.
    pub fn restart_if_fenced(&mut self, home: usize) -> Result<bool, String> {
        let node = &mut self.homes[home];
        let Some(ended) = node.wait(Duration::ZERO) else {
            return Ok(false);
        };

        if ended.is_plain() != Ok(1) || !ended.said.contains("node-shard-fenced") {
            return Err(format!(
                "{} ended with {:?}: {}",
                node.name,
                ended.exit,
                tail(&ended.said)
            ));
        }

        self.fenced += 1;
        begin(node).map(|()| true)
    }

    fn role(&self, home: usize) -> String {
        let status = self.homes[home]
            .api()
            .get("/v1/status", &[])
            .unwrap_or_default();
        status["role"].as_str().unwrap_or_default().to_owned()
    }
}
