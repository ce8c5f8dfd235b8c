# n2 joins a rollback and makes a transfer, and crashes before either is on its disk. It then starts the same rollback again.
# The transfer never left, so no snapshot has to show it.
scenario "A snapshot after a rollback and two crashes"
protocol snapshot
nodes 2
seed 1798702739265
client c1
at 0s tell n1 checkpoint
at 0s tell n1 checkpoint
at 700ms crash n2
at 900ms restart n2
at 2s tell n1 rollback
at 3s crash n1
at 3168ms restart n1
at 3204ms tell n2 transfer n1 5
at 3204ms crash n2
at 3204ms restart n2
at 3204ms c1 snapshot
end 3600ms
expect the recorded state really existed
