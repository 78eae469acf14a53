//! The two mDNS packets: the question for all announcements, and an answer with one.

use std::{
    cell::Cell,
    net::{IpAddr, Ipv4Addr, Ipv6Addr},
};

use allod_platform::rng;
use allod_protocol::wire::announcement::{Announcement, ENTRIES};
use edge_mdns::{
    HostAnswer, HostAnswers, HostAnswersMdnsHandler, HostQuestion, HostQuestions, MdnsError,
    MdnsHandler, MdnsRequest, MdnsResponse, NameSlice, PeerAnswer, PeerAnswers,
    PeerAnswersMdnsHandler, RecordDataChain,
    domain::{
        base::{Message, Question, Record, Rtype, ToName, Ttl, iana::Class},
        rdata::{AllRecordData, Txt},
    },
    host::{Host, Service, ServiceAnswers},
};
use rand_core::Rng;

/// The longest packet that RFC 6762 allows.
pub(super) const RECEIVED_MAX_BYTES: usize = 9_000;
/// What fits into one frame of Ethernet with IPv6.
const SENT_MAX_BYTES: usize = 1_452;
const SERVICE: &str = "_allod";
const PROTOCOL: &str = "_udp";
const SERVICE_TYPE: NameSlice<'static> = NameSlice::new(&[SERVICE, PROTOCOL, "local"]);
/// The port of the discard service. The true ports are sealed, since they last.
const NO_PORT: u16 = 9;
/// How long other programs may cache an answer. It is short, since the next has other names.
const RECORD_TTL: Ttl = Ttl::from_secs(10);

/// The question, which is the same from every node.
pub(super) fn encode_question() -> Vec<u8> {
    let mut packet = vec![0; SENT_MAX_BYTES];
    let length = AllServices
        .query(0, &mut packet)
        .expect("one question fits");
    packet.truncate(length);
    packet
}

/// Whether a packet asks for the services of our type.
pub(super) fn is_question(packet: &[u8]) -> bool {
    Message::from_octets(packet).is_ok_and(|message| {
        let mut questions = message.question().map_while(Result::ok);
        !message.header().qr() && questions.any(|asked| asked.qname().name_eq(&SERVICE_TYPE))
    })
}

/// An answer under a new random name. `None` if the announcement does not fit.
pub(super) fn encode_answer(announcement: &Announcement) -> Option<Vec<u8>> {
    let mut text = Vec::new();
    for (key, entry) in (b'0'..).zip(&announcement.entries) {
        text.extend([u8::try_from(entry.len() + 2).ok()?, key, b'=']);
        text.extend(entry);
    }
    let records = OurService {
        name: format!("{:016x}", rng().next_u64()),
        host: announcement.host,
        text: Txt::from_octets(text.as_slice()).ok()?,
    };

    let mut buffer = [0; SENT_MAX_BYTES];
    match HostAnswersMdnsHandler::new(records).handle(MdnsRequest::None, &mut buffer) {
        Ok(MdnsResponse::Reply { data, .. }) => Some(data.to_vec()),
        Ok(MdnsResponse::None) | Err(_) => None,
    }
}

/// The announcement in a packet, if it has one.
pub(super) fn decode_answer(packet: &[u8]) -> Option<Announcement> {
    let found = FoundService::default();
    let request = MdnsRequest::Request {
        legacy: false,
        multicast: true,
        data: packet,
    };
    PeerAnswersMdnsHandler::new(&found)
        .handle(request, &mut [])
        .ok()?;

    let entries = found.entries.take();
    let host = found.host.get()?;
    (entries.len() == ENTRIES).then_some(Announcement { host, entries })
}

/// The question for all services of our type.
struct AllServices;

impl HostQuestions for AllServices {
    fn visit<F, E>(&self, mut ask: F) -> Result<(), E>
    where
        F: FnMut(HostQuestion<'_>) -> Result<(), E>,
        E: From<MdnsError>,
    {
        ask(Question::new(SERVICE_TYPE, Rtype::PTR, Class::IN))
    }
}

/// The records of one announcement.
struct OurService<'a> {
    name: String,
    host: IpAddr,
    text: Txt<&'a [u8]>,
}

