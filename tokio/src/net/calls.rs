//! The system calls on a node's sockets.

use super::addresses::Endpoint;
use super::connection::Connection;
use super::options::Options;
use super::packet::{Datagram, StreamId};
use super::{Errno, Fd, Packet, Role, Socket, Sockets};
use happens_before_test::NodeId;
use libc::{EAGAIN, EINVAL, ENOTCONN};
use std::collections::VecDeque;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::ops::RangeInclusive;
use std::time::Duration;

/// The ports that Linux gives to a socket that does not ask for one.
const EPHEMERAL_PORTS: RangeInclusive<u16> = 32_768..=60_999;
const DATAGRAM_BYTES_MAX: usize = 65_507;

/// # Opening and closing
impl Sockets {
    /// `kind` is `SOCK_STREAM` or `SOCK_DGRAM`, with its flags.
    pub fn open(&mut self, domain: i32, kind: i32) -> Result<Fd, Errno> {
        let ip: IpAddr = match domain {
            libc::AF_INET => Ipv4Addr::UNSPECIFIED.into(),
            libc::AF_INET6 => Ipv6Addr::UNSPECIFIED.into(),
            _ => return Err(libc::EAFNOSUPPORT),
        };
        let role = match kind & !(libc::SOCK_NONBLOCK | libc::SOCK_CLOEXEC) {
            libc::SOCK_STREAM => Role::Unused,
            libc::SOCK_DGRAM => Role::Udp { peer: None, received: VecDeque::new() },
            _ => return Err(libc::ESOCKTNOSUPPORT),
        };
        Ok(self.add(role, (ip, 0).into(), Options::default(), kind))
    }

    /// Other nodes reach it whichever of its node's addresses it is bound to.
    pub fn bind(&mut self, fd: Fd, mut address: SocketAddr) -> Result<(), Errno> {
        let socket = self.socket(fd)?;
        let (is_udp, is_bound) =
            (matches!(socket.role, Role::Udp { .. }), socket.address.port() != 0);
        let has = |port: u16, it: &Socket| {
            let is_rival = match it.role {
                Role::Udp { .. } => is_udp,
                Role::Unused | Role::Listener(_) => !is_udp,
                Role::Stream(id) => !is_udp && id.is_opener,
            };
            is_rival && it.address.port() == port && it.address.is_ipv6() == address.is_ipv6()
        };
        let is_taken = |port| self.sockets.values().any(|it| has(port, it));
        let port = match address.port() {
            _ if is_bound => return Err(EINVAL),
            _ if self.addresses.node_at(address.ip()) != Some(self.addresses.own) => {
                return Err(libc::EADDRNOTAVAIL);
            }
            0 => {
                let later = EPHEMERAL_PORTS.filter(|port| *port > self.last_port);
                later
                    .chain(EPHEMERAL_PORTS)
                    .find(|port| !is_taken(*port))
                    .inspect(|port| self.last_port = *port)
            }
            port => Some(port).filter(|port| !is_taken(*port)),
        };
        address.set_port(port.ok_or(libc::EADDRINUSE)?);
        self.socket(fd)?.address = address;
        Ok(())
    }

    pub fn listen(&mut self, fd: Fd) -> Result<(), Errno> {
        self.own_port(fd)?;
        let socket = self.socket(fd)?;
        match socket.role {
            Role::Unused => socket.role = Role::Listener(VecDeque::new()),
            Role::Listener(_) => {}
            _ => return Err(EINVAL),
        }
        Ok(())
    }

    /// Returns the new socket and its peer's address.
    pub fn accept(&mut self, fd: Fd, flags: i32) -> Result<(Fd, SocketAddr), Errno> {
        let Socket { role: Role::Listener(backlog), address, options, .. } = self.socket(fd)?
        else {
            return Err(EINVAL);
        };
        let (id, address, options) =
            (backlog.pop_front().ok_or(EAGAIN)?, *address, options.clone());
        let peer = Endpoint { node: id.peer, port: self.connections[&id].ports.1 };
        Ok((self.add(Role::Stream(id), address, options, flags), peer.seen_by(address)))
    }

