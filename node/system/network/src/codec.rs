//! Reads and writes the frames of a request-response stream.
//!
//! A frame is a big-endian length of four bytes, followed by that many bytes. The length is checked
//! before anything is allocated, and a frame is read only once memory is reserved for it:
//! - Each peer has a small budget of its own, so others can never block its hello or a short sync.
//! - Longer frames use the budget of all strangers, or that of all proven peers. A proven peer may
//!   have only a few in flight, since it could announce a length and never send the bytes.
//!
//! A waiting frame occupies the muxer's memory, so only a few frames of a stranger may wait.
//! Dropping the [`Reservation`] releases the memory. A refusal is a value and not an error, since
//! libp2p does not report codec errors on the listener's side.

use std::{
    fmt, io,
    ops::Deref,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
};

use allod_platform::locked;
use futures::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use libp2p::{StreamProtocol, request_response::Codec};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::limits::{PEER_LONG_FRAMES, STRANGER_FRAMES_WAITING};

/// The memory that is reserved for a frame until this is dropped.
pub struct Reservation {
    _bytes: OwnedSemaphorePermit,
    /// The permit for one of its peer's long frames.
    _long: Option<OwnedSemaphorePermit>,
}

/// The outcome of reading a stream, or what is written to one.
pub(super) enum Frame {
    Whole(Received),
    /// The announced length exceeds the cap, so nothing was read.
    TooLarge {
        announced_bytes: u32,
    },
    /// The stream ended before the first byte, which means that the other side declined to answer.
    /// A stranger's frame for which no memory could be reserved gets this too.
    Refused,
}

/// A peer's bytes on their way to the engine. Their memory stays reserved until they are taken,
/// even if the peer disconnects.
pub struct Received {
    bytes: Vec<u8>,
    pub(super) reservation: Option<Arc<Reservation>>,
}

impl Received {
    /// Takes the bytes and releases the reservation.
    #[must_use]
    pub fn into_bytes(self) -> Vec<u8> {
        drop(self.reservation);
        self.bytes
    }
}

impl From<Vec<u8>> for Received {
    fn from(bytes: Vec<u8>) -> Self {
        Self {
            bytes,
            reservation: None,
        }
    }
}

impl Deref for Received {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.bytes
    }
}

impl fmt::Debug for Frame {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Frame(..)")
    }
}

/// One peer's memory budget. Its connections share it, and it grows when the peer proves itself.
pub(super) struct PeerQuota {
    is_proven: AtomicBool,
    own: Arc<Semaphore>,
    /// Permits for its frames in the budget of proven peers.
    long_frames: Arc<Semaphore>,
    /// Permits for the frames that may wait for memory while it is a stranger.
    waiting: Semaphore,
}

impl PeerQuota {
    pub(super) fn for_stranger(own_bytes: usize) -> Arc<Self> {
        Arc::new(Self {
            is_proven: AtomicBool::new(false),
            own: Arc::new(Semaphore::new(own_bytes)),
            long_frames: Arc::new(Semaphore::new(PEER_LONG_FRAMES)),
            waiting: Semaphore::new(STRANGER_FRAMES_WAITING),
        })
    }

    /// Records that the peer has authenticated, so that its long frames use the budget of proven
    /// peers.
    pub(super) fn set_proven(&self) {
        self.is_proven.store(true, Ordering::Relaxed);
    }
}

/// The size limit and the memory budgets of one protocol.
#[derive(Clone, Copy)]
pub(super) struct FrameBounds {
    pub(super) frame_max_bytes: usize,
    /// Each peer's own budget.
    pub(super) own_bytes: usize,
    /// The budget that all strangers share for frames over `own_bytes`.
    pub(super) strangers_bytes: usize,
    /// The budget that all proven peers share.
    pub(super) proven_bytes: usize,
}

/// The codec of one protocol, of one connection, or of one stream.
///
/// libp2p clones the behaviour's codec for each connection, and that clone for each stream. The
/// behaviour's codec has no [`PeerQuota`] of its own, so its clone takes one from a shared slot.
pub(super) struct FrameCodec {
    bounds: FrameBounds,
    /// The slot from which the next clone of this codec takes its [`PeerQuota`].
    pub(super) next_quota: Arc<Mutex<Option<Arc<PeerQuota>>>>,
    quota: Option<Arc<PeerQuota>>,
    strangers_budget: Arc<Semaphore>,
    proven_budget: Arc<Semaphore>,
}

