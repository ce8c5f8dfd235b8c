# chapter: Logical time and ordering
# position: 710
# summary: Vector clocks tell a process which messages it must deliver before the one that has just arrived.
# keywords: causal broadcast, causal order, causal delivery, vector clock, hold-back queue, CBCAST, Birman-Schiper-Stephenson, multicast
# digest: 9c2b78698f3e60da (world 3, broadcast 2)
# button: "Use only FIFO order" set order fifo
# button: "Crash n1" crash n1

scenario "Causal broadcast"
protocol broadcast
nodes 3
seed 1
latency 20ms..40ms
set order causal
client c1 at n1
client c2 at n2

delay n1->n3 message #1 by 200ms
at 100ms c1 post question
when deliver of n2: c2 post answer
end 700ms

when post of n1 say "n1 broadcasts a question with the vector [1 0 0]." "The vector counts the messages from each process that the sender has delivered. The copy for n3 is delayed." # run: this 87ead87ead
when post of n2 say "n2 has delivered the question, and answers with [1 1 0]." "The first entry says that this answer depends on one message from n1." # run: this 87ead87ead
when wait of n3 say "The answer reaches n3 first, and n3 holds it back." "n3's vector is [0 0 0], so it knows that it is missing a message from n1." # point: held-n3 # run: this 87ead87ead
when deliver of n3 say "The question arrives. n3 delivers it, and then the answer." "This is causal order: a message is delivered only after every message that happened before it." # point: delivered-n3 # run: this 87ead87ead

expect n2 delivered question answer
expect n3 waiting 1 at 300ms
expect n3 delivered question answer
expect causes are delivered first
