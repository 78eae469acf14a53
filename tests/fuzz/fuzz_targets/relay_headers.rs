#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| allod_fuzz::relay_headers::relay_headers(bytes));
