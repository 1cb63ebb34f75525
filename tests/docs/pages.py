"""Reads the subset of Markdown that this repository uses."""

import re
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDERS = (".ci", ".github", "app", "assets", "cmake", "docs", "lessons", "packaging", "recipes", "tests")
FENCE = re.compile(r"^ *```(\w*)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)
SPAN = re.compile(r"(`+)(.+?)\1", re.DOTALL)


class Page:
    def __init__(self, path):
        self.path = path
        self.text = path.read_text(encoding="utf-8")
        self.prose = FENCE.sub("", self.text)

    def links(self):
        return re.findall(r"\]\(([^)\s]+)", SPAN.sub("", self.prose))

    def spans(self):
        return [text for _, text in SPAN.findall(self.prose)]

    def anchors(self):
        """The ids that GitHub gives the headings."""
        slugs = Counter(re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
                        for heading in re.findall(r"^#+ (.+)", self.prose, re.MULTILINE))
        return {f"{slug}-{index}" if index else slug for slug, count in slugs.items() for index in range(count)}

    def commands(self):
        """The lines of shell blocks without comments, after the table rows if this is the command reference."""
        lines = []
        if self.path.name == "commands.md":
            lines = ["lockstep " + row for row in re.findall(r"^\| `([a-z][^`]*)` \|", self.prose, re.MULTILINE)]
        for language, block in FENCE.findall(self.text):
            if language in ("", "sh", "bash", "shell"):
                lines += block.replace("\\\n", "").splitlines()
        return [command for line in lines if (command := re.sub(r"(^|\s)#.*", "", line).strip())]

    def files(self):
        """The name and content of each block that the reader is told to save."""
        return re.findall(r"Save\s+it\s+as\s+`([\w.-]+)`:\s+```\w*\n(.*?)```", self.text, re.DOTALL)


def manual(root):
    return [Page(path) for path in sorted([*root.glob("README*.md"), *root.glob("docs/**/*.md")])]


def all_pages(root):
    nested = [path for folder in FOLDERS for path in (root / folder).rglob("*.md")]
    return [Page(path) for path in sorted([*root.glob("*.md"), *nested])]
