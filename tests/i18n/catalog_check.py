"""Checks the message catalogs against each other and against the source. Usage: catalog_check.py ROOT"""

import json
import re
import string
import sys
from collections import Counter
from pathlib import Path

LANGUAGES = ("en", "zh")
TOKEN = re.compile(r"""//[^\n]*|/\*.*?\*/|\#include[^\n]*|R"(\w*)\(.*?\)\1"|"(?:[^"\\\n]|\\.)*"|"""
                   r"""\d[\w'.]*|'(?:[^'\\]|\\.)+'|\w+|\S""", re.S)
KEY = re.compile(r"[a-z_]+(\.[\w-]+)+", re.A)
FILE_NAME = re.compile(r".*\.(jsonl?|html|md|txt|png|svg|pdf|gif|mp4|csv|log|db|py|h)")
PLURAL = re.compile(r"\[(\d):[^|\]]*\|[^\]]*\]")
CHINESE = re.compile("[\u3000-\u9fff\uff00-\uffef]")
IDEOGRAPH = re.compile("[\u4e00-\u9fff]")
# The position of the key among a function's arguments. The values follow it.
KEY_POSITION = {"tr": 1, "both": 0, "diagnostic": 0, "say": 0, "word": 0, "words": 0}
# Chinese that is data: punctuation for line breaks, sentence ends and the font, and a sample for the line height.
PUNCTUATION_FILES = {"line_breaks.cpp", "search_index.cpp", "fonts.cpp"}
FONT_SAMPLE = '"Ag锁"'
# It lists the words that a Chinese spreadsheet reads as part of a date.
DATE_WORDS_FILE = "csv.cpp"
# Event members that only one language mentions.
OPTIONAL_MEMBERS = {"event.committed.closesession": {"zxid"}, "event.watch_fired": {"lane"}}
# Only English needs the number of clients, for the verb.
OPTIONAL_MEMBERS |= {f"motion.{name}": {"1"} for name in (
    "asks.create", "asks.delete", "asks.watch",
    "create", "heartbeat", "list", "read", "read_node", "read_token", "reconnect", "server.follows", "server.logs",
    "server.looks", "server.truncates", "suspend", "wait", "watch", "watch_data")}
# The number of folded items is drawn above its noun.
OPTIONAL_MEMBERS |= {"picture.fold.clients": {"0"}, "picture.fold.nodes": {"0"}}


def read(path):
    return path.read_text(encoding="utf-8")


def placeholders(message):
    fields = {field for _, field, _, _ in string.Formatter().parse(message) if field is not None}
    return fields | set(PLURAL.findall(message))


def split_arguments(tokens, opening):
    """Returns the token lists between the bracket at `opening` and its counterpart."""
    arguments = [[]]
    depth = 0
    for token in tokens[opening + 1:]:
        depth += (token in "([{") - (token in ")]}")
        if depth < 0:
            break
        if token == "," and depth == 0:
            arguments.append([])
        else:
            arguments[-1].append(token)
    return [argument for argument in arguments if argument]


def call_at(tokens, index):
    """Returns the literal keys that a call may look up, and how many values it passes."""
    position = KEY_POSITION[tokens[index]]
    arguments = split_arguments(tokens, index + 1)[position:]
    if not arguments:
        return [], 0
    key, *values = arguments
    if values and values[0][0] == "{":
        values = split_arguments(values[0], 0)
    literals = [token[1:-1] for before, token in zip(["?", *key], key) if before in "?:" and token[0] == '"']
    return [literal for literal in literals if KEY.fullmatch(literal)], len(values)


def descriptions(schema):
    if isinstance(schema, dict):
        if isinstance(schema.get("description"), str):
            yield schema["description"]
        schema = list(schema.values())
    if isinstance(schema, list):
        for child in schema:
            yield from descriptions(child)


