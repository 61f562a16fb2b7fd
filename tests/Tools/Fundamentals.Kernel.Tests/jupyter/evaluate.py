"""Runs code on a kernel that is installed, and prints what it gives: evaluate.py KERNEL CODE."""
import sys

from jupyter_client.manager import start_new_kernel

manager, client = start_new_kernel(startup_timeout=120, kernel_name=sys.argv[1])


def show(message):
    if message["header"]["msg_type"] == "execute_result":
        print(message["content"]["data"]["text/plain"])


try:
    client.execute_interactive(sys.argv[2], timeout=120, output_hook=show)
finally:
    client.stop_channels()
    manager.shutdown_kernel(now=True)
