#!/usr/bin/env python3
"""The steps of tests/soak/console, in the directory of its lab. The arguments are the launcher, a directory for pictures, and any steps to run alone."""
import base64, contextlib, json, os, re, socket, subprocess, sys, tempfile, time, urllib.request

LAUNCHER, PICTURES, *STEPS = sys.argv[1:]
PAGES = "platform applications history statistics cache incidents availability configuration/node2/haproxy.cfg findings logs access".split()
MACHINES = ["node1", "node2", "node3"]
CHROMIUM = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
            "--disable-component-update", "--disable-sync", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]
LOAD = 'for i in $(seq 6000); do [ -e /tmp/enough ] && break; curl -s -m 5 -o /dev/null -w "%{http_code}\\n" http://192.0.2.100/; sleep 0.1; done; rm -f /tmp/enough'


def aplomb(*arguments):
    return subprocess.run([LAUNCHER, *arguments], check=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True).stdout


def status_of(path):
    return aplomb("lab", "exec", "client", "curl", "-s", "-m", "5", "-o", "/dev/null", "-w", "%{http_code}", "http://192.0.2.100" + path)


@contextlib.contextmanager
def no_request_fails():
    with tempfile.TemporaryFile("w+") as output:
        client = subprocess.Popen([LAUNCHER, "lab", "exec", "client", "sh", "-c", LOAD], stdin=subprocess.DEVNULL, stdout=output)
        try:
            until("a first request", lambda: os.fstat(output.fileno()).st_size > 0)
            yield
        finally:
            aplomb("lab", "exec", "client", "touch", "/tmp/enough")
            client.wait()
        output.seek(0)
        codes = output.read().split()
    print(f"  {codes.count('200')} of {len(codes)} requests have succeeded")
    assert set(codes) == {"200"}


def until(what, condition, limit_s=90):
    end = time.monotonic() + limit_s
    while not (value := condition()):
        assert time.monotonic() < end, f"no {what}"
        time.sleep(0.2)
    return value


class Browser:
    """A session of chromedriver."""

    def __init__(self, port, profile):
        self.url = f"http://127.0.0.1:{port}/session"
        options = {"goog:loggingPrefs": {"browser": "ALL"}, "goog:chromeOptions": {"args": [*CHROMIUM, "--user-data-dir=" + profile]}}
        self.url += "/" + self.call("", {"capabilities": {"alwaysMatch": options}})["sessionId"]

    def call(self, path, body=None, method=None):
        request = urllib.request.Request(self.url + path, None if body is None else json.dumps(body).encode(), method=method)
        return json.load(urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=90))["value"]

    def run(self, script, *arguments):
        return self.call("/execute/sync", {"script": script, "args": arguments})

    def texts(self, selector):
        return self.run("return [...document.querySelectorAll(arguments[0])].map(one => one.innerText)", selector)

    def text(self, selector="body"):
        return "\n".join(self.texts(selector))

    def shows(self, text, selector="body", limit_s=90):
        until(f"'{text}' in {selector}", lambda: text in self.text(selector), limit_s)

    def press(self, selector, name):
        script = """const found = [...document.querySelectorAll(arguments[0] + ' button')].find(one => one.textContent.trim() === arguments[1]);
            found?.click(); return Boolean(found)"""
        until(f"button '{name}' in {selector}", lambda: self.run(script, selector, name))

    def open(self, page):
        self.run("location.hash = arguments[0]", "#/" + page)
        until(page, lambda: self.texts("main." + page.split("/")[0]) and not self.texts(".waiting"))

    def resize(self, width, height):
        self.call("/goog/cdp/execute", {"cmd": "Emulation.setDeviceMetricsOverride", "params": {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}})

    def command(self, selector, name, outcome="Done"):
        """Presses a button, confirms, and returns what the dialog says at the end."""
        self.press(selector, name)
        until("question", lambda: self.texts("dialog form"))
        self.run("document.querySelector('dialog form').requestSubmit()")
        seen = until("outcome", lambda: self.text("dialog .outcome strong"), 300)
        text = self.text("dialog .body")
        print(f"  {name}: {text}")
        assert seen == outcome
        self.press("dialog footer", "Close")
        return text

    def primary(self):
        return next((row.split()[0] for row in self.texts(".database tbody tr") if "accepts writes" in row), None)


