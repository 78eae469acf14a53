//! The process settings that only macOS has.

use std::{io, mem::MaybeUninit, ptr::null_mut, time::Duration};

use super::check;

unsafe extern "C" {
    /// From `<malloc/malloc.h>`.
    fn malloc_zone_pressure_relief(zone: *mut libc::c_void, goal_bytes: usize) -> usize;
    /// From `<mach/mach_time.h>`. It writes a numerator and a denominator.
    fn mach_timebase_info(ratio: *mut [u32; 2]) -> libc::c_int;
}

/// Keeps debuggers from attaching to this process.
pub(super) fn refuse_tracing() -> io::Result<()> {
    // SAFETY: it changes nothing but this process's own setting.
    check(unsafe { libc::ptrace(libc::PT_DENY_ATTACH, 0, null_mut(), 0) })
}

pub fn lower_priority() {
    // SAFETY: changes only how the kernel schedules the calling thread.
    unsafe { libc::pthread_set_qos_class_self_np(libc::qos_class_t::QOS_CLASS_UTILITY, 0) };
}

pub fn resident_bytes() -> u64 {
    usage_of(std::process::id()).map_or(0, |(_, bytes)| bytes)
}

pub fn give_back_memory() {
    // SAFETY: null means all zones and 0 as much as possible. The allocator touches nothing that is
    // in use.
    unsafe { malloc_zone_pressure_relief(null_mut(), 0) };
}

/// The processor time of a process, and its memory with the pages that the system has compressed.
pub fn usage_of(process: u32) -> Option<(Duration, u64)> {
    let mut usage = MaybeUninit::<libc::rusage_info_v0>::zeroed();
    let mut ratio = [1; 2];
    // SAFETY: each call writes the structure that it is given, which outlives it. All-zero is a
    // valid value.
    let usage = unsafe {
        check(libc::proc_pid_rusage(
            process.try_into().ok()?,
            libc::RUSAGE_INFO_V0,
            usage.as_mut_ptr().cast(),
        ))
        .ok()?;
        check(mach_timebase_info(&raw mut ratio)).ok()?;
        usage.assume_init()
    };

    // The times are in ticks, which are nanoseconds only on Intel's processors.
    let ticks = usage.ri_user_time.saturating_add(usage.ri_system_time);
    let nanoseconds = ticks
        .saturating_mul(ratio[0].into())
        .checked_div(ratio[1].into())?;
    Some((Duration::from_nanos(nanoseconds), usage.ri_phys_footprint))
}
