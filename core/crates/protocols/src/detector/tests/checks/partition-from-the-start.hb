# The false suspicions begin while the members are still starting up, and are never corrected.
protocol detector
nodes 2
set verdict refutable
at 0s partition n1 | n2
end 2s
expect violated no live node is suspected
expect violated no live node is declared dead