impl FrameCodec {
    pub(super) fn new(bounds: FrameBounds) -> Self {
        Self {
            bounds,
            next_quota: Arc::default(),
            quota: None,
            strangers_budget: Arc::new(Semaphore::new(bounds.strangers_bytes)),
            proven_budget: Arc::new(Semaphore::new(bounds.proven_bytes)),
        }
    }

    /// Waits until memory for `length` bytes is reserved. Returns `None` if too many of a
    /// stranger's frames already wait.
    async fn reserve(&self, length: usize) -> io::Result<Option<Reservation>> {
        let quota = self.quota.as_deref();
        let is_proven = quota.is_some_and(|quota| quota.is_proven.load(Ordering::Relaxed));
        let (budget, long_frames) = match quota {
            Some(quota) if length <= self.bounds.own_bytes => (&quota.own, None),
            Some(quota) if is_proven => (&self.proven_budget, Some(&quota.long_frames)),
            _ => (&self.strangers_budget, None),
        };
        let budget = Arc::clone(budget);
        let permits = u32::try_from(length.max(1)).map_err(io::Error::other)?;

        // This permit is held until the future ends or is cancelled.
        let waiting_permit = match quota {
            Some(quota) if !is_proven => Some(quota.waiting.try_acquire()),
            _ => None,
        };
        if matches!(waiting_permit, Some(Err(_))) {
            // The frame may not wait, so it gets memory only if that is free now.
            let bytes = budget.try_acquire_many_owned(permits).ok();
            return Ok(bytes.map(|bytes| Reservation {
                _bytes: bytes,
                _long: None,
            }));
        }

        let mut long_permit = None;
        if let Some(long_frames) = long_frames {
            let permit = Arc::clone(long_frames).acquire_owned().await;
            long_permit = Some(permit.map_err(io::Error::other)?);
        }

        let bytes = budget
            .acquire_many_owned(permits)
            .await
            .map_err(io::Error::other)?;
        Ok(Some(Reservation {
            _bytes: bytes,
            _long: long_permit,
        }))
    }

    /// Reads one length-prefixed frame, once memory is reserved for it. The result is `Refused` if
    /// the stream is empty, or if a stranger's frame gets no memory.
    async fn read<T: AsyncRead + Unpin + Send>(&self, io: &mut T) -> io::Result<Frame> {
        let mut header = [0; 4];
        if io.read(&mut header[..1]).await? == 0 {
            return Ok(Frame::Refused);
        }

        io.read_exact(&mut header[1..]).await?;
        let announced_bytes = u32::from_be_bytes(header);
        if announced_bytes as usize > self.bounds.frame_max_bytes {
            return Ok(Frame::TooLarge { announced_bytes });
        }
        let Some(reservation) = self.reserve(announced_bytes as usize).await? else {
            return Ok(Frame::Refused);
        };

        let mut bytes = vec![0; announced_bytes as usize];
        io.read_exact(&mut bytes).await?;
        Ok(Frame::Whole(Received {
            bytes,
            reservation: Some(Arc::new(reservation)),
        }))
    }

    /// Writes one frame after its length. Anything but a whole frame within the size limit is an
    /// error.
    async fn write<T: AsyncWrite + Unpin + Send>(
        &self,
        io: &mut T,
        frame: Frame,
    ) -> io::Result<()> {
        let bytes = match frame {
            Frame::Whole(bytes) if bytes.len() <= self.bounds.frame_max_bytes => bytes,
            _ => return Err(io::ErrorKind::InvalidInput.into()),
        };
        let length = u32::try_from(bytes.len()).map_err(|_| io::ErrorKind::InvalidInput)?;
        io.write_all(&length.to_be_bytes()).await?;
        io.write_all(&bytes).await?;
        io.flush().await
    }
}

impl Clone for FrameCodec {
    fn clone(&self) -> Self {
        // libp2p clones the behaviour's codec for each new connection. That codec has no quota, so
        // the clone takes the one that was just prepared for the connection's peer.
        let quota = self
            .quota
            .clone()
            .or_else(|| locked(&self.next_quota).take());
        Self {
            bounds: self.bounds,
            next_quota: Arc::clone(&self.next_quota),
            quota,
            strangers_budget: Arc::clone(&self.strangers_budget),
            proven_budget: Arc::clone(&self.proven_budget),
        }
    }
}

