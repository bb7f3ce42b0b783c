name: Node.js
if: {package.json: ""}
unless: {Gemfile requirements.txt pyproject.toml composer.json index.php public/index.php public_html/index.php htdocs/index.php web/index.php: ""}
rules:
  - unless: {package.json: '"start"\s*:', $web: "", server.js: ""}
    refuse: package.json has no script 'start'; add one, or a Procfile with a line 'web'
  - use: npm
  - if: {package.json: '"build"\s*:'}
    application: {build: "{{prepare}}{{manager}} run build"}
  - if: {$inBuild: ""}
    application: {build: "env NODE_ENV=development {{manager}} {{install}}"}
  - application: {command: npm start}
  - use: node-data
  - if: {"*.js *.mjs src/*.js src/*.ts routes/*.js": '\.get\(\s*["''](?<health>(/api)?/(health|healthz|up))["'']'}
    application: {health: "{{health}}"}
