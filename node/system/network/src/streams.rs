//! Limits the rate at which a stranger opens streams.
//!
//! libp2p negotiates a protocol for each stream before we can refuse it, and silently drops those
//! over its own limits. So streams are counted in the muxer. One too many closes a stranger's
//! connection and penalises its address. Proven peers are exempt.

use std::{
    collections::HashSet,
    pin::Pin,
    sync::{Arc, Mutex, MutexGuard},
    task::{Context, Poll, ready},
    time::Instant,
};

use allod_platform::{
    bucket::{Bucket, Rate},
    locked,
};
use libp2p::{
    PeerId,
    core::{StreamMuxer, connection::ConnectedPoint, muxing::StreamMuxerEvent},
};
use tokio::time::{Sleep, sleep};

use crate::{
    addresses::{AddressLimiter, Subnet},
    limits,
};

/// The rate limits that the transports, the connections and admission share.
#[derive(Clone)]
pub(super) struct RateLimits {
    streams: Rate,
    shared: Arc<Mutex<RateState>>,
}

pub(super) struct RateState {
    pub(super) addresses: AddressLimiter,
    /// The peers that are exempt from the stream limit.
    pub(super) proven: HashSet<PeerId>,
}

impl RateLimits {
    pub(super) fn new(streams: Rate, addresses: AddressLimiter) -> Self {
        Self {
            streams,
            shared: Arc::new(Mutex::new(RateState {
                addresses,
                proven: HashSet::new(),
            })),
        }
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, RateState> {
        locked(&self.shared)
    }

    /// Wraps a connection's muxer, so that its incoming streams are counted.
    pub(super) fn limit_streams<M>(
        &self,
        inner: M,
        peer: PeerId,
        endpoint: &ConnectedPoint,
    ) -> LimitedMuxer<M> {
        let streams = Bucket::full(self.streams, Instant::now());
        let subnet = Subnet::from_multiaddr(endpoint.get_remote_address());
        LimitedMuxer {
            inner,
            peer,
            subnet,
            streams,
            rates: self.clone(),
            close_deadline: None,
        }
    }

    /// Penalises the address of a peer that is over the stream rate, unless the peer is proven.
    /// Returns whether it must be disconnected.
    fn penalize_if_stranger(&self, peer: &PeerId, subnet: Option<Subnet>, now: Instant) -> bool {
        let mut shared = self.lock();
        let is_stranger = !shared.proven.contains(peer);
        if let Some(subnet) = subnet
            && is_stranger
        {
            shared.addresses.penalize(subnet, now);
        }
        is_stranger
    }
}

/// A muxer that limits the rate of a stranger's incoming streams.
pub(super) struct LimitedMuxer<M> {
    inner: M,
    peer: PeerId,
    subnet: Option<Subnet>,
    streams: Bucket,
    rates: RateLimits,
    /// The deadline for closing.
    close_deadline: Option<Pin<Box<Sleep>>>,
}

#[derive(Debug, thiserror::Error)]
pub(super) enum MuxerError<E> {
    #[error("a stranger opened too many streams")]
    TooManyStreams,
    #[error("{0}")]
    Inner(E),
}

impl<M: StreamMuxer + Unpin> StreamMuxer for LimitedMuxer<M> {
    type Substream = M::Substream;
    type Error = MuxerError<M::Error>;

    fn poll_inbound(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Result<Self::Substream, Self::Error>> {
        let this = self.get_mut();
        let stream =
            ready!(Pin::new(&mut this.inner).poll_inbound(cx)).map_err(MuxerError::Inner)?;

        let now = Instant::now();
        if !this.streams.try_take(now)
            && this
                .rates
                .penalize_if_stranger(&this.peer, this.subnet, now)
        {
            return Poll::Ready(Err(MuxerError::TooManyStreams));
        }
        Poll::Ready(Ok(stream))
    }

    fn poll_outbound(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Result<Self::Substream, Self::Error>> {
        Pin::new(&mut self.get_mut().inner)
            .poll_outbound(cx)
            .map_err(MuxerError::Inner)
    }

    fn poll_close(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        let this = self.get_mut();
        if let Poll::Ready(closed) = Pin::new(&mut this.inner).poll_close(cx) {
            return Poll::Ready(closed.map_err(MuxerError::Inner));
        }
        // Closing needs a deadline, since libp2p keeps choosing this connection for requests, which
        // would then hang.
        let closing = this
            .close_deadline
            .get_or_insert_with(|| Box::pin(sleep(limits::CLOSE_GRACE)));
        closing.as_mut().poll(cx).map(Ok)
    }

    fn poll(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Result<StreamMuxerEvent, Self::Error>> {
        Pin::new(&mut self.get_mut().inner)
            .poll(cx)
            .map_err(MuxerError::Inner)
    }
}

#[cfg(test)]
mod tests {
    use std::{convert::Infallible, time::Duration};

    use libp2p::{
        Multiaddr,
        core::muxing::{StreamMuxerExt, SubstreamBox},
    };

    use super::*;
    use crate::admission::ConnectionLimits;

    struct Stuck;

    impl StreamMuxer for Stuck {
        type Substream = SubstreamBox;
        type Error = Infallible;

        fn poll_inbound(
            self: Pin<&mut Self>,
            _: &mut Context<'_>,
        ) -> Poll<Result<SubstreamBox, Infallible>> {
            Poll::Pending
        }

        fn poll_outbound(
            self: Pin<&mut Self>,
            _: &mut Context<'_>,
        ) -> Poll<Result<SubstreamBox, Infallible>> {
            Poll::Pending
        }

        fn poll_close(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
            Poll::Pending
        }

        fn poll(
            self: Pin<&mut Self>,
            _: &mut Context<'_>,
        ) -> Poll<Result<StreamMuxerEvent, Infallible>> {
            Poll::Pending
        }
    }

    #[tokio::test]
    async fn a_connection_that_was_given_up_ends_also_where_its_line_takes_nothing() {
        let point = ConnectedPoint::Listener {
            local_addr: Multiaddr::empty(),
            send_back_addr: Multiaddr::empty(),
        };
        let stuck = ConnectionLimits::default()
            .rate_limits(Instant::now())
            .limit_streams(Stuck, PeerId::random(), &point);
        let closed = tokio::time::timeout(Duration::from_secs(30), stuck.close()).await;
        assert!(
            closed.is_ok(),
            "what is said to its peer afterwards waits for the line"
        );
    }
}
