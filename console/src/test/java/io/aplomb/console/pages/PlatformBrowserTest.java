package io.aplomb.console.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.PlatformCommand;
import io.aplomb.api.platform.PlatformCommand.Kind;
import io.aplomb.console.RunningConsole;
import io.aplomb.console.access.Role;
import io.aplomb.console.demo.FakePlatform;
import io.aplomb.testkit.Chromium;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the pages and the commands of a platform file's cluster, in a real browser. */
@SystemTest
class PlatformBrowserTest {

    private final FakePlatform platform = new FakePlatform(() -> 1_798_300_000_000L);

    @TempDir private static Path profile;
    private static Chromium browser;

    @TempDir private Path directory;
    private RunningConsole console;

    @BeforeAll
    static void startBrowser() {
        browser = Chromium.start(profile);
    }

    @AfterAll
    static void endBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void start() throws IOException {
        browser.resize(1280, 900);
        platform.applyFile();
        console = RunningConsole.start(directory.resolve("console"), platform);
    }

    @AfterEach
    void end() {
        console.close();
    }

    private void logIn(Role role) {
        browser.go("http://127.0.0.1:%d/#log-in=%s".formatted(console.port(), console.token(role)));
        browser.await("Machines");
    }

    private void open(String page, String text) {
        browser.run("location.hash = '#/%s'".formatted(page));
        browser.await(text);
    }

    private void begin(String verb) {
        browser.pressIn("dialog footer", verb);
        browser.await("first step");
    }

    private void awaitOutcome(String outcome) {
        browser.until(outcome, () -> browser.text("dialog .outcome strong").equals(outcome));
        browser.pressIn("dialog footer", "Close");
    }

    @Test
    void overview_usesTheNamesOfTheFile_andAViewerHasNoCommand() {
        logIn(Role.VIEWER);

        assertThat(browser.text("[data-wire='a:address']")).contains("192.0.2.100");
        assertThat(browser.texts(".machines tbody th")).isEqualTo(FakePlatform.MACHINES);
        assertThat(browser.text(".machines tbody tr")).contains("192.0.2.100, shop, database");
        assertThat(browser.text("main")).doesNotContain("web", "Back up now", "Switch over");
        browser.run("document.querySelector('.cluster').open = true");
        assertThat(browser.text(".cluster")).contains("web");

        open("applications", "Releases");
        assertThat(browser.texts("main button")).isEmpty();
    }

    @Test
    void rollback_isDoneOnlyWhenItsCommandIs() {
        logIn(Role.OPERATOR);
        open("applications", "Releases");
        assertThat(browser.texts(".releases li"))
                .satisfiesExactly(
                        row ->
                                assertThat(row)
                                        .contains("Failed", "Break it")
                                        .doesNotContain("Roll back"),
                        row ->
                                assertThat(row)
                                        .contains(
                                                "ann@laptop",
                                                "3f2c9d1 Add a <b>cart</b>",
                                                "in use"),
                        row -> assertThat(row).contains("Release 6", "Roll back"));

        browser.press("Roll back 6");
        begin("Roll back");
        assertThat(browser.text("dialog")).doesNotContain("Done");
        platform.endCommand(true, "shop is back at release 6.");
        awaitOutcome("Done");

        browser.press("Restart");
        begin("Restart");
        platform.endCommand(false, "Error: it fails its check");
        browser.await("it fails its check");
        awaitOutcome("Not done");

        assertThat(platform.commands())
                .containsExactly(
                        new PlatformCommand(Kind.ROLLBACK, "shop", 6),
                        new PlatformCommand(Kind.RESTART, "shop", 0));
    }

    @Test
    void machine_hasThePlatformsMaintenance_inPlaceOfTheRawActions() {
        logIn(Role.ADMIN);
        browser.run("document.querySelector('.cluster').open = true");
        browser.pressIn(".cluster", "web");
        browser.await("systemd:nginx");
        assertThat(browser.texts("dialog footer button")).isEmpty();
        browser.key(Keys.ESCAPE);

        browser.pressIn(".machines", "balancer-1");
        browser.await("Begin maintenance");
        assertThat(browser.texts("dialog footer button")).containsExactly("Begin maintenance");
        browser.pressIn("dialog footer", "Begin maintenance");
        browser.await("Take balancer-1 out of service?");
        begin("Begin maintenance");
        platform.forgetCommand();
        awaitOutcome("The result is unknown");

        assertThat(platform.commands())
                .containsExactly(new PlatformCommand(Kind.BEGIN_MAINTENANCE, "balancer-1", 0));
        assertThat(platform.actions()).isEmpty();
    }

    @Test
    void generatedFile_cannotBeChanged() throws Exception {
        logIn(Role.ADMIN);
        open("configuration/balancer-1/haproxy.cfg", "generated from the platform file");

        assertThat(browser.run("return document.querySelector('#draft').readOnly")).isEqualTo(true);
        assertThat(browser.texts(".editor button")).isEmpty();
        var refusal =
                console.ask(
                        Optional.of(Role.ADMIN),
                        "POST",
                        "/configurations/balancer-1/haproxy.cfg/roll-back",
                        "{\"version\": 1, \"seen\": 2, \"why\": \"\", \"alsoOn\": []}");
        assertThat(refusal.statusCode()).isEqualTo(409);
        assertThat(refusal.body()).contains("is generated");
    }

    @Test
    void frenchPages_areFrench_andFitAPhone() {
        logIn(Role.ADMIN);
        browser.press("Français");
        browser.await("s’est arrêtée avec le code 3");
        open("findings", "L’horloge dérive");
        open("applications", "arrêt avec le code 2");

        // A window cannot be so narrow, but the root element can.
        browser.resize(500, 900);
        browser.run("document.documentElement.style.width = '390px'");
        for (String page :
                List.of(
                        "platform",
                        "applications",
                        "history",
                        "statistics",
                        "cache",
                        "incidents",
                        "availability",
                        "configuration",
                        "findings",
                        "logs",
                        "access")) {
            browser.run("location.hash = '#/%s'".formatted(page));
            browser.until(
                    page,
                    () ->
                            !browser.texts("main." + page).isEmpty()
                                    && browser.texts(".waiting").isEmpty());
            assertThat(browser.run("return String(document.body.scrollWidth)"))
                    .as(page)
                    .isEqualTo("390");
        }
    }

    @Test
    void revokedToken_leavesNoDialogOverTheLogin() throws Exception {
        logIn(Role.OPERATOR);
        browser.pressIn(".machines", "balancer-1");
        browser.await("Begin maintenance");

        console.ask(Optional.of(Role.ADMIN), "DELETE", "/tokens/operator", "");

        browser.await("Log in");
        assertThat(browser.texts("dialog[open]")).isEmpty();
    }
}
