//! The limits of the network, each with the reason for its value.
//!
//! libp2p's own defaults are mostly unlimited, so all bounds are set here. The table in this file's
//! tests says what happens beyond each limit, and which test shows it.

use std::time::Duration;

/// The number of topics, `/allod/mail/00` to `/allod/mail/63`. At 100 names gossipsub would ignore
/// a whole hello.
pub(crate) const MAIL_TOPICS: u8 = 64;
/// The length of every hint. It is fixed, so that it reveals nothing and any node can check it.
pub const HINT_BYTES: usize = 512;
/// gossipsub applies the topic's cap to the encoded message, so this includes the framing.
pub(crate) const HINT_ENCODED_MAX_BYTES: usize = 1024 + 64;
/// The largest gossip RPC. Don't lower it. It is compared with all bytes read so far, so honest
/// bursts would be cut off.
pub(crate) const GOSSIP_RPC_MAX_BYTES: usize = 64 * 1024;
/// Messages waiting for one slow gossip peer. 256 and 1,024 both passed a burst of 200 hints.
pub(crate) const GOSSIP_QUEUE_MESSAGES: usize = 1024;
/// The burst of hints from one neighbour, several times what an honest carrier forwards in a
/// second.
pub(crate) const HINTS_BURST: u32 = 512;
/// Hints per second and neighbour after the burst.
pub(crate) const HINTS_PER_SECOND: u32 = 64;
/// Hints over the rate before a neighbour counts as flooding. The ids of ignored hints still take
/// memory for a minute.
pub(crate) const HINTS_OVERDRAWN_MAX: u32 = 1024;
/// The burst of hints from all neighbours together. Each id costs about 600 bytes for two minutes.
pub(crate) const HINTS_ALL_BURST: u32 = 8192;
/// Hints per second of all neighbours together after the burst.
pub(crate) const HINTS_ALL_PER_SECOND: u32 = 256;
/// While the total rate is exceeded, a stranger that recently sent this many hints is muted.
pub(crate) const HINTS_HEAVY: u32 = 64;
/// How long a flooding neighbour is muted. A stranger that exceeds its own rate is disconnected
/// instead.
pub const FLOOD_SILENCE: Duration = Duration::from_secs(60);

/// The largest message on `/allod/session/1`, which is 1 MiB plus the overhead of sealing.
pub(crate) const SESSION_FRAME_MAX_BYTES: usize = (1 << 20) + 4096;
/// The largest message on `/allod/pair/1`. Two bundles and X-Wing ciphertexts take less than 4 KiB.
pub(crate) const PAIR_FRAME_MAX_BYTES: usize = 16 * 1024;
/// The memory budget that all proven peers share for long session frames.
pub(crate) const SESSION_BUDGET_BYTES: usize = 32 << 20;
/// Each peer's own budget on `/allod/session/1`. A hello and a short sync always fit, whatever
/// others do.
pub(crate) const SESSION_OWN_BYTES: usize = 64 * 1024;
/// Long frames in flight for one proven peer: its request and its answer to ours. This bounds what
/// it can reserve without sending.
pub(crate) const PEER_LONG_FRAMES: usize = 2;
/// The budget that all strangers share for long frames.
pub(crate) const STRANGER_BUDGET_BYTES: usize = 4 << 20;
/// Frames of a stranger that may wait for memory, for each protocol. The muxer buffers up to 256
/// KiB of each.
pub(crate) const STRANGER_FRAMES_WAITING: usize = 2;
/// Each peer's budget on `/allod/pair/1`. It is not shared, so a pairing can starve only itself.
pub(crate) const PAIR_OWN_BYTES: usize = 32 * 1024;

