#!/bin/sh
# assemble.sh JAVA_HOME VERSION TIMESTAMP: creates target/tree, the files that the packages install below /usr, and the
# .tar.gz of that tree. Run by packaging/pom.xml. TIMESTAMP is the modification time of every packaged file.
set -eu
umask 022
jdk=$1 version=$2 timestamp=$3
here=$(cd "${0%/*}" && pwd)
root=${here%/*}
target=$here/target
tree=$target/tree
home=$tree/lib/aplomb
. "$root/build-tools/launch.sh"
. "$root/build-tools/build-jar.sh"

# All of Java SE, because the Tomcat agent runs applications on this runtime by default.
modules=java.se,jdk.charsets,jdk.jcmd,jdk.jfr,jdk.localedata,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth
modules=$modules,jdk.unsupported,jdk.zipfs

install_program() {
  mkdir -p "$home" "$tree/bin"
  "$jdk/bin/jlink" --add-modules "$modules" --include-locales en,fr --strip-java-debug-attributes --no-header-files \
    --no-man-pages --output "$home/runtime"
  chmod -R u+w "$home/runtime"
  # The JDK's class archive, which jlink omits. The daemon and its processes share it.
  "$home/runtime/bin/java" -XX:+UseCompactObjectHeaders -Xshare:dump >/dev/null
  install -m 755 "$here/files/aplomb" "$home/aplomb"
  install -m 644 "$root/build-tools/launch.sh" "$home/launch.sh"
  ln -s ../lib/aplomb/aplomb "$tree/bin/aplomb"
}

# A start-up cache is valid only for one runtime and one class path.
install_jar_and_caches() {
  install -m 644 "$root/app/target/aplomb.jar" "$root/app/target/mariadb-java-client.jar" "$target"
  touch -d "$timestamp" "$target/aplomb.jar" "$target/mariadb-java-client.jar"
  train_caches "$root" "$home/runtime" "$target/aplomb.jar"
  mv "$target/aplomb.jar" "$target/mariadb-java-client.jar" "$target"/startup-* "$home/"
  APLOMB_JAVA_OPTS=-XX:AOTMode=on "$tree/bin/aplomb" --version >/dev/null || {
    echo "assemble.sh: the start-up cache is not usable; see $target/training" >&2
    exit 1
  }
  for cache in proxy daemon watchdog command; do
    [ -f "$(cache_directory "$home/aplomb.jar")/$cache.aot" ] ||
      echo "assemble.sh: warning: the $cache has no start-up cache; see $target/training" >&2
  done
}

# They are beside the jars, because an installation through ssh copies no documentation.
install_licenses() {
  mkdir -p "$home/licenses" "$tree/share/doc/aplomb"
  cp -RL "$here/licenses/." "$target/licenses/." "$root/LICENSE" "$home/licenses"
  rm -r "$home/licenses/markers"
  find "$home/licenses" -type d -empty -delete
  ln -s ../../../lib/aplomb/licenses "$tree/share/doc/aplomb/licenses"
  install -D -m 644 "$target/aplomb-$version.cdx.json" "$tree/share/aplomb/aplomb.cdx.json"
  # LICENSE serves for the Apache License. A library under any other license needs a text of its own.
  grep -v Apache "$home/licenses/THIRD-PARTY.txt" | sed -n 's/.*([^ :]*:\([^ :]*\):[^ :]* - .*/\1/p' | while read -r library; do
    [ -d "$home/licenses/$library" ] || {
      echo "assemble.sh: the jar of $library has no license text; add one in packaging/licenses/$library" >&2
      exit 1
    }
  done
}

# Prints the output of `aplomb ARGUMENT...` as preformatted roff.
help_as_roff() {
  text=$("$tree/bin/aplomb" "$@" 2>&1)
  echo .nf
  printf '%s\n' "$text" | sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e 's/^/\\\&/'
  echo .fi
}

# Prints a line for each command: its name, and the first sentence of its description.
list_commands() {
  "$tree/bin/aplomb" help all |
    awk '/^  [a-z]/ && NR > 1 { print "" } { $1 = $1; printf "%s ", $0 } END { print "" }' | sed 's/\. .*//'
}

install_manual() {
  pages=$tree/share/man/man1
  mkdir -p "$pages"
  help_as_roff --help >"$target/help.roff"
  sed -e "s/@VERSION@/$version/" -e "/@HELP@/{r $target/help.roff" -e 'd}' "$here/files/aplomb.1" >"$pages/aplomb.1"
  list_commands | while read -r command summary; do
    {
      printf '.TH APLOMB\\-%s 1 "" "Aplomb %s"\n' "$(echo "$command" | tr '[:lower:]' '[:upper:]')" "$version"
      printf '.SH NAME\naplomb\\-%s \\- %s\n.SH DESCRIPTION\n' "$command" "$summary"
      help_as_roff help all "$command" </dev/null
      printf '.SH SEE ALSO\n.BR aplomb (1)\n'
    } >"$pages/aplomb-$command.1"
  done
  gzip -9n "$pages"/*.1
}

install_other_files() {
  install -D -m 644 "$here/files/aplomb.service" "$tree/lib/systemd/system/aplomb.service"
  install -D -m 644 "$here/files/sysusers.conf" "$tree/lib/sysusers.d/aplomb.conf"
  install -D -m 644 "$here/grafana-dashboard.json" "$tree/share/aplomb/grafana-dashboard.json"
  mkdir -p "$tree/share/bash-completion/completions" "$tree/share/doc/aplomb"
  "$tree/bin/aplomb" completion bash >"$tree/share/bash-completion/completions/aplomb"
  cp -R "$root/docs/." "$tree/share/doc/aplomb"
  install -m 644 "$root/LICENSE" "$tree/share/doc/aplomb/copyright"
  install -m 644 "$here/files/logrotate" "$tree/share/aplomb/logrotate"
}

rm -rf "$tree" "$target"/*.tar.gz "$target"/*.deb "$target"/*.rpm
install_licenses
install_program
install_jar_and_caches
install_manual
install_other_files
chmod -R u=rwX,go=rX "$tree"
name=aplomb-$version-linux-$(uname -m)
tar -C "$tree" --sort=name --mtime="$timestamp" --owner=0 --group=0 --numeric-owner --transform "s,^\.,$name,S" \
  -czf "$target/$name.tar.gz" .
