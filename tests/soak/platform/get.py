"""get.py URL STOP: requests a page until the file STOP exists, and never retries. Prints each failure, and the number of requests."""
import os, ssl, sys, time, urllib.request

url, stop = sys.argv[1:]
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=ssl._create_unverified_context()))
count = 0
while not os.path.exists(stop):
    count += 1
    try:
        opener.open(url, timeout=20).read()
    except Exception as failure:
        body = failure.read(200) if hasattr(failure, "read") else ""
        print("failed:", failure, body, time.strftime("at %T"), flush=True)
    open(stop + ".running", "w").close()
    time.sleep(0.03)
print("requests:", count)
