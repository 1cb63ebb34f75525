"""Checks a page in Chromium against axe-core's WCAG 2.2 AA and best-practice rules."""

import functools
import os
import subprocess
from pathlib import Path

VERSION = "4.14.1"


@functools.cache
def source():
    """Debian has no axe-core, so npm installs it into the build folder."""
    folder = Path(os.environ["LOCKSTEP_BINARY"]).parent / f"axe-core-{VERSION}"
    script = folder / "node_modules/axe-core/axe.min.js"
    if not script.exists():
        subprocess.run(["npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund",
                        f"axe-core@{VERSION}"], check=True)
    return script.read_text(encoding="utf-8")


def audit(test, browser, what):
    """Reports violations as a failed subtest of `test`."""
    browser.driver.execute_script(source())
    result = browser.evaluate("""axe.run({preload: false, runOnly:
        ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]}).then((result) => ({
        passes: result.passes.length,
        violations: result.violations.map(({id, nodes}) => [id, nodes[0].html, nodes[0].failureSummary])}))""")
    with test.subTest(what):
        test.assertEqual([], result["violations"])
        test.assertGreater(result["passes"], 5)
