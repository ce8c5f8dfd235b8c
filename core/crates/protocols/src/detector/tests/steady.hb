# Five members exchange heartbeats.
protocol detector
nodes 5
set verdict refutable
end 50s