/// Our unanswered requests on one link. They get half of the streams, and the peer's get the rest.
pub(crate) const WINDOW_REQUESTS: usize = 16;
/// The peer's unanswered requests on one link.
pub(crate) const WINDOW_EXCHANGES: usize = 16;
/// Request-response streams on one connection, in and out. Beyond it, libp2p fails ours and
/// silently drops the peer's.
pub(crate) const SESSION_STREAMS: usize = 32;
/// Pairing streams on one connection. A pairing is one conversation, so a few suffice.
pub(crate) const PAIR_STREAMS: usize = 4;
/// The burst of requests from a stranger. A pairing and a hello need five.
pub(crate) const STRANGER_REQUESTS_BURST: u32 = 32;
/// Requests per second a stranger may send after the burst.
pub(crate) const STRANGER_REQUESTS_PER_SECOND: u32 = 8;
/// The time for one exchange, including the peer's work. It allows 1 MiB at 300 kbit/s.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

/// Incoming handshakes in progress.
pub(crate) const PENDING_IN: usize = 32;
/// Dials under way.
pub(crate) const PENDING_OUT: usize = 32;
/// Incoming connections of strangers. Protected peers do not count.
pub(crate) const STRANGERS_IN: usize = 128;
/// Incoming connections of strangers from one address, so that one address cannot take them all.
pub(crate) const STRANGERS_PER_ADDRESS: usize = 32;
/// The burst of connections from one address (IPv4, or a /64 of IPv6). Those of proven peers are
/// refunded.
pub(crate) const ADDRESS_CONNECTIONS_BURST: u32 = 32;
/// Connections per second and address after the burst.
pub(crate) const ADDRESS_CONNECTIONS_PER_SECOND: u32 = 4;
/// The tokens that an address loses for a broken rule. It then waits 8 s if its bucket was full,
/// and 16 s if it was empty.
pub(crate) const ADDRESS_PENALTY_TOKENS: u32 = 64;
/// Addresses whose buckets are remembered.
pub(crate) const TRACKED_ADDRESSES_MAX: usize = 4096;
/// The burst of connections from all addresses together. Those of proven peers are refunded.
pub(crate) const NEWCOMERS_BURST: u32 = 64;
/// Connections per second of all strangers after the burst. Their handshakes and streams take a few
/// percent of a processor.
pub(crate) const NEWCOMERS_PER_SECOND: u32 = 8;
/// Streams that a stranger may open at once: its requests, gossip, and libp2p's own.
pub(crate) const STRANGER_STREAMS_BURST: u32 = 48;
/// Streams per second that a stranger may open after the burst.
pub(crate) const STRANGER_STREAMS_PER_SECOND: u32 = 8;
/// Outgoing connections to strangers.
pub(crate) const STRANGERS_OUT: usize = 128;
/// Connections of strangers in all.
pub(crate) const STRANGERS_ALL: usize = 200;
/// All connections, including protected ones. At 122 KiB each they take 61 MiB, and half of the
/// usual 1,024 descriptors.
pub(crate) const CONNECTIONS_ALL: usize = 512;
/// Connections of one peer. With only one, two nodes that dial each other could both lose theirs.
pub(crate) const CONNECTIONS_PER_PEER: usize = 3;
/// A connection without a proven peer and without a request is closed after this.
pub const STRANGER_IDLE: Duration = Duration::from_secs(60);
/// libp2p's own idle limit. Gossip keeps a stream open on every connection, so in practice it is
/// never reached.
pub(crate) const CONNECTION_IDLE: Duration = Duration::from_secs(3600);

/// Yamux streams on one connection. Beyond this yamux closes the whole connection, so the other
/// bounds stay far below.
pub(crate) const YAMUX_STREAMS: usize = 128;
/// QUIC streams on one connection.
pub(crate) const QUIC_STREAMS: u32 = 128;
/// Unread bytes on one QUIC stream. Yamux allows the same.
pub(crate) const QUIC_STREAM_WINDOW_BYTES: u32 = 256 * 1024;
/// Unread bytes on one QUIC connection: enough for the waiting streams, and as many that are being
/// read.
pub(crate) const QUIC_CONNECTION_WINDOW_BYTES: u32 = 1 << 20;
/// Streams on one connection that are still negotiating their protocol. With a lower limit libp2p
/// would stop accepting streams, and a peer could open more without being counted.
pub(crate) const NEGOTIATING_STREAMS: usize = YAMUX_STREAMS;

