package io.aplomb.platform.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.init.compose.ComposeFile;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Program;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeFileTest {
    private static final String LOGIN = "${DATABASE_USER}:${DATABASE_PASSWORD}@";

    private Diagnostics errors = new Diagnostics();

    private Optional<Inferred> attempt(String text, Map<String, String> files) {
        errors = new Diagnostics();
        return ComposeFile.convert(
                "compose.yaml",
                text,
                new FakeProject(files),
                Map.of("FROM_SHELL", "shell", "PWD", "/srv"),
                errors);
    }

    private Inferred convert(String text, Map<String, String> files) {
        return attempt(text, files).orElseThrow(() -> new AssertionError(errors.render()));
    }

    private static Application application(Inferred inferred) {
        return FakeProject.platform(inferred).applications().getFirst();
    }

    private static Map<String, String> environment(Inferred inferred) {
        return ((Program.Image) application(inferred).program()).environment();
    }

    private static String shop(String keys) {
        return "services:\n  shop: {image: shop, ports: ['80:3000'], %s}\n".formatted(keys);
    }

    @Test
    void usualFile_becomesAnApplicationWithThePlatformsStores() {
        Inferred inferred =
                convert(
                        """
                        x-shop: &shop
                          image: example/shop:2
                          env_file: [shop.env, {path: absent.env, required: false}]
                          volumes: [{type: volume, source: media, target: /app/media/}]
                        services:
                          queue:
                            <<: *shop
                            command: [work, --queue, a b]
                            environment: {ROLE: worker}
                          shop:
                            <<: *shop
                            ports: ["8000:3000", "2222:2022"]
                            healthcheck: {test: "curl -f http://localhost:3000/up || exit 1"}
                            depends_on: {tables: {condition: service_completed_successfully}}
                            deploy: {resources: {limits: {memory: 1.5g, cpus: "0.5"}}}
                            stop_grace_period: 1m10s
                          tables: {<<: *shop, entrypoint: /bin/migrate}
                          db: {image: "postgres:17", environment: [POSTGRES_PASSWORD=hunter2]}
                          cache: {image: valkey/valkey}
                        """,
                        Map.of(
                                "shop.env",
                                "DB=postgres://postgres:hunter2@db/postgres\nQUEUE=redis://cache/1\nAPI_KEY=hunter3\n"));

        assertThat(FakeProject.file(inferred))
                .doesNotContain("hunter")
                .contains(
                        """
                          tcp:
                            2222: 'shop:2022'  # compose.yaml:12
                        applications:
                          shop:
                            image: 'example/shop:2'  # compose.yaml:2
                            docker-compatible: true  # compose.yaml:10
                            port: 3000  # compose.yaml:12
                            health: /up  # compose.yaml:13
                            start-timeout: 600  # compose.yaml:10
                            stop-timeout: 70  # compose.yaml:16
                            limits:
                              memory: 1536M  # compose.yaml:15
                              cpu: '50%'  # compose.yaml:15
                            shared:
                              - /app/media  # compose.yaml:4
                            scratch:
                              - /  # compose.yaml:10
                            workers:
                              queue:
                                command: 'ROLE=worker work --queue ''a b'''  # compose.yaml:8
                                single: true  # compose.yaml:6
                            release: exec /bin/migrate  # compose.yaml:17
                            single: true  # compose.yaml:10
                            environment:
                              DB: 'postgres://${DATABASE_USER}:${DATABASE_PASSWORD}@${DATABASE_HOST}:${DATABASE_PORT}/${DATABASE_NAME}'  # shop.env:1
                              QUEUE: 'redis://default:${REDIS_PASSWORD}@${REDIS_HOST}:${REDIS_PORT}/1'  # shop.env:2
                              API_KEY: '{secret:shop-api-key}'  # shop.env:3
                        database:
                          engine: postgresql  # compose.yaml:18
                        """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    $SET/${SET}                    | a/a
                    ${UNSET:-b}${EMPTY:-c}         | bc
                    ${UNSET-b}${EMPTY-c}           | b
                    ${SET:+b}${EMPTY:+c}${EMPTY+d} | bd
                    ${UNSET:-${ALSO:-${SET}}}      | a
                    ${PWD}/data                    | /srv/data
                    ${TOKEN_GITHUB:-hunter2}       | {secret:shop-token-github}
                    ${FROM_SHELL}                  | shell
                    ${DOUBLE}, ${SINGLE}           | a "b", $SET # it's
                    ${COMMENTED}/${EXPORTED}       | x#y/z
                    5$ $$SET                       | 5$ $SET
                    $${PORT}                       | $${PORT}
                    null                           | null
                    ${UNSET:?needed}               | {secret:shop-unset}
                    {secret:other}                 | {secret:shop-v}
                    ${LINES}                       | {secret:shop-v}
                    -t ${API_TOKEN} -x             | -t {secret:shop-api-token} -x
                    smtp://me:hunter2@mail/        | smtp://me:{secret:shop-v-password}@mail/
                    ${SERVICE_URL_SHOP}/a          | https://shop.example/a
                    ${SERVICE_HEX_64_K}            | {secret:shop-hex-64-k}{secret:shop-hex-64-k-2}
                    """)
    void value_isInterpolated_andStaysText(String written, String expected) {
        String variables =
                """
                SET=a\r
                EMPTY=
                # a comment
                FROM_SHELL=file
                DOUBLE="$SET \\"b\\"" # a comment
                SINGLE='$SET # it\\'s'
                COMMENTED=x#y # a comment
                export EXPORTED = z
                LINES="one
                two"
                API_TOKEN=hunter2
                """;

        assertThat(
                        environment(
                                convert(
                                        shop("environment: {V: '%s'}".formatted(written)),
                                        Map.of(".env", variables))))
                .containsEntry("V", expected);
    }

    @Test
    void variablesWithTheSameValue_areToldApartByTheirNames() {
        Inferred inferred =
                convert(
                        shop(
                                        """
                                        environment: {DB_HOST: postgres, DB_DRIVER: postgres, KC_DB: postgres, POSTGRES_USER: postgres, \
                                        POSTGRES_DB: postgres, PGPASSWORD: postgres, ADMIN_USER: postgres, ADMIN_PASSWORD: postgres, SECRET_KEY: '', \
                                        DSN: 'host=postgres user=postgres password=postgres sslmode=disable', LOGS: 'postgres://a:b@postgres/logs'}\
                                        """)
                                + "  postgres: {image: postgres, environment: {POSTGRES_PASSWORD: postgres}}",
                        Map.of());

        assertThat(environment(inferred))
                .containsEntry("DB_HOST", "${DATABASE_HOST}")
                .containsEntry("DB_DRIVER", "postgres")
                .containsEntry("KC_DB", "postgres")
                .containsEntry("POSTGRES_USER", "${DATABASE_USER}")
                .containsEntry("POSTGRES_DB", "${DATABASE_NAME}")
                .containsEntry("PGPASSWORD", "${DATABASE_PASSWORD}")
                .containsEntry("ADMIN_USER", "postgres")
                .containsEntry("ADMIN_PASSWORD", "{secret:shop-admin-password}")
                .containsEntry(
                        "DSN",
                        "host=${DATABASE_HOST} user=${DATABASE_USER} password=${DATABASE_PASSWORD} sslmode=disable")
                .containsEntry(
                        "LOGS", "postgres://" + LOGIN + "${DATABASE_HOST}:${DATABASE_PORT}/logs");
        assertThat(application(inferred).databases()).containsExactly("shop", "logs");
        assertThat(FakeProject.platform(inferred).randomSecrets())
                .containsExactly("shop-secret-key");
    }

    @Test
    void passwordInAFileOfSecrets_becomesTheVariableOfThePlatform() {
        Inferred inferred =
                convert(
                        shop(
                                        "secrets: [db], environment: {DB_HOST: 'db:3306', DB_PASSWORD_FILE: /run/secrets/db, GO: 'u:p@tcp(db)/x?a=b'}")
                                + "  db: {image: mariadb}",
                        Map.of());

        assertThat(environment(inferred))
                .doesNotContainKey("DB_PASSWORD_FILE")
                .containsEntry("DB_HOST", "${DATABASE_HOST}:${DATABASE_PORT}")
                .containsEntry("DB_PASSWORD", "${DATABASE_PASSWORD}")
                .containsEntry(
                        "GO",
                        LOGIN + "tcp(${DATABASE_HOST}:${DATABASE_PORT})/${DATABASE_NAME}?a=b");
    }

    @Test
    void server_runsOnce_unlessTheFileAsksForMore() {
        assertThat(application(convert(shop("volumes: [data:/data]"), Map.of())).single()).isTrue();
        assertThat(application(convert(shop("restart: always"), Map.of())).single()).isTrue();
        assertThat(application(convert(shop("deploy: {replicas: 2}"), Map.of())).single())
                .isFalse();
        assertThat(
                        application(
                                        convert(
                                                shop("scale: 2, environment: {DB: 'sqlite:a'}"),
                                                Map.of()))
                                .single())
                .isTrue();
    }

    @Test
    void serverWithoutAGracePeriod_getsThatOfCompose() {
        assertThat(FakeProject.file(convert(shop("init: true"), Map.of())))
                .contains("stop-timeout: 10 ");
    }

    @Test
    void worker_getsOnlyItsOwnVariables() {
        Inferred inferred =
                convert(
                        shop("environment: {MIGRATE: 1, TZ: UTC, ROLE: web}")
                                + """
                                  mail: {image: shop, command: send, environment: {TZ: UTC, ROLE: mail}}
                                  pay: {image: shop, command: pay, environment: {API_KEY: hunter2}}
                                """,
                        Map.of());

        assertThat(application(inferred).deployment().workers())
                .map(Deployment.Worker::command)
                .containsExactly(
                        "env -u MIGRATE -u API_KEY ROLE=mail send",
                        "env -u MIGRATE -u TZ -u ROLE pay");
    }

    @Test
    void tokens_areNotCopied_andAWorkersOtherValueIsNamed() {
        Inferred inferred =
                convert(
                        shop(
                                        "environment: {API_TOKEN: hunter1, REMOTE: 'https://hunter2@git.example/a', BASIC_AUTH: 'a:hunter3'}")
                                + "  pay: {image: shop, command: pay, environment: {API_TOKEN: hunter4}}\n",
                        Map.of());

        assertThat(FakeProject.file(inferred)).doesNotContain("hunter");
        assertThat(inferred.notes())
                .anyMatch(note -> note.contains("left out: this value of API_TOKEN"));
    }

    @Test
    void whatIsLeftOut_isNamedWithItsLine() {
        Inferred inferred =
                convert(
                        """
                        services:
                          proxy: {image: traefik, ports: ["80:80"], volumes: [/var/run/docker.sock:/var/run/docker.sock]}
                          shop:
                            image: shop
                            labels: [traefik.http.services.shop.loadbalancer.server.port=3000]
                            ports: ["127.0.0.1:9001:9000", 53/udp]
                            enviroment: {A: b}
                            environment: [MAIL=$MAIL]
                          debug: {image: other, profiles: [debug]}
                        """,
                        Map.of("compose.override.yaml", ""));

        assertThat(application(inferred).port()).isEqualTo(3000);
        assertThat(String.join("\n", inferred.notes()))
                .contains(
                        "compose.override.yaml: left out",
                        "compose.yaml:2: left out: proxy",
                        "compose.yaml:6: left out: the port 9000",
                        "compose.yaml:6: left out: the port 53",
                        "compose.yaml:7: left out: 'enviroment'",
                        "did you mean 'environment'?",
                        "compose.yaml:8: these variables are not set, so they are empty: MAIL",
                        "compose.yaml:9: left out: debug");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    volumes: [/var/run/docker.sock:/s]  |                              | 2 | Docker's socket
                    volumes: [./a.conf:/etc/a.conf]     |                              | 2 | a file of the host
                    volumes: [./site:/srv:ro]           |                              | 2 | a file of the host
                    privileged: true                    |                              | 2 | no rights
                    extends: base                       |                              | 2 | docker compose config
                    env_file: absent.env                |                              | 2 | no file 'absent.env'
                    environment: {a.b: c}               |                              | 2 | in its name
                    environment: ['A=${B']              |                              | 2 | is not closed
                    environment: ['A=${B/c/d}']         |                              | 2 | no such form
                    environment: A                      |                              | 2 | a map or a list
                    command: serve --password hunter2   |                              | 2 | has a password
                    secrets: [key]                      |                              | 2 | only in a variable
                    mem_limit: much                     |                              | 2 | no size
                    init: true                          | b: {image: mongo}            | 3 | does not replicate
                    init: true                          | b: {image: other}            | 3 | another image
                    init: true                          | b: {build: .}                | 3 | builds none
                    init: true                          | b: {image: postgres}         | 3 | no variable of shop names b
                    environment: {HOST: b}              | b: {image: postgres}         | 3 | would create its own
                    environment: {A: b}                 | b: {image: shop}             | 3 | a second server
                    command: serve -h b                 | b: {image: postgres}         | 2 | names the service
                    volumes: [a:/a]                     | b: {image: shop, command: w} | 2 | on another machine
                    """)
    void whatCannotBeConverted_isRefusedAtItsLine(
            String keys, String other, int line, String reason) {
        assertThat(attempt(shop(keys) + (other == null ? "" : "  " + other), Map.of())).isEmpty();
        assertThat(errors.render())
                .containsPattern("compose.yaml:%d:\\d+: error".formatted(line))
                .contains(reason);
    }

    @Test
    void badEnvironmentFile_isRefusedWithoutShowingItsLine() {
        assertThat(attempt(shop("init: true"), Map.of(".env", "A=b\nmy hunter2\nB='hunter3")))
                .isEmpty();
        assertThat(errors.render())
                .contains(".env:2: error", ".env:3: error")
                .doesNotContain("hunter");
    }

    @Test
    void valuesThatDouble_areRefused() {
        String lines =
                IntStream.range(0, 60)
                        .mapToObj(i -> "V%d=x$V%d$V%2$d\n".formatted(i + 1, i))
                        .collect(Collectors.joining());

        assertThat(attempt(shop("init: true"), Map.of(".env", lines))).isEmpty();
        assertThat(errors.render()).contains("a value can have");
    }

    @Test
    void publishedFiles_nineInTenBecomeValidFiles() throws IOException {
        Path corpus = ProjectDirectory.root().resolveSibling("shared/compose");
        assumeTrue(Files.isDirectory(corpus), "needs ../shared/compose");
        List<Path> all;
        try (Stream<Path> files = Files.list(corpus)) {
            all = files.filter(each -> each.toString().endsWith(".yaml")).toList();
        }
        int converted = 0;
        for (Path file : all) {
            converted +=
                    attempt(Files.readString(file), Map.of()).map(FakeProject::platform).isPresent()
                            ? 1
                            : 0;
        }
        assertThat(converted * 10).isGreaterThanOrEqualTo(all.size() * 9).isPositive();
    }
}
