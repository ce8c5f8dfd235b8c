# chapter: Reads from a leader
# position: 1080
# summary: Why rounds of heartbeats are numbered: an old “yes” must not answer a new question.
# keywords: read index, heartbeat, stale read, linearizability
# digest: 827da48a0280cfe6 (world 3, raft 2)

scenario "The late confirmation"
protocol raft with bug late-confirmation
nodes 3
seed 1
latency 20ms..40ms
set reads index
set client-timeout 5s
client c1 at n1
client c2 at n3
client c3 at n1

hold n2->n1 beat #4
at 20ms timeout n1
at 200ms c1 put x old
at 330ms c3 get x
when answer of c3: cut n1->n2
when answer of c3: cut n1--n3
at 480ms timeout n3
at 650ms c2 put x new
at 800ms c3 get x
at 900ms deliver n2->n1 beat #4
end 1200ms
when read of n1 say "n1 asked n2 and n3 whether it still leads. n3 was the first to say yes." "n2's answer to that round of heartbeats gets stuck in the network." # run: buggy dc26a891e4
when leader of n3 say "{node} leads term {term}. n1, cut off, has not noticed." "c2 writes through n3. Then c3 asks n1 again." # run: both dc26a0939c a35a729d52
at 945ms say "The stuck answer arrives, and n1 takes it for one to its new question." "It was given before n3 led. Rounds of heartbeats need numbers." # run: buggy dc26adc26a
when read of n1 say "n1 answers a read after a majority confirms that it still leads." "One of n2's heartbeat replies is stuck in the network." # run: fixed a35a7c58d0
at 945ms say "The stuck reply arrives, and n1 does not count it for the new read." "It belongs to an earlier heartbeat round. c3 has to wait, but never sees the old value." # run: fixed a35a7a35a7
expect n1 state leader
expect leader n3 at 600ms
expect violated linearizable
