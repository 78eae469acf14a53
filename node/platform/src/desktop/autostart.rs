//! Starts a node at login, through a systemd user unit, a launchd agent or an XDG autostart entry.
//!
//! Unless a file holds the passphrase, the node starts with `--locked`, since nobody can type it then.

use std::{
    fs, io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use etcetera::BaseStrategy;

/// The package's unit. Every other unit is made from it, so that all have the same hardening.
const UNIT: &str = include_str!("../../../package/allod.service");

/// The service manager that starts programs at login.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Manager {
    Systemd,
    Launchd,
    Xdg,
}

/// The autostart entry of one home.
pub struct Autostart {
    pub manager: Manager,
    pub name: String,
    pub file: PathBuf,
    /// Whether the node is started as a standby, which serves its shard only when no other node does.
    pub stands_by: bool,
    home: PathBuf,
}

impl Autostart {
    /// The entry that this home has, or would get. Homes other than the default one are distinguished by their `node`
    /// id.
    #[must_use]
    pub fn of(home: &Path, node: &str) -> Option<Self> {
        let folders = etcetera::choose_base_strategy().ok()?;
        let name = if is_usual(home) { "allod".to_owned() } else { format!("allod-{node}") };
        let file = |manager| match manager {
            Manager::Systemd => folders.config_dir().join(format!("systemd/user/{name}.service")),
            Manager::Launchd => folders.home_dir().join(format!("Library/LaunchAgents/{name}.plist")),
            Manager::Xdg => folders.config_dir().join(format!("autostart/{name}.desktop")),
        };
        let manager = match [Manager::Systemd, Manager::Xdg].into_iter().find(|manager| file(*manager).exists()) {
            _ if cfg!(target_os = "macos") => Manager::Launchd,
            Some(installed) => installed,
            None if systemctl(&["show-environment"]).is_ok() => Manager::Systemd,
            None => Manager::Xdg,
        };
        Some(Self { manager, file: file(manager), name, stands_by: false, home: std::path::absolute(home).ok()? })
    }

    /// The entry that the page installs unasked. There is one only for the default home on a desktop, if none exists
    /// yet.
    #[must_use]
    pub fn on_desktop(home: &Path) -> Option<Self> {
        (is_usual(home) && super::has_display()).then(|| Self::of(home, ""))?.filter(|entry| !entry.file.exists())
    }

    /// Makes the node start at each login.
    pub fn install(&self, passphrase_file: Option<&Path>) -> io::Result<()> {
        let words = self.command(passphrase_file)?;
        fs::create_dir_all(self.file.parent().unwrap_or(&self.file))?;
        match self.manager {
            Manager::Launchd => fs::write(&self.file, plist(&self.name, &words)),
            Manager::Xdg => fs::write(&self.file, desktop_entry(&words)),
            Manager::Systemd => {
                fs::write(&self.file, unit(&self.home, &words))?;
                let enabled = systemctl(&["daemon-reload"]).and_then(|()| systemctl(&["enable", &self.name]));
                enabled.inspect_err(|_| drop(fs::remove_file(&self.file)))
            }
        }
    }

    /// Starts the node now, as a login would.
    pub fn start(&self, passphrase_file: Option<&Path>) -> io::Result<()> {
        match self.manager {
            Manager::Systemd => systemctl(&["start", &self.name]),
            Manager::Launchd => run(Command::new("launchctl").args(["load", "-w"]).arg(&self.file)),
            Manager::Xdg => {
                let words = self.command(passphrase_file)?;
                let mut command = crate::process::detached(&words[0]);
                command.args(&words[1..]).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
                command.spawn().map(drop)
            }
        }
    }

    /// Removes the entry, even if its manager no longer knows it.
    pub fn remove(&self) -> io::Result<()> {
        let _ = match self.manager {
            Manager::Systemd => systemctl(&["disable", &self.name, "--now"]),
            Manager::Launchd => run(Command::new("launchctl").arg("unload").arg(&self.file)),
            Manager::Xdg => Ok(()),
        };
        fs::remove_file(&self.file)?;
        if self.manager == Manager::Systemd {
            let _ = systemctl(&["daemon-reload"]);
        }
        Ok(())
    }

