protocol ntp with bug step-back
latency 20ms
set poll 100ms
set task 50ms
nodes 2
set correction slew
at 0ms step n2 by 1s
end 500ms

expect violated a wall clock never goes back
