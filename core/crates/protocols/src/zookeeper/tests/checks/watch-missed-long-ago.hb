# c1 misses w2's registration. The reply that shows it a newer state arrives only after many further transactions.
protocol registry with bug watch-after-read
latency 20ms
set stores 0
set work 1ms
set session-timeout 20s
set client-timeout 3s
client c1 at n1
client c2 at n3 every 1ms acquire y
client c3 at n3 every 1ms acquire z
client c4 at n3 every 1ms acquire v
client c5 at n3 every 1ms acquire u

at 1ms crash w2
at 1500ms c1 call
when discover: clog c1->n2 for 200ms
at 1520ms restart w2
at 1520ms latency w2->n2 1ms
at 1520ms latency n2->w2 1ms
at 1600ms latency n2->c1 2500ms
end 4500ms

expect violated watches fire before newer data
