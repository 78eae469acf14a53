//! The main job between real processes. These stories need no root and no tool.

mod background_start;
mod bank_downloads;
mod demo;
mod lending;
mod mixed_versions;
mod output_contract;
mod records;
mod revocation;
