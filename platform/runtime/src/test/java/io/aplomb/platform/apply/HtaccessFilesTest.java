package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.platform.compile.Launches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code plan} says of the {@code .htaccess} files of a release. */
class HtaccessFilesTest {
    @TempDir private Path directory;

    @BeforeEach
    void requirePcre() {
        assumeTrue(Regexes.hasPcre(), "PCRE2 is not installed");
    }

    @Test
    void ruleThatCannotBeInterpreted_isRefusedUntilAKeyCoversIt() throws IOException {
        write("public/staff", "# The office\nRequire host example.org");
        write("public/data", "Require all denied");
        write("tools", "Require expr true");

        for (String keys : new String[] {"php: public", "php: public, deny: /staff/list"}) {
            assertThatThrownBy(() -> webServer(keys))
                    .hasMessageContaining(
                            "app/public/staff/.htaccess:2: Require with 'host' is not supported")
                    .hasMessageContaining("deny: [/staff]")
                    .hasMessageNotContaining("tools");
        }
        assertThatThrownBy(() -> webServer("command: a, static: {/t: tools}"))
                .hasMessageContaining("deny: [/t]");

        assertThat(webServer("php: public, deny: /staff")).contains("htaccess $");
        assertThat(webServer("php: public, htaccess: false")).doesNotContain("htaccess $");
    }

    @Test
    void login_isAWarning() throws IOException {
        write("admin", "AuthType Basic\nRequire valid-user");

        assertThat(webServer("php: .")).contains("htaccess $");
        assertThat(source("php: .").warnings())
                .singleElement()
                .asString()
                .startsWith("app/admin/.htaccess asks for a login");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("app/" + name)).resolve(".htaccess"),
                text);
    }

    private String webServer(String keys) throws IOException {
        Source source = source(keys);
        return new Launches(source.compile(source.contents().main()))
                .webServers()
                .getOrDefault("web", "");
    }

    private Source source(String keys) throws IOException {
        String yaml =
                """
                name: site
                machines: {a: 192.0.2.1, b: 192.0.2.2}
                entry: {address: 192.0.2.100}
                applications: {web: {on: a, files: app, %s}}
                """
                        .formatted(keys);
        return Source.read(Files.writeString(directory.resolve("platform.yaml"), yaml).toString());
    }
}
