# The dependencies of a PHP project. Defines 'prepare' for the start of the build.
rules:
  - if: {composer.json: '"php"\s*:\s*"[\s>=^~]*(?<php>\d\.\d{1,2})'}
    application: {requires: ["php >= {{php}}"]}
  - unless: {composer.lock: ""}
    refuse: there is no composer.lock; run 'composer update'
  - let: {prepare: composer dump-autoload --no-dev --optimize}
    application:
      packages: [composer, php-curl, php-mbstring, php-xml, php-zip]
      dependencies: {run: composer install --no-dev --no-scripts --no-autoloader, inputs: [composer.json, composer.lock], keep: [vendor]}
  - if: {composer.json: '"ext-bcmath"'}
    application: {packages: [php-bcmath]}
  - if: {composer.json: '"(ext-gd|intervention/image)"'}
    application: {packages: [php-gd]}
  - if: {composer.json: '"(ext-intl|symfony/intl|filament/filament)"'}
    application: {packages: [php-intl]}
  - if: {package.json: '"build"\s*:'}
    application: {packages: [npm]}
    rules:
      - if: {pnpm-lock.yaml: ""}
        let: {install: npx --yes pnpm install --frozen-lockfile}
      - if: {yarn.lock: ""}
        let: {install: npx --yes yarn@1 install --frozen-lockfile}
      - if: {package-lock.json: ""}
        let: {install: npm ci}
      - let: {install: npm install, assets: " && {{install}} && npm run build && rm -r node_modules"}
