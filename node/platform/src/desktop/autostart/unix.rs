//! Autostart entries on Linux and macOS, which are files.

use std::{
    fs, io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use etcetera::BaseStrategy;

use super::{Autostart, Manager};

/// The package's unit. Every other unit is made from it, so that all have the same hardening.
const UNIT: &str = include_str!("../../../../package/allod.service");

pub fn place(name: &str) -> Option<(Manager, PathBuf)> {
    let folders = etcetera::choose_base_strategy().ok()?;
    let unit = (
        Manager::Systemd,
        folders
            .config_dir()
            .join(format!("systemd/user/{name}.service")),
    );
    let entry = (
        Manager::Xdg,
        folders
            .config_dir()
            .join(format!("autostart/{name}.desktop")),
    );

    Some(if cfg!(target_os = "macos") {
        (
            Manager::Launchd,
            folders
                .home_dir()
                .join(format!("Library/LaunchAgents/{name}.plist")),
        )
    } else if unit.1.exists() || !entry.1.exists() && systemctl(&["show-environment"]).is_ok() {
        unit
    } else {
        entry
    })
}

pub fn read(entry: &Autostart) -> Option<String> {
    entry
        .file
        .exists()
        .then(|| fs::read_to_string(&entry.file).unwrap_or_default())
}

pub fn install(entry: &Autostart, words: &[String]) -> io::Result<()> {
    fs::create_dir_all(entry.file.parent().unwrap_or(&entry.file))?;
    match entry.manager {
        Manager::Launchd => fs::write(&entry.file, plist(&entry.name, words)),
        Manager::Systemd => {
            fs::write(&entry.file, unit(&entry.home, words))?;
            let enabled =
                systemctl(&["daemon-reload"]).and_then(|()| systemctl(&["enable", &entry.name]));
            enabled.inspect_err(|_| drop(fs::remove_file(&entry.file)))
        }
        _ => fs::write(&entry.file, desktop_entry(words)),
    }
}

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

/// A command line in which every path is quoted, with a backslash before each of `signs`.
fn quoted(words: &[String], signs: &[char]) -> String {
    let escaped = |word: &String| {
        signs.iter().fold(word.clone(), |word, sign| {
            word.replace(*sign, &format!("\\{sign}"))
        })
    };
    let one = |word: &String| {
        if word.starts_with('/') {
            format!("\"{}\"", escaped(word))
        } else {
            word.clone()
        }
    };
    words.iter().map(one).collect::<Vec<_>>().join(" ")
}

fn unit(home: &Path, words: &[String]) -> String {
    let line = |line: &str| match line.split_once('=') {
        Some((key @ "ExecStart", _)) => {
            format!("{key}={}\n", quoted(words, &['\\', '"']).replace('$', "$$"))
        }
        Some((key @ "ConditionPathExists", _)) => {
            format!(
                "{key}={}\n",
                home.join(crate::home::SETTINGS_FILE).display()
            )
        }
        Some((key @ "ConditionFileIsExecutable", _)) => format!("{key}={}\n", words[0]),
        _ => format!("{line}\n"),
    };
    UNIT.lines()
        .map(line)
        .collect::<String>()
        .replace('%', "%%")
}

fn desktop_entry(words: &[String]) -> String {
    let program = &words[0];
    let line = quoted(words, &['\\', '"', '`', '$']).replace('%', "%%");
    format!(
        "[Desktop Entry]\nType=Application\nName=Allod\nIcon=allod\nTryExec={program}\nExec={line}\nTerminal=false\n"
    )
    .replace('\\', "\\\\")
}

fn plist(name: &str, words: &[String]) -> String {
    let string = |text: &str| format!("<string>{}</string>", crate::desktop::escaped(text));
    let label = string(name);
    let arguments = words.iter().map(|word| string(word)).collect::<String>();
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
    let why = said
        .lines()
        .next()
        .unwrap_or("it does not say why")
        .trim_end_matches('.');
    if output.status.success() {
        Ok(())
    } else {
        Err(io::Error::other(why))
    }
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
