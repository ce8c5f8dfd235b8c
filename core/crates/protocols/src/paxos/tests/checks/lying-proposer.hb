# Paxos trusts its proposers. n1 alters the client's value, and the acceptors choose what nobody asked for.
protocol paxos
latency 10ms
client c1 at n1

at 0ms traitor n1 lies
at 10ms c1 propose 7
end 200ms

expect n2 chosen 8
expect violated only a proposed value is chosen
expect violated linearizable
