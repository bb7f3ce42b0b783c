#!/bin/sh
# Creates the tables in the first release, and updates them in every one.
set -e
m=/usr/share/mediawiki/maintenance
if ! php $m/sql.php --query 'SELECT 1 FROM page LIMIT 1' >/dev/null 2>&1; then
  env -u MW_CONFIG_FILE php $m/install.php --confpath "$(mktemp -d)" --dbserver "$DATABASE_HOST:$DATABASE_PORT" --dbname "$DATABASE_NAME" \
    --dbuser "$DATABASE_USER" --dbpass "$DATABASE_PASSWORD" --server http://192.0.2.100 --scriptpath '' --pass "$WIKI_ADMIN_PASSWORD" Wiki Admin
fi
php $m/update.php --quick --skip-external-dependencies
