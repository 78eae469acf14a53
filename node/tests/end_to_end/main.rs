//! The main job between real processes. These end-to-end tests need no root and no tool.

mod background_start;
mod bank_downloads;
mod daemon_life;
mod demo;
mod interfaces;
mod lending;
mod mixed_versions;
mod modules;
mod openapi;
mod output_contract;
mod records;
mod revocation;
mod stable_commands;
