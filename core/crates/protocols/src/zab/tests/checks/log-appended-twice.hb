# n1 reports an empty database after its restart, so it is sent its own log again and delivers 1:1 twice.
protocol zab with bug keep-memory
latency 20ms
client c1 at n3

at 250ms c1 put x 1
at 1500ms crash n1
at 1510ms restart n1
end 2s

expect violated each leader's order is kept
expect violated committed writes are on disk
