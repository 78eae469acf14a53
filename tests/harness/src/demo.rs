//! The world that `allod demo --keep` leaves running.

use std::path::PathBuf;

use serde_json::Value;

use crate::{Node, Outcome, World, until};

/// A running demo, which ends when it is dropped.
pub struct Demo {
    pub ana: Node,
    pub shop: Node,
    /// The link to Ana's page.
    pub ana_link: String,
    /// The link to the shop's page.
    pub shop_link: String,
    /// The address of the shop's website.
    pub web_shop_link: String,
    /// The folder that has all its homes.
    pub folder: PathBuf,
}

impl Demo {
    /// Starts it in this language, with its folder in the world's.
    ///
    /// # Panics
    /// If one of its steps fails.
    #[must_use]
    pub fn start(world: &World, lang: &str) -> Self {
        let mut command = world
            .uninitialised_node("unused")
            .command(&["demo", "--keep", "--json", "--lang", lang]);
        let kept = Outcome::from_command(command.env("TMPDIR", world.directory()), b"")
            .json()
            .expect("the demo passes");
        let text = |value: &Value| value.as_str().expect("a text").to_owned();
        let node = |name: &str| {
            Node::at(
                name,
                text(&kept["homes"][name]).into(),
                Vec::new(),
                world.engine(),
            )
        };

        let ana = node("ana");
        let folder = ana
            .home
            .parent()
            .expect("a home lies in the folder")
            .to_owned();
        let pages = &kept["pages"];
        Self {
            ana,
            shop: node("shop"),
            ana_link: text(&pages["ana"]),
            shop_link: text(&pages["shop"]),
            web_shop_link: text(&pages["web_shop"]),
            folder,
        }
    }
}

impl Drop for Demo {
    fn drop(&mut self) {
        // The test may have stopped it already.
        let _ = self.ana.try_run("stop");
        if !std::thread::panicking() {
            until("the demo's folder is removed", 60, || !self.folder.exists());
        }
    }
}