class Checker:
    def __init__(self, root):
        self.root = root
        self.findings = set()
        self.used = set()
        self.value_counts = {}
        self.catalogs = {language: self.load(language) for language in LANGUAGES}
        self.keys = {key for catalog in self.catalogs.values() for key in catalog}
        self.prefixes = {key.split(".")[0] for key in self.keys}

    def load(self, language):
        text = read(self.root / f"assets/i18n/{language}.json")
        catalog = json.loads(text)
        lines = Counter(re.findall(r'^ *"([^"]+)" *:', text, re.M))
        self.findings.update(f"{language}.json: {key} must begin exactly one line"
                             for key in catalog if lines[key] != 1)
        return catalog

    def check_message(self, key):
        fields = []
        for language, catalog in self.catalogs.items():
            if not catalog.get(key):
                self.findings.add(f"{language}.json: missing key {key}")
            elif not key.startswith("schema."):  # Descriptions quote JSON and are never formatted.
                try:
                    fields.append(placeholders(catalog[key]) - OPTIONAL_MEMBERS.get(key, set()))
                except ValueError:
                    self.findings.add(f"{language}.json: unbalanced braces in {key}")
        if any(other != fields[0] for other in fields):
            self.findings.add(f"placeholders differ between languages: {key}")
        elif fields and not key.startswith("event."):  # These name event members; see trace/formats/sentences.h.
            if all(field.isdigit() for field in fields[0]):
                self.value_counts[key] = max((int(field) + 1 for field in fields[0]), default=0)
            else:
                self.findings.add(f"placeholders must be numbered: {key}")

    def use(self, key, where):
        self.used.add(key)
        if key not in self.keys:
            self.findings.add(f"{where}: missing key {key}")

    def check_literal(self, token, path):
        text = token[1:-1]
        looks_like_key = KEY.fullmatch(text) and text.split(".")[0] in self.prefixes and not FILE_NAME.fullmatch(text)
        if text in self.keys or looks_like_key:
            self.use(text, path)
        is_data = token == FONT_SAMPLE or path.name == DATE_WORDS_FILE
        if (IDEOGRAPH if path.name in PUNCTUATION_FILES else CHINESE).search(text) and not is_data:
            self.findings.add(f"{path}: Chinese literal {token}")

    def check_call(self, keys, given, path):
        for key in keys:
            self.use(key, path)
        # Of alternative messages, some may ignore the last values.
        needed = max((self.value_counts.get(key, given) for key in keys), default=given)
        if needed != given:
            self.findings.add(f"{path}: {' or '.join(keys)} takes {needed} values, but gets {given}")

    def check_source(self, path):
        tokens = [match[0] for match in TOKEN.finditer(read(self.root / path)) if match[0][:2] not in ("//", "/*")]
        for index, token in enumerate(tokens):
            if token.startswith(('"', 'R"')):
                self.check_literal(token, path)
            elif token in KEY_POSITION and tokens[index + 1] == "(":
                self.check_call(*call_at(tokens, index), path)

    def check_schemas(self):
        """Errors quote schema descriptions, which i18n::translate_external finds by their English text."""
        keys = {text: key for key, text in self.catalogs["en"].items() if key.startswith("schema.")}
        for path in self.root.glob("assets/**/*.schema.json"):
            if path.name != "trace.schema.json":  # The trace reader has its own messages.
                for text in descriptions(json.loads(read(path))):
                    self.use(keys.get(text, f"schema.* for: {text}"), path.name)

    def check_form_labels(self):
        """See app/gui/sandbox/scenario_form.h."""
        if not (self.root / "app/gui/sandbox").is_dir():
            return
        scenario = json.loads(read(self.root / "assets/scenario.schema.json"))
        recipes = json.loads(read(self.root / "assets/recipes.schema.json"))["definitions"]
        definitions = {**scenario["definitions"], **recipes}

        def resolved(node):
            return definitions[node["$ref"].split("/")[-1]] if "$ref" in node else node

        objects = [("scenario", scenario), ("server", definitions["server"]["anyOf"][-1]),
                   *((name, definitions[name]) for name in ("client", "resource")),
                   *((name, definitions["client"]["properties"][name]) for name in ("ids", "job")),
                   *(("options", resolved(recipe)) for recipe in recipes.values())]
        for name, schema in objects:
            for member, node in schema["properties"].items():
                element = resolved(resolved(node).get("items", node))
                if element.get("type", "object") != "object" and (name, member) != ("server", "id"):
                    for suffix in ["", *("." + choice for choice in element.get("enum", []))]:
                        self.use(f"form.{name}.{member}{suffix}", "the sandbox form")

    def run(self):
        for key in self.keys:
            self.check_message(key)
        for path in self.root.glob("app/**/*"):
            if path.suffix in (".cpp", ".h", ".inc"):
                self.check_source(path.relative_to(self.root))
        for path in [*self.root.glob("assets/*.html"), *self.root.glob("app/**/*.js")]:
            for key in re.findall(r'MESSAGE\("([^"]*)"\)', read(path)):
                self.use(key, path.name)
        self.check_schemas()
        self.check_form_labels()
        self.used |= {f"{key}.in_window" for key in self.used}
        self.findings.update(f"unused key {key}" for key in self.keys - self.used if not key.startswith("system."))
        return sorted(self.findings)


if __name__ == "__main__":
    sys.exit("\n".join(Checker(Path(sys.argv[1])).run()) or 0)
