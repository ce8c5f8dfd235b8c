# chapter: Logical time and ordering
# position: 760
# summary: Ordering by Lamport timestamps needs a reply from every process, so it cannot tolerate a crash.
# keywords: total order broadcast, atomic broadcast, liveness, crash, availability, fault tolerance, consensus
# digest: 3b42f8451658a48c (world 3, broadcast 2)
# button: "Use only causal order" set order causal
# button: "Restart n3 now" restart n3

scenario "Total order broadcast: one crash blocks delivery"
protocol broadcast
nodes 3
seed 1
latency 20ms..40ms
set order total
client c1 at n1

at 100ms crash n3
at 200ms c1 post red
at 1200ms restart n3
end 1900ms

when crash say "n3 crashes." "n1 and n2 are still up, and they are a majority." # run: this fe69a49585
when post of n1 say "n1 broadcasts \"red\", but n3 cannot reply." "n1 needs a later timestamp from every other process before it can deliver the message." # run: this fe69abd578
when resend of n1 say "n1 keeps resending, and no process delivers \"red\"." "They cannot tell whether n3 has crashed, or has sent an earlier message that is still in flight." # point: held-n1 held-n2 # run: this fe69abd578
when restart say "n3 restarts and recovers its state from disk." "The others will resend the messages that it missed." # run: this fe69afe69a
when deliver of n1 say "n3's timestamp arrives, and n1 finally delivers \"red\"." "To keep a total order going while a process is down, you need a consensus algorithm such as Raft." # point: delivered-n1 # run: this fe69afe69a

expect n1 count 0 at 1199ms
expect n2 count 0 at 1199ms
expect n1 delivered red
expect n3 delivered red
expect answered 1
