//! Autostart entries on Linux and macOS, which are files.

use std::{
    fs, io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use etcetera::BaseStrategy;

use super::{Autostart, Manager};

/// The package's unit. Every other unit is made from it, so that all have the same hardening.
const UNIT: &str = include_str!("../../../../../package/allod.service");

/// Chooses the manager and the file for an entry. An entry that exists decides, and otherwise
/// systemd is preferred.
pub fn locate(name: &str) -> Option<(Manager, PathBuf)> {
    let folders = etcetera::choose_base_strategy().ok()?;
    if cfg!(target_os = "macos") {
        let agent = folders
            .home_dir()
            .join(format!("Library/LaunchAgents/{name}.plist"));
        return Some((Manager::Launchd, agent));
    }

    let config = folders.config_dir();
    let unit = config.join(format!("systemd/user/{name}.service"));
    let desktop_entry = config.join(format!("autostart/{name}.desktop"));
    let has_systemd = || systemctl(&["show-environment"]).is_ok();
    if unit.exists() || (!desktop_entry.exists() && has_systemd()) {
        Some((Manager::Systemd, unit))
    } else {
        Some((Manager::Xdg, desktop_entry))
    }
}

/// The entry's text, if it exists.
pub fn read(entry: &Autostart) -> Option<String> {
    entry
        .file
        .exists()
        .then(|| fs::read_to_string(&entry.file).unwrap_or_default())
}

/// Writes the entry for this command line, and enables it.
pub fn install(entry: &Autostart, arguments: &[String]) -> io::Result<()> {
    fs::create_dir_all(entry.file.parent().unwrap_or(&entry.file))?;
    match entry.manager {
        Manager::Launchd => fs::write(&entry.file, plist(&entry.name, arguments)),
        Manager::Systemd => {
            fs::write(&entry.file, unit(&entry.home, arguments))?;
            let enabled =
                systemctl(&["daemon-reload"]).and_then(|()| systemctl(&["enable", &entry.name]));
            enabled.inspect_err(|_| drop(fs::remove_file(&entry.file)))
        }
        _ => fs::write(&entry.file, desktop_entry(arguments)),
    }
}

/// Starts the node through systemd or launchd.
pub fn start(entry: &Autostart) -> io::Result<()> {
    if entry.manager == Manager::Systemd {
        return systemctl(&["start", &entry.name]);
    }
    // An agent that was loaded at login and has ended since would not be started by loading it
    // again.
    let _ = run(Command::new("launchctl").arg("unload").arg(&entry.file));
    run(Command::new("launchctl")
        .args(["load", "-w"])
        .arg(&entry.file))
}

/// Stops the node if its manager supervises it, and deletes the entry.
pub fn remove(entry: &Autostart) -> io::Result<()> {
    let _ = match entry.manager {
        Manager::Systemd => systemctl(&["disable", &entry.name, "--now"]),
        Manager::Launchd => run(Command::new("launchctl").arg("unload").arg(&entry.file)),
        _ => Ok(()),
    };
    fs::remove_file(&entry.file)?;
    if entry.manager == Manager::Systemd {
        let _ = systemctl(&["daemon-reload"]);
    }
    Ok(())
}

/// A command line in which every path is quoted, with a backslash before each of `special`.
fn quoted(arguments: &[String], special: &[char]) -> String {
    let mut parts = Vec::new();
    for argument in arguments {
        if !argument.starts_with('/') {
            parts.push(argument.clone());
            continue;
        }

        let mut path = argument.clone();
        for character in special {
            path = path.replace(*character, &format!("\\{character}"));
        }
        parts.push(format!("\"{path}\""));
    }
    parts.join(" ")
}

/// The package's systemd unit, adapted to this home and this command line.
fn unit(home: &Path, arguments: &[String]) -> String {
    let mut text = String::new();
    for line in UNIT.lines() {
        let line = match line.split_once('=') {
            Some((key @ "ExecStart", _)) => {
                let command = quoted(arguments, &['\\', '"']).replace('$', "$$");
                format!("{key}={command}\n")
            }
            Some((key @ "ConditionPathExists", _)) => {
                let settings = home.join(crate::home::SETTINGS_FILE);
                format!("{key}={}\n", settings.display())
            }
            Some((key @ "ConditionFileIsExecutable", _)) => format!("{key}={}\n", arguments[0]),
            _ => format!("{line}\n"),
        };
        text.push_str(&line);
    }
    text.replace('%', "%%")
}

fn desktop_entry(arguments: &[String]) -> String {
    let program = &arguments[0];
    let line = quoted(arguments, &['\\', '"', '`', '$']).replace('%', "%%");
    format!(
        "[Desktop Entry]\nType=Application\nName=Allod\nIcon=allod\n\
         TryExec={program}\nExec={line}\nTerminal=false\n"
    )
    .replace('\\', "\\\\")
}

fn plist(name: &str, words: &[String]) -> String {
    let string = |text: &str| format!("<string>{}</string>", crate::desktop::escaped(text));
    let label = string(name);
    let arguments = words.iter().map(|word| string(word)).collect::<String>();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <plist version=\"1.0\"><dict><key>Label</key>{label}\
         <key>ProgramArguments</key><array>{arguments}</array><key>RunAtLoad</key><true/>\
         <key>KeepAlive</key><dict><key>Crashed</key><true/></dict></dict></plist>\n"
    )
}

fn systemctl(arguments: &[&str]) -> io::Result<()> {
    run(Command::new("systemctl").arg("--user").args(arguments))
}

/// Runs a command. If it fails, the first line of its stderr is the error.
fn run(command: &mut Command) -> io::Result<()> {
    let output = command.stdin(Stdio::null()).output()?;
    if output.status.success() {
        return Ok(());
    }

    let stderr = String::from_utf8_lossy(&output.stderr);
    let first_line = stderr.lines().next().unwrap_or("it does not say why");
    Err(io::Error::other(first_line.trim_end_matches('.')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_reaches_the_node_as_it_is() {
        let words = [
            "/opt/my apps/allod",
            "--home",
            "/home/ana/50% \"mine\" $x",
            "run",
            "--locked",
        ]
        .map(String::from);
        for (text, line) in [
            (
                unit(Path::new("/h"), &words),
                r#"ExecStart="/opt/my apps/allod" --home "/home/ana/50%% \"mine\" $$x" run --locked"#,
            ),
            (
                desktop_entry(&words),
                r#"Exec="/opt/my apps/allod" --home "/home/ana/50%% \\"mine\\" \\$x" run --locked"#,
            ),
            (
                plist("allod", &words),
                "<string>--home</string><string>/home/ana/50% &quot;mine&quot; $x</string>",
            ),
        ] {
            assert!(text.contains(line), "{text}");
        }
    }
}
