# The controller loses its disk, and numbers the leader epochs from the start again.
protocol kafka
latency 10ms
at 300ms wipe n1
at 300ms crash n2 n3
at 400ms restart all
end 1500ms

expect violated one leader per epoch
