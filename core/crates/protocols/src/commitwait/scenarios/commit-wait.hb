# chapter: Clock uncertainty
# position: 500
# summary: Servers wait out their clock uncertainty, so that timestamps follow real time without any coordination.
# keywords: commit wait, Spanner, TrueTime, external consistency, clock uncertainty, uncertainty interval, strict serializability
# button: "Skip the commit wait" bug no-commit-wait
# button: "Double the uncertainty" set uncertainty 8ms
# button: "Claim 1 ms uncertainty" set uncertainty 1ms
# digest: 58159054bcf52b7c (world 3, commit-wait 1)

scenario "Commit wait and TrueTime"
protocol commit-wait
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2
client c3

at 0s step n1 by 3ms
at 0s step n2 by -3ms
at 1ms c1 put x 1
at 11ms c2 put y 2
at 12ms c3 snapshot x y
end 25ms

when step of n2 say "n1's clock is 3 ms fast, and n2's is 3 ms slow." "Each server knows only that its clock is within 4 ms of the true time. The bars show these uncertainty intervals." # run: this ca25dfb95e
when stamp of n1 say "n1 gives c1's write the timestamp 8.5 ms." "That is the upper end of n1's interval, the latest that the true time can be. n1 now waits before it replies." # point: x=1 # run: this ca25d58b86
when commit of n1 say "n1's whole interval has passed 8.5 ms, so n1 replies." "This delay is the commit wait. The timestamp is now certainly in the past, however wrong n1's clock is within its bound." # point: x=1 # run: this ca25d58b86
when stamp of n2 say "c2 writes next, and gets the higher timestamp 12.5 ms." "Even a slow clock's interval contains the true time, and the true time passed 8.5 ms before c2 began." # point: y=2 # run: this ca25dea771
when choose of c3 say "c3 reads x and y at the timestamp 16 ms." "The read takes no locks. Each server waits until no write can get that timestamp or an earlier one." # point: c3-read # run: this ca25dca25d
when answer of c3 say "c3 sees both writes, x=1 and y=2." "The timestamps follow real time, although the servers never talked to each other. This is external consistency." # point: c3-read # run: this ca25dca25d

expect c1 stamp 8.500ms
expect n1 waited 8.001ms
expect c1 took 9.001ms
expect c2 stamp 12.500ms
expect c3 x 1
expect c3 y 2
expect timestamps follow real time
