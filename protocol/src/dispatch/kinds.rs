//! The table of all kinds of entries. A new kind is one line here and an implementation of
//! [`EntryHandler`] in its own module.

use crate::{
    model::{
        codec::{Coded, DecodeError},
        id::{GrantId, LogId},
        limits::ENTRY_MAX_BYTES,
        sorting::CompactSort,
    },
    peer::{
        entry_handler::{self, EntryHandler, LogContext, LogLine, LogMessages, Verdict},
        log::{self, VerifiedEntry},
        relationship::Relationship,
    },
    step::{
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{
        body::{self, WireBody},
        dismissal::Dismissal,
        doubt::Doubt,
        extras::{Extras, Speaks, SupportedKind, WithinLimits, known_even_extras},
        kind::{Draft, EntryKind},
        notice::Notice,
        relayed::RelayedMessage,
        retired,
    },
};

macro_rules! kinds {
    ($( $(#[$only:meta])* $number:literal => $name:ident($body:ty), )*) => {
        /// The body of an entry of any kind.
        #[derive(Clone, Debug, PartialEq, Eq)]
        #[allow(
            clippy::large_enum_variant,
            reason = "a body is decoded, shown and dropped, one at a time"
        )]
        pub enum Body {
            $(
                #[doc = concat!("An entry of kind ", $number, " (`docs/protocol/core.md` §9.3).")]
                $(#[$only])*
                $name($body),
            )*
            /// A body that this version cannot read, retained as it is.
            Unknown {
                /// The number of its kind.
                kind: u16,
                /// The undecoded body.
                bytes: Vec<u8>,
            },
        }

        $( $(#[$only])* impl EntryKind for $body { const KIND: u16 = $number; } )*
        $( $(#[$only])* impl Coded for $body { const MAX_BYTES: usize = ENTRY_MAX_BYTES; } )*

        const KINDS: &[KindInfo] = &[$( $(#[$only])* KindInfo {
            number: $number,
            name: stringify!($name),
            lines: <$body>::LINES,
            newest_version: <$body>::newest_version,
            read: |bytes| <$body>::decode_body(bytes).map(|(body, extras)| (Body::$name(body), extras)),
            handle: entry_handler::authorize_and_apply::<$body>,
        }, )*];

        impl From<&Body> for Draft {
            fn from(body: &Body) -> Self {
                match body {
                    $( $(#[$only])* Body::$name(body) => body.into(), )*
                    Body::Unknown { kind, bytes } => Self {
                        kind: *kind,
                        version: None,
                        is_within_limits: true,
                        bytes: bytes.clone(),
                    },
                }
            }
        }

        impl Body {
            /// The number of its kind.
            #[must_use]
            pub fn kind(&self) -> u16 {
                match self {
                    $( $(#[$only])* Self::$name(_) => $number, )*
                    Self::Unknown { kind, .. } => *kind,
                }
            }

            /// Describes it as a line of the relationship's history.
            pub(crate) fn line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
                match self {
                    $( $(#[$only])* Self::$name(body) => body.log_line(names), )*
                    Self::Unknown { kind, .. } => Ok(unreadable_line(*kind)),
                }
            }

            /// Whether it belongs to the history of this grant.
            pub(crate) fn concerns(&self, grant: GrantId) -> bool {
                match self {
                    $( $(#[$only])* Self::$name(body) => body.concerns_grant(grant), )*
                    Self::Unknown { .. } => false,
                }
            }
        }
    };
}

kinds! {
    1 => Paired(body::Paired),
    2 => Profile(body::Profile),
    3 => Terms(crate::sharing::terms::Negotiation),
    4 => LoanSigned(crate::sharing::terms::receipt::LoanSigned),
    5 => Asked(body::Asked),
    6 => Answered(body::Answered),
    7 => Granted(body::Granted),
    8 => Keys(body::KeysChanged),
    9 => Cells(body::Cells),
    10 => Revoked(body::Revoked),
    11 => Purged(body::Purged),
    12 => Read(body::Read),
    13 => Served(body::Served),
    14 => Used(body::Used),
    15 => RightRequested(crate::exchanges::rights::Requested),
    16 => RightAnswered(crate::exchanges::rights::Answered),
    17 => Notice(Notice),
    18 => Rekey(body::Rekey),
    20 => Closed(body::Closed),
    21 => Resumed(body::Resumed),
    22 => Speaks(Speaks),
    23 => GaveBack(body::GaveBack),
    24 => Doubt(Doubt),
    25 => RightFetch(crate::exchanges::rights::Fetch),
    26 => RightPart(crate::exchanges::rights::Part),
    27 => Expired(body::Expired),
    28 => QuoteRequestSent(crate::exchanges::offers::QuoteRequestSent),
    29 => QuoteRequestEnded(crate::exchanges::offers::QuoteRequestEnded),
    30 => Followed(crate::exchanges::offers::Followed),
    31 => Offered(crate::exchanges::offers::Offered),
    32 => Withdrawn(crate::exchanges::offers::Withdrawn),
    33 => Chosen(crate::exchanges::offers::Chosen),
    34 => Device(crate::exchanges::devices::DeviceEntry),
    35 => Said(crate::exchanges::threads::MessageEntry),
    36 => CheckedIn(crate::wire::preview::CheckedIn),
    #[cfg(test)]
    9_000 => Greeted(crate::dispatch::test_versions::Greeted),
}

type Decoded = Result<(Body, Extras), DecodeError>;

/// What the table has for one kind.
struct KindInfo {
    number: u16,
    name: &'static str,
    lines: LogMessages,
    newest_version: fn() -> u16,
    read: fn(&[u8]) -> Decoded,
    handle: fn(&mut Tx<'_>, &mut Relationship, &mut VerifiedEntry) -> StepResult<Verdict>,
}

fn find_kind(kind: u16) -> Option<&'static KindInfo> {
    KINDS.iter().find(|known| known.number == kind)
}

/// The history line for an entry that this program can't read. It distinguishes a known kind with
/// an unreadable body from an unknown kind.
fn unreadable_line(kind: u16) -> LogLine {
    match kind {
        retired::CHECK_IN => return LogLine::new("log-checked-in"),
        retired::PAUSE => return LogLine::new("log-doubt-pause"),
        _ => {}
    }
    LogLine::new(if find_kind(kind).is_some() {
        "log-unreadable"
    } else {
        "log-unknown"
    })
    .fact("kind", kind)
}

impl Body {
    /// Reads a body and its extras. What only a newer release can read comes as [`Body::Unknown`].
    ///
    /// # Errors
    /// A [`DecodeError`] if the bytes are malformed for a kind that this release knows.
    pub fn decode_with_extras(kind: u16, bytes: &[u8]) -> Decoded {
        match find_kind(kind).map(|known| (known.read)(bytes)) {
            None | Some(Err(DecodeError::Unknown | DecodeError::Newer(_))) => {
                let bytes = bytes.to_vec();
                Ok((Self::Unknown { kind, bytes }, Extras::default()))
            }
            Some(read) => read,
        }
    }

    /// Reads a body, checks its extras and leaves them out.
    ///
    /// # Errors
    /// As for [`Self::decode_with_extras`].
    pub fn decode(kind: u16, bytes: &[u8]) -> Result<Self, DecodeError> {
        let (body, _) = Self::decode_with_extras(kind, bytes)?;
        Ok(body)
    }

    /// The kinds, versions and even-numbered extras that this release reads
    /// (`docs/protocol/core.md` §9.8).
    #[must_use]
    pub fn supported_kinds() -> Speaks {
        let spoken = |known: &KindInfo| SupportedKind {
            kind: known.number,
            version: (known.newest_version)(),
            extras: known_even_extras(known.number),
        };
        let mut kinds: Vec<SupportedKind> = KINDS.iter().map(spoken).collect();
        // These two are not entries. They have kind numbers only so that a node can announce that
        // it reads them.
        kinds.extend(
            [Dismissal::KIND, RelayedMessage::KIND].map(|kind| SupportedKind {
                kind,
                version: 1,
                extras: Vec::new(),
            }),
        );
        kinds.compact_sort_by_key(|spoken| spoken.kind);
        Speaks { kinds }
    }

    /// The name of its kind.
    #[must_use]
    pub fn name(&self) -> String {
        match (find_kind(self.kind()), self) {
            (None, _) if self.kind() == retired::CHECK_IN => "CheckedIn".to_owned(),
            (None, _) if self.kind() == retired::PAUSE => "Doubt".to_owned(),
            (None, _) => format!("unknown kind {}", self.kind()),
            (Some(_), Self::Unknown { kind, .. }) => format!("unreadable kind {kind}"),
            (Some(known), _) => known.name.to_owned(),
        }
    }

    /// Its bytes, without extras.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        Draft::from(self).bytes
    }
}

/// Passes a verified entry to the handler of its kind, which authorizes and applies it. An entry of
/// an unknown kind is [`Verdict::Unreadable`].
pub(crate) fn dispatch(
    tx: &mut Tx<'_>,
    peer: &mut Relationship,
    entry: &mut VerifiedEntry,
) -> StepResult<Verdict> {
    match find_kind(entry.body().kind) {
        Some(known) => (known.handle)(tx, peer, entry),
        None if retired::KINDS.contains(&entry.body().kind) => Ok(Verdict::OutOfPlace),
        None => Ok(Verdict::Unreadable),
    }
}

/// For each kind of entry, the ids and argument names of the messages that describe it in a
/// history. The message catalogues must cover them.
pub(crate) fn lines() -> impl Iterator<Item = LogMessages> {
    KINDS.iter().map(|known| known.lines)
}

/// Loads a stored entry of any kind, and returns its body in both the encoded and the decoded form.
/// A body that this version cannot read decodes to [`Body::Unknown`].
pub fn load_body(
    tx: &Tx<'_>,
    peer: &Relationship,
    log: LogId,
    sequence: u64,
) -> StoreResult<Option<(WireBody, Body)>> {
    let Some(wire) = log::load_body(tx, peer, log, sequence)? else {
        return Ok(None);
    };
    let body = decode_stored(&wire);
    Ok(Some((wire, body)))
}

/// Decodes the body of a stored entry. One that this release can't read is [`Body::Unknown`].
pub(crate) fn decode_stored(wire: &WireBody) -> Body {
    Body::decode(wire.kind, &wire.bytes).unwrap_or_else(|_| Body::Unknown {
        kind: wire.kind,
        bytes: wire.bytes.clone(),
    })
}
