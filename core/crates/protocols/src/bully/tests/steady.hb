# The leader sends heartbeats to four followers.
protocol bully
nodes 5
end 400s