/// The time for connecting, including the handshake. It is libp2p's default.
pub const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
/// How often a pairing dials a computer that is too busy for the handshake. Together they take the
/// 30 s that the engine allows for a step.
pub const STALLED_DIAL_ROUNDS: u32 = 3;
/// How often a link is pinged.
pub(crate) const PING_INTERVAL: Duration = Duration::from_secs(30);
/// How long a ping may stay unanswered.
pub(crate) const PING_TIMEOUT: Duration = Duration::from_secs(20);

/// How long closing a connection may take. On a dead line the system would retry for a quarter of
/// an hour.
pub(crate) const CLOSE_GRACE: Duration = Duration::from_secs(2);

/// How long a dial waits for a DNS lookup, which is one round of the system's resolver.
pub(crate) const LOOKUP_TIMEOUT: Duration = Duration::from_secs(5);
/// Simultaneous DNS lookups, each on a thread. That is four for each of the engine's dials.
pub(crate) const LOOKUPS_AT_ONCE: usize = 64;
/// IPv4 addresses of one name that take its place in a dial, and as many of IPv6. With both
/// transports they fill it.
pub(crate) const NAME_ADDRESSES_PER_FAMILY: usize = 2;
/// Addresses tried in one dial; a pairing code and a profile hold a handful.
pub(crate) const DIAL_ADDRESSES: usize = 8;
/// The delay before the next address is dialled in parallel.
pub(crate) const DIAL_STAGGER: Duration = Duration::from_millis(300);

/// The local networks in which we browse and answer. It is as many as a profile has addresses.
pub(crate) const MDNS_NETWORKS: usize = 8;
/// The least time between two of our answers in one network, as RFC 6762 demands.
pub(crate) const MDNS_ANSWER_PAUSE: Duration = Duration::from_secs(1);
/// The machines whose announcements one browse reads in one network.
pub(crate) const BROWSE_SENDERS: usize = 128;
/// The announcements that it reads of each. One node answers three times, and a machine may run
/// several.
pub(crate) const BROWSE_PER_SENDER: usize = 8;

/// How often the machine's addresses and routes are polled. With the engine's wait of up to a
/// second, a dial follows a change within two.
pub(crate) const WATCH_INTERVAL: Duration = Duration::from_secs(1);
/// How long they are polled after a failure: a little more than the engine's longest wait between
/// two dials.
pub(crate) const WATCH_AFTER_FAILURE: Duration = Duration::from_secs(330);
/// Dialled addresses whose own routes are polled, at four system calls each.
pub(crate) const WATCHED_DESTINATIONS: usize = 64;
/// How long a link has to answer a session request after a network change. A new dial then still
/// fits into five seconds.
pub(crate) const DOUBTED_LINK_TIMEOUT: Duration = Duration::from_millis(1500);

/// Commands waiting for the driver.
pub(crate) const COMMANDS_WAITING: usize = 256;
/// Events that the driver queues while the engine does not take them. Beyond this no stranger is
/// admitted.
pub(crate) const EVENT_BACKLOG_MAX: usize = 4096;
/// How long a connection stays open after its last answer, at shutdown or after a pairing, so that
/// a slow line can deliver it.
pub(crate) const SHUTDOWN_LINGER: Duration = Duration::from_millis(300);
/// The time for flushing answers and closing connections at shutdown, including
/// [`SHUTDOWN_LINGER`].
pub(crate) const SHUTDOWN_GRACE: Duration = Duration::from_secs(2);