    /// For TCP, the first call fails with `EINPROGRESS`, and later ones say how it has ended.
    pub fn connect(&mut self, fd: Fd, address: SocketAddr) -> Result<(), Errno> {
        if let Ok(connection) = self.connection(fd) {
            return match connection.error.take() {
                Some(error) => Err(error),
                None if connection.is_connecting() => Err(libc::EALREADY),
                None => Ok(()),
            };
        }
        let (to, own_port) = (self.endpoint_at(address)?, self.own_port(fd)?);
        self.last_stream += 1;
        let id = StreamId { peer: to.node, number: self.last_stream, is_opener: true };
        let socket = self.socket(fd)?;
        match &mut socket.role {
            Role::Udp { peer, .. } => *peer = Some(to),
            Role::Unused => {
                socket.role = Role::Stream(id);
                let connection = Connection::open(id, (own_port, to.port), socket.options.timers());
                self.connections.insert(id, connection);
                return Err(libc::EINPROGRESS);
            }
            _ => return Err(libc::EISCONN),
        }
        Ok(())
    }

    /// The node with a host name.
    pub fn look_up(&mut self, host: &str) -> Option<NodeId> {
        let node = self.addresses.node_named(host);
        node.or_else(|| {
            self.mistake.get_or_insert_with(|| self.addresses.unknown(host));
            None
        })
    }

    pub fn shut_down(&mut self, fd: Fd, how: i32) -> Result<(), Errno> {
        self.connection(fd)?.shut_down(how)
    }

    /// Another descriptor of the same socket.
    pub fn copy(&mut self, fd: Fd) -> Result<Fd, Errno> {
        let first = *self.descriptors.get(&fd).ok_or(libc::EBADF)?;
        self.next_fd += 1;
        self.descriptors.insert(self.next_fd, first);
        Ok(self.next_fd)
    }

    pub fn close(&mut self, fd: Fd) -> Result<(), Errno> {
        let first = self.descriptors.remove(&fd).ok_or(libc::EBADF)?;
        let is_last = self.descriptors.values().all(|it| *it != first);
        let Some(socket) = is_last.then(|| self.sockets.remove(&first)).flatten() else {
            return Ok(());
        };
        let (streams, aborts) = match socket.role {
            Role::Stream(id) => ([id].into(), socket.options.aborts()),
            Role::Listener(backlog) => (backlog, true),
            Role::Unused | Role::Udp { .. } => return Ok(()),
        };
        for id in streams {
            self.descriptions.extend(self.connections.get_mut(&id).and_then(|it| it.close(aborts)));
        }
        Ok(())
    }
}

/// # Data
impl Sockets {
    pub fn send(&mut self, fd: Fd, bytes: &[u8], to: Option<SocketAddr>) -> Result<usize, Errno> {
        let peer = match self.socket(fd)?.role {
            Role::Udp { peer, .. } => peer,
            Role::Stream(id) => {
                return self
                    .connections
                    .get_mut(&id)
                    .ok_or(ENOTCONN)?
                    .write(bytes, &mut self.random);
            }
            _ => return Err(libc::EPIPE),
        };
        let to = to.map_or(peer.ok_or(libc::EDESTADDRREQ), |address| self.endpoint_at(address))?;
        if bytes.len() > DATAGRAM_BYTES_MAX {
            return Err(libc::EMSGSIZE);
        } else if to.port == 0 {
            return Err(EINVAL);
        }
        let datagram =
            Datagram { from_port: self.own_port(fd)?, to_port: to.port, bytes: bytes.to_vec() };
        self.outgoing.push((to.node, Packet::Datagram(datagram)));
        Ok(bytes.len())
    }

    /// Up to `most` bytes, with their sender if they are a datagram. The rest of a longer datagram is lost.
    pub fn read(
        &mut self,
        fd: Fd,
        most: usize,
        peeks: bool,
    ) -> Result<(Vec<u8>, Option<SocketAddr>), Errno> {
        let socket = self.socket(fd)?;
        match &mut socket.role {
            Role::Udp { received, .. } => {
                let datagram = if peeks { received.front().cloned() } else { received.pop_front() };
                let (from, mut bytes) = datagram.ok_or(EAGAIN)?;
                bytes.truncate(most);
                Ok((bytes, Some(from.seen_by(socket.address))))
            }
            &mut Role::Stream(id) => {
                let connection = self.connections.get_mut(&id).ok_or(ENOTCONN)?;
                let bytes = connection.read(most, peeks, &mut self.random)?;
                if let Some(arrival) = connection.arrival.filter(|_| !bytes.is_empty()) {
                    self.origins.read(arrival, !id.is_opener);
                }
                Ok((bytes, None))
            }
            _ => Err(ENOTCONN),
        }
    }

