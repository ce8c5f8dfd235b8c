# chapter: Logical time and ordering
# position: 720
# summary: A process that delivers messages as soon as they arrive can deliver an effect before its cause.
# keywords: causal order, causal broadcast, happens-before, message reordering, hold-back queue
# digest: df163e93702e72ed (world 3, broadcast 2)
# button: "Hold the answer back" fix

scenario "Causal broadcast without a hold-back queue"
protocol broadcast with bug deliver-on-receipt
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

when post of n1 say "n1 broadcasts c1's question." "The copy for n3 is delayed in the network." # run: both 6d3de6d3de 87ead87ead
when deliver of n2 say "n2 delivers the question, and c2 answers it." "The answer's vector, [1 1 0], will show that it depends on the question." # run: both 6d3de6d3de 87ead87ead
when deliver of n3 say "The answer reaches n3 first, and n3 delivers it at once." "n3 has ignored the vector, so its application sees an answer without a question." # point: delivered-n3 # run: buggy 6d3de6d3de
when wait of n3 say "The answer reaches n3 first, so n3 holds it back." "Its vector shows that it depends on a message from n1 that n3 has not seen." # point: held-n3 # run: fixed 87ead87ead
when deliver of n3 say "The question arrives. n3 delivers it, and then the answer." "Causal broadcast never delivers a message before its cause." # run: fixed 87ead87ead

expect n3 delivered answer question
expect violated causes are delivered first