def names(browser):
    browser.shows("192.0.2.100", ".lane.addresses")
    assert browser.texts(".machines tbody th") == MACHINES
    assert not re.search(r"entry-address|web-node|web\.worker", browser.text(".flow, .machines"))


def statements(browser):
    aplomb("db", "shell", "--lab", "--", "-c", "SELECT pg_sleep(1)")
    browser.press(".database", "Statements and locks")
    browser.shows("pg_sleep", "dialog")
    assert all("pg_sleep" in each for each in browser.texts("dialog td code")), browser.text("dialog")
    browser.press("dialog header", "✕")


def turn_off(machine):
    """Returns once the cluster knows of it."""
    aplomb("lab", "kill", machine)
    other = next(each for each in MACHINES if each != machine)
    until(f"loss of {machine}", lambda: f"Offline: {machine}" in aplomb("lab", "exec", other, "aplomb", "pcs", "status", "nodes"))


def machine_maintenance(browser):
    holder = re.search(r"Held by (node.)", browser.text(".lane.addresses"))[1]
    with no_request_fails():
        browser.press(".machines", holder)
        browser.command("dialog footer", "Begin maintenance")
        assert holder not in browser.text(".lane.addresses") and browser.primary() != holder
        assert f"aplomb maintain --end {holder}" in aplomb("maintain", "--lab")
        turn_off(holder)
        browser.open("applications")
        browser.command("main", "Restart")
        aplomb("lab", "start", holder)
        browser.open("platform")
        browser.press(".machines", holder)
        assert re.search(r"; 0 of [1-9]", browser.command("dialog footer", "End maintenance"))
    browser.shows("3 of 3 up", ".lane.servers")


def restart(browser):
    processes = lambda: {aplomb("lab", "exec", each, "pgrep", "-n", "-f", "python3 server[.]py") + each for each in MACHINES}
    before = processes()
    browser.open("applications")
    with no_request_fails():
        browser.command("main", "Restart")
    assert not before & processes()


def rollback(browser):
    browser.open("applications")
    assert re.search(r"(?s)Release 2.*by \S+@.*Say that <b>it</b> is gone.*in use.*Release 1.*Serve pages", browser.text(".releases")), browser.text(".releases")
    assert status_of("/broken") == "410"
    with no_request_fails():
        browser.command(".releases", "Roll back 1")
    assert status_of("/broken") == "500"
    browser.shows("@console", ".releases li:first-child")
    assert re.search(r"yes +\S+@console", aplomb("app", "releases", "--lab"))


def release_during_maintenance(browser):
    aplomb("maintain", "--lab", "--begin", "node3")
    turn_off("node3")
    with open("web/later", "w", encoding="utf-8") as file:
        file.write("a release that node3 misses")
    aplomb("apply", "--lab")
    aplomb("lab", "start", "node3")
    assert "node3 is in service" in aplomb("maintain", "--lab", "--end", "node3")
    browser.open("platform")
    browser.shows("3 of 3 up", ".lane.servers")


def maintenance_page(browser):
    browser.open("applications")
    browser.command("main", "Show maintenance page")
    assert status_of("/") == "503"
    browser.command("main", "Remove maintenance page")
    assert status_of("/") == "200"


def switchover(browser):
    before = browser.primary()
    browser.command(".database", "Switch over")
    assert until("primary", browser.primary) != before


