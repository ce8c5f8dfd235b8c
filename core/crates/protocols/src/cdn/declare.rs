//! What the protocol declares: parameters, bugs, states, operations, commands, events and checks.

use super::layout::Layout;
use super::message::Kind;
use crate::common::parts::http_cache::Directive;
use crate::common::traffic::load::{Keys, Load, arrivals, keys, popularity, rate};
use crate::kit::Argument::{Key, Value};
use crate::kit::Field::{From, Index, Node, To};
use crate::kit::*;

const fn lifetime(name: &'static str, default_us: u64, about: &'static str) -> Parameter {
    duration(name, default_us, 0..=secs(3_600), Scale::Fixed, about).live()
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) first_servers: FirstServers,
        pub(super) layout: Layout =
            count("shields", 0, 0..=1,
                "With 1, the edges fetch from a shield cache, and only that asks the origin.");
            count("resolvers", 1, 0..=3,
                "How many resolvers the clients share. With 0 there is no DNS, and each client \
                 goes straight to the edge in its region."),
        pub(super) max_age_us: u64 = lifetime("max-age", secs(10),
            "For how long a response is fresh after the origin has produced it."),
        pub(super) shared_max_age_us: u64 = lifetime("s-maxage", 0,
            "Replaces max-age for shared caches, and forbids them to serve stale copies. With 0 \
             the origin does not send it."),
        pub(super) directive: Directive = choice("cache-control", Directive::TABLE,
            "A further directive in the origin's Cache-Control header.").live(),
        pub(super) while_revalidate_us: u64 = lifetime("stale-while-revalidate", 0,
            "For how much longer a cache may serve a response while it fetches a new one."),
        pub(super) if_error_us: u64 = lifetime("stale-if-error", 0,
            "For how much longer a cache may serve a response if its fetch fails."),
        pub(super) origin_age_s: u64 = count("origin-age", 0, 0..=1_000_000,
            "The Age header of the origin's responses, in seconds, as if they came from a cache.")
            .live(),
        pub(super) ttl_us: u64 = lifetime("dns-ttl", secs(60), "The time to live of an address."),
        pub(super) negative_ttl_us: u64 = lifetime("negative-ttl", secs(1_200),
            "The time to live of the answer that a name does not exist."),
        pub(super) referral_ttl_us: u64 = lifetime("referral-ttl", secs(3_600),
            "The time to live of a referral to another name server."),
        pub(super) probe_us: u64 = duration(
            "health-interval", secs(10), ms(1)..=secs(3_600), Scale::MaxLatencies(12),
            "How often the CDN's name server probes each edge."),
        pub(super) probes_missed_max: u32 = count("health-misses", 3, 1..=100,
            "After how many unanswered probes in a row an edge is unhealthy."),
        pub(super) timeout_us: u64 = duration(
            "timeout", secs(1), ms(1)..=secs(600), Scale::MaxLatencies(4),
            "How long a cache, a resolver or the origin waits for a reply. An edge waits twice as \
             long for the shield."),
        pub(super) load: Load = rate(0); arrivals(),
        pub(super) keys: Keys = keys(1); popularity(),
        pub(super) retries: RetryPolicy = client_timeout(secs(3)); client_tries(2),
    }
}

impl Config {
    /// The edge in a client's region.
    pub(super) fn region_of(&self, client: u16) -> NodeId {
        let named = self.first_servers.get(usize::from(client)).copied().flatten();
        named.unwrap_or(NodeId(client % self.layout.edges))
    }
}

const NEGATIVE: &str = "RFC 2308 §5";
const RESOLUTION: &str = "RFC 1034 §5.3.3";

rules! {
    pub enum Rule {
        CountDown = bug("ttl-restarts", "Count the TTL down",
            "A resolver hands out a cached answer with its full time to live, so a client keeps it \
             for up to twice as long.", "RFC 2308 §6"),
        KeepAge = bug("age-restarts", "Pass the age on",
            "A cache treats every response as new when it arrives, so each layer of caches adds a \
             whole lifetime.", "RFC 9111 §4.2.3"),
        ShieldFirst = bug("purge-edges-first", "Purge the shield first",
            "The origin purges the edges before the shield, so an edge can fetch the old version \
             again in between.", ""),
        PassPrivate = bug("cache-private", "Never share private pages",
            "A cache stores the response to an authenticated request, and serves it to others.",
            "RFC 9111 §3.5"),
        Collapse = bug("no-collapsing", "Collapse requests",
            "Every miss starts its own fetch, even if the same object is already on its way.",
            "RFC 9111 §4"),
    }
}

states! {
    pub enum State {
        Edge = state("edge", Family::Follows),
        Shield = state("shield", Family::Follows),
        Origin = state("origin", Family::Store),
        NameServer = state("name server", Family::Store),
        Resolver = state("resolver", Family::Follows),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Get = operation("get", &[Key],
            "`get OBJECT`: Requests an object from www.example.com: `get page`."),
        GetAs = operation("get-as", &[Key, Key],
            "`get-as USER OBJECT`: Requests an object with a user's credentials: `get-as alice \
             account`."),
        GetIfChanged = operation("get-if-changed", &[Key, Value],
            "`get-if-changed OBJECT VERSION`: Requests an object unless it still has this \
             version: `get-if-changed page 1`."),
        Post = operation("post", &[Key],
            "`post OBJECT`: Changes an object at the origin. The caches on the way drop their \
             copies of it."),
        Resolve = operation("resolve", &[Key],
            "`resolve NAME`: Asks the resolver for a name's address: `resolve www`. A name \
             without a dot is in example.com."),
    }
}

