# n1 is sent its own log again after its restart, and delivers epoch 1 after epoch 2.
protocol zab with bug keep-memory
latency 20ms
client c1 at n3

at 250ms c1 put x 1
at 500ms timeout n1 n2
at 1200ms c1 put x 2
at 1500ms crash n1
at 1510ms restart n1
end 2s

expect violated earlier epochs are delivered first
expect violated new leaders deliver the past first
expect violated committed writes are on disk
