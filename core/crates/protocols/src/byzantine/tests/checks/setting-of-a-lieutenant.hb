# n1 orders an attack, but its message to n2 is lost and n2 retreats. n2's own setting does not excuse that.
protocol byzantine-generals
nodes 2
set n2 order retreat

at 0ms cut n1->n2
end 500ms

expect n2 decision retreat
expect violated a loyal commander is obeyed
