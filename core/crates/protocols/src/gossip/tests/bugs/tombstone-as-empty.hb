# n2 receives the tombstone as an empty value, which no client wrote.
protocol gossip with bug tombstone-as-empty
nodes 2
client c1 at n1
at 10ms c1 tell x 1
at 500ms c1 delete x
end 1s
expect violated no value is made up
expect violated one value per timestamp
