# Every disk is erased, so the chosen value is nowhere.
protocol paxos
client c1
at 100ms c1 propose 7
at 2s wipe all
end 5s
expect violated chosen values are on disk
