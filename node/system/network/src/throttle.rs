//! A transport that closes incoming connections over the rate limit before the swarm sees them.
//!
//! libp2p consults every behaviour about each incoming connection, so ten thousand a second would
//! occupy a processor. Here a refusal costs two system calls.

use std::{
    pin::Pin,
    task::{Context, Poll},
    time::Instant,
};

use libp2p::{
    Multiaddr, Transport,
    core::transport::{DialOpts, ListenerId, TransportError, TransportEvent},
};

use crate::{addresses::Subnet, streams::RateLimits};

/// How many connections are refused in a row before the task yields.
const REFUSALS_PER_POLL: usize = 16;

/// Wraps a transport, and drops the incoming connections that are over the rate limit.
pub(super) struct Throttle<T> {
    inner: T,
    rates: RateLimits,
}

impl<T> Throttle<T> {
    pub(super) const fn new(inner: T, rates: RateLimits) -> Self {
        Self { inner, rates }
    }

    /// Charges an incoming connection to the rate limits, and returns whether it is within them.
    /// One without an IP address always is.
    fn admits(&self, from: &Multiaddr) -> bool {
        Subnet::from_multiaddr(from)
            .is_none_or(|subnet| self.rates.lock().addresses.admit(subnet, Instant::now()))
    }
}

impl<T: Transport + Unpin> Transport for Throttle<T> {
    type Output = T::Output;
    type Error = T::Error;
    type ListenerUpgrade = T::ListenerUpgrade;
    type Dial = T::Dial;

    fn listen_on(
        &mut self,
        id: ListenerId,
        address: Multiaddr,
    ) -> Result<(), TransportError<Self::Error>> {
        self.inner.listen_on(id, address)
    }

    fn remove_listener(&mut self, id: ListenerId) -> bool {
        self.inner.remove_listener(id)
    }

    fn dial(
        &mut self,
        address: Multiaddr,
        options: DialOpts,
    ) -> Result<Self::Dial, TransportError<Self::Error>> {
        self.inner.dial(address, options)
    }

    fn poll(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<TransportEvent<Self::ListenerUpgrade, Self::Error>> {
        let this = self.get_mut();
        for _ in 0..REFUSALS_PER_POLL {
            // A connection over the rate limit is dropped with its event, which closes it.
            match Pin::new(&mut this.inner).poll(cx) {
                Poll::Ready(TransportEvent::Incoming { send_back_addr, .. })
                    if !this.admits(&send_back_addr) => {}
                other => return other,
            }
        }
        // Let other tasks run, and continue at the next poll.
        cx.waker().wake_by_ref();
        Poll::Pending
    }
}

#[cfg(test)]
mod tests {
    use std::{
        collections::VecDeque,
        future::{Ready, ready},
        io,
        sync::{
            Arc,
            atomic::{AtomicBool, Ordering},
        },
        task::{Wake, Waker},
    };

    use allod_platform::bucket::Rate;

    use super::*;
    use crate::admission::ConnectionLimits;

    /// A fake transport with incoming connections from these addresses.
    struct Crowd(VecDeque<Multiaddr>);

    impl Transport for Crowd {
        type Output = ();
        type Error = io::Error;
        type ListenerUpgrade = Ready<io::Result<()>>;
        type Dial = Ready<io::Result<()>>;

        fn listen_on(
            &mut self,
            _: ListenerId,
            _: Multiaddr,
        ) -> Result<(), TransportError<io::Error>> {
            Ok(())
        }

        fn remove_listener(&mut self, _: ListenerId) -> bool {
            false
        }

        fn dial(
            &mut self,
            address: Multiaddr,
            _: DialOpts,
        ) -> Result<Self::Dial, TransportError<io::Error>> {
            Err(TransportError::MultiaddrNotSupported(address))
        }

        fn poll(
            self: Pin<&mut Self>,
            _: &mut Context<'_>,
        ) -> Poll<TransportEvent<Self::ListenerUpgrade, io::Error>> {
            let Some(send_back_addr) = self.get_mut().0.pop_front() else {
                return Poll::Pending;
            };

            let listener_id = ListenerId::next();
            let local_addr = Multiaddr::empty();
            Poll::Ready(TransportEvent::Incoming {
                listener_id,
                upgrade: ready(Ok(())),
                local_addr,
                send_back_addr,
            })
        }
    }

    #[derive(Default)]
    struct Woken(AtomicBool);

    impl Wake for Woken {
        fn wake(self: Arc<Self>) {
            self.0.store(true, Ordering::Relaxed);
        }
    }

    #[test]
    fn who_comes_after_a_crowd_that_was_refused_waits_for_nothing_else() {
        let nobody = Rate {
            burst: 0,
            per_second: 0,
        };
        let rates = ConnectionLimits {
            address: nobody,
            ..ConnectionLimits::default()
        }
        .rate_limits(Instant::now());
        let refused: Multiaddr = "/ip4/192.0.2.1/tcp/1".parse().unwrap();

        // A caller without an IP address is not rate-limited.
        let good: Multiaddr = "/memory/1".parse().unwrap();
        let mut crowd: VecDeque<_> = vec![refused; REFUSALS_PER_POLL].into();
        crowd.push_back(good.clone());
        let mut throttle = Throttle::new(Crowd(crowd), rates);
        let woken = Arc::<Woken>::default();
        let waker = Waker::from(Arc::clone(&woken));
        let mut poll = || Pin::new(&mut throttle).poll(&mut Context::from_waker(&waker));
        assert!(poll().is_pending(), "others get a turn");
        assert!(
            woken.0.load(Ordering::Relaxed),
            "and then it is asked again"
        );
        assert!(
            matches!(poll(), Poll::Ready(TransportEvent::Incoming { send_back_addr, .. }) if send_back_addr == good)
        );
    }
}
