//! W10: the size of the shipped program.

use super::measure::line;

const HEADING: &str = "W10 the shipped program";

/// Measures and prints.
pub fn run() {
    match std::env::current_exe().and_then(|here| here.with_file_name("allod").metadata()) {
        Ok(program) => {
            let megabytes = program.len() as f64 / 1e6;
            line(HEADING, "", format_args!("{megabytes:.1} MB"));
        }
        Err(_) => line(
            HEADING,
            "",
            format_args!("no daemon beside this program: cargo xtask bench builds one"),
        ),
    }
}
