# shellcheck shell=sh
# Examines the working directory. Writes its own attributes to the tar file $1, the special and the large files to $2, the
# attributes of all entries to $3, and the times of creation and modification of those that were modified in the last 8 days to $4.
# The other arguments are patterns of the names in the top directory to leave out.
# Both programs exit with 1 if a file changes meanwhile. restic reports unreadable files.
top=$1 special=$2 all=$3 recent=$4
shift 4
for name; do
  shift
  set -- "$@" -path "./$name" -prune -o
done
tar --format=pax --numeric-owner --acls --xattrs --xattrs-include='*' --file="$top" --create --no-recursion . || [ $? = 1 ] || exit
# find 4.9 cannot print a time of creation. A mount of Gluster has none, and examines files slowly.
is_recent='-mtime -8'
[ "$(stat -c %W .)" != 0 ] || is_recent=-false
# shellcheck disable=SC2086 # a test with its argument
find . -xdev "$@" -fprintf "$all" '%y %i %U %G %m %s %T@ %C@ %P\0' \
  \( $is_recent -exec stat --printf '%W\0%Y\0%n\0' {} + , \
  ! -type d \( ! -type f -o -size +64k \) -fprintf "$special" '%y %i %n %U %G %m %T@ %s %b\0%P\0%l\0' \) >"$recent" || [ $? = 1 ]
