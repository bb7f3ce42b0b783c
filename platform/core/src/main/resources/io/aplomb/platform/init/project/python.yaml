# The dependencies of a Python project, and the libraries in 'extra'. Defines 'environment' if it has one.
rules:
  - if: {.python-version runtime.txt: '\A\s*(python-)?(?<python>3\.\d{1,3})'}
    application: {requires: ["python3 >= {{python}}"]}
  - if: {pyproject.toml Pipfile: '^(requires-python|python|python_version)\s*=\s*"[\s>=^~]*(?<required>3\.\d{1,3})'}
    application: {requires: ["python3 >= {{required}}"]}
  - let: {tool: "python3 -m venv .tool && .tool/bin/pip install"}
  - if: {uv.lock: ""}
    let: {environment: uv}
    application:
      dependencies:
        run: "{{tool}} uv && .tool/bin/uv sync --frozen --no-dev --no-install-project --no-python-downloads --python python3 && .tool/bin/uv pip install {{extra}}"
        inputs: [pyproject.toml, uv.lock]
  - if: {poetry.lock: ""}
    unless: {$environment: ""}
    let: {environment: poetry}
    application:
      dependencies:
        run: "{{tool}} poetry && python3 -m venv .venv && .tool/bin/poetry install --only main --no-root && .venv/bin/pip install {{extra}}"
        inputs: [pyproject.toml, poetry.lock]
  - if: {Pipfile.lock: ""}
    unless: {$environment: ""}
    let: {environment: pipenv}
    application:
      dependencies:
        run: "{{tool}} pipenv && python3 -m venv .venv && .tool/bin/pipenv sync && .venv/bin/pip install {{extra}}"
        inputs: [Pipfile, Pipfile.lock]
  - if: {requirements.txt: ""}
    unless: {$environment: ""}
    let: {environment: pip}
    application:
      dependencies: {run: "python3 -m venv .venv && .venv/bin/pip install -r requirements.txt {{extra}}", inputs: [requirements.txt]}
    rules:
      - if: {requirements/*.txt: ""}
        application: {dependencies: {inputs: [requirements]}}
  - if: {pyproject.toml: '^dependencies\s*='}
    unless: {$environment: ""}
    refuse: the dependencies of pyproject.toml have no lock file; run 'uv lock' or 'poetry lock', or write requirements.txt
  - if: {$environment: ""}
    application:
      packages: [python3-venv]
      dependencies: {keep: [.venv]}
      environment: {PATH: "${RELEASE}/.venv/bin:/usr/local/bin:/usr/bin:/bin"}
  - if: {requirements.txt requirements/*.txt pyproject.toml Pipfile: '(?i)\b(psycopg2(?!-binary)|mysqlclient)\b'}
    application: {packages: [build-essential, python3-dev, pkgconf, libpq-dev, libmariadb-dev]}
