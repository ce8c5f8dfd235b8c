protocol ntp with bug ignore-processing
latency 20ms
set poll 100ms
set task 50ms
nodes 2
set processing 50ms
end 500ms

expect violated an offset is wrong by half the delay at most
