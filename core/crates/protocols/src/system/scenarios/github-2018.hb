# chapter: Public outages
# position: 5600
# summary: A short partition moves the primary across the country, which strands writes and slows every request.
# keywords: outage, postmortem, incident, GitHub, MySQL, Orchestrator, cross-region failover, split brain, lost write
# digest: 318b603faed9db6d (world 3, system 1)

scenario "GitHub, October 2018"
protocol system

# From GitHub's "October 21 post-incident analysis":
# https://github.blog/2018-10-30-oct21-post-incident-analysis/
# The partition of 43 s takes 2 s here, and one monitor stands for Orchestrator.
# Rates and sizes are made up. Read replicas and the restore from backups are left out.
# GitHub kept the stranded writes in its logs, whereas this old primary discards them.

part developers users
part east region
part west region
part app service
part mysql database

request developers browse 70% -> app
request developers comment 30% -> app
on app browse: get mysql, get mysql, get mysql
on app comment: get mysql, get mysql, put mysql

set developers rate 60
set developers popularity uniform
set app region east
set app instances 2
set app workers 4
set app queue 20
set mysql time 3ms
set mysql region east
set mysql replicas 1
set mysql replica-region west
set mysql lag 300ms
set mysql failover on

at 4s isolate east
at 6s heal
end 14s

# button: "Fail over only within the region" set mysql replica-region east

at 1s say "The app and the MySQL primary are both on the East Coast." "Each request makes three queries in a row. A replica on the West Coast follows asynchronously." # point: east # run: this db910e7cec
at 4s say "Maintenance on the network cuts the east off." "The primary has acknowledged writes that have not reached the west yet." # run: this db910bf375
at 6s say "The network is back, but the primary is now in the west." "It lacks the east's last writes, and now accepts new ones. Neither copy has all the data." # point: west # run: this db910db910
at 11s say "Every query crosses the country, and the app cannot keep up." "At GitHub, a partition of 43 seconds led to more than 24 hours of degraded service." # point: app # run: this db910db910

expect p99 < 200ms from 1s to 4s
expect availability >= 99% from 1s to 4s
expect availability < 70% from 10s to 14s
expect violated no acknowledged write is lost
