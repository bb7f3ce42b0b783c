# Settings of the documentation site. build-tools/docs-site adds the directories and the navigation, and runs MkDocs.
site_name: Aplomb
# The pages can then also be opened as files.
use_directory_urls: false
theme:
  name: material
  # The theme's default fonts come from another host.
  font: false
  features: [navigation.top, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: indigo
      toggle: {icon: material/weather-night, name: Dark theme}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: indigo
      toggle: {icon: material/weather-sunny, name: Light theme}
plugins: [search]
markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # Keeps accents, so that an anchor is the same as in a repository's web pages.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
