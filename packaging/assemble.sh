#!/bin/sh
# assemble.sh JAVA_HOME RUNTIME_JDK ARCHITECTURE VERSION TIMESTAMP TARGET: creates TARGET/tree, the files that the packages
# install below /usr, the .tar.gz of that tree, and that of the client. Run by packaging/pom.xml. The Java runtime is made from
# RUNTIME_JDK, which need not run on this computer. TIMESTAMP is the modification time of every packaged file.
set -eu
umask 022
jdk=$1 runtime_jdk=$2 architecture=$3 version=$4 timestamp=$5 target=$6
here=$(cd "${0%/*}" && pwd)
root=${here%/*}
tree=$target/tree
home=$tree/lib/aplomb
. "$root/build-tools/launch.sh"
. "$root/build-tools/build-jar.sh"

# All of Java SE, because the Tomcat agent runs applications on this runtime by default.
modules=java.se,jdk.charsets,jdk.jcmd,jdk.jfr,jdk.localedata,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth
modules=$modules,jdk.unsupported,jdk.zipfs

fail() { echo "assemble.sh: $*" >&2; exit 1; }
runs_here() { "$1/bin/java" -version >/dev/null 2>&1; }
aplomb() ( launch aplomb "$home/aplomb" "$java_home" "$home/aplomb.jar" "$@" )

install_runtime() {
  grep -qsx "OS_ARCH=\"$architecture\"" "$runtime_jdk/release" ||
    fail "$runtime_jdk is not a JDK for $architecture; a package for arm64 needs -Pdist,arm, and one for x86-64 -Pdist,!arm"
  if runs_here "$runtime_jdk"; then
    set -- "$runtime_jdk/bin/jlink"
  elif [ -d "$runtime_jdk/jmods" ]; then
    set -- "$jdk/bin/jlink" --module-path "$runtime_jdk/jmods"
  else
    fail "$runtime_jdk does not run on this computer, and has no directory jmods"
  fi
  # Debian's modules have 700 MB of debugging symbols.
  "$@" --add-modules "$modules" --include-locales en,fr --strip-java-debug-attributes --no-header-files --no-man-pages \
    --exclude-files '**.debuginfo' --output "$home/runtime"
  chmod -R u+w "$home/runtime"
}

# The description tells "aplomb apply" on which machines the runtime starts, and which clusters the program can join.
describe_runtime() {
  glibc=$(find "$home/runtime" -type f \( -name '*.so' -o -perm -u=x \) -exec grep -aoh 'GLIBC_2\.[0-9]*' {} + | sort -V | tail -n 1)
  glibc=${glibc#GLIBC_}
  [ -n "$glibc" ] || fail "$runtime_jdk is not a JDK for Linux with glibc"
  cluster=$("$jdk/bin/javap" -constants -cp "$home/aplomb.jar" io.aplomb.cluster.controller.ClusterVersion | sed -n 's/.* LATEST = \(.*\);/\1/p')
  [ -n "$cluster" ] || fail "cannot read the cluster version from the jar"
  printf 'version=%s\narchitecture=%s\nglibc=%s\ncluster-version=%s\n' "$version" "$architecture" "$glibc" "$cluster" >"$home/package.properties"
  cp -R "$here/deb" "$target/deb"
  sed -i "s/@GLIBC@/$glibc/" "$target/deb/control"
  echo "assemble.sh: the packages run on $architecture with glibc $glibc or later"
}

install_program() {
  install -m 755 "$here/files/aplomb" "$home/aplomb"
  install -m 644 "$root/build-tools/launch.sh" "$root/app/target/aplomb.jar" "$root/app/target/mariadb-java-client.jar" "$home"
  touch -d "$timestamp" "$home"/*.jar
  mkdir "$tree/bin"
  ln -s ../lib/aplomb/aplomb "$tree/bin/aplomb"
}

# A start-up cache is valid only for one runtime and one class path.
install_caches() {
  # The JDK's class archive, which jlink omits. The daemon and its processes share it.
  "$home/runtime/bin/java" -XX:+UseCompactObjectHeaders -Xshare:dump >/dev/null
  mv "$home"/*.jar "$target"
  train_caches "$root" "$home/runtime" "$target/aplomb.jar"
  mv "$target/aplomb.jar" "$target/mariadb-java-client.jar" "$target"/startup-* "$home/"
  APLOMB_JAVA_OPTS=-XX:AOTMode=on "$tree/bin/aplomb" --version >/dev/null || fail "the start-up cache is not usable; see $target/training"
  for name in proxy daemon watchdog command plan; do
    cache=$(cache_directory "$home/aplomb.jar")/$name.aot
    if [ ! -f "$cache" ]; then
      echo "assemble.sh: warning: the $name has no start-up cache; see $target/training" >&2
    elif "$home/runtime/bin/java" -XX:+UseCompactObjectHeaders --enable-native-access=ALL-UNNAMED "-XX:AOTCache=$cache" \
      -Xlog:aot+codecache+init -cp "$home/aplomb.jar" -version 2>&1 | grep 'Loaded [1-9]' >&2; then
      fail "$cache has machine code, which other processors may be unable to run"
    fi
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
  text=$(aplomb "$@" 2>&1)
  echo .nf
  printf '%s\n' "$text" | sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e 's/^/\\\&/'
  echo .fi
}

# Prints a line for each command: its name, and the first sentence of its description.
list_commands() {
  aplomb help all |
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
  aplomb completion bash >"$tree/share/bash-completion/completions/aplomb"
  cp -R "$root/docs/." "$tree/share/doc/aplomb"
  install -m 644 "$root/LICENSE" "$tree/share/doc/aplomb/copyright"
  install -m 644 "$here/files/logrotate" "$tree/share/aplomb/logrotate"
}

# pack NAME: writes the tree as NAME.tar.gz, below a directory of that name.
pack() {
  chmod -R u=rwX,go=rX "$tree"
  tar -C "$tree" --sort=name --mtime="$timestamp" --owner=0 --group=0 --numeric-owner --transform "s,^\.,$1,S" \
    -czf "$target/$1.tar.gz" .
}

rm -rf "$tree" "$target/deb" "$target"/*.tar.gz "$target"/*.deb "$target"/*.rpm
install_licenses
install_program

# The client is the program without a runtime.
install -m 644 "$root/build-tools/find-jdk.sh" "$home"
pack "aplomb-$version-client"
rm "$home/find-jdk.sh"

install_runtime
describe_runtime
if runs_here "$home/runtime"; then
  java_home=$home/runtime
  install_caches
else
  java_home=$jdk
  echo "assemble.sh: the runtime does not run on this computer, so the packages have no start-up caches"
fi
install_manual
install_other_files
pack "aplomb-$version-linux-$architecture"
