//! Sets the options with which the program is linked.

use std::{
    env, fs,
    path::PathBuf,
    process::{Command, Stdio},
};

/// Makes the linker keep one copy of identical functions and constants. Microsoft's does that by itself.
const FOLD: &str = "-Wl,--icf=all";

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if env::var_os("CARGO_CFG_WINDOWS").is_some() {
        // The main thread gets the 8 MiB of stack that it has elsewhere.
        let is_microsofts = env::var("CARGO_CFG_TARGET_ENV").is_ok_and(|tools| tools == "msvc");
        println!("cargo::rustc-link-arg-bins={}8388608", if is_microsofts { "/STACK:" } else { "-Wl,--stack," });
    }
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|is| is == value);
    if is("PROFILE", "debug") && is("CARGO_CFG_TARGET_OS", "linux") && is("CARGO_CFG_TARGET_ENV", "gnu") {
        // An unoptimised program has half a million addresses to relocate, which takes half the time of a command. So
        // it gets a fixed address. The shipped program keeps its random one.
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
    if is("PROFILE", "release") && is("CARGO_CFG_TARGET_OS", "linux") && can_fold() == Some(true) {
        println!("cargo::rustc-link-arg-bins={FOLD}");
    }
}

/// Links an empty program, since Rust's own linker knows the option and GNU's does not.
fn can_fold() -> Option<bool> {
    let out = PathBuf::from(env::var_os("OUT_DIR")?);
    fs::write(out.join("empty.rs"), "fn main() {}").ok()?;
    let mut rustc = Command::new(env::var_os("RUSTC")?);
    rustc.current_dir(out).args(["empty.rs", "--target", &env::var("TARGET").ok()?, &format!("-Clink-arg={FOLD}")]);
    rustc.args(env::var("CARGO_ENCODED_RUSTFLAGS").ok()?.split_terminator('\x1f'));
    rustc.args(env::var("RUSTC_LINKER").map(|linker| format!("-Clinker={linker}")));
    Some(rustc.stderr(Stdio::null()).status().ok()?.success())
}
