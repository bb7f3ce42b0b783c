name: PHP
if: {index.php public/index.php public_html/index.php htdocs/index.php web/index.php: ""}
note: name the directories in which the site writes in 'shared'; it can write nowhere else
rules:
  - {if: {public/index.php: ""}, let: {root: public}}
  - {if: {public_html/index.php: ""}, let: {root: public_html}}
  - {if: {htdocs/index.php: ""}, let: {root: htdocs}}
  - {if: {web/index.php: ""}, unless: {index.php: ""}, let: {root: web}}
  - {if: {$root: ""}, let: {prefix: "{{root}}/"}}
  - let: {root: .}
    application:
      php: "{{root}}"
      packages: [php-curl, php-gd, php-intl, php-mbstring, php-xml, php-zip]
      deny: ["*.yaml", "*.sql"]
      health: /aplomb-health.php
    files:
      "{{prefix}}aplomb-health.php": |
        <?php
        // The page of the health checks. The home page can be slow, and often fails until the site is installed.
  - if: {composer.json: ""}
    unless: {$prefix: ""}
    application: {deny: ["/vendor/*.php", /vendor/composer]}
  - if: {composer.json: '"ext-(pdo_)?pgsql"'}
    unless: {composer.json: '"ext-(pdo_mysql|mysqli)"'}
    database: postgresql
  - database: mariadb
    note: if the site has an installer on its first page, admit only your own address with 'restrict' until you have run it
  # A downloaded archive has its libraries, unless its developers' .gitignore keeps them out of the release.
  - {if: {vendor/autoload.php: ""}, unless: {.gitignore .aplombignore: '^(\*\*)?/?vendor\b'}, let: {archive: true}}
  - {if: {vendor/autoload.php: "", .aplombignore: ""}, unless: {.aplombignore: '^(\*\*)?/?vendor\b'}, let: {archive: true}}
  - if: {composer.json: '"require"\s*:'}
    unless: {$archive: ""}
    use: composer
    rules:
      - application: {build: "{{prepare}}{{assets}}"}
