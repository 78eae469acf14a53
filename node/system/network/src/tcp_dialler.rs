//! A transport that dials TCP addresses with `allod-connect`, and so through the system's proxy
//! where there is one. It does not listen.

use std::{
    pin::Pin,
    task::{Context, Poll},
    time::Duration,
};

use allod_connect::{ConnectError, Connector, Reach, Route, Stream};
use futures::future::{BoxFuture, Pending};
use libp2p::{
    Multiaddr, Transport,
    core::transport::{DialOpts, ListenerId, TransportError, TransportEvent},
    multiaddr::Protocol,
};

use crate::reach;

pub(super) struct TcpDialler {
    /// A dial fails if no path leads to its host within this time.
    pub(super) timeout: Duration,
}

impl Transport for TcpDialler {
    type Output = Stream;
    type Error = ConnectError;
    type ListenerUpgrade = Pending<Result<Stream, ConnectError>>;
    type Dial = BoxFuture<'static, Result<Stream, ConnectError>>;

    fn listen_on(
        &mut self,
        _: ListenerId,
        address: Multiaddr,
    ) -> Result<(), TransportError<ConnectError>> {
        Err(TransportError::MultiaddrNotSupported(address))
    }

    fn remove_listener(&mut self, _: ListenerId) -> bool {
        false
    }

    fn dial(
        &mut self,
        address: Multiaddr,
        _: DialOpts,
    ) -> Result<Self::Dial, TransportError<ConnectError>> {
        let (Some(ip), Some(Protocol::Tcp(port))) = (reach::ip_of(&address), address.iter().nth(1))
        else {
            return Err(TransportError::MultiaddrNotSupported(address));
        };

        let timeout = self.timeout;
        Ok(Box::pin(async move {
            // The scheduler has checked the address.
            let connector = Connector::new(Route::System(Reach::Any));
            connector.connect(&ip.to_string(), port, timeout).await
        }))
    }

    fn poll(
        self: Pin<&mut Self>,
        _: &mut Context<'_>,
    ) -> Poll<TransportEvent<Self::ListenerUpgrade, ConnectError>> {
        Poll::Pending
    }
}
