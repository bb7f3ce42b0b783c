# shellcheck shell=sh
# Examines the working directory. Writes its own attributes to the tar file $1, the special and the large files to $2, and the
# attributes of all entries to $3. The other arguments are patterns of the names in the top directory to leave out.
# Both programs exit with 1 if a file changes meanwhile. restic reports unreadable files.
top=$1 special=$2 all=$3
shift 3
for name; do
  shift
  set -- "$@" -path "./$name" -prune -o
done
tar --format=pax --numeric-owner --acls --xattrs --xattrs-include='*' --file="$top" --create --no-recursion . || [ $? = 1 ] || exit
find . -xdev "$@" -fprintf "$all" '%y %i %U %G %m %s %T@ %C@ %P\0' \
  ! -type d \( ! -type f -o -size +64k \) -fprintf "$special" '%y %i %n %U %G %m %T@ %s %b\0%P\0%l\0' || [ $? = 1 ]