impl Codec for FrameCodec {
    type Protocol = StreamProtocol;
    type Request = Frame;
    type Response = Frame;

    async fn read_request<T: AsyncRead + Unpin + Send>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
    ) -> io::Result<Frame> {
        self.read(io).await
    }

    async fn read_response<T: AsyncRead + Unpin + Send>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
    ) -> io::Result<Frame> {
        self.read(io).await
    }

    async fn write_request<T: AsyncWrite + Unpin + Send>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
        frame: Frame,
    ) -> io::Result<()> {
        self.write(io, frame).await
    }

    async fn write_response<T: AsyncWrite + Unpin + Send>(
        &mut self,
        _: &StreamProtocol,
        io: &mut T,
        frame: Frame,
    ) -> io::Result<()> {
        self.write(io, frame).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BOUNDS: FrameBounds = FrameBounds {
        frame_max_bytes: 100,
        own_bytes: 10,
        strangers_bytes: 50,
        proven_bytes: 200,
    };

    fn codec(root: &FrameCodec, standing: &Arc<PeerQuota>) -> FrameCodec {
        *root.next_quota.lock().unwrap() = Some(Arc::clone(standing));
        root.clone().clone()
    }

    fn announced(length: u32, body: usize) -> Vec<u8> {
        let mut bytes = length.to_be_bytes().to_vec();
        bytes.resize(4 + body, 7);
        bytes
    }

    async fn read(codec: &FrameCodec, bytes: &[u8]) -> io::Result<Frame> {
        codec.read(&mut &bytes[..]).await
    }

    #[tokio::test]
    async fn a_frame_at_the_cap_is_read_and_one_byte_more_is_refused_unread() {
        let codec = codec(&FrameCodec::new(BOUNDS), &PeerQuota::for_stranger(10));
        codec.quota.as_ref().unwrap().set_proven();
        let at_cap = read(&codec, &announced(100, 100)).await;
        assert!(matches!(at_cap, Ok(Frame::Whole(Received { bytes, .. })) if bytes == [7; 100]));

        // No body follows the length, so reading one would fail.
        assert!(matches!(
            read(&codec, &announced(101, 0)).await,
            Ok(Frame::TooLarge {
                announced_bytes: 101
            })
        ));
        assert!(matches!(
            read(&codec, &announced(u32::MAX, 0)).await,
            Ok(Frame::TooLarge { .. })
        ));
        assert!(
            matches!(read(&codec, &announced(0, 0)).await, Ok(Frame::Whole(bytes)) if bytes.is_empty())
        );
    }

    #[tokio::test]
    async fn an_empty_stream_is_a_refusal_and_a_cut_one_an_error() {
        let codec = codec(&FrameCodec::new(BOUNDS), &PeerQuota::for_stranger(10));
        assert!(matches!(read(&codec, &[]).await, Ok(Frame::Refused)));
        assert_eq!(
            read(&codec, &[0, 0]).await.unwrap_err().kind(),
            io::ErrorKind::UnexpectedEof
        );
        assert_eq!(
            read(&codec, &announced(9, 8)).await.unwrap_err().kind(),
            io::ErrorKind::UnexpectedEof
        );
    }

    #[tokio::test]
    async fn the_writer_refuses_what_the_reader_would() {
        let codec = FrameCodec::new(BOUNDS);
        let mut out = Vec::new();
        codec
            .write(&mut out, Frame::Whole(vec![7; 100].into()))
            .await
            .unwrap();
        assert_eq!(out, announced(100, 100));

        let mut none = Vec::new();
        let error = codec
            .write(&mut none, Frame::Whole(vec![7; 101].into()))
            .await
            .unwrap_err();
        assert_eq!((error.kind(), none.len()), (io::ErrorKind::InvalidInput, 0));
    }

    #[tokio::test]
    async fn strangers_starve_neither_a_stranger_that_says_hello_nor_a_proven_peer() {
        let root = FrameCodec::new(BOUNDS);
        let greedy = PeerQuota::for_stranger(10);
        let polite = PeerQuota::for_stranger(10);
        let proven = PeerQuota::for_stranger(10);
        proven.set_proven();
        let a = codec(&root, &greedy);
        let b = codec(&root, &polite);
        let c = codec(&root, &proven);
        let held = read(&a, &announced(50, 50)).await.unwrap();
        let own = read(&a, &announced(10, 10)).await.unwrap();
        let tomorrow = std::time::Duration::from_millis(20);

        let waits = |codec: &FrameCodec, size: u32| {
            let codec = codec.clone();
            let bytes = announced(size, size as usize);
            async move {
                tokio::time::timeout(tomorrow, read(&codec, &bytes))
                    .await
                    .is_err()
            }
        };
        assert!(waits(&b, 11).await, "the strangers' room is full");
        assert!(waits(&a, 1).await, "its own room is full");
        assert!(!waits(&b, 10).await, "another stranger's is not");
        assert!(!waits(&c, 100).await, "nor that of proven peers");
        drop((held, own));
        assert!(!waits(&b, 50).await, "the room comes back with the frame");
    }

    #[tokio::test]
    async fn a_strangers_third_frame_that_would_wait_for_room_is_refused() {
        let standing = PeerQuota::for_stranger(10);
        let codec = codec(&FrameCodec::new(BOUNDS), &standing);
        let held = read(&codec, &announced(10, 10)).await.unwrap();
        let frame = announced(1, 1);
        let mut waiting = Vec::new();
        for _ in 0..STRANGER_FRAMES_WAITING {
            let mut one = Box::pin(read(&codec, &frame));
            assert!(futures::poll!(&mut one).is_pending());
            waiting.push(one);
        }
        assert!(matches!(read(&codec, &frame).await, Ok(Frame::Refused)));

        waiting.pop();
        let mut next = Box::pin(read(&codec, &frame));
        assert!(
            futures::poll!(&mut next).is_pending(),
            "whoever gives up makes room for the next that waits"
        );

        drop(held);
        assert!(
            matches!(next.await, Ok(Frame::Whole { .. })),
            "and what waited is read in the end"
        );

        standing.set_proven();
        let held = read(&codec, &announced(100, 100)).await.unwrap();
        let more = read(&codec, &announced(100, 100)).await.unwrap();
        let long = announced(11, 11);
        let mut all: Vec<_> = (0..9).map(|_| Box::pin(read(&codec, &long))).collect();
        for one in &mut all {
            assert!(
                futures::poll!(one).is_pending(),
                "one of ours waits its turn"
            );
        }
        drop((held, more));
    }

    #[tokio::test]
    async fn one_proven_peer_holds_two_long_frames_although_more_would_fit() {
        let standing = PeerQuota::for_stranger(10);
        standing.set_proven();
        let codec = codec(&FrameCodec::new(BOUNDS), &standing);
        let long = announced(11, 11);
        let held = [
            read(&codec, &long).await.unwrap(),
            read(&codec, &long).await.unwrap(),
        ];
        let mut third = Box::pin(read(&codec, &long));
        assert!(futures::poll!(&mut third).is_pending());
        drop(held);
        assert!(matches!(third.await, Ok(Frame::Whole { .. })));
    }

    #[tokio::test]
    async fn proven_peers_together_hold_no_more_than_their_budget() {
        let root = FrameCodec::new(BOUNDS);
        let standings = [(); 3].map(|()| PeerQuota::for_stranger(10));
        let mut held = Vec::new();
        for standing in &standings[..2] {
            standing.set_proven();
            held.push(
                read(&codec(&root, standing), &announced(100, 100))
                    .await
                    .unwrap(),
            );
        }

        standings[2].set_proven();
        let third = codec(&root, &standings[2]);
        let soon = std::time::Duration::from_millis(20);
        assert!(
            tokio::time::timeout(soon, read(&third, &announced(11, 11)))
                .await
                .is_err()
        );
        assert!(
            tokio::time::timeout(soon, read(&third, &announced(10, 10)))
                .await
                .is_ok(),
            "a short frame has room"
        );

        held.pop();
        assert!(
            tokio::time::timeout(soon, read(&third, &announced(100, 100)))
                .await
                .is_ok()
        );
    }
}