impl HostAnswers for OurService<'_> {
    fn visit<F, E>(&self, mut answer: F) -> Result<(), E>
    where
        F: FnMut(HostAnswer<'_>) -> Result<(), E>,
        E: From<MdnsError>,
    {
        let (ipv4, ipv6) = match self.host {
            IpAddr::V4(host) => (host, Ipv6Addr::UNSPECIFIED),
            IpAddr::V6(host) => (Ipv4Addr::UNSPECIFIED, host),
        };
        let host = Host {
            hostname: &self.name,
            ipv4,
            ipv6,
            ttl: RECORD_TTL,
        };
        let service = Service {
            name: &self.name,
            priority: 0,
            weight: 0,
            service: SERVICE,
            protocol: PROTOCOL,
            port: NO_PORT,
            service_subtypes: &[],
            txt_kvs: &[],
        };

        ServiceAnswers::new(&host, &service).visit(|record| {
            if record.rtype() != Rtype::TXT {
                return answer(record);
            }
            // The library's own TXT record holds only UTF-8.
            let text = RecordDataChain::Next(AllRecordData::Txt(self.text.clone()));
            answer(Record::new(
                record.owner().clone(),
                Class::IN,
                RECORD_TTL,
                text,
            ))
        })
    }
}

/// What a packet's records say of a service of our type.
#[derive(Default)]
struct FoundService {
    host: Cell<Option<IpAddr>>,
    entries: Cell<Vec<Vec<u8>>>,
}

impl PeerAnswers for FoundService {
    fn answers<'a, T, A>(&self, answers: T, additional: A) -> Result<(), MdnsError>
    where
        T: IntoIterator<Item = Result<PeerAnswer<'a>, MdnsError>> + Clone + 'a,
        A: IntoIterator<Item = Result<PeerAnswer<'a>, MdnsError>> + Clone + 'a,
    {
        for record in answers.into_iter().chain(additional) {
            let record = record?;
            match record.data() {
                AllRecordData::A(data) => self.host.set(Some(data.addr().octets().into())),
                AllRecordData::Aaaa(data) => self.host.set(Some(data.addr().octets().into())),
                AllRecordData::Txt(text) if record.owner().ends_with(&SERVICE_TYPE) => {
                    let values = (b'0'..).zip(text.iter().take(ENTRIES));
                    let entries = values.filter_map(|(key, pair)| pair.strip_prefix(&[key, b'=']));
                    self.entries.set(entries.map(<[u8]>::to_vec).collect());
                }
                _ => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_holds_its_announcement_under_a_new_name() {
        for host in ["192.168.1.9", "fd00::9"] {
            let announcement = announcement(host);
            let [answer, again] = [(); 2].map(|()| encode_answer(&announcement).unwrap());
            assert_ne!(answer, again);
            assert_eq!(decode_answer(&answer), Some(announcement));
            assert!(!is_question(&answer));
        }
    }

    #[test]
    fn no_damaged_packet_stops_the_reader() {
        for packet in [
            encode_answer(&announcement("fd00::9")).unwrap(),
            encode_question(),
        ] {
            for at in 0..packet.len() {
                assert_eq!(decode_answer(&packet[..at]), None);
                assert!(!is_question(&packet[..at]));
                // These are an empty label, the longest one, a pointer, and the largest count.
                for byte in [0, 0x3f, 0xc0, 0xff] {
                    let mut damaged = packet.clone();
                    damaged[at] = byte;
                    assert!(decode_answer(&damaged).is_none() || !is_question(&damaged));
                }
            }
        }
    }

    fn announcement(host: &str) -> Announcement {
        Announcement {
            host: host.parse().unwrap(),
            entries: (0..4).map(|byte| vec![byte; 199]).collect(),
        }
    }
}
