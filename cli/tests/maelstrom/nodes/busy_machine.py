"""Runs a command as a busy machine would: it stops that process for 1.5 s out of every 1.6 s."""

import signal
import subprocess
import sys
import time

child = subprocess.Popen(sys.argv[1:])
while child.poll() is None:
    child.send_signal(signal.SIGSTOP)
    time.sleep(1.5)
    child.send_signal(signal.SIGCONT)
    time.sleep(0.1)
sys.exit(child.returncode)
