//! How customers reach a company from outside its network, and what is known about that.

use crate::{Time, Word};

operations! {
    /// Chooses the address that a company's customers are given, at once and from now on. It
    /// replaces the former choice, and with neither field there is none. Relays stay as they are.
    /// If this is refused, nothing changes.
    POST "/v1/reach" SetReach {
        /// Asks the router, with UPnP, to forward the port that customers dial, and to keep doing
        /// so.
        router: bool,
        /// A public host name or IP address, with `:PORT` if that is not the port that this node
        /// listens on.
        address: Option<String>,
    } -> ReachJson;
}

states! {
    /// Whether the router forwards the port, or why it has stopped.
    pub enum RouterState {
        Off = "off",
        Forwarding = "forwarding",
        Silent = "silent",
        NoPublicAddress = "no_public_address",
        NotListening = "not_listening",
        PortTaken = "port_taken",
        Refused = "refused",
    }
}

json_structs! {
    /// The address that customers are given.
    pub struct ReachJson {
        /// Empty if they are given the addresses that the node listens on.
        announce: Vec<String>,
        /// Whether the router was asked to close the port, and did not confirm it.
        left_open: bool,
    }

    /// What a company's node knows about calls from outside its network.
    pub struct OutsideJson {
        /// When a customer last reached it from there, to within ten minutes, in a way that it
        /// still offers.
        reached: Option<Time>,
        /// Whether they all came through a relay, although it gives out a public address.
        only_by_relay: bool,
        /// `off`, `forwarding`, or why the router has stopped forwarding: `silent`,
        /// `no_public_address` (as behind a provider's NAT), `listen_failure`, `port_taken` or
        /// `refused`.
        router: Word<RouterState> as String,
        /// The port that customers dial on this machine.
        port: Option<u16>,
    }
}

impl OutsideJson {
    /// The id of the sentence that says whether a customer has reached it. It takes the fact `at`.
    #[must_use]
    pub fn message_id(&self) -> &'static str {
        match self.reached {
            None => "reach-not-yet",
            Some(_) if self.only_by_relay => "reach-only-by-relay",
            Some(_) => "reach-reached",
        }
    }

    /// Why the router has stopped forwarding, if it has.
    #[must_use]
    pub fn router_problem(&self) -> Option<String> {
        let is_well = matches!(
            self.router.known(),
            Some(RouterState::Off | RouterState::Forwarding)
        );
        (!is_well).then(|| self.router.as_str().to_owned())
    }
}
