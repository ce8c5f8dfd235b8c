protocol system with bug delete-on-delivery
part users users
part app service
part jobs queue
part mailer worker
request users order -> app -> jobs
on mailer jobs: work 100ms
set users rate 40
at 500ms crash mailer
at 700ms restart mailer
end 2s
expect violated every message is processed
