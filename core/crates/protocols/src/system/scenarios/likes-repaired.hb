# chapter: System design
# position: 5587
# summary: The database adds each like in one step, and an idempotency key keeps a retry from counting twice.
# keywords: system design, counter, likes, atomic increment, idempotency key, retry, lost update
# digest: 89efd9f4279f2534 (world 3, system 1)

scenario "A counter with atomic increments"
protocol system

part fans users
part app service
part db database

table likes in db keys 1 changes atomic

request fans like 100% -> app for likes
on app like: add likes

set fans rate 50
set app instances 2
set db time 19ms
set db distribution constant
set db idempotency on
set app->db timeout 100ms
set app->db attempts 4

at 4s loss db->app 10%
at 6s loss db->app 0%
end 8s

# button: "Drop the idempotency keys" set db idempotency off

at 500ms say "The database adds each like itself, in one step." "No other like can come between its read and its write." # point: db # run: this fba7551ade
at 5s say "Some replies are lost, so the app tries again." "The database recognises the idempotency key, and does not count the like twice." # point: app->db # run: this fba75c1c57

expect availability >= 99.5%
expect app->db retries > 0
expect no update is lost
expect effects happen at most once