    pub fn unread_bytes(&mut self, fd: Fd) -> Result<usize, Errno> {
        match &self.socket(fd)?.role {
            Role::Udp { received, .. } => Ok(received.front().map_or(0, |it| it.1.len())),
            _ => Ok(self.connection(fd)?.unread_bytes()),
        }
    }
}

/// # Addresses and options
impl Sockets {
    pub fn own_address(&mut self, fd: Fd) -> Result<SocketAddr, Errno> {
        let node = self.addresses.own;
        let Socket { role, address, .. } = self.socket(fd)?;
        let is_connected = matches!(role, Role::Stream(_) | Role::Udp { peer: Some(_), .. });
        Ok(if is_connected {
            Endpoint { node, port: address.port() }.seen_by(*address)
        } else {
            *address
        })
    }

    pub fn peer_address(&mut self, fd: Fd) -> Result<SocketAddr, Errno> {
        let socket = self.socket(fd)?;
        let own = socket.address;
        let peer = match socket.role {
            Role::Udp { peer, .. } => peer,
            Role::Stream(id) => {
                let connection = Some(&self.connections[&id]).filter(|it| it.is_connected());
                connection.map(|it| Endpoint { node: id.peer, port: it.ports.1 })
            }
            _ => None,
        };
        Ok(peer.ok_or(ENOTCONN)?.seen_by(own))
    }

    pub fn set_option(&mut self, fd: Fd, option: (i32, i32), value: &[u8]) -> Result<(), Errno> {
        let options = &mut self.socket(fd)?.options;
        options.0.insert(option, value.to_vec());
        let timers = options.timers();
        self.connection(fd).into_iter().for_each(|it| it.timers = timers);
        Ok(())
    }

    /// It has no bytes if it has never been set.
    pub fn option(&mut self, fd: Fd, option: (i32, i32)) -> Result<Vec<u8>, Errno> {
        let number = match option {
            (libc::SOL_SOCKET, libc::SO_ERROR) => {
                self.connection(fd).ok().and_then(|it| it.error.take()).unwrap_or(0)
            }
            (libc::SOL_SOCKET, libc::SO_TYPE) => match self.socket(fd)?.role {
                Role::Udp { .. } => libc::SOCK_DGRAM,
                _ => libc::SOCK_STREAM,
            },
            _ => return Ok(self.socket(fd)?.options.0.get(&option).cloned().unwrap_or_default()),
        };
        Ok(number.to_ne_bytes().into())
    }

    pub fn is_blocking(&mut self, fd: Fd) -> Result<&mut bool, Errno> {
        Ok(&mut self.socket(fd)?.is_blocking)
    }

    /// How long a blocking call may wait to read, or else to write.
    pub fn longest_wait(&mut self, fd: Fd, reads: bool) -> Option<Duration> {
        self.socket(fd).ok()?.options.timeout(if reads {
            libc::SO_RCVTIMEO
        } else {
            libc::SO_SNDTIMEO
        })
    }

    fn add(&mut self, role: Role, address: SocketAddr, options: Options, flags: i32) -> Fd {
        self.next_fd += 1;
        let is_blocking = flags & libc::SOCK_NONBLOCK == 0;
        self.sockets
            .insert(self.next_fd, Socket { role, address, is_blocking, options, changes: 0 });
        self.descriptors.insert(self.next_fd, self.next_fd);
        self.next_fd
    }

    fn socket(&mut self, fd: Fd) -> Result<&mut Socket, Errno> {
        self.descriptors.get(&fd).and_then(|it| self.sockets.get_mut(it)).ok_or(libc::EBADF)
    }

    fn connection(&mut self, fd: Fd) -> Result<&mut Connection, Errno> {
        let Role::Stream(id) = self.socket(fd)?.role else { return Err(ENOTCONN) };
        self.connections.get_mut(&id).ok_or(ENOTCONN)
    }

    /// A socket's port, which it gets now if it has none.
    fn own_port(&mut self, fd: Fd) -> Result<u16, Errno> {
        let address = self.socket(fd)?.address;
        if address.port() == 0 {
            self.bind(fd, address)?;
        }
        Ok(self.socket(fd)?.address.port())
    }

    fn endpoint_at(&mut self, address: SocketAddr) -> Result<Endpoint, Errno> {
        let Some(node) = self.addresses.node_at(address.ip()) else {
            self.mistake.get_or_insert_with(|| self.addresses.unknown(&address.to_string()));
            return Err(libc::ENETUNREACH);
        };
        Ok(Endpoint { node, port: address.port() })
    }
}
