protocol system with bug key-per-attempt
part users users
part app service
part bank third-party
request users pay -> app -> bank
set bank idempotency on
set app timeout 100ms
set app attempts 3
end 1s
expect violated effects happen at most once
