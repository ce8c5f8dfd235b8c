# n4 holds a hint for n3, sends it once into a partition, and deletes it.
protocol dynamo with bug forget-hint
nodes 4
latency 10ms
disk 1ms
client c1 at n1
set quorum sloppy
set w 3
set hand-off 200ms
set anti-entropy off
at 1ms partition n1 n2 n4 | n3
at 10ms c1 put x 1
end 1s

expect violated hints are kept until delivered
