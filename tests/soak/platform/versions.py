"""versions.py URL STOP: like get.py, and prints each answer that differs from the previous one."""
import os, sys, time, urllib.request

url, stop = sys.argv[1:]
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
last = None
while not os.path.exists(stop):
    try:
        answer = opener.open(url, timeout=20).read().decode().strip()
    except Exception as failure:
        answer = f"failed: {failure}"
    if answer != last:
        print(answer, flush=True)
    last = answer
    open(stop + ".running", "w").close()
    time.sleep(0.03)
