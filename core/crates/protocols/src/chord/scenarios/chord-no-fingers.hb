# chapter: Chord
# position: 3905
# summary: Without finger tables a lookup is still correct, but it visits every node on its way.
# keywords: Chord, DHT, finger table, successor, linear lookup
# button: "Use the finger tables" fix
# button: "Look up key 30" c1 lookup 30
# digest: d6a092afda97a35c (world 3, chord 1)

scenario "Chord without fingers"
protocol chord with bug no-fingers
nodes 10
latency 30ms
set stabilize 60s
set fix-fingers 60s
client c1 at n2

at 50ms c1 lookup 54
end 450ms

when request say "The client asks node 8 for the owner of key 54." # run: both 0dfba0dfba 6248462484
when answer say "The lookup went from successor to successor, and took eight hops." "Successors are enough to find the owner, but on average a lookup visits half of all nodes." # run: buggy 0dfba0dfba
when answer say "With fingers, the same lookup takes three hops." # run: fixed 6248462484

expect violated lookups take few hops
