# chapter: Zab and ZooKeeper
# position: 3330
# summary: A paused leader loses its session, and the store uses the zxid of its znode to reject its next write.
# keywords: ZooKeeper, leader election recipe, fencing token, zxid, czxid, session expiry, process pause, split brain
# button: "Ignore the tokens" bug ignore-tokens
# digest: f5289bcedce3fd0a (world 3, registry 2)

scenario "Electing a leader, with the zxid as fencing token"
protocol registry
nodes 3
seed 1
latency 20ms..30ms
set workers 0
client c1 at n1
client c2 at n2

at 600ms c1 elect x
at 650ms c2 elect x
at 1100ms pause c1 for 1700ms
end 3300ms

when acquire of c1 say "c1 has the lowest znode, so it leads with token {term}:{index}." "The token is the zxid that created its znode. c1 sends it with every write to the store s1." # point: c1 # run: this 29b0d44434
when pause say "c1 pauses, and stops sending pings." "c2 is watching c1's znode, and will take over if it disappears." # run: this 29b0d29b0d
when acquire of c2 say "c1's session has expired, so c2 leads with token {term}:{index}." "c1 has not been told. Both clients now believe that they are the leader." # point: c1 c2 # run: this 29b0d29b0d
when fence say "c1 resumes and writes, but the store rejects token {term}:{index}." "The store has seen c2's higher zxid. Zxids increase even when the ensemble changes its own leader." # point: s1 # run: this 29b0d29b0d

expect c1 holds yes at 2700ms
expect c2 holds yes at 2700ms
expect c1 holds no
expect stale holders cannot write
