"""Makes MkDocs read Markdown as GitHub does.

The parser of MkDocs does not follow CommonMark. For example, it ends a numbered list at a step's code block. This hook
replaces that parser. MkDocs still checks the links, and builds the table of contents.
"""

import html
import re
from html.parser import HTMLParser
from xml.etree.ElementTree import ElementTree, TreeBuilder

from markdown import Extension
from markdown.serializers import HTML_EMPTY
from markdown_it import MarkdownIt
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import TextLexer, get_lexer_by_name
from pygments.util import ClassNotFound


def on_config(config):
    config.markdown_extensions = ["toc", CommonMark()]
    config.mdx_configs["toc"] = {"permalink": True, "slugify": anchor}


def parse(markdown):
    """Returns the HTML of a page as one element."""
    parser = MarkdownIt("commonmark", {"xhtmlOut": False}).enable(["table", "strikethrough"])
    # MkDocs compares anchors without decoding them.
    parser.normalizeLink = str
    parser.add_render_rule("fence", render_code)
    parser.add_render_rule("code_block", render_code)
    reader = TreeReader()
    reader.feed(f"<div>{parser.render(markdown)}</div>")
    return reader.tree.close()


def anchor(heading, separator):
    return re.sub(r"[^\w -]", "", heading.strip().lower()).replace(" ", separator)


def render_code(renderer, tokens, index, options, environment):
    language, code = tokens[index].info.partition(" ")[0], tokens[index].content
    if language == "mermaid":
        return f'<pre class="mermaid"><code>{html.escape(code)}</code></pre>'
    try:
        lexer = get_lexer_by_name(language)
    except ClassNotFound:
        lexer = TextLexer()
    return highlight(code, lexer, HtmlFormatter(wrapcode=True))


class CommonMark(Extension):
    def extendMarkdown(self, md):
        md.preprocessors.deregister("html_block")
        md.treeprocessors.deregister("inline")
        md.treeprocessors.deregister("prettify")
        md.parser.parseDocument = lambda lines: ElementTree(parse("\n".join(lines)))


class TreeReader(HTMLParser):
    def __init__(self):
        super().__init__()
        self.tree = TreeBuilder()

    def handle_starttag(self, tag, attributes):
        self.tree.start(tag, {name: value or "" for name, value in attributes})
        if tag in HTML_EMPTY:
            self.tree.end(tag)

    def handle_endtag(self, tag):
        if tag not in HTML_EMPTY:
            self.tree.end(tag)

    def handle_data(self, text):
        # MkDocs writes text that looks like an entity without escaping it.
        self.tree.data(text.replace("&", "&amp;"))