def backup(browser):
    verified = lambda: browser.run("return [...document.querySelectorAll('.backups tr')].find(row => row.cells[0].innerText === 'database').querySelector('time').dateTime")
    assert " ago" in browser.text(".backups")
    before = verified()
    browser.command(".backups", "Back up now database")
    until("newer backup", lambda: verified() > before)


def generated_file(browser):
    browser.open("configuration/node2/haproxy.cfg")
    browser.shows("generated from the platform file")
    assert browser.run("return document.querySelector('#draft').readOnly") and not browser.texts(".editor button")


def lost_machine(browser):
    lost = browser.primary()
    browser.open("incidents")
    before = browser.text("main")
    aplomb("lab", "kill", lost)
    until("incident without a reload", lambda: browser.text("main") != before)
    browser.open("platform")
    browser.shows(f"{lost} is offline and does not answer", ".problems")
    assert "cluster start" not in browser.text(".problems")
    assert browser.texts(".machines tbody th") == MACHINES
    browser.press(".machines", lost)
    browser.shows("does not respond", "dialog")
    assert not browser.texts("dialog footer button")
    browser.press("dialog header", "✕")
    aplomb("lab", "start", lost)
    browser.shows("3 of 3 up", ".lane.servers", 180)


def every_page(browser):
    browser.shows("exited with status 3", ".problems", 240)
    too_wide = []
    for language, other in (("en", "Français"), ("fr", "English")):
        for page in PAGES:
            browser.open(page)
            for width in (1280, 390):
                browser.resize(width, 900)
                time.sleep(1)
                if browser.run("return document.documentElement.scrollWidth > document.documentElement.clientWidth"):
                    too_wide.append((page, language, width))
                if PICTURES:
                    browser.resize(width, min(2400, browser.run("return document.documentElement.scrollHeight")))
                    with open(f"{PICTURES}/{page.split('/')[0]}-{language}-{width}.png", "wb") as picture:
                        picture.write(base64.b64decode(browser.call("/screenshot")))
            assert language == "en" or page == "logs" or "exited with" not in browser.text("main .problems, main table")
        browser.press(".tools", other)
    assert not too_wide, too_wide


def viewer(browser):
    browser.open("access")
    browser.press("main", "New token")
    until("form", lambda: browser.texts("dialog form"))
    browser.run("document.querySelector('dialog input').value = 'Amélie Dupont'; document.querySelector('dialog form').requestSubmit()")
    token = until("token", lambda: browser.text("dialog .secret"))
    browser.press("dialog footer", "Close")
    browser.press(".tools", "Log out")
    until("login", lambda: browser.texts(".login"))
    browser.run("location.hash = '#log-in=' + arguments[0]", token)
    browser.shows("Amélie Dupont", ".who")
    browser.open("applications")
    assert not browser.texts("main button") and "Access" not in browser.text("nav")


def use(browser):
    url, token = re.search(r"(http://127.0.0.1:\d+/) is the console; its token for this run: (\S+)", aplomb("lab", "status")).groups()
    browser.resize(1280, 900)
    browser.call("/url", {"url": f"{url}#log-in={token}"})
    for step in names, statements, machine_maintenance, restart, rollback, release_during_maintenance, maintenance_page, switchover, generated_file, lost_machine, every_page, backup, viewer:
        if STEPS and step.__name__ not in STEPS:
            continue
        print("==", step.__name__, flush=True)
        browser.open("platform")
        step(browser)
    errors = [line for line in browser.call("/se/log", {"type": "browser"}) if line["source"] != "network"]
    assert not errors, errors


def main():
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile, contextlib.ExitStack() as end:
        driver = subprocess.Popen(["chromedriver", f"--port={port}"], stdout=subprocess.PIPE, text=True)
        end.callback(driver.terminate)
        assert any("started successfully" in line for line in driver.stdout)
        browser = Browser(port, profile)
        end.callback(browser.call, "", method="DELETE")
        try:
            use(browser)
        except AssertionError:
            print(browser.text(), file=sys.stderr)
            raise


if __name__ == "__main__":
    main()
