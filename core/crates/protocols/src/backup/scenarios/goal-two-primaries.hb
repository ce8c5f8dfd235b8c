# chapter: Challenges
# position: 1840
# summary: Make two servers act as the primary at once, and lose an acknowledged write.
# keywords: split brain, failure detector, timeout, failover, primary-backup, network partition, lost write
# digest: 2d10b111ebbf8e8a (world 3, primary-backup 1)
# button: "Cut n1 off" partition n1 c1 | n2 n3 c2
# button: "Heal the network" heal

scenario "Challenge: cause a split brain"
protocol primary-backup
nodes 3
seed 2
latency 20ms..40ms
set mode async
set epochs off
client c1 at n1 every 200ms put x
client c2 at n2 every 200ms put y

end 4s

at 500ms say "Your turn: make two servers act as the primary." "A backup that is in sync takes over when the primary's heartbeats stop. Can you stop them without stopping the primary?" # run: similar 6c37372df4

goal "Make two servers act as the primary at once" violated one primary at a time
goal "Lose an acknowledged write" violated acknowledged writes are not lost
