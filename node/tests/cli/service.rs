//! Tests of `service`, with a script in place of systemd that starts and stops what the unit names.

use std::{fs, os::unix::fs::PermissionsExt};

use super::fake_node::{Fake, words};

const SYSTEMCTL: &str = r#"#!/bin/sh
unit="$HOME/.config/systemd/user/$3.service"
case "$2" in
start) eval "$(sed -n 's/^ExecStart=//p' "$unit") > /dev/null 2>&1 &" ;;
disable) eval "$(sed -n 's/^ExecStart=\(.*\) run.*/\1 stop/p' "$unit")" ;;
esac
"#;

#[test]
fn a_service_starts_the_node_as_it_was_told_and_ends_it_when_it_is_removed() {
    let fake = Fake::silent();
    let folder = fake.folder();
    let program = folder.join("systemctl");
    fs::write(&program, SYSTEMCTL).unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
    fs::write(folder.join("words"), "a sentence to remember").unwrap();
    let run = |line: &str| {
        let mut command = fake.command(&words(line), "C.UTF-8");
        command
            .env("ALLOD_HOME", folder.join("ana's home"))
            .env("HOME", folder);
        command.env("PATH", format!("{}:/usr/bin:/bin", folder.display()));
        let output = fake.run(&mut command, b"");
        (
            output.status.code(),
            String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        )
    };
    assert_eq!(run("init --name Ana --passphrase-file words").0, Some(0));

    for (line, expected) in [
        (
            "service install --passphrase-file words --json",
            r#""installed":true,"running":true"#,
        ),
        ("status --json", r#""vault":"open""#),
        (
            "service remove --json",
            r#""installed":false,"running":false"#,
        ),
        (
            "service install --json",
            r#""installed":true,"running":true"#,
        ),
        ("status --json", r#""vault":"sealed""#),
        (
            "service remove --json",
            r#""installed":false,"running":false"#,
        ),
    ] {
        let (status, said) = run(line);
        assert!(
            status == Some(0) && said.contains(expected),
            "{line}: {said}"
        );
    }
}
