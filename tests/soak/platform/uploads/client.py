"""A user of Strapi, DokuWiki, WordPress or one of the notebooks in platform/projects, who logs in once and uploads files. The state is in the working directory.

  client.py APPLICATION login | upload COUNT | check | check-files
"""
import http.cookiejar
import json
import os
import pathlib
import re
import sys
import urllib.error
import urllib.parse
import urllib.request

SITE = "http://192.0.2.100"
PASSWORD = "Lovelace-1815"
STATE = pathlib.Path("state.json")
state = json.loads(STATE.read_text()) if STATE.exists() else {"headers": {}, "uploads": {}}
cookies = http.cookiejar.LWPCookieJar("cookies")
if STATE.exists():
    cookies.load(ignore_discard=True)
user = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(cookies))


def call(path, body=None, headers=None):
    request = urllib.request.Request(SITE + path, body, {**state["headers"], **(headers or {})})
    with user.open(request, timeout=120) as response:
        return response.read().decode()


def form(path, **fields):
    return call(path, urllib.parse.urlencode(fields).encode())


class Strapi:
    def login(self):
        account = {"firstname": "Ada", "email": "ada@example.org", "password": PASSWORD}
        answer = call("/admin/register-admin", json.dumps(account).encode(), {"Content-Type": "application/json"})
        state["headers"]["Authorization"] = "Bearer " + json.loads(answer)["data"]["token"]

    def is_logged_in(self):
        return "ada@example.org" in call("/admin/users/me")

    def upload(self, name, text):
        part = f'--b\r\nContent-Disposition: form-data; name="files"; filename="{name}"\r\nContent-Type: text/plain\r\n\r\n{text}\r\n--b--\r\n'
        return json.loads(call("/upload", part.encode(), {"Content-Type": "multipart/form-data; boundary=b"}))[0]["url"]


class InstalledStrapi(Strapi):
    def login(self):
        assert json.loads(call("/admin/init"))["data"]["hasAdmin"], "a visitor can become the administrator"
        account = {"email": "admin@example.org", "password": os.environ["ADMIN_PASSWORD"]}
        answer = call("/admin/login", json.dumps(account).encode(), {"Content-Type": "application/json"})
        state["headers"]["Authorization"] = "Bearer " + json.loads(answer)["data"]["token"]

    def is_logged_in(self):
        return "admin@example.org" in call("/admin/users/me")


class DokuWiki:
    def login(self):
        form("/doku.php", do="login", u="ada", p=PASSWORD)

    def is_logged_in(self):
        return "Logged in as" in call("/doku.php")

    def upload(self, name, text):
        name = name.replace(".txt", ".pdf")
        token = re.search(r'name="sectok" value="(\w+)"', call("/doku.php?do=profile"))[1]
        answer = call(f"/lib/exe/ajax.php?call=mediaupload&sectok={token}&qqfile={name}", text.encode(), {"Content-Type": "application/octet-stream"})
        assert json.loads(answer).get("success"), answer
        try:
            urllib.request.urlopen(f"{SITE}/data/media/{name}", timeout=60).close()
            sys.exit(f"{name} is public")
        except urllib.error.HTTPError as refusal:
            assert refusal.code == 403, refusal
        return "/lib/exe/fetch.php?media=" + name


class WordPress:
    def login(self):
        form("/wp-login.php", log="admin", pwd=PASSWORD, redirect_to="/wp-admin/profile.php")

    def is_logged_in(self):
        return "ada@example.org" in call("/wp-admin/profile.php")

    def upload(self, name, text):
        headers = {"X-WP-Nonce": call("/wp-admin/admin-ajax.php?action=rest-nonce"), "Content-Type": "text/plain", "Content-Disposition": "attachment; filename=" + name}
        return urllib.parse.urlsplit(json.loads(call("/?rest_route=/wp/v2/media", text.encode(), headers))["source_url"]).path


class Notebook:
    def login(self):
        form("/login", name="ada", password=PASSWORD)

    def is_logged_in(self):
        return call("/me") == "ada"

    def upload(self, name, text):
        return call("/files/" + name.removesuffix(".txt"), text.encode(), {"Content-Type": "text/plain"})


application = {"notebook": Notebook, "strapi": Strapi, "installed-strapi": InstalledStrapi, "dokuwiki": DokuWiki, "wordpress": WordPress}[sys.argv[1]]()
action = sys.argv[2]
if action == "login":
    application.login()
elif action == "upload":
    for _ in range(int(sys.argv[3])):
        contents = os.urandom(5000).hex()
        state["uploads"][application.upload(f"note{len(state['uploads'])}.txt", contents)] = contents
else:
    # The balancer alternates, so two requests in a row reach both machines.
    for _ in range(4 if action == "check" else 0):
        assert application.is_logged_in(), "the login has been lost"
    for address, contents in state["uploads"].items():
        assert call(address) == call(address) == contents, address
    print(f"{len(state['uploads'])} uploads are complete")
STATE.write_text(json.dumps(state))
cookies.save(ignore_discard=True)
