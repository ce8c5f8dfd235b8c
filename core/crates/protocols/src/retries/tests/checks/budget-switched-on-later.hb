# A defence that is switched on during the run is judged from then on.
protocol retries
nodes 1
latency 1ms
set error-percent 5
set retry-budget off
set deadlines off
client c1
at 1s set retry-budget on
at 1s set deadlines on
end 4s
expect retries stay within the budget
expect no work starts after its deadline
