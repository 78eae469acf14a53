//! The main job between real processes. These stories need no root and no tool.

mod contract;
mod demo;
mod downloads;
mod lending;
mod records;
mod starting;
mod taking_back;
