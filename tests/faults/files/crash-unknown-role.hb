protocol orchestrator
at 1s crash kubelet
