//! Where a connection may lead, and by which paths.

/// Which addresses a host may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// Use it for a host that the person chose.
    Any,
    /// Never this machine or its local network. Use it for a host that somebody else chose.
    PublicOnly,
}

/// The paths that a connection may take.
pub enum Route {
    /// Without any proxy.
    Direct(Reach),
    /// Through the system's proxy, or directly. With [`Reach::PublicOnly`], the proxy gets only a
    /// name that our own lookup found to be public.
    System(Reach),
    /// Only through the proxy at this URL, and without a lookup of our own.
    Proxy(String),
}
