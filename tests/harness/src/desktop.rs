//! A fake desktop account without systemd, whose browser only records the address that it is given.

use std::{fs, os::unix::fs::PermissionsExt, path::PathBuf, process::Command};

use super::{Node, World, binary, eventually};

/// The account. Nodes that were started in it end with it.
pub struct Desktop {
    pub folder: PathBuf,
    /// The usual home, which is not made yet.
    pub node: Node,
    /// Further variables of the session.
    pub environment: Vec<(String, String)>,
}

impl Desktop {
    /// A new account.
    pub fn new(world: &World, name: &str) -> Self {
        let mut node = world.uninitialised_node(name);
        let folder = node.home.clone();
        node.home = folder.join(".local/share/allod");
        fs::create_dir_all(folder.join("bin")).expect("there is room");
        let desktop = Self {
            folder,
            node,
            environment: Vec::new(),
        };
        desktop.install_fake_program(
            "xdg-open",
            "echo \"$1\" > ~/opening && mv ~/opening ~/opened",
        );
        desktop.install_fake_program("systemctl", "exit 1");
        desktop
    }

    /// Puts a shell script in the place of a program.
    pub fn install_fake_program(&self, name: &str, script: &str) {
        let file = self.folder.join("bin").join(name);
        fs::write(&file, format!("#!/bin/sh\n{script}\n")).expect("there is room");
        fs::set_permissions(file, fs::Permissions::from_mode(0o755)).expect("it is ours");
    }

    /// A program with the variables of this session and no others.
    pub fn command(&self, program: impl AsRef<std::ffi::OsStr>) -> Command {
        let mut command = Command::new(program);
        command
            .env_clear()
            .env("HOME", &self.folder)
            .env("WAYLAND_DISPLAY", "none")
            .env("TZ", "UTC");
        command
            .env(
                "PATH",
                format!("{}/bin:/usr/bin:/bin", self.folder.display()),
            )
            .envs(self.environment.clone());
        command
    }

    /// Runs `allod`, which must succeed, and returns what it printed.
    pub fn allod(&self, arguments: &[&str]) -> String {
        let output = self
            .command(binary())
            .args(arguments)
            .output()
            .expect("it starts");
        assert!(output.status.success(), "{arguments:?}: {output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    /// Starts Allod as the menu does, and returns where the browser is sent.
    pub fn launch(&self, arguments: &[&str]) -> String {
        self.allod(arguments);
        self.next_opened_url()
    }

    /// Where the browser is sent next.
    pub fn next_opened_url(&self) -> String {
        let file = self.folder.join("opened");
        let link = eventually("the browser is started", 60, || {
            fs::read_to_string(&file).ok()
        });
        fs::remove_file(file).expect("it is ours");
        link.trim().to_owned()
    }

    /// Kills the node. It is no child of the test, so it is found by the home on its command line.
    pub fn kill_node(&self) {
        let home = format!("--home\0{}\0run\0", self.node.home.display());
        for process in fs::read_dir("/proc")
            .expect("Linux lists processes")
            .flatten()
        {
            let runs = || {
                fs::read_to_string(process.path().join("cmdline"))
                    .is_ok_and(|line| line.contains(&home))
            };
            while runs() {
                let _ = Command::new("kill")
                    .arg("-KILL")
                    .arg(process.file_name())
                    .output();
            }
        }
    }
}

impl Drop for Desktop {
    fn drop(&mut self) {
        self.kill_node();
    }
}
