# shellcheck shell=sh
# Deletes the contents of $0, also those of read-only directories.
# The files of an image can belong to the account's subordinate IDs.
as='unshare --map-auto --map-root-user'
$as true 2>/dev/null || as=
$as chmod -R u+rwX "$0"
$as find "$0" -mindepth 1 -delete
