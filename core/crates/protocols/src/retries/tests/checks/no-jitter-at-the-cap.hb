# Every pause is as long as the cap.
protocol retries with bug no-jitter
nodes 1
latency 1ms
set backoff-cap 50ms
set error-percent 100
set retry-budget off
client c1
end 1s
expect violated retries are spread out