    fn command(&self, passphrase_file: Option<&Path>) -> io::Result<Vec<String>> {
        let shown = |path: &Path| path.display().to_string();
        let mut words = vec![shown(&std::env::current_exe()?), "--home".into(), shown(&self.home), "run".into()];
        match passphrase_file {
            _ if self.stands_by => words.push("--standby".into()),
            Some(file) => words.extend(["--passphrase-file".into(), shown(file)]),
            None => words.push("--locked".into()),
        }
        Ok(words)
    }
}

fn is_usual(home: &Path) -> bool {
    crate::home::usual().is_some_and(|usual| home == usual)
}

/// A command line in which every path is quoted, with a backslash before each of `signs`.
fn quoted(words: &[String], signs: &[char]) -> String {
    let escaped =
        |word: &String| signs.iter().fold(word.clone(), |word, sign| word.replace(*sign, &format!("\\{sign}")));
    let one = |word: &String| if word.starts_with('/') { format!("\"{}\"", escaped(word)) } else { word.clone() };
    words.iter().map(one).collect::<Vec<_>>().join(" ")
}

fn unit(home: &Path, words: &[String]) -> String {
    let line = |line: &str| match line.split_once('=') {
        Some((key @ "ExecStart", _)) => format!("{key}={}\n", quoted(words, &['\\', '"']).replace('$', "$$")),
        Some((key @ "ConditionPathExists", _)) => {
            format!("{key}={}\n", home.join(crate::home::SETTINGS_FILE).display())
        }
        Some((key @ "ConditionFileIsExecutable", _)) => format!("{key}={}\n", words[0]),
        _ => format!("{line}\n"),
    };
    UNIT.lines().map(line).collect::<String>().replace('%', "%%")
}

fn desktop_entry(words: &[String]) -> String {
    let (program, line) = (&words[0], quoted(words, &['\\', '"', '`', '$']).replace('%', "%%"));
    format!(
        "[Desktop Entry]\nType=Application\nName=Allod\nIcon=allod\nTryExec={program}\nExec={line}\nTerminal=false\n"
    )
    .replace('\\', "\\\\")
}

fn plist(name: &str, words: &[String]) -> String {
    let string = |text: &str| format!("<string>{}</string>", super::escaped(text));
    let (label, arguments) = (string(name), words.iter().map(|word| string(word)).collect::<String>());
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<plist version=\"1.0\"><dict><key>Label</key>{label}\
         <key>ProgramArguments</key><array>{arguments}</array><key>RunAtLoad</key><true/>\
         <key>KeepAlive</key><dict><key>Crashed</key><true/></dict></dict></plist>\n"
    )
}

fn systemctl(order: &[&str]) -> io::Result<()> {
    run(Command::new("systemctl").arg("--user").args(order))
}

/// Runs a command. If it fails, the first line of its stderr is the error.
fn run(command: &mut Command) -> io::Result<()> {
    let output = command.stdin(Stdio::null()).output()?;
    let said = String::from_utf8_lossy(&output.stderr);
    let why = said.lines().next().unwrap_or("it does not say why").trim_end_matches('.');
    if output.status.success() { Ok(()) } else { Err(io::Error::other(why)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_reaches_the_node_as_it_is() {
        let words = ["/opt/my apps/allod", "--home", "/home/ana/50% \"mine\" $x", "run", "--locked"].map(String::from);
        for (text, line) in [
            (
                unit(Path::new("/h"), &words),
                r#"ExecStart="/opt/my apps/allod" --home "/home/ana/50%% \"mine\" $$x" run --locked"#,
            ),
            (
                desktop_entry(&words),
                r#"Exec="/opt/my apps/allod" --home "/home/ana/50%% \\"mine\\" \\$x" run --locked"#,
            ),
            (plist("allod", &words), "<string>--home</string><string>/home/ana/50% &quot;mine&quot; $x</string>"),
        ] {
            assert!(text.contains(line), "{text}");
        }
    }
}
