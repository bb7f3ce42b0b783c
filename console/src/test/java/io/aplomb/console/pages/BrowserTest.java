package io.aplomb.console.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.aplomb.console.Console;
import io.aplomb.console.ConsoleSettings;
import io.aplomb.console.RunningConsole;
import io.aplomb.console.access.Role;
import io.aplomb.console.demo.FakePlatform;
import io.aplomb.testkit.Chromium;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Tests the web pages in a real browser against a fake platform. */
@SystemTest
class BrowserTest {

    private static final List<String> PAGES =
            List.of(
                    "platform",
                    "applications",
                    "history",
                    "statistics",
                    "cache",
                    "incidents",
                    "availability",
                    "configuration/balancer-1/haproxy.cfg",
                    "findings",
                    "logs",
                    "access");

    /** A time at which the fake platform's server shop-07 is down. */
    private static final long DEAD_MS = 35_000;

    private final AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());
    private final FakePlatform platform = new FakePlatform(nowMs::get);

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
        // Each test uses its own port, so pages share no browser storage.
        console = RunningConsole.start(directory.resolve("console"), platform);
        browser.go(address());
        browser.deleteCookies();
        browser.go(address());
        browser.await("Token");
        browser.problems();
    }

    @AfterEach
    void end() throws IOException {
        console.close();
    }

    private String address() {
        return "http://127.0.0.1:" + console.port() + "/";
    }

    private void logIn(Role role) {
        browser.fill("input[name=token]", console.token(role));
        browser.press("Log in");
        browser.await("All is well");
    }

    @Test
    void invalidToken_showsTheReason() throws IOException {
        browser.fill("input[name=token]", "guess");
        browser.press("Log in");
        browser.until("a reason", () -> !browser.text("[role=alert]").isBlank());
        assertThat(browser.text("body")).doesNotContain("balancer-1");
        logIn(Role.ADMIN);
        browser.press("Log out");
        browser.await("Token");
        assertThat(browser.text("body")).doesNotContain("balancer-1");
    }

    @Test
    void nextUser_seesNothingOfTheFormerOne() throws IOException {
        logIn(Role.ADMIN);
        browser.go(address() + "#/configuration/balancer-1/haproxy.cfg");
        browser.until("the text", () -> !browser.texts("textarea").isEmpty());
        browser.run("window.formerUser = true");
        browser.press("Log out");
        browser.await("Token");

        assertThat(browser.run("return String(window.formerUser)")).isEqualTo("undefined");
    }

    @Test
    void history_showsPlotsPagesAndEvents_asText() throws IOException {
        logIn(Role.VIEWER);
        browser.go(address() + "#/history");
        browser.await("shop got release 7.");
        browser.until("the plot", () -> !browser.texts("aplomb-plot canvas").isEmpty());

        assertThat(browser.text(".wide table")).contains("GET /<b>cart</b>");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void invitationLink_logsInOnce() throws IOException {
        String link = address() + console.invitation();
        browser.go(link);
        browser.await("All is well");
        assertThat(browser.run("return location.hash")).isEqualTo("#/platform");
        browser.press("Log out");
        browser.await("Token");
        browser.go(link);
        browser.await("This link has already been used");
    }

    @Test
    void failedServer_appearsWithoutReload() throws IOException {
        logIn(Role.ADMIN);
        nowMs.addAndGet(DEAD_MS);
        browser.await("shop/shop-07 is down; 9 of 10 servers are up");
        assertThat(browser.text("h1")).doesNotContain("All is well");
        nowMs.addAndGet(DEAD_MS);
        browser.await("All is well");
    }

    @Test
    void switchoverButton_movesThePrimary() throws IOException {
        logIn(Role.OPERATOR);
        assertThat(browser.texts(".database tbody tr").getFirst()).contains("primary", "0/3000060");
        assertThat(browser.texts(".volume tbody tr").getLast())
                .contains("arbiter", "online", "25 %");

        browser.press("Switch over");
        browser.await("Move the primary of database?");
        browser.pressIn("dialog footer", "Switch over");

        browser.until(
                "another primary",
                () -> browser.texts(".database tbody tr").getLast().contains("accepts writes"));
    }

    @Test
    void picture_reachesTheDataAndTheOtherSite_andLoadAndVisitsAreShown() {
        logIn(Role.VIEWER);

        assertThat(browser.text("[data-wire='d:database']")).contains("primary, 820/s", "replica");
        assertThat(browser.text("[data-wire='v:documents']")).contains("arbiter");
        assertThat(browser.text(".lane.site")).contains("cerist", "standby", "documents", "3 s");
        assertThat(browser.texts(".database tbody tr").getFirst()).contains("37 / 100", "820");
        browser.go(address() + "#/statistics");
        browser.await("Visits per application");
        assertThat(browser.texts(".visits tbody tr"))
                .as("the sum of two balancers, without the TCP backend")
                .anyMatch(row -> row.matches("(?s)shop\\s+1,400\\s.*"))
                .noneMatch(row -> row.startsWith("mail"));
    }

    @Test
    void routeToThePlatformsDatabase_isNotALoadBalancer() {
        Object seen =
                browser.run(
                        """
                        const {survey} = await import('/survey.js');
                        const servers = [{name: 'primary', status: 'DOWN', traffic: {}}];
                        const route = {frontends: [{name: 'database', status: 'OPEN'}], backends: [{name: 'database', traffic: {}, servers}]};
                        const entry = {frontends: [{name: 'entry', status: 'OPEN'}], backends: []};
                        const machine = (name, ...proxies) => ({name, reachable: true, dead: [], virtualIps: [], monitors: [], proxies});
                        const databases = [{name: 'database', phase: 'electing', members: []}];
                        const cluster = {quorum: true, nodes: [], resources: [], databases};
                        const found = survey({machines: [machine('a', entry, route), machine('b', route)], cluster});
                        return found.balancers.map(one => one.name + one.frontends.length).join();
                        """);

        assertThat(seen).isEqualTo("a1");
    }

    @Test
    void cachePage_showsTheHitRatio_overallAndRecently() throws IOException {
        logIn(Role.VIEWER);
        browser.go(address() + "#/cache");

        browser.until(
                "both ratios",
                () -> {
                    nowMs.addAndGet(1000);
                    return browser.texts(".caches tbody tr").stream()
                            .anyMatch(row -> row.matches("(?s)pages.*90.%\\s+90.%.*"));
                });
    }

    @Test
    void server_isDrainedByKeyboardAlone() throws IOException {
        logIn(Role.ADMIN);
        browser.go(address() + "#/statistics");
        browser.fill("input[type=search]", "shop-03");
        browser.until(
                "both balancers' rows", () -> browser.texts(".stats-table tbody tr").size() == 2);
        browser.run("document.querySelector('.stats-table tbody button').focus()");
        browser.key(Keys.ENTER);
        browser.until("details", () -> browser.text("dialog h2").equals("shop/shop-03"));
        browser.key(Keys.TAB);
        browser.key(Keys.TAB);
        browser.key(Keys.ENTER);
        browser.until("a question", () -> browser.text("dialog h2").equals("Drain shop/shop-03?"));
        assertThat(browser.text("dialog")).contains("9 other servers of shop keep serving");
        assertThat(platform.actions()).as("before confirmation").isEmpty();
        browser.key(Keys.ENTER);
        browser.until("the outcome", () -> browser.text("dialog [role=status]").contains("Done"));
        browser.key(Keys.ENTER);
        browser.until(
                "it is drained", () -> browser.text(".stats-table tbody tr").contains("DRAIN"));
        assertThat(browser.run("return document.activeElement.textContent"))
                .as("who has the focus again")
                .isEqualTo("shop/shop-03");
    }

    @Test
    void applications_showTheirReleaseWorkersJobsAndLog() {
        logIn(Role.OPERATOR);
        browser.run("location.hash = '#/applications'");
        browser.until("the log", () -> browser.text("main").contains("<b>started</b>"));
        assertThat(browser.text("main"))
                .contains("Release 7", "maintenance page", "exited with status 2", "succeeded");

        browser.fill("input[name=text]", "a&b");
        browser.fill("input[name=status]", "5xx");
        browser.fill("input[name=slower]", "250");
        browser.press("Search the log");
        browser.await("found a&b, 5, 250");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void database_showsItsStatementsAndWhoBlocksWhom() {
        logIn(Role.OPERATOR);
        browser.pressIn("section.database", "Statements and locks");
        browser.until("the waits", () -> browser.text("dialog").contains("Idle session 9 of shop"));
        assertThat(browser.text("dialog"))
                .contains("<b>UPDATE</b> users", "FROM orders", "1.5", "9,000");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void newConsole_showsTheStoredHour() {
        logIn(Role.VIEWER);
        browser.press("Statistics");
        browser.await("The last hour of shop");
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void viewer_seesEverythingButNoActions() {
        logIn(Role.VIEWER);
        assertThat(browser.texts("nav a")).contains("Statistics").doesNotContain("Logs", "Access");
        browser.pressIn("table", "balancer-1");
        browser.until("details", () -> browser.text("dialog").contains("load balancer"));
        assertThat(browser.texts("dialog footer button")).isEmpty();
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void configuration_isCheckedAppliedAndRolledBack() throws IOException {
        logIn(Role.ADMIN);
        browser.go(address() + "#/configuration/balancer-1/haproxy.cfg");
        browser.until("its text", () -> draft().contains("balance roundrobin"));
        String before = draft();
        write(before.replace("balance roundrobin", "mistake roundrobin"));
        browser.press("Check");
        browser.until("the wrong line", () -> !browser.texts(".code-editor .wrong").isEmpty());
        assertThat(draft().lines().toList().get(Integer.parseInt(browser.text(".wrong")) - 1))
                .contains("mistake");

        write(before.replace("balance roundrobin", "balance leastconn"));
        browser.press("Apply");
        browser.until("the difference", () -> browser.texts(".diff .new").size() == 1);
        assertThat(browser.text(".diff .old")).contains("balance roundrobin");
        browser.pressIn("dialog", "balancer-2");
        browser.fill("input[name=why]", "long requests");
        browser.pressIn("dialog footer", "Apply");
        browser.until("the outcome", () -> browser.text("dialog").contains("In force on 2."));
        browser.pressIn("dialog footer", "Close");
        browser.until("it is history", () -> browser.text(".editor").contains("long requests"));

        browser.press("Roll back to this version 2");
        browser.pressIn("dialog footer", "Roll back");
        browser.until("the outcome", () -> browser.text("dialog").contains("In force on 1."));
        browser.pressIn("dialog footer", "Close");
        browser.until("the text of before", () -> draft().equals(before));
    }

    private String draft() {
        return browser.run("return document.querySelector('#draft')?.value ?? ''").toString();
    }

    @Test
    void draft_outlastsALookAtAnotherFile() {
        logIn(Role.ADMIN);
        browser.go(address() + "#/configuration/balancer-1/haproxy.cfg");
        browser.until("its text", () -> draft().contains("balance roundrobin"));
        write("my draft");

        browser.pressIn(".config-layout nav", "balancer-2");
        browser.until("the other text", () -> draft().contains("balance roundrobin"));
        browser.pressIn(".config-layout nav", "balancer-1");

        browser.until("the draft", () -> draft().equals("my draft"));
    }

    @Test
    void refusedToken_keepsItsForm_andTheAuditLogFollows() throws IOException {
        logIn(Role.ADMIN);
        browser.press("Access");
        browser.press("New token");
        browser.fill("dialog input[name=name]", "a/b");
        browser.key(Keys.ENTER);
        browser.until("the reason", () -> browser.text("dialog [role=alert]").contains("letters"));

        assertThat(browser.run("return document.querySelector('dialog input').value"))
                .isEqualTo("a/b");
        browser.until("the attempt", () -> browser.text("main").contains("POST /tokens"));
    }

    private void write(String text) {
        String literal = new Gson().toJson(text);
        browser.run(
                "const area = document.querySelector('#draft');area.value = "
                        + literal
                        + ";area.dispatchEvent(new Event('input'));");
    }

    @Test
    void lostConnection_isShownAndReconnects() throws IOException {
        logIn(Role.ADMIN);
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), console.port());
        console.close();
        browser.await("The connection to the console is lost.");
        assertThat(browser.text(".lost[role=alert]")).contains("aplomb console --on ");
        assertThat(browser.text("h1")).isEqualTo("The current status is unknown");
        var settings =
                new ConsoleSettings(
                        address, Optional.empty(), directory.resolve("console"), List.of());
        try (Console _ = Console.start(settings, platform)) {
            browser.until(
                    "the platform or the login form",
                    () ->
                            browser.text("h1").equals("All is well")
                                    || browser.text("body").contains("Log in"));
        }
    }

    @Test
    void everyPage_isAccessible() throws IOException {
        logIn(Role.ADMIN);
        nowMs.addAndGet(DEAD_MS);
        String violations = script("accessible.js");
        for (var theme : Map.of("light", 1440, "dark", 500).entrySet()) {
            browser.run("localStorage.setItem('aplomb-theme', '" + theme.getKey() + "')");
            browser.resize(theme.getValue(), 900);
            browser.go(address());
            for (String page : PAGES) {
                browser.go(address() + "#/" + page);
                browser.until(page, () -> !browser.texts("main." + name(page)).isEmpty());
                browser.until("answers", () -> browser.texts(".waiting").isEmpty());
                assertThat((List<?>) browser.run(violations)).as("%s, %s", page, theme).isEmpty();
            }
        }
        assertThat(browser.problems()).isEmpty();
    }

    private static String name(String page) {
        return page.split("/", 2)[0];
    }

    private static String script(String name) throws IOException {
        try (var stream = BrowserTest.class.getResourceAsStream(name)) {
            return new String(
                    Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void language_followsTheBrowserUntilChosen() throws IOException {
        logIn(Role.ADMIN);
        browser.press("Français");
        browser.await("Tout va bien");
        browser.go(address());
        browser.await("Tout va bien");
        assertThat(browser.run("return document.documentElement.lang")).isEqualTo("fr");
    }

    @Test
    void dialog_beforeItsCloseEvent_reopensOnlyForNewContent() {
        Object seen =
                browser.run(
                        """
                        const {show, close, sheet, drawDialog} = await import('/dialog.js');
                        const dialog = document.getElementById('dialog');
                        const closed = new Promise(then => dialog.addEventListener('close', () => setTimeout(then)));
                        show(() => sheet('first', ''));
                        close();
                        drawDialog();
                        const reopened = dialog.open;
                        show(() => sheet('second', ''));
                        await closed;
                        return `${reopened} ${dialog.querySelector('h2')?.textContent}`;
                        """);
        assertThat(seen).isEqualTo("false second");
    }

    /** Uses seeded random texts with few distinct lines. */
    @Test
    void diff_transformsOneTextIntoTheOther() {
        Object wrong =
                browser.run(
                        """
                        const {difference} = await import('/diff.js');
                        let seed = 11;
                        const next = most => (seed = (seed * 48271) % 2147483647) % most;
                        const text = () => Array.from({length: next(12) + 1}, () => 'abcd'[next(4)]);
                        const wrong = [];
                        for (let round = 0; round < 2000; round += 1) {
                          const [before, after] = [text(), text()];
                          const lines = difference(before.join('\\n'), after.join('\\n')).filter(Boolean);
                          const count = how => lines.filter(line => line.how === how).length;
                          const there = line => (line.how === '-' ? before : after)[line.line - 1];
                          const same = before.join() === after.join();
                          if (same !== (lines.length === 0)
                              || before.length - count('-') !== after.length - count('+')
                              || lines.some(line => there(line) !== line.text)) {
                            wrong.push([before.join(''), after.join('')]);
                          }
                        }
                        return wrong.slice(0, 5);
                        """);
        assertThat((List<?>) wrong).isEmpty();
    }
}