// The limits fit each other.
const _: () = {
    // Both windows fit into the streams, and the streams stay below the cap over which yamux ends a
    // connection.
    assert!(WINDOW_REQUESTS + WINDOW_EXCHANGES <= SESSION_STREAMS);
    assert!(
        SESSION_STREAMS + PAIR_STREAMS + 16 < YAMUX_STREAMS
            && QUIC_STREAMS as usize <= NEGOTIATING_STREAMS
    );

    // A stranger has enough streams for its requests, and a fine empties a full bucket.
    assert!(
        STRANGER_STREAMS_BURST as usize >= STRANGER_REQUESTS_BURST as usize + 16
            && STRANGERS_PER_ADDRESS < STRANGERS_IN
    );
    assert!(
        ADDRESS_PENALTY_TOKENS >= ADDRESS_CONNECTIONS_BURST
            && STRANGERS_PER_ADDRESS <= ADDRESS_CONNECTIONS_BURST as usize
    );

    // Peers can still connect while all sessions are in use. They count as strangers until they
    // authenticate and replace another session.
    assert!(
        allod_protocol::model::limits::SESSIONS_MAX + NEWCOMERS_BURST as usize <= CONNECTIONS_ALL
    );

    // The largest frame fits its budget, so that none waits for ever.
    assert!(
        SESSION_FRAME_MAX_BYTES <= STRANGER_BUDGET_BYTES && PAIR_FRAME_MAX_BYTES <= PAIR_OWN_BYTES
    );
    assert!(
        HINT_BYTES + 64 <= HINT_ENCODED_MAX_BYTES && HINT_ENCODED_MAX_BYTES < GOSSIP_RPC_MAX_BYTES
    );

    // Frames and connections take at most 150 MiB, whatever else the node holds.
    let each = SESSION_OWN_BYTES + PAIR_OWN_BYTES + 122 * 1024;
    assert!(SESSION_BUDGET_BYTES + STRANGER_BUDGET_BYTES + CONNECTIONS_ALL * each <= 150 << 20);
};

// Bounds that a user would notice.
const _: () = {
    // A dead connection is detected within two minutes, by two unanswered pings.
    assert!(2 * (PING_INTERVAL.as_secs() + PING_TIMEOUT.as_secs()) <= 120);
};

#[cfg(test)]
mod tests {
    use super::*;
    use crate::NetworkTiming;

    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    struct Limit {
        /// The constant's name.
        name: &'static str,
        value: u64,
        /// The test that goes up to the limit and past it.
        test: &'static str,
    }

    macro_rules! table {
        ($($name:ident [$unit:tt] $over_it:literal: $test:literal;)*) => {
            &[$(Limit {
                name: stringify!($name),
                value: table!(value $name $unit),
                test: $test,
            }),*]
        };
        (value $name:ident "ms") => { $name.as_millis() as u64 };
        (value $name:ident $unit:tt) => { $name as u64 };
    }

