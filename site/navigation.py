"""Derives the navigation from the manual's index: a tab for each heading, with the pages that its section links to."""

from github_markdown import parse
from pages import ROOT, linked_paths

INDEX = "docs/README.md"


def on_config(config):
    config.nav = [{"Overview": ["README.md", {"日本語": "README.ja.md"}, INDEX]}]
    listed = {"README.md", "README.ja.md", INDEX}
    section = None
    for element in parse((ROOT / INDEX).read_text(encoding="utf-8")):
        if element.tag == "h2":
            section = []
            config.nav.append({element.text: section})
        elif section is not None:
            for path in linked_paths(INDEX, element):
                if path not in listed:
                    listed.add(path)
                    section.append(path)
