//! Reads Linux's tables of TCP sockets, which name the owner of each.

use std::{
    fs::File,
    io::{BufRead, BufReader},
    net::{IpAddr, SocketAddr},
};

const TABLES: [&str; 2] = ["tcp", "tcp6"];
/// The state of an open connection. A socket that was closed is listed as root's, so no other state
/// counts.
const ESTABLISHED: &str = "01";
/// The kernel can skip a line while other sockets come and go.
const TRIES: usize = 3;

/// The user id of the socket that is connected from `from` to `to`. The tables' paths begin with
/// `folder`.
pub fn owner(folder: &str, from: SocketAddr, to: SocketAddr) -> Option<u32> {
    // An IPv4 connection may be listed in either table, and an IPv6 one only in `tcp6`.
    let tables = if from.is_ipv6() {
        &TABLES[1..]
    } else {
        &TABLES[..]
    };
    for table in tables.iter().cycle().take(TRIES * TABLES.len()) {
        let Ok(file) = File::open(format!("{folder}{table}")) else {
            continue;
        };
        let mut lines = BufReader::new(file).lines().map_while(Result::ok);
        if let Some(user) = lines.find_map(|line| parse_owner(&line, from, to)) {
            return Some(user);
        }
    }
    None
}

/// The owner of the socket in this line, if it is connected from `from` to `to`.
fn parse_owner(line: &str, from: SocketAddr, to: SocketAddr) -> Option<u32> {
    let mut columns = line.split_whitespace().skip(1);
    let is_match = parse_address(columns.next()?)? == from
        && parse_address(columns.next()?)? == to
        && columns.next()? == ESTABLISHED;
    if !is_match {
        return None;
    }
    columns.nth(3)?.parse().ok()
}

/// Reads `0100007F:1F90`: words of 32 bits in the machine's byte order, then the port.
fn parse_address(text: &str) -> Option<SocketAddr> {
    let (words, port) = text.split_once(':')?;
    let mut bytes = Vec::new();
    for start in (0..words.len()).step_by(8) {
        let word = u32::from_str_radix(words.get(start..start + 8)?, 16).ok()?;
        bytes.extend(word.to_ne_bytes());
    }

    let ip = match <[u8; 4]>::try_from(bytes) {
        Ok(four) => IpAddr::from(four),
        Err(bytes) => IpAddr::from(<[u8; 16]>::try_from(bytes).ok()?).to_canonical(),
    };
    Some(SocketAddr::new(ip, u16::from_str_radix(port, 16).ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_callers_own_open_socket_names_its_user() {
        let from = "127.0.0.1:4096".parse().unwrap();
        let to = "127.0.0.1:80".parse().unwrap();
        let user = |ends: &str| parse_owner(&format!("3: {ends} 0:0 00:0 0 1000 0 188"), from, to);
        assert_eq!(user("0100007F:1000 0100007F:0050 01"), Some(1000));
        assert_eq!(
            user("0000000000000000FFFF00000100007F:1000 0000000000000000FFFF00000100007F:0050 01"),
            Some(1000)
        );
        assert_eq!(user("0100007F:0050 0100007F:1000 01"), None, "our own end");
        assert_eq!(
            user("0200007F:1000 0100007F:0050 01"),
            None,
            "the same port at another address"
        );
        assert_eq!(user("0100007F:1000 0100007F:0050 05"), None, "closed");
    }
}
