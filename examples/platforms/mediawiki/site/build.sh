#!/bin/sh
# Links the files of the package that the web server may serve or run.
set -e
mkdir -p public
for each in index.php api.php load.php rest.php thumb.php resources skins extensions; do ln -s "/usr/share/mediawiki/$each" public/; done
