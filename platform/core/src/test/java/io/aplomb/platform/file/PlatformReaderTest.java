package io.aplomb.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors that the reader reports. */
class PlatformReaderTest {
    private static final String VALID =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, w: 192.0.2.13}
            witness: w
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1, n2], command: server}
            database: {engine: postgresql, on: [n1, n2]}
            """;

    private static Diagnostics errors(String yaml) {
        Diagnostics diagnostics = new Diagnostics();
        assertThat(PlatformReader.read("p.yaml", yaml, path -> !path.equals("absent"), diagnostics))
                .isEmpty();
        return diagnostics;
    }

    @Test
    void severalMistakes_areReportedTogether_withPositionsAndSuggestions() {
        String yaml =
                VALID.replace("address", "adress")
                        .replace("[n1, n2], c", "[n1, n22], c")
                        .replace("postgresql", "postgressql");

        assertThat(errors(yaml).render())
                .isEqualTo(
                        """
                        p.yaml:4:9: error: 'entry' has no 'adress'
                          entry: {adress: 192.0.2.100}
                                  ^~~~~~
                          did you mean 'address'?
                        p.yaml:6:18: error: there is no machine 'n22'
                            web: {on: [n1, n22], command: server}
                                           ^~~
                          did you mean 'n2'?
                        p.yaml:7:20: error: 'postgressql' is not valid for 'engine'
                          database: {engine: postgressql, on: [n1, n2]}
                                             ^~~~~~~~~~~
                          did you mean 'postgresql'?
                        """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    name: portal | ``| the platform needs 'name'
                    192.0.2.12 | 192.0.2.300 | '192.0.2.300' is not an IP address
                    192.0.2.100 | 192.0.2.11 | 192.0.2.11 is also the address of n1
                    192.0.2.100 | 192.0.2.100/40 | the prefix is longer than the address
                    [n1, n2], c | [n1, w], c | w is the witness, which runs nothing
                    [n1, n2], c | [n1, n1], c | 'n1' appears twice
                    [n1, n2], c | [], c | 'on' is empty
                    [n1, n2]} | n1} | a replicated database needs two servers
                    [n1, n2]} | [n1, n2], options: {max-lag: soon}} | 'soon' is not a valid max-lag
                    command: server | port: 1 | 'web' needs exactly one of tomcat, command, php, image, service, agent
                    command: server | command: a, service: b | 'web' needs exactly one of
                    command: server | service: a, environment: {A: b} | 'environment' applies only to tomcat, command, php, image
                    command: server | php: public | 'php' needs 'files' for a relative directory
                    command: server | php: /www, command: a | 'web' needs exactly one of
                    command: server | php: /www, static: {/a: /b}, static-port: 81 | 'static-port' applies only to command, image
                    command: server | image: registry.example/shop | is not valid for 'image'
                    command: server | image: a.tar, command: b, files: c | 'files' applies only to command, php, agent
                    command: server | service: a, limits: {memory: 1G} | 'limits' applies only to
                    command: server | command: a, limits: {memory: 512} | '512' is not valid for 'memory'
                    command: server | command: a, port: 80 | the load balancer and web both need port 80 on n1
                    command: server | command: a, port: 5432 | the database and web both need port 5432 on n1
                    command: server | command: a, port: 70000 | '70000' is not valid for 'port'
                    command: server | command: a, files: absent | there is no file 'absent'
                    command: server | command: a, spare: w | w does not run web
                    command: server | command: a, health: "/a\\nb" | is not valid for 'health'
                    command: server} | command: a};  api: {on: n1, command: b, port: 1} | web and api would receive the same requests
                    command: server} | service: a};  api: {on: n1, service: a.service, port: 1, path: /m} | web and api would both control the service a
                    command: server} | command: a};  mysql: {on: n1, command: b, port: 1, path: /m} | the database name 'mysql' is reserved
                    command: server} | command: a};  cev: {on: n1, command: b, port: 1, path: /m} | the accounts of web and cev would have the same number
                    command: server | service: a, database: b | 'database' applies only to tomcat, command, php, image, agent
                    witness: w | witness: w;files: {on: [n1, n2], disk: /d, mount: /m, owner: www} | the account of web could not use the shared files of www
                    web: | database: | the name 'database' is reserved
                    address: 192.0.2.100 | cache: true | 'entry' needs 'address'
                    100} | 100, external: true} | 'address' has no effect with 'external'
                    100} | 100/24, move: route} | a prefix length has no effect with 'move'
                    100} | 100, tls: {certificate: /a, ca-file: /b}} | 'ca-file' has no effect with 'certificate'
                    100} | 100, haproxy: own, cache: true} | 'cache' has no effect with your own 'haproxy'
                    100} | 100, tls: {acme: a@example.org}} | 'tls' needs either 'certificate', or 'acme' and 'domains'
                    witness: w | files: {on: [n1, n2], disk: /d, mount: /m} | two file servers need a third vote
                    witness: w | backups: {to: "s3:https://x/y"} | this destination needs credentials
                    witness: w | backups: {to: "sftp:host:dir", credentials: key} | 'sftp:host:dir' is not valid for 'to'
                    witness: w | backups: {to: /backups, credentials: key} | a directory needs no credentials
                    witness: w | backups: {to: /backups, keep: 100} | '100' is not valid for 'keep'
                    witness: w | recovery-site: {name: b, machines: {r: 192.0.2.9}, address: 192.0.2.8, applications: r} | only one of the sites has a database
                    witness: w | witness: [w] | 'witness' must be a single value
                    witness: w | witness: [w | not YAML
                    """)
    void oneMistake_isOneError(String written, String mistake, String message) {
        assertThat(errors(VALID.replace(written, mistake.replace(';', '\n'))).all())
                .map(Diagnostic::message)
                .singleElement()
                .asString()
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {on: [n1, n2], command: server} | ;    on: n1, n2;    command: a | write [n1, n2]
                    n2: 192 | n2:192 | put a space after the colon
                    server} | server};  health: /health | check the indentation
                    witness: w | witness: w; health: /health | check the indentation
                    """)
    void mistakeInYaml_getsAdviceOnItsSyntax(String written, String mistake, String advice) {
        assertThat(errors(VALID.replace(written, mistake.replace(';', '\n'))).render())
                .contains(advice);
    }

    @Test
    void anyValueOfAnotherShape_isReportedWithoutAnException() throws IOException {
        List<String> lines =
                Files.readAllLines(
                        ProjectDirectory.root()
                                .resolve("examples/platforms/progres/platform.yaml"));
        for (int i = 0; i < lines.size(); i++) {
            for (String value :
                    lines.get(i).matches(" *[\\w-]+: .*")
                            ? List.of(": {}", ": [[]]")
                            : List.<String>of()) {
                List<String> changed = new ArrayList<>(lines);
                changed.set(i, lines.get(i).replaceFirst(": .*", value));
                Diagnostics diagnostics = new Diagnostics();
                Optional<PlatformFile> read =
                        PlatformReader.read(
                                "p.yaml", String.join("\n", changed), _ -> true, diagnostics);
                assertThat(read.isEmpty()).isEqualTo(diagnostics.hasErrors());
                assertThat(read).as(changed.get(i)).isEmpty();
            }
        }
    }
}
