# chapter: System design
# position: 5592
# summary: Sending a message waits for the push provider, so when that is slow, even reading takes over a second.
# keywords: system design, chat, messaging, instant messenger, push notification, thread pool, slow dependency
# digest: 6736fb86f7eaa1f7 (world 3, system 1)

scenario "Chat: a slow push provider holds up everything"
protocol system

# It leaves out open connections, groups, presence and the order of messages.
part phones users
part chat service
part db database
part push third-party

table messages in db

request phones send 30% -> chat for new messages
request phones history 70% -> chat for messages
on chat send: insert messages, call push
on chat history: get messages

set phones rate 200
set push time 50ms

at 3s set push time 3s
at 8s set push time 50ms
end 14s

at 1s say "The service stores a message, and then calls a push provider." "The request keeps one of the service's 32 threads until the provider answers." # point: chat->push # run: this 85508a586e
at 7s say "The provider is slow, and all the threads are waiting for it." "Reading the history does not need the provider, but it does need a thread." # point: chat # run: this 85508e3f76

goal "Keep reading fast while the provider is slow." history p99 < 200ms
expect history availability >= 99.9% from 0s to 3s
