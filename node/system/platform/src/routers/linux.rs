//! Reads the routers from the kernel's tables of routes and of neighbours.

use std::{fs, net::Ipv4Addr};

#[must_use]
pub fn list() -> Vec<(Ipv4Addr, [u8; 6])> {
    let read = |path| fs::read_to_string(path).unwrap_or_default();
    find_routers(&read("/proc/net/route"), &read("/proc/net/arp"))
}

fn find_routers(routes: &str, neighbours: &str) -> Vec<(Ipv4Addr, [u8; 6])> {
    let gateways: Vec<Ipv4Addr> = routes.lines().filter_map(parse_gateway).collect();
    let mut routers: Vec<_> = neighbours.lines().filter_map(parse_neighbour).collect();
    routers.retain(|(address, _)| gateways.contains(address));
    routers.sort_unstable();
    routers
}

/// The third column of a route, which is an address in memory that was printed as one number.
fn parse_gateway(line: &str) -> Option<Ipv4Addr> {
    let number = u32::from_str_radix(line.split_whitespace().nth(2)?, 16).ok()?;
    Some(number.to_ne_bytes().into())
}

/// The first and the fourth column of a neighbour. One that has not answered has the flags `0x0`.
fn parse_neighbour(line: &str) -> Option<(Ipv4Addr, [u8; 6])> {
    let columns: Vec<&str> = line.split_whitespace().collect();
    let [address, _, flags, hardware, ..] = columns[..] else {
        return None;
    };
    if flags == "0x0" {
        return None;
    }

    let bytes = hardware.split(':').map(|byte| u8::from_str_radix(byte, 16));
    let bytes: Vec<u8> = bytes.collect::<Result<_, _>>().ok()?;
    Some((address.parse().ok()?, bytes.try_into().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_router_is_a_gateway_that_has_answered() {
        let route = |gateway| {
            format!(
                "wlan0\t00000000\t{:08X}\t0003\n",
                u32::from_ne_bytes(gateway)
            )
        };
        let routes = [
            "Iface\tDestination\tGateway \tFlags\n".to_owned(),
            route([192, 168, 1, 1]),
            route([10, 0, 0, 1]),
        ];
        let neighbours = "IP address  HW type  Flags  HW address  Mask  Device
            192.168.1.7  0x1  0x2  02:00:00:00:00:07  *  wlan0
            192.168.1.1  0x1  0x2  02:00:00:00:0a:ff  *  wlan0
            10.0.0.1     0x1  0x0  00:00:00:00:00:00  *  eth0";
        assert_eq!(
            find_routers(&routes.concat(), neighbours),
            [(Ipv4Addr::new(192, 168, 1, 1), [2, 0, 0, 0, 10, 255])]
        );
    }
}
