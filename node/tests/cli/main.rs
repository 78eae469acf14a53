//! The program as a process. Most tests run the command line against a node that answers from a script.

mod asking;
mod daemon;
mod failures;
mod fake;
mod goldens;
mod second_implementation;
mod service;
mod streams;
