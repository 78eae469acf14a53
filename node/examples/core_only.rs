//! The program without any module. It still pairs, lends and takes back.

use std::process::ExitCode;

fn main() -> ExitCode {
    allod_node::program::main(&allod_node::Modules {
        logic: &[],
        interfaces: &[],
    })
}
