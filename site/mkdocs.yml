# site/build runs MkDocs with these settings. The hooks supply the pages and the navigation.
site_name: Rensa
site_url: !ENV [RENSA_SITE_URL, null]
docs_dir: static
site_dir: ../target/site
use_directory_urls: false
watch: [../docs]
hooks: [pages.py, navigation.py, github_markdown.py]

strict: true
validation:
  links:
    absolute_links: warn
    unrecognized_links: warn
    anchors: warn

theme:
  name: material
  custom_dir: theme
  font: false
  logo: assets/icon.svg
  favicon: assets/icon.svg
  features: [navigation.tabs, navigation.footer, toc.integrate, content.code.copy, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: white
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
extra_css: [manual.css]

plugins:
  - search:
      # Each part of a path or of a setting's name can be found.
      separator: '[\s\-,:/{}()"]+|\.(?!\d)'
      # With the default of 1000, one word in a heading outranks a section that has all words.
      fields:
        title: {boost: 3.0}
