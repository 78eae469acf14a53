//! The entry point of `allod`. Everything else is in the library, where tests can reach it.

use std::process::ExitCode;

fn main() -> ExitCode {
    allod_node::program::main(&allod_node::ALL_MODULES)
}