    /// Each limit with its unit, what happens beyond it, and its test, in the order in which a peer
    /// meets them.
    #[rustfmt::skip]
    const TABLE: &[Limit] = table! {
        LOOKUP_TIMEOUT ["ms"] "the name is passed over": "a_name_without_an_answer_holds_up_no_address_and_ends_its_attempt";
        LOOKUPS_AT_ONCE ["names"] "not looked up": "a_name_is_looked_up_once_at_a_time_and_only_so_many_at_once";
        NAME_ADDRESSES_PER_FAMILY ["addresses"] "dialled last": "many_addresses_of_one_family_leave_room_for_the_other";
        DIAL_ADDRESSES ["addresses"] "not dialled": "more_addresses_than_the_limit_are_not_dialled";
        DIAL_STAGGER ["ms"] "the next address is tried beside it": "a_dead_address_before_a_live_one_is_no_obstacle";
        PENDING_OUT ["dials"] "DialFailed(Busy)": "a_dial_more_than_the_limit_fails_at_once";
        PENDING_IN ["handshakes"] "cut": "a_handshake_more_than_the_limit_is_cut_and_those_before_it_stay";
        CONNECT_TIMEOUT ["ms"] "DialFailed(Unreachable)": "a_peer_that_accepts_and_never_speaks_is_unreachable_after_the_deadline";
        STALLED_DIAL_ROUNDS ["rounds"] "DialFailed(Unreachable)":
            "only_the_first_dial_of_typed_addresses_is_repeated_and_only_if_it_stalls";
        STRANGERS_IN ["connections"] "established, then closed": "a_node_full_of_strangers_closes_the_next_and_takes_a_new_one_when_one_is_proven";
        ADDRESS_CONNECTIONS_BURST ["connections"] "cut": "an_address_has_a_burst_of_connections_and_then_so_many_a_second";
        ADDRESS_CONNECTIONS_PER_SECOND ["connections/s"] "cut": "an_address_has_a_burst_of_connections_and_then_so_many_a_second";
        ADDRESS_PENALTY_TOKENS ["connections"] "cut": "an_address_that_was_fined_waits_and_others_do_not";
        TRACKED_ADDRESSES_MAX ["addresses"] "the one nearest to a new one is forgotten":
            "the_number_of_addresses_kept_in_mind_ends_and_the_fined_stay";
        NEWCOMERS_BURST ["connections"] "cut": "strangers_from_everywhere_have_a_pace_together";
        NEWCOMERS_PER_SECOND ["connections/s"] "cut": "strangers_from_everywhere_have_a_pace_together";
        STRANGERS_PER_ADDRESS ["connections"] "established, then closed":
            "strangers_of_one_address_do_not_take_all_seats";
        STRANGER_STREAMS_BURST ["streams"] "the connection ends, a fine": "a_stranger_with_too_many_streams_is_cut_and_its_address_waits";
        STRANGER_STREAMS_PER_SECOND ["streams/s"] "the connection ends, a fine": "a_stranger_with_too_many_streams_is_cut_and_its_address_waits";
        STRANGERS_OUT ["connections"] "DialFailed(Busy)": "we_open_no_more_links_to_strangers_than_the_limit_and_no_more_in_all";
        STRANGERS_ALL ["connections"] "established, then closed": "we_open_no_more_links_to_strangers_than_the_limit_and_no_more_in_all";
        CONNECTIONS_ALL ["connections"] "established, then closed": "proven_peers_too_have_an_end";
        CONNECTIONS_PER_PEER ["connections"] "established, then closed":
            "one_peer_has_three_connections_and_they_are_one_link";
        STRANGER_IDLE ["ms"] "closed": "an_idle_stranger_is_closed_and_a_proven_peer_is_not";
        PING_INTERVAL ["ms"] "a probe": "a_link_that_answers_no_ping_ends";
        PING_TIMEOUT ["ms"] "the second in a row closes": "a_link_that_answers_no_ping_ends";
        CLOSE_GRACE ["ms"] "it is dropped": "a_connection_that_was_given_up_ends_also_where_its_line_takes_nothing";
        YAMUX_STREAMS ["streams"] "the connection ends": "a_connection_with_too_many_streams_ends_and_no_other_does";
        QUIC_STREAMS ["streams"] "the sender waits": "a_peer_leaves_no_more_than_a_window_unread_over_quic";
        QUIC_STREAM_WINDOW_BYTES ["bytes"] "the sender waits": "a_peer_leaves_no_more_than_a_window_unread_over_quic";
        QUIC_CONNECTION_WINDOW_BYTES ["bytes"] "the sender waits":
            "a_peer_leaves_no_more_than_a_window_unread_over_quic";
        NEGOTIATING_STREAMS ["streams"] "there are no more": "streams_that_never_agree_on_a_protocol_hide_no_other";
        SESSION_STREAMS ["streams"] "dropped": "a_stream_over_the_limit_is_dropped_and_one_at_the_limit_is_served";
        PAIR_STREAMS ["streams"] "dropped": "a_stream_over_the_limit_is_dropped_and_one_at_the_limit_is_served";
        SESSION_FRAME_MAX_BYTES ["bytes"] "refused unread, TooLarge": "a_frame_at_the_cap_passes_and_one_over_it_names_its_link_and_leaves_the_link_up";
        PAIR_FRAME_MAX_BYTES ["bytes"] "refused unread, TooLarge": "a_frame_at_the_cap_passes_and_one_over_it_names_its_link_and_leaves_the_link_up";
        SESSION_OWN_BYTES ["bytes"] "the frame waits": "large_frames_of_strangers_wait_for_room_and_a_hello_passes_them_by";
        PEER_LONG_FRAMES ["frames"] "the next waits": "a_proven_peer_that_announces_much_and_sends_nothing_holds_up_no_other";
        STRANGER_BUDGET_BYTES ["bytes"] "the frame waits": "large_frames_of_strangers_wait_for_room_and_a_hello_passes_them_by";
        STRANGER_FRAMES_WAITING ["frames"] "refused unread":
            "a_strangers_third_frame_that_would_wait_for_room_is_refused";
        PAIR_OWN_BYTES ["bytes"] "the frame waits": "pairing_frames_have_a_small_room_for_each_peer";
        SESSION_BUDGET_BYTES ["bytes"] "the frame waits": "frames_of_all_proven_peers_share_one_room";
        WINDOW_REQUESTS ["requests"] "Failed(Busy)": "the_seventeenth_request_of_ours_is_busy_until_one_is_answered";
        WINDOW_EXCHANGES ["requests"] "refused": "the_seventeenth_request_of_a_peer_is_refused_until_we_answered_one";
        STRANGER_REQUESTS_BURST ["requests"] "refused": "a_stranger_that_asks_too_often_is_refused_and_a_proven_peer_is_not";
        STRANGER_REQUESTS_PER_SECOND ["requests/s"] "refused": "a_stranger_that_asks_too_often_is_refused_and_a_proven_peer_is_not";
        REQUEST_TIMEOUT ["ms"] "Failed(Timeout)": "a_request_without_an_answer_times_out_on_both_sides";
        MAIL_TOPICS ["topics"] "not subscribed to": "every_topic_has_its_number_and_no_other_name_has_one";
        HINT_BYTES ["bytes"] "rejected, and the score falls": "three_junk_hints_and_a_neighbour_is_not_heard_any_more";
        HINT_ENCODED_MAX_BYTES ["bytes"] "rejected, and the score falls":
            "three_junk_hints_and_a_neighbour_is_not_heard_any_more";
        GOSSIP_RPC_MAX_BYTES ["bytes"] "the stream is dropped": "a_message_over_the_rpc_cap_harms_nobody_else";
        GOSSIP_QUEUE_MESSAGES ["messages"] "not sent to that neighbour":
            "a_neighbour_that_reads_nothing_delays_no_other";
        HINTS_BURST ["hints"] "ignored": "hints_over_a_neighbours_rate_are_ignored_and_others_are_heard";
        HINTS_PER_SECOND ["hints/s"] "ignored": "hints_over_a_neighbours_rate_are_ignored_and_others_are_heard";
        HINTS_OVERDRAWN_MAX ["hints"] "a stranger is cut, a proven peer silenced":
            "a_stranger_that_floods_is_cut_and_a_proven_peer_is_silenced";
        HINTS_ALL_BURST ["hints"] "strangers with many are silenced": "when_too_many_hints_come_strangers_with_many_are_silenced_and_those_with_few_are_heard";
        HINTS_ALL_PER_SECOND ["hints/s"] "strangers with many are silenced": "when_too_many_hints_come_strangers_with_many_are_silenced_and_those_with_few_are_heard";
        HINTS_HEAVY ["hints"] "silenced while too many come": "when_too_many_hints_come_strangers_with_many_are_silenced_and_those_with_few_are_heard";
        FLOOD_SILENCE ["ms"] "heard again": "a_silenced_peer_is_heard_again_when_its_time_is_over";
        MDNS_ANSWER_PAUSE ["ms"] "not answered": "a_flood_of_questions_gets_one_answer_a_second";
        BROWSE_SENDERS ["addresses"] "not read": "a_browse_reads_only_so_much_and_one_sender_crowds_out_no_other";
        BROWSE_PER_SENDER ["announcements"] "not read":
            "a_browse_reads_only_so_much_and_one_sender_crowds_out_no_other";
        WATCH_INTERVAL ["ms"] "a look": "a_change_is_seen_at_the_next_look_and_not_before";
        WATCH_AFTER_FAILURE ["ms"] "no more looks": "the_network_is_watched_only_while_something_waits_for_it";
        WATCHED_DESTINATIONS ["addresses"] "the oldest is forgotten":
            "the_routes_of_the_latest_destinations_are_watched";
        DOUBTED_LINK_TIMEOUT ["ms"] "LinkDown": "after_a_change_a_link_that_does_not_answer_is_given_up_and_others_stay";
        COMMANDS_WAITING ["commands"] "the engine waits": "commands_wait_in_a_channel_that_ends";
        EVENT_BACKLOG_MAX ["events"] "no stranger is let in": "the_number_of_kept_events_is_told";
        SHUTDOWN_LINGER ["ms"] "the connection closes": "a_shutdown_flushes_the_last_answer_and_declines_the_rest";
        SHUTDOWN_GRACE ["ms"] "connections are cut": "a_shutdown_does_not_wait_for_a_peer_that_reads_nothing";
    };

