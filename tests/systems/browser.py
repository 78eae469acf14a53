"""Just enough of WebDriver to use the page in Chromium."""

import json
import os
import subprocess
import urllib.error
import urllib.request

from nodes import eventually

FLAGS = [
    "--headless", "--disable-gpu", "--disable-dev-shm-usage", "--no-proxy-server", "--remote-debugging-pipe",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE *.localhost, EXCLUDE 127.0.0.1",
    "--disable-features=RenderDocument,BackForwardCache", "--window-size=1280,900",
]
BUTTON = "main .actions button:not(.decide .second, .quiet, .more *)"


class Browser:
    def __init__(self):
        self.driver = subprocess.Popen(["chromedriver", "--port=0"], stdout=subprocess.PIPE, text=True)
        started = next(line for line in self.driver.stdout if "successfully" in line)
        self.url = f"http://127.0.0.1:{''.join(filter(str.isdigit, started))}/session"
        # Chromium does not start as root with its sandbox.
        options = {"args": FLAGS + ["--no-sandbox"] * (os.geteuid() == 0)}
        wanted = {"capabilities": {"alwaysMatch": {"goog:chromeOptions": options}}}
        self.url += "/" + self.order("", wanted)["sessionId"]

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        if failure:
            print("The page says:", self.run("return document.body.innerText"))
        self.order("", {}, "DELETE")
        self.driver.terminate()

    def order(self, path, body, method="POST"):
        request = urllib.request.Request(self.url + path, json.dumps(body).encode(), method=method)
        try:
            return json.load(urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request))["value"]
        except urllib.error.HTTPError as error:
            raise AssertionError(json.load(error)["value"]["message"]) from None

    def run(self, script):
        return self.order("/execute/sync", {"script": script, "args": []})

    def until(self, expression):
        return eventually(expression, lambda: self.run(f"return document.readyState == 'complete' && ({expression})"))

    def go(self, address):
        self.order("/url", {"url": self.run(f"return new URL({json.dumps(address)}, location).href")})
        self.until("!location.search.includes('launched')")

    def find(self, selector):
        return "/element/" + next(iter(self.until(f"document.querySelector({json.dumps(selector)})").values()))

    def texts(self, selector):
        self.find(selector)
        return self.run(f"return [...document.querySelectorAll({json.dumps(selector)})].map(one => one.textContent)")

    def awaits(self, selector, text):
        eventually(f"{text} on the page", lambda: any(text in one for one in self.texts(selector)))

    def fill(self, selector, text):
        self.order(self.find(selector) + "/value", {"text": text})

    def click(self, selector):
        element = self.find(selector)
        # The buttons of a decision ignore the pointer until their animation has ended.
        self.run("document.getAnimations().forEach(animation => animation.finish())")
        self.order(element + "/click", {})

    def follow(self, selector=BUTTON):
        self.find(selector)
        self.run("document.left = true")
        self.click(selector)
        self.until("!document.left")
