protocol broadcast with bug deliver-unheard
nodes 3
set order total
at 100ms tell n1 broadcast 1
at 100ms tell n2 broadcast 2
end 2s

expect violated the same order everywhere
