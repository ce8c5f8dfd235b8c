# This is one of GitHub's own images, but it is newer than actionlint 1.7.12.
self-hosted-runner:
  labels: [ubuntu-26.04]
