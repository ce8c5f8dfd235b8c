# Both followers' disks report a sync that they have not done, so the committed write is on one disk only.
protocol zab
latency 20ms
client c1 at n3

at 300ms disk n1 lies
at 300ms disk n2 lies
at 350ms c1 put x 1
end 600ms

expect violated committed writes are on disk
