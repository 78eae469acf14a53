//! Only `node/system/platform` knows an operating system. The unit tests of other crates may know one too.

use std::path::Path;

use allod_harness::root;

use super::layers::{code_and_modules, crates};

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
    for name in crates().values() {
        let mut found = Vec::new();
        search(&root().join(name).join("src/lib.rs"), &mut found);
        assert_eq!(
            found.is_empty(),
            name != "node/system/platform",
            "{name}:\n{}",
            found.join("\n")
        );
    }
}

/// Adds the lines that have a sign, in this module and in those that it declares. Tests and
/// comments are left out.
fn search(file: &Path, found: &mut Vec<String>) {
    let (code, modules) = code_and_modules(file);
    // The client of PostgreSQL has a kind of host that exists only on Unix.
    let is_sign = |sign: &str| !(sign == "(unix)" && file.ends_with("postgres/target.rs"));
    let signed = code.iter().filter(|line| {
        SIGNS
            .iter()
            .any(|sign| is_sign(sign) && line.contains(sign))
    });
    found.extend(signed.map(|line| format!("{}: {}", file.display(), line.trim())));
    modules.iter().for_each(|(_, file)| search(file, found));
}