    /// Limits without a test of their own, and why.
    const UNTESTED: &[(&str, &str)] = &[(
        "CONNECTION_IDLE",
        "gossip's streams keep it from ever being reached",
    )];

    const SOURCES: &[&str] = &[
        include_str!("addresses.rs"),
        include_str!("behaviour.rs"),
        include_str!("codec.rs"),
        include_str!("dialling.rs"),
        include_str!("discovery.rs"),
        include_str!("driver/change.rs"),
        include_str!("gossip.rs"),
        include_str!("links.rs"),
        include_str!("resolver.rs"),
        include_str!("outbox.rs"),
        include_str!("streams.rs"),
        include_str!("tests/hints.rs"),
        include_str!("tests/links.rs"),
        include_str!("tests/muxer.rs"),
        include_str!("tests/connection_limits.rs"),
        include_str!("tests/request_limits.rs"),
        include_str!("watch.rs"),
    ];

    #[test]
    fn every_limit_is_in_the_table_once_and_its_test_exists() {
        let defined = include_str!("limits.rs")
            .lines()
            .filter_map(|line| line.strip_prefix("pub const "));
        for name in defined
            .filter_map(|line| line.split_once(": "))
            .map(|(name, _)| name)
        {
            if UNTESTED.iter().any(|(untested, _)| *untested == name) {
                continue;
            }
            assert_eq!(
                TABLE.iter().filter(|row| row.name == name).count(),
                1,
                "{name}"
            );
        }

        for Limit { name, value, test } in TABLE {
            let definition = format!("fn {test}()");
            assert!(
                SOURCES.iter().any(|source| source.contains(&definition)),
                "{name}: no test {test}"
            );
            assert!(*value > 0, "{name}");
        }
    }

    #[test]
    fn the_periods_that_tests_shorten_are_these_everywhere_else() {
        let NetworkTiming {
            connect_timeout,
            stranger_idle,
            request_timeout,
            ping_interval,
            ping_timeout,
            flood_silence,
        } = NetworkTiming::default();
        assert_eq!(
            [
                connect_timeout,
                stranger_idle,
                request_timeout,
                ping_interval,
                ping_timeout,
                flood_silence
            ],
            [
                CONNECT_TIMEOUT,
                STRANGER_IDLE,
                REQUEST_TIMEOUT,
                PING_INTERVAL,
                PING_TIMEOUT,
                FLOOD_SILENCE
            ]
        );
    }
}
