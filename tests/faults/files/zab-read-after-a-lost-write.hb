# The write is on one disk of three. The read is a later transaction, which is on two.
protocol zab
set reads sync
client c1
client c2
at 1241ms partition n1 | n3
at 1600ms c1 put b 2
at 2719ms wipe n3
at 2741ms heal
at 2819ms restart n3
at 8s c2 get b
end 10s
