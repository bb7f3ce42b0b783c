"""A client of MediaWiki's API, which creates pages and searches for them.

    wiki.py URL write WORDS STOP   creates pages until the file STOP exists, and appends the word of each that the search has found to WORDS
    wiki.py URL search WORDS       fails unless the search finds every word
"""
import json, os, secrets, sys, time, urllib.parse, urllib.request

MAX_PAGES = 5000
# MediaWiki indexes a page after it has answered the request that saves it.
INDEX_ATTEMPTS = 10
site, mode, words = sys.argv[1:4]


def call(**fields):
    body = urllib.parse.urlencode({"format": "json", **fields}).encode()
    with urllib.request.urlopen(site + "/api.php", body, timeout=20) as response:
        return json.load(response)


def is_found(word):
    return bool(call(action="query", list="search", srwhat="text", srsearch=word)["query"]["search"])


def write():
    word = "w" + secrets.token_hex(8)
    if call(action="edit", title=word, text="A page about " + word, token="+\\")["edit"]["result"] != "Success":
        return
    for _ in range(INDEX_ATTEMPTS):
        if is_found(word):
            with open(words, "a") as file:
                print(word, file=file)
            return
        time.sleep(0.2)


if mode == "write":
    for _ in range(MAX_PAGES):
        if os.path.exists(sys.argv[4]):
            break
        try:
            write()
        except (OSError, KeyError, ValueError) as error:
            print("failed:", repr(error), flush=True)
            time.sleep(0.5)
else:
    expected = open(words).read().split()
    missing = [word for word in expected if not is_found(word)]
    print(f"The search finds {len(expected) - len(missing)} of {len(expected)} pages")
    sys.exit(1 if missing else 0)
