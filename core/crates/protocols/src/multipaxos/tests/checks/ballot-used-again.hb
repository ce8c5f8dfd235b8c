# All servers lose their disks, so n1 leads ballot 1 a second time and proposes another value for slot 1.
protocol multipaxos
latency 10ms
client c1 at n1

at 1ms timeout n1
at 50ms c1 put x 1
at 200ms wipe all
at 210ms restart all
at 211ms timeout n1
at 260ms c1 put x 2
end 400ms

expect violated one leader per ballot
expect violated one value per slot and ballot
expect violated one value per slot
expect violated promises are kept
expect violated all servers apply the same commands
expect violated chosen values are on disk
