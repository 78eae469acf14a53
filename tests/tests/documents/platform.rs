//! Only `node/platform` knows an operating system. The unit tests of other crates may know one too.

use std::path::Path;

use allod_tests::process::root;

use super::layers::CRATES;

/// What code says when it relies on one operating system.
const SIGNS: [&str; 23] = [
    "libc::",
    "rustix",
    "sd_notify",
    "dbus",
    "windows_sys",
    "::unix",
    "unix::",
    "os::fd",
    "os::linux",
    "os::macos",
    "os::windows",
    "UnixStream",
    "UnixListener",
    "target_os",
    "target_family",
    "(unix)",
    "(windows)",
    "\"/proc",
    "\"/dev/",
    "\"/sys/",
    "\"/etc/",
    "\"/tmp",
    "XDG_",
];

#[test]
fn only_the_platform_crate_names_an_operating_system() {
    for name in CRATES {
        let mut found = Vec::new();
        search(&root().join(name).join("src/lib.rs"), &mut found);
        assert_eq!(found.is_empty(), name != "node/platform", "{name}:\n{}", found.join("\n"));
    }
}

/// Adds the lines that have a sign, in this module and in those that it declares. Tests and comments are left out.
fn search(file: &Path, found: &mut Vec<String>) {
    let text = std::fs::read_to_string(file).expect("a module has a file");
    let folder = if file.ends_with("lib.rs") { file.with_file_name("") } else { file.with_extension("") };
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        if line == "#[cfg(test)]" {
            lines.find(|line| !line.starts_with(' ') && line.ends_with([';', '}']));
        } else if let [.., "mod", child, ""] = line.split([' ', ';']).collect::<Vec<_>>()[..] {
            search(&folder.join(child).with_extension("rs"), found);
        } else if !line.trim_start().starts_with("//") && SIGNS.iter().any(|sign| line.contains(sign)) {
            found.push(format!("{}: {}", file.display(), line.trim()));
        }
    }
}
