# The participants take the suspended coordinator for crashed and abort, while it replies "committed".
protocol commit
seed 473
set variant three-phase
set timeout 100ms
client c2
at 0s c2 transfer bob alice 100
at 32ms suspend n1 for 400ms
at 32ms c2 read bob
end 600ms
expect violated reads see committed transfers
expect violated all nodes decide the same
expect violated the reply matches the decision
