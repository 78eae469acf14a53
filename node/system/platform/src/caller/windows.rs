//! The caller on Windows: the table of connections names its process, and that has a user.

#![allow(
    unsafe_code,
    reason = "calls of Windows that have no safe form in the standard library"
)]

use std::{
    net::{IpAddr, SocketAddr},
    os::windows::io::AsRawHandle,
    slice,
};

use windows_sys::Win32::{
    Foundation::ERROR_INSUFFICIENT_BUFFER,
    NetworkManagement::IpHelper::{
        GetExtendedTcpTable, MIB_TCP_STATE_ESTAB, MIB_TCP6ROW_OWNER_PID, MIB_TCPROW_OWNER_PID,
        TCP_TABLE_OWNER_PID_ALL,
    },
    Networking::WinSock::{AF_INET, AF_INET6},
    System::{
        LibraryLoader::{GetModuleHandleW, GetProcAddress},
        Threading::{OpenProcess, PROCESS_QUERY_LIMITED_INFORMATION},
    },
};

use super::table;
use crate::win32;

/// Where Wine shows the tables of the Linux under it.
const UNDER_WINE: &str = r"\\?\unix\proc\net\";

/// Whether this user owns the socket at `remote` that is connected to `local`.
pub fn is_owner(remote: SocketAddr, local: SocketAddr) -> bool {
    if is_wine() {
        // The browser is a program of Linux, for which Wine has no process. Both ends must be one
        // user's there.
        let caller = table::owner(UNDER_WINE, remote, local);
        return caller.is_some() && caller == table::owner(UNDER_WINE, local, remote);
    }
    is_own_process(remote, local)
}

fn is_own_process(remote: SocketAddr, local: SocketAddr) -> bool {
    let Some(id) = process_of(remote, local) else {
        return false;
    };
    // SAFETY: the call takes no pointer, and the new handle is ours.
    let process =
        unsafe { win32::own_handle(OpenProcess(PROCESS_QUERY_LIMITED_INFORMATION, 0, id)) };
    process
        .and_then(|process| win32::user_of(process.as_raw_handle()))
        .is_ok_and(|user| user == win32::own_sid())
}

/// The process whose socket is connected from `from` to `to`.
fn process_of(from: SocketAddr, to: SocketAddr) -> Option<u32> {
    let socket =
        |ip: IpAddr, port: u32| SocketAddr::new(ip.to_canonical(), u16::from_be(port as u16));
    let is_match = |local: SocketAddr, remote: SocketAddr, state: u32| {
        local == from && remote == to && state == MIB_TCP_STATE_ESTAB.cast_unsigned()
    };
    // SAFETY: this is the type of the rows in that table.
    let ipv4_rows = unsafe { rows::<MIB_TCPROW_OWNER_PID>(AF_INET) };
    // SAFETY: this is the type of the rows in that table.
    let ipv6_rows = unsafe { rows::<MIB_TCP6ROW_OWNER_PID>(AF_INET6) };

    for row in ipv4_rows {
        let local = socket(IpAddr::from(row.dwLocalAddr.to_ne_bytes()), row.dwLocalPort);
        let remote = socket(
            IpAddr::from(row.dwRemoteAddr.to_ne_bytes()),
            row.dwRemotePort,
        );
        if is_match(local, remote, row.dwState) {
            return Some(row.dwOwningPid);
        }
    }
    for row in ipv6_rows {
        let local = socket(IpAddr::from(row.ucLocalAddr), row.dwLocalPort);
        let remote = socket(IpAddr::from(row.ucRemoteAddr), row.dwRemotePort);
        if is_match(local, remote, row.dwState) {
            return Some(row.dwOwningPid);
        }
    }
    None
}

/// The rows of a family's table, or none if it can't be read.
///
/// # Safety
/// `Row` must be the type of its rows.
unsafe fn rows<Row: Copy>(family: u16) -> Vec<Row> {
    let mut size_bytes = 16 * 1024;
    // The table may grow between two calls.
    for _ in 0..8 {
        let mut buffer = vec![0_u32; size_bytes as usize / 2];
        size_bytes = size_of_val(&buffer[..]) as u32;
        let table = buffer.as_mut_ptr();
        let class = TCP_TABLE_OWNER_PID_ALL;

        // SAFETY: the buffer has this size. After a success it holds a count and so many rows, all
        // aligned as `u32`.
        unsafe {
            match GetExtendedTcpTable(
                table.cast(),
                &raw mut size_bytes,
                0,
                family.into(),
                class,
                0,
            ) {
                0 => {
                    return slice::from_raw_parts(table.add(1).cast::<Row>(), *table as usize)
                        .to_vec();
                }
                ERROR_INSUFFICIENT_BUFFER => {}
                _ => break,
            }
        }
    }
    Vec::new()
}

fn is_wine() -> bool {
    let system = win32::wide("ntdll.dll");
    // SAFETY: both names have a final zero, and that library is loaded in every process.
    unsafe {
        GetProcAddress(
            GetModuleHandleW(system.as_ptr()),
            c"wine_get_version".as_ptr().cast(),
        )
        .is_some()
    }
}

#[cfg(test)]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::*;

    #[test]
    fn the_table_of_windows_names_our_process_for_our_own_call_only() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let call = TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let from = call.local_addr().unwrap();
        let to = call.peer_addr().unwrap();
        assert_eq!(process_of(from, to), Some(std::process::id()));
        assert!(is_own_process(from, to));
        assert!(!is_own_process(
            SocketAddr::new([127, 0, 0, 2].into(), from.port()),
            to
        ));
    }
}
