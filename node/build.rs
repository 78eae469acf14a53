//! Sets the options with which the program is linked.

use std::env;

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
}
