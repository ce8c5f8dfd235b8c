# chapter: Logical time and ordering
# position: 700
# summary: FIFO order says nothing about messages from different senders, so an answer can overtake its question.
# keywords: FIFO broadcast, causal order, causality violation, message reordering, consistent prefix
# digest: fc309f0e0f97428d (world 3, broadcast 2)
# button: "Use causal order" set order causal

scenario "Broadcast order: a question and its answer"
protocol broadcast
nodes 3
seed 1
latency 20ms..40ms
set order fifo
client c1 at n1
client c2 at n2

delay n1->n3 message #1 by 200ms
at 100ms c1 post question
when deliver of n2: c2 post answer
end 700ms

when post of n1 say "n1 broadcasts c1's question." "The copy for n3 is delayed in the network." # run: this 9e0b19e0b1
when deliver of n2 say "n2 delivers the question, and c2 answers it." "The question happened before the answer." # run: this 9e0b19e0b1
when post of n2 say "n2 broadcasts the answer." "This message is not delayed, so it will reach n3 first." # run: this 9e0b19e0b1
when deliver of n3 say "n3 delivers the answer before it has seen the question." "FIFO order allows this, because the two messages have different senders. Causal order would not." # point: delivered-n3 # run: this 9e0b19e0b1

expect n1 delivered question answer
expect n2 delivered question answer
expect n3 delivered answer question
