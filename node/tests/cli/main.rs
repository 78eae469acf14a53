//! Tests of the program as a process, mostly of the command line against a scripted node.

mod confirmations;
mod daemon;
mod failures;
mod fake_node;
mod goldens;
mod service;
mod streams;
