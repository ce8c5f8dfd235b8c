# A majority loses its disks, and elects a second leader for epoch 1.
protocol zab
latency 20ms

at 300ms partition n1 n2 | n3
at 300ms wipe n1 n2
at 310ms restart n1 n2
end 1s

expect violated one leader per epoch
