"""slow.py SOURCE HOST STOP: keeps 200 unfinished uploads and 2,000 slow connections open until the file STOP exists.

Each upload sends 4 MiB of 100. A connection that the server ends is opened again after five seconds.
"""
import asyncio, collections, os, resource, ssl, sys

source, host, stop = sys.argv[1:]
tls = ssl._create_unverified_context()
counts = collections.Counter()
UPLOAD = b"POST /no-such-page HTTP/1.1\r\nHost: a\r\nContent-Length: 104857600\r\n\r\n" + bytes(4 << 20)


async def hold(kind, port, beginning):
    while True:
        try:
            _, writer = await asyncio.open_connection(host, port, ssl=tls if port == 443 else None, local_addr=(source, 0))
            counts[kind] += 1
            writer.write(beginning)
            while True:
                await writer.drain()
                await asyncio.sleep(5)
                if writer.is_closing():
                    raise ConnectionResetError
                writer.write(b"x")
        except OSError:
            counts["ended by the server"] += 1
            await asyncio.sleep(5)


async def main():
    tasks = [asyncio.create_task(hold("uploads", 443, UPLOAD)) for _ in range(200)]
    await asyncio.sleep(2)
    tasks += [asyncio.create_task(hold("slow connections", 80, b"GET / HTTP/1.1\r\nX: ")) for _ in range(2000)]
    for _ in range(600):
        if counts["uploads"] >= 200 and counts["slow connections"] >= 2000:
            open(stop + ".running", "w").close()
        if not os.path.exists(stop):
            await asyncio.sleep(1)
    print(dict(counts), flush=True)


resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))
asyncio.run(main())
