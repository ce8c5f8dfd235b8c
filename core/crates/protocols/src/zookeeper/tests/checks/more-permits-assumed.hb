# c2 takes the lock for a semaphore with two permits, and becomes one holder too many.
protocol registry
latency 20ms
set c2 permits 2
client c1
client c2

at 600ms c1 acquire x
at 650ms c2 acquire x
end 1500ms

expect violated no more holders than permits
