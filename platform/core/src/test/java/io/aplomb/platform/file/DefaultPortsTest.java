package io.aplomb.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the ports of applications that name none. */
class DefaultPortsTest {
    private static final String WEB = "web: {on: n1, command: a}";
    private static final String API = "api: {on: n1, command: a, path: /api}";
    private static final String BLOG = "blog: {on: n1, command: a, path: /blog}";
    private static final int API_PORT = 31_304;

    @Test
    void derivedPort_staysWhenOthersAreAddedOrReordered() {
        assertThat(ports(WEB, API)).containsExactly(8080, API_PORT);
        assertThat(ports(WEB, BLOG, API)).startsWith(8080).endsWith(API_PORT);
    }

    @Test
    void usualPort_goesToAnApplicationThatNeedsIt() {
        assertThat(ports(API, "web: {on: n1, service: a}")).containsExactly(API_PORT, 8080);
        assertThat(ports(API, WEB.replace("}", ", port: 8080}"))).containsExactly(API_PORT, 8080);
    }

    @Test
    void usualPort_withoutAConflict_isKept() {
        assertThat(ports(WEB.replace("n1", "n2"), API)).containsExactly(8080, 8080);
        assertThat(ports(WEB.replace("}", ", port: 81}"), API)).containsExactly(81, 8080);
    }

    @Test
    void removalOfTheFirst_doesNotMoveTheSecond() {
        assertThat(new RunningSite(read(WEB, API)).plan(read(API)).obstacles())
                .singleElement()
                .asString()
                .contains("'port: " + API_PORT);
    }

    private static List<Integer> ports(String... applications) {
        return read(applications).applications().stream().map(Application::port).toList();
    }

    private static Platform read(String... applications) {
        String yaml =
                "{name: a, machines: {n1: 192.0.2.1, n2: 192.0.2.2}, entry: {external: true}, applications: {%s}}"
                        .formatted(String.join(", ", applications));
        return PlatformReader.read("p.yaml", yaml, _ -> true, new Diagnostics())
                .orElseThrow()
                .main();
    }
}
