"""A hosted copy of build-web/lockstep.html in Chromium: offline use, updates and installation."""

import functools
import json
import os
import shutil
import tempfile
import threading
import unittest
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from browser import MISSING_WORKER, PAGE, LockstepPage, wait_for

HOSTED_FILES = [PAGE.with_suffix(".webmanifest"), PAGE.with_name("lockstep-worker.js"),
                *PAGE.parent.glob("lockstep-icon-*.png")]
PROGRESS = "lockstep:/browser/.local/share/lockstep/progress.json"
LESSON = "lesson=L18&route=1&lang=en"


class Handler(SimpleHTTPRequestHandler):
    def do_GET(self):
        self.server.responsive.wait()
        if self.server.failure:
            self.send_error(self.server.failure)
        else:
            super().do_GET()

    def log_request(self, code, *_):
        self.server.replies.append((self.path, code))

    def log_message(self, *_):
        pass


class Host(ThreadingHTTPServer):
    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), functools.partial(Handler, directory=folder))
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.replies = []
        self.failure = None  # the status of every reply
        self.responsive = threading.Event()
        self.responsive.set()
        threading.Thread(target=self.serve_forever).start()

    def stop(self):
        self.responsive.set()
        self.shutdown()
        self.server_close()


class Offline(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.site = self.folder / "site"
        self.host = Host(self.site)
        self.addCleanup(self.host.stop)
        self.start_browser()
        self.addCleanup(lambda: self.page.close())

    def start_browser(self):
        self.page = LockstepPage(self.folder, log_requests=False)
        self.page.resize(800, 600)

    def go_offline(self):
        """Also restarts the browser and empties its HTTP cache, so that only the service worker has the page."""
        self.host.stop()
        self.page.close()
        self.start_browser()
        self.page.send("Network.clearBrowserCache")

    def publish(self, path, version=1, files=HOSTED_FILES):
        """Returns the address. A later version has a later modification time."""
        page = self.site / path
        page.parent.mkdir(parents=True, exist_ok=True)
        page.write_bytes(PAGE.read_bytes().replace(b"<body>", b'<body data-version="%d">' % version, 1))
        os.utime(page, (1e9 + version, 1e9 + version))
        for file in files:
            shutil.copy(file, page.parent)
        return f"{self.host.url}/{path}"

    def visit(self, url):
        """Waits until the page is saved."""
        self.page.load(LESSON, url)
        self.page.wait("""navigator.serviceWorker.getRegistration().then((found) =>
            found?.scope === location.origin + location.pathname && found.active?.state === 'activated')""")

    def version_at(self, url):
        self.page.load(LESSON, url)
        self.assertEqual((self.page.shows("Lesson step 1 of"), self.page.banner()), (True, ""))
        return int(self.page.evaluate("document.body.dataset.version"))

    def text_at(self, url):
        self.page.go(url)
        return self.page.evaluate("document.body.innerText")

    def wait_for_saved_version(self, url, version):
        self.page.wait("""caches.match(arguments[0]).then((page) => page.text())
            .then((text) => text.includes(`<body data-version="${arguments[1]}">`))""", url, version)

    def test_a_link_opens_offline_and_progress_is_kept(self):
        url = self.publish("course/locks/lockstep.html")
        self.visit(f"{url}?from=chat")
        self.assertEqual([code for path, code in self.host.replies if "lockstep.html" in path], [200])
        self.page.press(*"]]]]", "Enter")
        place = self.page.fragment()
        self.assertIn("route=2", place)
        self.page.wait("localStorage[arguments[0]]?.includes('L18')", PROGRESS)
        self.assertEqual(self.page.errors(), [])
        self.page.go("about:blank")

        self.go_offline()
        self.page.load("lesson=L03&lang=en", url)
        self.assertEqual((self.page.shows("Lesson step 1 of"), self.page.banner()), (True, ""))
        self.assertIn("L18", json.loads(self.page.evaluate("localStorage[arguments[0]]", PROGRESS))["lessons"])
        self.page.load("lesson=L18&lang=en", f"{url}?from=mail")
        self.assertEqual(self.page.fragment(), place)

    def test_an_update_arrives_even_after_the_host_has_stalled_or_failed(self):
        url = self.publish("lockstep.html")
        self.visit(url)
        self.assertEqual(self.version_at(url), 1)
        wait_for(lambda: ("/lockstep.html", 304) in self.host.replies, "the check for an update")

        self.host.failure = 503
        self.assertEqual(self.version_at(url), 1)
        wait_for(lambda: ("/lockstep.html", 503) in self.host.replies, "the failed check")
        self.host.failure = None

        self.publish("lockstep.html", version=2, files=[])
        self.host.responsive.clear()
        self.assertEqual(self.version_at(url), 1)
        self.host.responsive.set()
        self.wait_for_saved_version(url, 2)
        self.go_offline()
        self.assertEqual(self.version_at(url), 2)

    def test_a_partly_uploaded_page_is_not_saved(self):
        url = self.publish("lockstep.html")
        self.visit(url)
        self.publish("lockstep.html", version=2)
        os.truncate(self.site / "lockstep.html", PAGE.stat().st_size // 2)
        for downloads in 2, 3:
            self.assertEqual(self.version_at(url), 1)
            wait_for(lambda: self.host.replies.count(("/lockstep.html", 200)) == downloads, "the download")

    def test_two_copies_are_independent_and_other_files_come_from_the_host(self):
        self.publish("index.html")
        self.publish("lockstep.html")
        root, inner = f"{self.host.url}/", self.publish("spring/lockstep.html", version=2)
        self.visit(inner)
        self.visit(root)
        for text in "first", "second":
            (self.site / "week1.json").write_text(text)
            self.assertEqual(self.page.evaluate("fetch('week1.json', {cache: 'reload'}).then((r) => r.text())"), text)
        (self.site / "syllabus.html").write_text("Syllabus")
        self.assertEqual(self.text_at(f"{root}syllabus.html"), "Syllabus")

        self.go_offline()
        self.assertEqual([self.version_at(url) for url in (root, f"{root}lockstep.html", inner)], [1, 1, 2])
        self.assertEqual(self.page.evaluate("""caches.keys().then((names) => Promise.all(names.map(
            async (name) => (await (await caches.open(name)).keys()).map(({url}) => url))))"""), [[inner], [root]])

    def test_a_page_that_replaces_lockstep_is_shown(self):
        self.publish("index.html")
        root = f"{self.host.url}/"
        self.visit(root)
        (self.site / "index.html").write_text("Syllabus")
        self.assertEqual(self.version_at(root), 1)
        self.page.wait("caches.keys().then((names) => names.length === 0)")
        self.page.go("about:blank")
        self.assertEqual(self.text_at(root), "Syllabus")
        self.page.wait("navigator.serviceWorker.getRegistrations().then((all) => all.length === 0)")

    def test_it_can_be_installed(self):
        url = self.publish("course/lockstep.html")
        self.publish("course/index.html")
        for address in url, f"{self.host.url}/course/":
            self.visit(address)
            self.page.wait("document.querySelector('link[rel=manifest]') !== null")
            self.assertEqual(self.page.send("Page.getInstallabilityErrors")["installabilityErrors"], [])
            manifest = self.page.send("Page.getAppManifest")
            self.assertEqual((manifest["errors"], manifest["manifest"]["id"]), ([], url))
        icons = {icon["src"]: icon["sizes"] for icon in json.loads(manifest["data"])["icons"]}
        icons[self.page.evaluate("document.querySelector('link[rel=apple-touch-icon]').href")] = "180x180"
        for source, size in icons.items():
            self.assertEqual(size, self.page.evaluate("""(async (image) => (await image.decode(),
                `${image.width}x${image.height}`))(Object.assign(new Image(), {src: arguments[0]}))""", source))
        self.assertEqual(self.page.errors(), [])

    def test_the_page_works_alone(self):
        url = self.publish("lockstep.html", files=[])
        self.assertEqual(self.version_at(url), 1)
        wait_for(lambda: ("/lockstep-worker.js", 404) in self.host.replies, "the request for the worker")
        self.page.press(*"]]]]", "Enter")
        self.assertEqual((self.page.shows("Lesson step 2 of"), self.page.banner()), (True, ""))
        self.assertEqual(self.host.replies, [("/lockstep.html", 200), ("/lockstep-worker.js", 404)])
        self.assertEqual([error for error in self.page.errors() if MISSING_WORKER not in error], [])

        self.assertEqual(self.version_at((self.site / "lockstep.html").as_uri()), 1)
        self.assertEqual(self.page.errors(), [])


if __name__ == "__main__":
    unittest.main()
