protocol broadcast with bug deliver-twice
nodes 3
duplicate n1->n2 message #1
at 100ms tell n1 broadcast 1
end 2s

expect violated delivered once and only if broadcast
