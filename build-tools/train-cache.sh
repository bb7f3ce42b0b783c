#!/bin/sh
# Creates the start-up caches of app/target/aplomb.jar, unless they exist. The launcher does this after its own builds.
home=$(CDPATH='' cd "${0%/*}/.." && pwd -P)
. "$home/build-tools/find-jdk.sh"
. "$home/build-tools/launch.sh"
. "$home/build-tools/build-jar.sh"
java_home=$(find_jdk 25) && check_tree "$home" || exit 1
[ -f "$home/app/target/aplomb.jar" ] || { echo "$0: there is no jar; run ./mvnw verify" >&2; exit 1; }
train_caches "$home" "$java_home" "$home/app/target/aplomb.jar"
