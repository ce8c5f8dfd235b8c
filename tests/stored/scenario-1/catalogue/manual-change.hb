# chapter: Scheduling and self-healing
# position: 4274
# summary: Pods that are deleted or stopped by hand come back, because the desired state has not changed.
# keywords: configuration drift, manual change, kubectl delete pod, level-triggered, GitOps
# button: "Scale down instead" c1 scale web 2
# button: "Delete a pod" c1 delete web
# digest: e47241b38a5af692 (world 3, orchestrator 1)

scenario "A manual change is undone"
protocol orchestrator
nodes 3
latency 100ms
disk 2ms
client c1

at 200ms c1 deploy web 3
at 1500ms c1 delete web-1
at 3200ms tell n3 stop-pod
end 6s

at 1750ms say "An operator deletes web-1, and n1 stops it." "The store still says that three pods are desired." # point: desired actual # run: this 57e1d01a53
at 2400ms say "The controller has replaced it with web-4." "To remove a pod for good, you have to change the desired state." # point: n1 # run: this 57e1d01a53
at 3250ms say "Someone logs in to n3 and stops its pod." "The store hears nothing of this, so the controller still believes in three pods." # point: n3 # run: this 57e1d57e1d
at 4050ms say "n3's agent notices the difference, and starts the pod again." "It compares what should run with what does run every second, even without an event." # point: n3 # run: this 57e1d57e1d

expect n3 pods 0 at 3500ms
expect n3 pods 1
expect a1 created 4
expect actual equals desired at rest
