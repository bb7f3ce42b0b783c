"""The client of the application in accounts/. It keeps a ledger of what has been acknowledged, in the working directory.

  accounts.py write HOST         registers accounts until the file HOST.stop exists
  accounts.py at HOST TIME       requires the state of that time, in seconds since the epoch, without sessions
  accounts.py as HOST FILE       requires the accounts of a saved state, and its sessions unless --no-sessions follows
  accounts.py all HOST           requires every account of the ledger

Each check also registers three accounts, and then saves the state as HOST.state. HOST.ledger has a line for each account.
"""
import json, secrets, sys, time, urllib.request
from pathlib import Path

command, host = sys.argv[1:3]
ledger = Path(host + ".ledger")


def get(path, data=None):
    request = urllib.request.Request("http://192.0.2.100" + path, data, {"Host": host})
    with urllib.request.urlopen(request, timeout=60) as response:
        return json.load(response)


def register(history, earlier=""):
    entry = {"name": secrets.token_hex(8), "began": time.time(), "history": history}
    entry |= get(f"/register?name={entry['name']}&earlier={earlier}", b"") | {"ended": time.time()}
    with ledger.open("a") as file:
        print(json.dumps(entry), file=file)
    return entry["name"]


def require(condition, problem):
    if not condition:
        sys.exit(f"FAILED: {host}: {problem}")


def check(wanted, unwanted):
    for _ in range(3):
        register(history=False)
    entries = [json.loads(line) for line in ledger.read_text().splitlines()]
    state = get("/audit")
    accounts = state["accounts"]
    require(len({entry["id"] for entry in entries}) == len(entries), "a number has been issued twice")
    for name, account in accounts.items():
        require(account["file"] and account["readable"], f"{name} is incomplete: {account}")
    names = {account["id"]: name for name, account in accounts.items()}
    for entry in entries:
        require(names.get(entry["id"], entry["name"]) == entry["name"], f"the number of {entry} leads to another account")
        require(names.get(state["sessions"].get(entry["session"]), entry["name"]) == entry["name"], f"the session of {entry} leads to another account")
    for entry in entries[:-3]:
        require(entry["name"] in accounts or not wanted(entry), f"{entry} is missing")
        require(not unwanted(entry) or entry["name"] not in [*accounts, *state["files"]], f"{entry} is left")
    Path(host + ".state").write_text(json.dumps(state))
    print(f"{host}: {len(accounts)} accounts, each with its file and its key; {len(entries)} numbers, all different")
    return state


if command == "write":
    names = [""] * 10
    while not Path(host + ".stop").exists():
        names.append(register(history=True, earlier=names[-10]))
        time.sleep(1)
elif command == "at":
    moment = float(sys.argv[3])
    state = check(lambda entry: entry["history"] and entry["ended"] < moment, lambda entry: entry["began"] > moment)
    require(len(state["sessions"]) == 3, "sessions from before the restore are left")
elif command == "as":
    before = json.loads(Path(sys.argv[3]).read_text())
    state = check(lambda entry: entry["name"] in before["accounts"], lambda entry: entry["name"] not in before["accounts"])
    kept = before["sessions"].keys() & state["sessions"].keys()
    require(kept == (set() if "--no-sessions" in sys.argv else before["sessions"].keys()), "these are the wrong sessions")
else:
    check(lambda entry: True, lambda entry: False)
