#!/bin/sh
# Like the entry points of popular images, it starts as root, and gives its volume to the user that the server changes to.
set -e
install -d -o www-data -g www-data -m 700 /var/www/html/wp-content/uploads
chown www-data: /var/www/html/wp-content
[ "$1" = apachectl ] || set -- setpriv --reuid www-data --regid www-data --clear-groups "$@"
exec "$@"
