//! The main job between real processes. These stories need no root and no tool.

mod contract;
mod downloads;
mod lending;
mod records;
mod taking_back;
