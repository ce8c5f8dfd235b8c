# Ten generals outvote a traitor in four rounds, and then nothing more happens.
protocol byzantine-generals
nodes 10
set traitors 3
at 0ms traitor n4 equivocates
end 1s
