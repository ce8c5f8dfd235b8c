# chapter: System design
# position: 5586
# summary: Each like reads the count and writes it back, so about half of them are overwritten.
# keywords: system design, counter, likes, lost update, read-modify-write, race condition, hot key
# digest: 2f153347003c98a7 (world 3, system 1)

scenario "A counter loses likes"
protocol system

part fans users
part app service
part db database

table likes in db keys 1

request fans like 100% -> app for likes
on app like: add likes

set fans rate 50
set app instances 2
set db time 19ms
set db distribution constant

at 4s loss db->app 10%
at 6s loss db->app 0%
end 8s

# button: "Add atomically" table likes in db keys 1 changes atomic

at 500ms say "To add a like, the app reads the count and writes it back 20 ms later." "That write overwrites any like that was added in between." # point: db # run: this 2670f5d7d2
at 3s say "About half of the likes are lost." "At 50 likes a second, one more arrives in those 20 ms on average." # point: db # run: this 2670f5d7d2

expect lost-updates > 100
expect violated no update is lost
