package io.aplomb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.JavascriptException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.TimeoutException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * A headless browser for testing web pages. Like users, tests locate buttons, links and fields by
 * their visible text. Not thread-safe.
 */
public final class Chromium implements AutoCloseable {

    /** Generous for busy machines; a page that is ready causes no wait. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** A strong reference, since an unreferenced logger loses its level. */
    private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

    private static final String TEXTS =
            """
            return Array.from(document.querySelectorAll(arguments[0]), each => each.innerText.trim())\
            """;

    private static final String NAMED =
            """
            const can = 'a, button, label, summary';
            const all = [...document.querySelectorAll(arguments[0])]
              .flatMap(part => [...part.querySelectorAll(can)]);
            return all.find(each => each.checkVisibility() && !each.disabled
              && each.innerText.trim().replaceAll(/\\s+/g, ' ') === arguments[1])\
            """;

    private final ChromeDriver driver;
    private final Path directory;

    private Chromium(ChromeDriver driver, Path directory) {
        this.driver = driver;
        this.directory = directory;
    }

    /**
     * Starts a browser with English as its language. Skips the test if none is installed.
     *
     * @param directory an empty directory for the browser's profile
     */
    public static Chromium start(Path directory) {
        Path browser = RequiredTool.path("chromium");
        Path program = RequiredTool.path("chromedriver");
        SELENIUM.setLevel(Level.SEVERE);
        var options = new ChromeOptions();
        options.setBinary(browser.toFile());
        options.addArguments(
                "--headless=new",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                "--lang=en",
                "--window-size=1440,1000",
                "--user-data-dir=" + directory.toAbsolutePath());
        if (isRoot()) {
            options.addArguments("--no-sandbox"); // Chromium refuses to run its sandbox as root.
        }
        var logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.WARNING);
        options.setCapability("goog:loggingPrefs", logs);
        ChromeDriverService service =
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(program.toFile())
                        .usingPort(Ports.free())
                        .withTimeout(TIMEOUT)
                        .withSilent(true)
                        .build();
        return new Chromium(new ChromeDriver(service, options), directory);
    }

    private static boolean isRoot() {
        try {
            return (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid") == 0;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Navigates to a URL. */
    public void go(String address) {
        driver.get(address);
    }

    /** Deletes the cookies of the current page's host, which logs the user out. */
    public void deleteCookies() {
        driver.manage().deleteAllCookies();
    }

    /** Sets the window size in pixels. */
    public void resize(int width, int height) {
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /** Waits until the page shows the text. */
    public void await(String expected) {
        until("'" + expected + "' on the page", () -> text("body").contains(expected));
    }

    /** Waits until a condition holds. */
    public void until(String description, Supplier<Boolean> condition) {
        try {
            new WebDriverWait(driver, TIMEOUT, Duration.ofMillis(20))
                    .ignoring(StaleElementReferenceException.class)
                    .ignoring(ElementNotInteractableException.class)
                    .until(_ -> condition.get());
        } catch (TimeoutException late) {
            throw new AssertionError(
                    "not seen: "
                            + description
                            + "; the page says:\n"
                            + text("body")
                            + "\n"
                            + problems(),
                    late);
        }
    }

    /** Returns the visible text of the first matching element; empty if there is none. */
    public String text(String selector) {
        List<String> all = texts(selector);
        return all.isEmpty() ? "" : all.getFirst();
    }

    /** Returns the visible text of every matching element. */
    public List<String> texts(String selector) {
        // One call for all elements: a call per row takes seconds for a long table.
        var found = (List<?>) driver.executeScript(TEXTS, selector);
        return Objects.requireNonNull(found).stream().map(String::valueOf).toList();
    }

    /** Clicks the first visible button or link with this text, as soon as it is enabled. */
    public void press(String name) {
        pressIn("body", name);
    }

    /** Like {@link #press}, but only within the matching elements. */
    public void pressIn(String selector, String name) {
        until(
                "something named '" + name + "' to press in " + selector,
                () -> {
                    if (driver.executeScript(NAMED, selector, name) instanceof WebElement found) {
                        found.click();
                        return true;
                    }
                    return false;
                });
    }

    /** Replaces a field's content by typing. */
    public void fill(String selector, String text) {
        until(selector, () -> !driver.findElements(By.cssSelector(selector)).isEmpty());
        WebElement field = driver.findElement(By.cssSelector(selector));
        field.sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
    }

    /** Sends a key to the focused element. */
    public void key(Keys key) {
        driver.switchTo().activeElement().sendKeys(key);
    }

    /**
     * Runs an asynchronous script and returns its result.
     *
     * @param script the body of an async function
     */
    public Object run(String script) {
        Object result =
                driver.executeAsyncScript(
                        "const done = arguments[arguments.length - 1];(async () => {"
                                + script
                                + "})().then(value => done({value}), error => done({error:"
                                + " String(error)}));");
        if (result instanceof Map<?, ?> reply) {
            if (reply.get("error") != null) {
                throw new JavascriptException(String.valueOf(reply.get("error")));
            }
            return reply.get("value") == null ? "" : reply.get("value");
        }
        throw new AssertionError("no answer: " + result);
    }

    /** Saves a screenshot of the window. */
    public void screenshot(Path file) throws IOException {
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    /**
     * Returns the browser's warnings and errors since the last call, except for network changes on
     * the host.
     */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (LogEntry entry : driver.manage().logs().get(LogType.BROWSER)) {
            if (!entry.getMessage().contains("ERR_NETWORK_CHANGED")) {
                problems.add(entry.getMessage());
            }
        }
        return problems;
    }

    @Override
    public void close() {
        driver.quit();
        LeftoverProcesses.killAll(directory);
    }
}
