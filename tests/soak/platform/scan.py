"""scan.py SOURCE HOST... STOP: tries the internal ports of the hosts four times a second until the file STOP exists."""
import os, select, socket, sys, time

source, *hosts, stop = sys.argv[1:]
PORTS = [2224, 3306, 5405, 5406, 8080, 8405, 9200, 24007, *range(49152, 49252)]
end, rounds = time.time() + 1800, 0
while not os.path.exists(stop) and time.time() < end:
    attempts = {socket.socket(): (host, port) for host in hosts for port in PORTS}
    for attempt, target in attempts.items():
        attempt.setblocking(False)
        attempt.bind((source, 0))
        attempt.connect_ex(target)
    time.sleep(0.25)
    for attempt in select.select([], attempts, [], 0)[1]:
        if attempt.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) == 0 and attempt.connect_ex(attempts[attempt]) == 0:
            print("failed: open", *attempts[attempt], flush=True)
    for attempt in attempts:
        attempt.close()
    rounds += 1
    open(stop + ".running", "w").close()
print("scans:", rounds)
