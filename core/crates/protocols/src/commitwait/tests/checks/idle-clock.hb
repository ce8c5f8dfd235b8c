# The clock of an idle server leaves its bound.
protocol commit-wait
client c1
at 10ms c1 put x 1
at 500ms step n2 by 1s
end 1s
expect violated the interval contains the true time