commands! {
    pub enum Admin {
        Publish = command("publish", &[], "Publish a new version",
            "The origin gets a new version of every object. No cache is told."),
        PublishKey = command("publish-key", &[CommandArgument::Number], "Publish one object",
            "The origin gets a new version of one object. The number 1 stands for k1."),
        Purge = command("purge", &[], "Purge the caches",
            "The origin has every cache drop all objects, and retries until each has confirmed."),
        PurgeKey = command("purge-key", &[CommandArgument::Number], "Purge one object",
            "The origin has every cache drop one object. The number 1 stands for k1."),
        Point = command("point", &[CommandArgument::Node], "Point www at {n}",
            "d3 answers every query for www.example.com with this edge."),
        Steer = command("steer", &[], "Point www at the nearest edge",
            "d3 answers with the nearest healthy edge, as it does at the start."),
        Remove = command("remove", &[], "Remove the name www",
            "d3 answers that www.example.com does not exist."),
    }
}

events! {
    pub enum Event {
        Hit = event("hit", &[Node, From, Index],
            "A cache serves a fresh copy. The index is its version.", "RFC 9111 §4.2"),
        Miss = event("miss", &[Node, From], "A cache has no usable copy, and fetches one.", ""),
        Collapse = event("collapse", &[Node, From],
            "A request waits for a fetch that is already under way.", "RFC 9111 §4"),
        Stale = event("stale", &[Node, From, Index],
            "A cache serves a stale copy while it fetches a new one.", "RFC 5861 §3"),
        Pass = event("pass", &[Node, From],
            "A cache forwards an authenticated request, without letting others wait for it.",
            "RFC 9111 §3.5"),
        PassWrite = event("pass-write", &[Node, From],
            "A cache forwards a POST, and will drop its copy if that succeeds.", "RFC 9111 §4.4"),
        Revalidated = event("revalidated", &[Node, From, Index],
            "A 304 response tells a cache that its copy is still current.", "RFC 9111 §4.3"),
        Posted = event("posted", &[Node, Index], "A POST changes an object at the origin.", ""),
        Store = event("store", &[Node, From, Index], "A cache stores a response.", ""),
        FetchFailed = event("fetch-failed", &[Node, To],
            "A cache's fetch times out or gets an error.", ""),
        StaleOnError = event("stale-on-error", &[Node],
            "A cache serves a stale copy because its fetch has failed.", "RFC 5861 §4"),
        Publish = event("publish", &[Node, Index], "The origin has a new version.", ""),
        Purge = event("purge", &[Node], "The origin begins a purge.", ""),
        Discard = event("discard", &[Node], "A purge removes a copy from a cache.", ""),
        Purged = event("purged", &[Node], "Every cache has confirmed a purge.", ""),
        Lookup = event("lookup", &[Node, To],
            "A resolver has no answer, and asks the closest name server that it knows.",
            RESOLUTION),
        Referral = event("referral", &[Node, From],
            "A name server refers a resolver to the server of a zone below its own.", RESOLUTION),
        Address = event("address", &[Node, From], "A resolver learns an address.", RESOLUTION),
        NoSuchName = event("no-such-name", &[Node, From],
            "A resolver learns that a name does not exist.", NEGATIVE),
        CachedAnswer = event("cached-answer", &[Node, To],
            "A resolver answers from its cache.", RESOLUTION),
        StillMissing = event("still-missing", &[Node],
            "A request fails because the client has cached that the site's name does not exist.",
            NEGATIVE),
        LookupFailed = event("lookup-failed", &[Node, To],
            "A resolver gives up on a name server that does not answer.", ""),
        Unhealthy = event("unhealthy", &[Node, To], "An edge has missed too many probes.", ""),
        Healthy = event("healthy", &[Node, From], "An unhealthy edge answers a probe.", ""),
        Change = event("change", &[Node], "An operator changes the record for www.", ""),
    }
}

checks! {
    pub enum Invariant {
        Lifetime = invariant("Nothing is served beyond its lifetime", "Freshness"),
        Ttl = invariant("No DNS answer outlives its TTL", "Time to live"),
        Purge = invariant("Nothing old is served after a purge", "Purge completeness"),
        Private = invariant("Private responses stay private", "Confidentiality"),
        OneFetch = invariant("One fetch per object at a time", "Request collapsing"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "DNS and content delivery",
    source: "RFC 1034 and RFC 2308 for names, and RFC 9111 and RFC 5861 for HTTP caches",
    nodes: (1, 20),
    roles: &[NodeKind { prefix: 'n', name: "edge" }, NodeKind { prefix: 'c', name: "client" }],
    services: &[
        NodeKind { prefix: 'o', name: "origin" },
        NodeKind { prefix: 'd', name: "root name server" },
        NodeKind { prefix: 'd', name: "top-level name server" },
        NodeKind { prefix: 'd', name: "authoritative name server" },
        NodeKind { prefix: 's', name: "shield" },
        NodeKind { prefix: 'r', name: "resolver" },
    ],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    orders: live_commands!(Config, Admin::TABLE),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    faults: FaultModel {
        beyond: &[
            untolerated("drift", "A slow clock keeps a response or an address for too long."),
            untolerated("suspend", "While a cache's clock stands still, nothing in it grows old."),
        ],
        live_while: "A client has a usable address and its edge a usable copy, or the nodes that \
                     supply them can be reached.",
    },
    ..Declaration::minimal("cdn", Kind::TABLE)
};
