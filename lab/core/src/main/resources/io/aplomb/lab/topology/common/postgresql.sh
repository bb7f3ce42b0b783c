# shellcheck shell=sh
# Gives a machine the PostgreSQL that the build of the demo has unpacked, if the computer has none. $PROGRES_POSTGRESQL can name
# the bin directory of a relocatable installation, which is then used in place of both.
set -eu
if [ -z "${PROGRES_POSTGRESQL:-}" ]; then
  for server in /usr/lib/postgresql/1[3-9]/bin /usr/lib/postgresql/[2-9][0-9]/bin /usr/pgsql-1[3-9]/bin /usr/pgsql-[2-9][0-9]/bin; do
    [ ! -x "$server/postgres" ] || exit 0
  done
fi
program=$(readlink -f "$(command -v aplomb)")
programs=${PROGRES_POSTGRESQL:-${program%/*}/examples/progres/target/platform/postgresql/bin}
[ -x "$programs/postgres" ] || exit 0
"$programs/postgres" --version || {
  echo "$programs/postgres does not start. It needs the GNU C and C++ libraries: the packages libc6, libgcc-s1 and libstdc++6."
  exit 1
}

# The server's account may be unable to reach the project's directory.
mkdir -p /usr/local/pgsql
mount --bind "${programs%/*}" /usr/local/pgsql
for installed in /usr/lib/postgresql /usr/pgsql-*; do
  [ ! -d "$installed" ] || mount -t tmpfs tmpfs "$installed"
done
# Only root needs the account. This is the machine's own copy of the file.
id postgres >/dev/null 2>&1 || [ ! -w /etc/passwd ] || echo 'postgres:x:65533:65533::/:/bin/sh' >>/etc/passwd
