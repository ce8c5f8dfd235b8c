# chapter: Messaging
# position: 2581
# summary: Rebuilding a view replays every event, so a projection must not send its emails again.
# keywords: replay, rebuild, side effect, projection, event sourcing, gateway
# button: "Send no emails on replay" fix
# button: "Rebuild the view" tell k1 rebuild
# digest: 0b3e2700e38a7193 (world 3, outbox 1)

scenario "A replay repeats side effects"
protocol outbox with bug effects-on-replay
nodes 1
latency 30ms
disk 2ms
set publish event-store
set relays 0
set brokers 0
set gap 20ms
set poll-interval 200ms
client c1

at 50ms c1 add balance 100
at 400ms c1 add balance -30
at 1100ms tell k1 rebuild
end 1600ms

at 950ms say "k1 has applied two events, and sent two emails." "The emails have left the system, so nothing can take them back." # point: emails # run: both 5963e0547d 118774fbc2
when rewind say "An operator tells k1 to rebuild its view." "It deletes the view and reads the log from the start, as it would after a bug fix." # point: copy # run: both 5963e5963e 1187711877
at 1400ms say "The view is right, but both emails were sent again." "The outside world cannot tell a replay from a new event." # point: emails # run: buggy 5963e5963e
at 1400ms say "The view is back, and no email was repeated." "k1 keeps its record of sent emails apart from the view, so a rebuild does not erase it." # run: fixed 1187711877

expect k1 rows balance 70
expect violated no email is sent twice
