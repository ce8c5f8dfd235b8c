# chapter: System design
# position: 5540
# summary: A worker crashes in the middle of its jobs, and the queue delivers them again.
# keywords: system design, job queue, background jobs, task queue, worker, backlog, redelivery, visibility timeout, at-least-once
# digest: 0a8cc3be4f93277a (world 3, system 1)

scenario "A job queue"
protocol system

part uploaders users
part api service
part jobs queue
part encoder worker
part videos database

request uploaders upload 100% -> api
on api upload: publish jobs
on encoder jobs: put videos

set uploaders rate 25
set api instances 2
set encoder instances 2
set encoder workers 4
set encoder time 200ms
set encoder distribution constant

at 4s crash encoder-1
at 8s restart encoder-1
end 16s

# button: "Lose a queue without a disk" set jobs durable off; at 7s crash jobs; at 7500ms restart jobs
# button: "Add an encoder" set encoder instances 3

at 1s say "The API answers as soon as the job is in the queue." "Encoding takes 200 ms, but no uploader waits for it." # point: jobs # run: this 2ee3288062
at 5s say "One encoder has crashed, and the other cannot keep up." "Jobs pile up in the queue. Those that encoder-1 never acknowledged are delivered again after 2 s." # point: encoder # run: this 2ee32bc65f
at 14s say "With both encoders running, the backlog has gone." "The crash delayed some jobs, but none was lost and no upload failed." # run: this 2ee322ee32

expect p99 < 100ms
expect availability >= 99.9%
expect jobs lag < 5s
expect jobs max-queue-length > 15 from 4s to 9s
expect every message is processed
