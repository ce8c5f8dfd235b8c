# The store loses its disk after the new leader has written, so it accepts the deposed leader's write.
protocol registry
latency 20ms
set workers 0
client c1 at n1
client c2 at n2

at 600ms c1 elect x
at 650ms c2 elect x
at 1100ms pause c1 for 1700ms
at 2700ms crash c2
at 2750ms wipe s1
at 2760ms restart s1
end 3s

expect violated stale holders cannot write
