#!/bin/sh
# Runs Maven at the version this project pins, on JDK 25.
#
# The Maven distribution is itself a Maven artifact. It is fetched once, into ~/.m2/wrapper, by whatever
# `mvn` the machine has (so that mirrors and proxies of its settings.xml apply); without any `mvn`,
# MVNW_REPOURL names a Maven repository and curl or wget fetches it.
set -eu
here=$(CDPATH='' cd "$(dirname "$0")" && pwd)
version=$(cat "$here/.mvn/maven-version")
. "$here/build-tools/find-jdk.sh"
JAVA_HOME=$(find_jdk 25 javac) || exit 1
export JAVA_HOME

if [ -z "${HOME:-}" ]; then # a cron job or a container may have none; Java takes it from the same place
  HOME=$(getent passwd "$(id -u)" | cut -d: -f6)
  export HOME
fi
# Without a locale, or with one that is not installed, Java cannot open a path that has a letter outside ASCII.
if [ "$(locale charmap 2>/dev/null)" = ANSI_X3.4-1968 ]; then export LC_ALL=C.UTF-8; fi
dists=${MAVEN_USER_HOME:-${HOME}/.m2}/wrapper/dists/aplomb
maven=$dists/apache-maven-$version
if [ ! -x "$maven/bin/mvn" ]; then
  mkdir -p "$dists"
  staging=$(mktemp -d "$dists/staging.XXXXXX")
  trap 'rm -rf "$staging"' EXIT
  echo "mvnw: fetching Maven $version (first time only)" >&2
  if [ -n "${MVNW_REPOURL:-}" ]; then
    url="${MVNW_REPOURL%/}/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.tar.gz"
    if command -v curl >/dev/null 2>&1; then curl -fsSL "$url" | tar -xz -C "$staging"
    else wget -qO- "$url" | tar -xz -C "$staging"; fi
  elif command -v mvn >/dev/null 2>&1; then
    # In a separate directory: the system's Maven must not read this project.
    (cd "$staging" && MAVEN_OPTS=--sun-misc-unsafe-memory-access=allow mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:unpack \
      "-Dartifact=org.apache.maven:apache-maven:$version:zip:bin" "-DoutputDirectory=$staging" "-Dproject.basedir=$staging") >&2
  else
    echo "mvnw: there is no Maven on this machine. Install one (Debian: apt-get install maven; Fedora: dnf install maven)," >&2
    echo "      or set MVNW_REPOURL to the address of a Maven repository." >&2
    exit 1
  fi
  chmod +x "$staging/apache-maven-$version/bin/mvn"
  # Another build may have been faster; either copy is the same.
  mv "$staging/apache-maven-$version" "$maven" 2>/dev/null || true
  rm -rf "$staging"
  trap - EXIT
fi

# The class that keeps Error Prone loaded. Maven splits its options at spaces; without the class, the build is only slower.
source=$here/build-tools/ReusedPluginLoader.java
loader=$dists/loader-$(cksum <"$source" | cut -d ' ' -f 1)
if [ ! -f "$loader/ReusedPluginLoader.class" ]; then
  mkdir -p "$loader"
  staging=$(mktemp -d "$dists/staging.XXXXXX")
  "$JAVA_HOME/bin/javac" --release 25 -d "$staging" "$source"
  mv "$staging/ReusedPluginLoader.class" "$loader"
  rmdir "$staging"
fi
case $loader in
  *' '*) ;;
  *) export MAVEN_OPTS="-Xbootclasspath/a:$loader ${MAVEN_OPTS:-}" ;;
esac
# A run of the tests gets a summary in place of Maven's log.
case " $* " in
  *' -DskipTests'* | *' -Dmaven.test.skip'* | *' -Pdist'*) ;;
  *' test '* | *' surefire:test '* | *' verify '*) exec "$here/build-tools/run-tests.sh" "$maven/bin/mvn" "$@" ;;
esac
exec "$maven/bin/mvn" "$@"
