# The gateway acknowledges 7 and 8 while it is offline, and is then destroyed.
protocol streams
nodes 2
client c1
at 1s c1 measure 5
at 2s cut n2--n1
at 3s c1 measure 7
at 4s c1 measure 8
at 5s wipe n2
at 6s heal
end 100s
expect violated each reading counts once or is late
