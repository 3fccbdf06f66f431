"""Collects README.md and everything that its links reach.

Each page keeps its path in the repository, so the same relative links work in both places. A linked source file or
folder becomes a page too. Only files that Git tracks are published, because a checkout can contain keys.
"""

import json
import posixpath
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote, urlsplit

from mkdocs.structure.files import File, InclusionLevel

import api_reference
from github_markdown import parse

ROOT = Path(__file__).resolve().parent.parent
IMAGES = (".png", ".svg")
ASSETS = {
    "assets/icon.svg": ROOT / "explorer-service/src/main/resources/META-INF/resources/assets/icon.svg",
    "assets/mermaid.js": Path(sys.prefix, "node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js"),
    "assets/mermaid-license.txt": Path(sys.prefix, "node_modules/@mermaid-js/tiny/LICENSE"),
    **{f"openapi/{file.name}": file for file in ROOT.glob("docs/openapi/*.json")},
}
NOT_SEARCHED = "---\nsearch:\n  exclude: true\n---\n"


class Page(File):
    def is_documentation_page(self):
        return True


def on_files(files, config):
    for path, source in ASSETS.items():
        files.append(File.generated(config, path, abs_src_path=str(source)))

    tracked = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")
    waiting = ["README.md"]
    while waiting:
        path = waiting.pop()
        if path in files.src_uris:
            continue
        if path in tracked and path.endswith(IMAGES):
            files.append(File.generated(config, path, abs_src_path=str(ROOT / path)))
        elif markdown := file_text(path) if path in tracked else folder_text(path, tracked):
            files.append(page(config, path, markdown))
            waiting.extend(linked_paths(path, parse(markdown)))


def linked_paths(path, element):
    """Yields the repository's paths that the links and images in an element of a page name."""
    for child in element.iter():
        url = urlsplit(child.get("href") or child.get("src") or "")
        if url.path and not url.scheme:
            yield posixpath.normpath(posixpath.join(posixpath.dirname(path), unquote(url.path)))


def page(config, path, markdown):
    file = Page.generated(config, path, content=markdown, inclusion=InclusionLevel.NOT_IN_NAV)
    if not path.endswith(".md"):
        # Web servers hide names that begin with a dot.
        file.dest_uri = "/".join(name.lstrip(".") for name in path.split("/")) + ".html"
    return file


def file_text(path):
    file = ROOT / path
    text = file.read_text(encoding="utf-8")
    if file.suffix == ".md":
        return text
    if path.startswith("docs/openapi/"):
        return api_reference.render(file.stem, json.loads(text))
    return f"{NOT_SEARCHED}# {path}\n\n``````{file.suffix[1:]}\n{text}\n``````\n"


def folder_text(path, tracked):
    """Returns None if the folder does not exist. MkDocs then reports the link."""
    names = [file.removeprefix(f"{path}/") for file in tracked if file.startswith(f"{path}/")]
    links = [f"- [`{name}`]({posixpath.basename(path)}/{name})\n" for name in names]
    return f"{NOT_SEARCHED}# {path}\n\n{''.join(links)}" if names else None
