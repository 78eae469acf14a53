//! Builds and tests for other systems, with the tools that `tests/systems/tools` installs.

use std::{
    env,
    ffi::OsStr,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    package,
    shell::{self, Done, build_shipped, cargo, output},
};

const WINDOWS: &str = "x86_64-pc-windows-gnu";
const ARM: &str = "aarch64-unknown-linux-gnu";
const MACOS: &str = "aarch64-apple-darwin";
pub const WASM: &str = "wasm32-unknown-unknown";
/// The crates that a phone runs, which need no operating system.
const PORTABLE: [&str; 19] = [
    "crypto",
    "protocol",
    "connect",
    "text",
    "export",
    "api",
    "runtime",
    "search",
    "messages",
    "client",
    "handlers",
    "page",
    "interface",
    "bills",
    "household-phone",
    "phone",
    "phone-environment",
    "phone-reader",
    "phone-sheet",
];
/// The portable crates must not depend on these, although some of them compile for WebAssembly.
const FOR_COMPUTERS: [&str; 6] = ["clap", "hyper", "libp2p", "rusqlite", "rustls", "sled"];

/// The variables by which the tools are found.
struct Tools(Vec<(String, String)>);

impl Tools {
    /// Installs what is missing for these systems, into `ALLOD_CROSS` or else `target/cross`.
    fn of(systems: &str) -> Done<Self> {
        let folder =
            env::var_os("ALLOD_CROSS").map_or_else(|| shell::target().join("cross"), PathBuf::from);
        let printed = output(
            shell::command("tests/systems/tools", "")
                .arg(folder)
                .args(systems.split_whitespace()),
        )?;
        let settings = printed.lines().filter_map(|line| line.split_once('='));
        Ok(Self(
            settings
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .collect(),
        ))
    }

    /// A command that finds these tools.
    fn command(&self, program: impl AsRef<OsStr>, line: &str) -> Command {
        let mut command = shell::command(program, line);
        command.envs(self.0.iter().cloned());
        command
    }

    fn cargo(&self, verb: &str, target: &str, line: &str) -> Done {
        shell::run(&mut self.command(
            "cargo",
            &format!("{verb} --locked --target {target} {line}"),
        ))
    }

    /// Builds the optimised programs, and returns their folder.
    fn build(&self, target: &str) -> Done<PathBuf> {
        self.cargo(
            "build",
            target,
            "--release -p allod-node -p allod-platform --bins",
        )?;
        let (_, folder) = self
            .0
            .iter()
            .find(|(name, _)| name == "CARGO_TARGET_DIR")
            .ok_or("The tools name no folder.")?;
        Ok(Path::new(folder).join(target).join("release"))
    }
}

/// Fails with advice unless the installed Rust can build for WebAssembly.
pub fn require_wasm() -> Done {
    let library = output(&mut shell::command(
        "rustc",
        &format!("--print target-libdir --target {WASM}"),
    ))?;
    if Path::new(&library).exists() {
        return Ok(());
    }
    Err(format!("This Rust can't build for WebAssembly.\ntry: rustup target add {WASM}").into())
}

/// Runs clippy on `node/system/platform` for Windows and macOS.
pub fn lint_platform() -> Done {
    let tools = Tools::of("")?;
    for target in [WINDOWS, MACOS] {
        tools.cargo(
            "clippy",
            target,
            "--quiet -p allod-platform --all-targets -- -D warnings",
        )?;
    }
    Ok(())
}

/// Checks the dependencies of the portable crates for WebAssembly, and runs clippy on them.
pub fn lint_portable() -> Done {
    require_wasm()?;
    let packages = PORTABLE.map(|name| format!("-p allod-{name}")).join(" ");
    let tree = output(&mut cargo(&format!(
        "tree --locked --target {WASM} --edges normal {packages}"
    )))?;
    if let Some(name) = tree
        .split_whitespace()
        .find(|word| FOR_COMPUTERS.contains(word))
    {
        return Err(format!("A portable crate depends on {name} in WebAssembly.").into());
    }

    shell::run(&mut cargo(&format!(
        "clippy --locked --quiet --target {WASM} {packages} -- -D warnings"
    )))
}

/// Makes the packages for all systems, and their checksums.
pub fn release() -> Done {
    let tools = Tools::of("windows arm")?;
    let own = build_shipped()?;
    let arm = tools.build(ARM)?;
    let windows = tools.build(WINDOWS)?;
    let out = package::Out::new(&own, &package::folder())?;
    out.for_linux(&own, &package::OWN)?;
    out.for_linux(&arm.join("allod"), &package::ARM)?;
    out.for_windows(&windows)?;
    out.finish()
}

pub fn wasm() -> Done {
    Tools::of("")?.cargo(
        "test",
        WASM,
        "-p allod-crypto -p allod-protocol --test vectors",
    )
}

pub fn macos() -> Done {
    shell::run(&mut Tools::of("macos")?.command(
        "cargo-zigbuild",
        &format!("check --locked --workspace --target {MACOS}"),
    ))
}

pub fn windows() -> Done {
    let tools = Tools::of("windows")?;
    tools.cargo("test", WINDOWS, "--release -p allod-platform --lib")?;
    // The store's other tests need strace, PostgreSQL or `/proc`.
    tools.cargo(
        "test",
        WINDOWS,
        "-p allod-store --lib -- tests::conformance tests::damage tests::unclean_shutdown",
    )?;
    let programs = tools.build(WINDOWS)?;
    let own = build_shipped()?;
    let installer = package::Out::new(&own, &package::folder())?.for_windows(&programs)?;

    shell::run(
        tools
            .command("python3", "-B tests/systems/wine.py")
            .arg(installer)
            .arg(own),
    )
}

/// It runs the program from the package.
pub fn arm() -> Done {
    let tools = Tools::of("arm")?;
    let programs = tools.build(ARM)?;
    let own = build_shipped()?;
    let out = package::Out::new(&own, &package::folder())?;
    let deb = out
        .for_linux(&programs.join("allod"), &package::ARM)?
        .ok_or("dpkg-deb is missing.")?;
    let unpacked = deb.with_file_name("unpacked");
    shell::run(shell::command("dpkg-deb", "-x").arg(&deb).arg(&unpacked))?;
    let mut job = tools.command("python3", "-B tests/systems/job.py --kills 5 --mail --shop");
    shell::run(
        job.arg(own)
            .arg("qemu-aarch64")
            .arg(unpacked.join("usr/bin/allod")),
    )
}
