"""Checks a page in Chromium against axe-core's WCAG 2.2 AA and best-practice rules."""

import functools
import json
import os
import shutil
import subprocess
from pathlib import Path

PACKAGE = Path(__file__).with_name("package.json")


@functools.cache
def source():
    """Debian has no axe-core, so npm installs it into the build folder."""
    version = json.loads(PACKAGE.read_text(encoding="utf-8"))["dependencies"]["axe-core"]
    folder = Path(os.environ["LOCKSTEP_BINARY"]).parent / f"axe-core-{version}"
    script = folder / "node_modules/axe-core/axe.min.js"
    if not script.exists():
        folder.mkdir(exist_ok=True)
        shutil.copy(PACKAGE, folder)
        subprocess.run(["npm", "install", "--engine-strict", "--ignore-scripts", "--no-audit", "--no-fund"],
                       cwd=folder, check=True)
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
