//! The nodes' host names and IP addresses.

use happens_before_test::NodeId;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};

/// The address before that of n1. It is in the loopback range, so even a real packet would stay on the machine.
const SUBNET: Ipv4Addr = Ipv4Addr::new(127, 1, 0, 0);

#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Endpoint {
    pub node: NodeId,
    pub port: u16,
}

impl Endpoint {
    /// Its address, as a socket of this family sees it.
    pub fn seen_by(self, socket: SocketAddr) -> SocketAddr {
        let ip = address_of(self.node);
        if socket.is_ipv6() {
            (ip.to_ipv6_mapped(), self.port).into()
        } else {
            (ip, self.port).into()
        }
    }
}

pub fn address_of(node: NodeId) -> Ipv4Addr {
    Ipv4Addr::from_bits(SUBNET.to_bits() + u32::from(node.0) + 1)
}

/// The node that would have this address, if there were enough nodes.
pub fn node_at(ip: IpAddr) -> Option<NodeId> {
    let IpAddr::V4(ip) = ip else { return None };
    ip.to_bits().checked_sub(SUBNET.to_bits() + 1)?.try_into().ok().map(NodeId)
}

/// The host name that every node has, such as `n1`.
pub fn host_of(node: NodeId) -> String {
    format!("n{}", u32::from(node.0) + 1)
}

/// The network as one node sees it.
pub struct Addresses {
    pub own: NodeId,
    pub nodes: u16,
    /// The nodes' other names, if they have any.
    pub names: Vec<String>,
}

impl Addresses {
    /// The node with this address. `127.0.0.1`, `::1` and `0.0.0.0` are the node itself.
    pub fn node_at(&self, ip: IpAddr) -> Option<NodeId> {
        match ip.to_canonical() {
            ip if ip.is_unspecified()
                || ip == Ipv4Addr::LOCALHOST
                || ip.is_ipv6() && ip.is_loopback() =>
            {
                Some(self.own)
            }
            ip => node_at(ip).filter(|it| it.0 < self.nodes),
        }
    }

    /// The node with this host name or address.
    pub fn node_named(&self, host: &str) -> Option<NodeId> {
        if let Ok(ip) = host.trim_matches(['[', ']']).parse() {
            return self.node_at(ip);
        }
        let is = |name: &str| name.eq_ignore_ascii_case(host.trim_end_matches('.'));
        let is_named =
            |it: &NodeId| is(&host_of(*it)) || self.names.get(it.index()).is_some_and(|it| is(it));
        (0..self.nodes).map(NodeId).find(is_named).or(is("localhost").then_some(self.own))
    }

    /// The message about a host name or an address that no node has.
    pub fn unknown(&self, address: &str) -> String {
        let advice = match &self.names[..] {
            [] => format!("Use a host from n1 to n{}", self.nodes),
            names => format!(
                "Add a stand-in with that name, or use one of these hosts: {}",
                names.join(", ")
            ),
        };
        format!(
            "“{address}” is no address in the simulated network, and a node cannot reach the real one. {advice}"
        )
    }
}
