# train-cache.sh JAVA_HOME JAR: creates the start-up cache for a jar that Maven built directly (see app/pom.xml).
. "${0%/*}/launch.sh"
. "${0%/*}/build-jar.sh"
train_cache "$1" "$2"
