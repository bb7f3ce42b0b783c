# shellcheck shell=sh
# train-cache.sh JAVA_HOME JAR: creates the start-up caches for a jar that Maven built directly (see app/pom.xml).
. "${0%/*}/launch.sh"
. "${0%/*}/build-jar.sh"
train_caches "$(cd "${0%/*}/.." && pwd)" "$1" "$2"
