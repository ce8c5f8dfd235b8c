# Without epochs both primaries stay, and each waits for the other: the write is never answered.
protocol primary-backup
latency 5ms
set epochs off
set exclude off
client c1
at 300ms partition n1 | n2 n3
at 1s heal
at 1500ms c1 put x 1
end 4s

expect violated one primary at a time
expect answered = 0
