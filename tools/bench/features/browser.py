"""A page in Chromium, which page_driver.mjs controls."""

import json
import pathlib
import subprocess
from typing import Any

import procfs
from house import PATIENCE, House
from processes import Failure
from web_user import PASSWORD


class Browser:
    def __init__(self, house: House, user: str) -> None:
        self.house, self.site = house, house.machines[0].site
        self.driver = subprocess.Popen(["node", pathlib.Path(__file__).with_name("page_driver.mjs"), self.site], text=True,
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        house.cleanup.callback(self.driver.communicate, timeout=PATIENCE)
        login = {"method": "POST", "headers": {"Content-Type": "application/json"},
                 "body": json.dumps({"name": user, "password": PASSWORD, "remember": True})}
        if not self.call("evaluate", f"fetch('/api/account/sign-in', {json.dumps(login)}).then(response => response.ok)"):
            raise Failure(f"{user} cannot log in with the browser")
        self.pid = procfs.children(self.driver.pid)[0]

    def call(self, method: str, *parameters: Any) -> Any:
        """Calls a method of Playwright's Page. Returns its result, unless that is an object."""
        assert self.driver.stdin and self.driver.stdout
        for message in (["setDefaultTimeout", 1000 * self.house.seconds_left()], [method, *parameters]):
            print(json.dumps(message), file=self.driver.stdin, flush=True)
            reply = json.loads(self.driver.stdout.readline() or '{"error": "it has exited. Run `make deps modules`"}')
            if "error" in reply:
                raise Failure(f"the browser failed in {method}: {reply['error'][:300]}")
        return reply.get("result")

    def leave(self) -> None:
        """Opens a page without scripts on the same site, so that Chromium keeps its process and loads the next page in full."""
        self.call("goto", f"{self.site}/api/health")

    def open(self, path: str, selector: str, text: str = "") -> None:
        self.call("goto", self.site + path)
        self.wait_for(selector, text)

    def wait_for(self, selector: str, text: str = "") -> None:
        """Waits until an element has the text, and the page is painted."""
        self.call("waitForText", selector, text)
        self.call("evaluate", "new Promise(done => requestAnimationFrame(() => setTimeout(done)))")

    def press(self, key: str) -> None:
        self.call("keyboard.press", key)
