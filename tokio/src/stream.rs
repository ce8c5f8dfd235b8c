//! The listener and the stream of [`Network`](crate::Network). They are tokio's own, on the simulated sockets.

use crate::net::node_at;
use happens_before_test::NodeId;
use std::future::poll_fn;
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};

/// Accepts streams on one port, until it is dropped. It is also a `futures` stream of them, as tonic's
/// `serve_with_incoming` expects.
#[derive(Debug)]
pub struct Listener {
    listener: TcpListener,
    address: SocketAddr,
}

impl Listener {
    pub(crate) fn bind(address: SocketAddr) -> io::Result<Listener> {
        let listener = std::net::TcpListener::bind(address)?;
        listener.set_nonblocking(true)?;
        Ok(Listener { address: listener.local_addr()?, listener: TcpListener::from_std(listener)? })
    }

    /// Waits for the next stream, and returns it with its peer's address. It is safe to cancel.
    ///
    /// # Errors
    /// Never. It has the signature of tokio's `TcpListener::accept`.
    pub async fn accept(&self) -> io::Result<(Stream, SocketAddr)> {
        let stream = poll_fn(|cx| self.poll_accept(cx)).await;
        let address = stream.peer_addr();
        Ok((stream, address))
    }

    /// The node's address, with the listener's port.
    pub fn local_addr(&self) -> SocketAddr {
        self.address
    }

    pub(crate) fn poll_accept(&self, cx: &mut Context<'_>) -> Poll<Stream> {
        let (stream, peer) =
            ready!(self.listener.poll_accept(cx)).expect("a simulated listener does not fail");
        Poll::Ready(Stream { stream, own: self.address, peer })
    }
}

impl futures_util::Stream for Listener {
    type Item = io::Result<Stream>;

    fn poll_next(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.poll_accept(cx).map(|stream| Some(Ok(stream)))
    }
}

/// A TCP connection to another node.
#[derive(Debug)]
pub struct Stream {
    stream: TcpStream,
    own: SocketAddr,
    peer: SocketAddr,
}

impl Stream {
    pub(crate) async fn connect(peer: SocketAddr) -> io::Result<Stream> {
        let stream = TcpStream::connect(peer).await?;
        Ok(Stream { own: stream.local_addr()?, peer, stream })
    }

    /// The node at the other end.
    pub fn peer(&self) -> NodeId {
        node_at(self.peer.ip()).expect("the peer is a node")
    }

    /// The address of the other end.
    pub fn peer_addr(&self) -> SocketAddr {
        self.peer
    }

    /// The address of this end.
    pub fn local_addr(&self) -> SocketAddr {
        self.own
    }
}

impl AsyncRead for Stream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(cx, buffer)
    }
}

impl AsyncWrite for Stream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(cx, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
