scenario "The answer to another question"
protocol ntp with bug any-origin
nodes 2
seed 1
latency 20ms
set poll 100ms
set slew-rate 500000

delay n1->n2 stamps #1 by 90ms
end 239ms

when slew of n2 say "n2 takes the late answer to its first question for one to its second." "So it leads a right clock astray. An answer bears t1, as it was asked: whoever checks throws it away."

expect n2 offset -95ms at 235ms
expect violated an offset is wrong by half the delay at most
