# train-cache.sh JAVA_HOME JAR: the start-up cache for a jar that Maven has built without the launcher (app/pom.xml).
. "${0%/*}/build-jar.sh"
train_cache "$1" "$2"
