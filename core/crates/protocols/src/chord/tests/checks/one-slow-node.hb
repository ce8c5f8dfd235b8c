# n2 stabilises rarely, so the time allowed for a repair follows from its settings.
protocol chord
nodes 5
latency 10ms
set n2 stabilize 30s
at 100ms crash n3
end 9s
expect there is a ring
