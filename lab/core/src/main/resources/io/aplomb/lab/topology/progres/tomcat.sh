# Runs one Tomcat with the application, for labs without a cluster: tomcat.sh NAME PORT.
set -eu
name=$1 port=$2

program=$(readlink -f "$(command -v aplomb)")
example=${program%/*}/examples/progres
if [ ! -d "$example/target/progres" ]; then
  echo "the application is not built: ./mvnw -Pjar -pl examples/progres package" >&2
  exit 1
fi
. "${program%/*}/build-tools/find-jdk.sh"
JAVA_HOME=$(find_jdk 25)
CATALINA_HOME=$example/target/platform/tomcat
CATALINA_BASE=/var/lib/tomcat-$name
CATALINA_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx128m'
PROGRES_DATABASE='jdbc:postgresql://192.168.112.175/progres?user=progres&password=progres'
export JAVA_HOME CATALINA_HOME CATALINA_BASE CATALINA_OPTS PROGRES_DATABASE

for directory in conf logs temp webapps work; do mkdir -p "$CATALINA_BASE/$directory"; done
cp "$CATALINA_HOME/conf/web.xml" "$CATALINA_HOME/conf/catalina.properties" "$CATALINA_BASE/conf"
cat >"$CATALINA_BASE/conf/server.xml" <<END
<Server port="-1">
    <Service name="Catalina">
        <Connector port="$port" address="0.0.0.0" protocol="HTTP/1.1"/>
        <Engine name="Catalina" defaultHost="localhost" jvmRoute="$name">
            <Host name="localhost" appBase="webapps" autoDeploy="false">
                <Context path="" docBase="$example/target/progres"/>
            </Host>
        </Engine>
    </Service>
</Server>
END
exec "$CATALINA_HOME/bin/catalina.sh" run
