# The run ends while the client still waits, and sends nothing.
protocol shop with bug measure-closed-loop
nodes 1
latency 1ms
client c1
at 0s crash n1
end 1s
expect violated every request is measured
