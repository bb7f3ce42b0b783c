name: Spring Boot
if: {pom.xml build.gradle build.gradle.kts: 'org\.springframework\.boot'}
rules:
  - if: {pom.xml build.gradle build.gradle.kts: '(<java\.version>|<maven\.compiler\.release>|JavaLanguageVersion\.of\(|JavaVersion\.VERSION_)(?<java>\d{2})'}
    application: {requires: ["java >= {{java}}"]}
  - application: {packages: [default-jdk-headless]}
  - if: {mvnw: "", pom.xml: ""}
    let: {package: sh mvnw -B -q -DskipTests package, jars: target}
  - if: {gradlew: ""}
    let: {package: sh gradlew --no-daemon bootJar, jars: build/libs}
  - if: {pom.xml: ""}
    unless: {$package: ""}
    let: {package: mvn -B -q -DskipTests package, jars: target}
    application: {packages: [maven]}
  - unless: {$package: ""}
    refuse: Debian's Gradle is too old for Spring Boot; add the wrapper with 'gradle wrapper'
  # The largest jar is the one with the libraries.
  - application:
      build: {run: '{{package}} && cp "$(ls -S {{jars}}/*.jar | head -n 1)" application.jar'}
      command: java -jar application.jar
      environment: {SERVER_PORT: "${PORT}", SERVER_FORWARD_HEADERS_STRATEGY: framework}
  - if: {pom.xml build.gradle build.gradle.kts: 'org\.postgresql'}
    database: postgresql
  - if: {pom.xml build.gradle build.gradle.kts: 'mariadb-java-client'}
    database: mariadb
  - if: {pom.xml build.gradle build.gradle.kts: 'mysql-connector'}
    unless: {$engine: ""}
    database: mysql
    note: Debian has no MySQL, so add Oracle's repository to the machines, or change to MariaDB's driver
  - if: {$engine: ""}
    application:
      environment:
        SPRING_DATASOURCE_URL: ${DATABASE_JDBC_URL}
        SPRING_DATASOURCE_USERNAME: ${DATABASE_USER}
        SPRING_DATASOURCE_PASSWORD: ${DATABASE_PASSWORD}
  - if: {pom.xml build.gradle build.gradle.kts: 'com\.h2database|hsqldb|sqlite-jdbc'}
    unless: {$engine: ""}
    refuse: an embedded database would be lost with its instance; add the driver org.postgresql:postgresql to the project
  - if: {pom.xml build.gradle build.gradle.kts: 'data-redis'}
    valkey: true
    application: {environment: {SPRING_DATA_REDIS_URL: "${REDIS_URL}"}}
  - if: {pom.xml build.gradle build.gradle.kts: 'starter-actuator'}
    application: {health: /actuator/health}
  - if: {pom.xml build.gradle build.gradle.kts: 'starter-security'}
    unless: {pom.xml build.gradle build.gradle.kts: 'spring-session|starter-session'}
    application: {session-cookie: JSESSIONID}
    note: the sessions are in the memory of an instance, so a restart ends them; Spring Session keeps them in the database
  - if: {src/main/java/*/*.java src/main/java/*/*/*.java src/main/java/*/*/*/*.java src/main/resources/application.*: '["=] ?(\./)?(?<uploads>upload[\w-]*)("|/|$)'}
    application: {shared: ["{{uploads}}"]}
