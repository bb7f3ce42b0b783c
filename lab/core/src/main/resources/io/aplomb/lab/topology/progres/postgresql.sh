# Provides PostgreSQL at /run/postgresql-programs, at every boot: the programs in $PROGRES_POSTGRESQL, or else those that are
# installed on the computer, or else those that the build has unpacked.
set -eu
program=$(readlink -f "$(command -v aplomb)")
programs=${program%/*}/examples/progres/target/platform/postgresql/bin
for server in /usr/lib/postgresql/1[3-9]/bin/postgres /usr/lib/postgresql/[2-9][0-9]/bin/postgres; do
  [ ! -x "$server" ] || programs=${server%/*}
done
programs=${PROGRES_POSTGRESQL:-$programs}

case $programs in
  /usr/*) ln -s "${programs%/*}" /run/postgresql-programs ;;
  # The server's account may be unable to reach the project's directory.
  *) mkdir /run/postgresql-programs && mount --bind "${programs%/*}" /run/postgresql-programs ;;
esac

# A server that is killed leaves files here.
mount -t tmpfs tmpfs /dev/shm
# Only root needs the account. This is the machine's own copy of the file.
id postgres >/dev/null 2>&1 || [ ! -w /etc/passwd ] || echo 'postgres:x:65533:65533::/:/bin/sh' >>/etc/passwd
