//! Tests of the program as a process, mostly of the command line against a scripted node.

mod asking;
mod daemon;
mod failures;
mod fake;
mod goldens;
mod service;
mod streams;
