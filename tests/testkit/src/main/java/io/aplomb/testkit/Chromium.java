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
 * A real browser without a window, for tests of web pages. People find things by what they read, so
 * tests do: by the words on buttons, links and fields.
 */
public final class Chromium implements AutoCloseable {

    /** Long, for machines that do much else; a page that is ready is not waited for. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** It keeps a reference, for loggers without one forget their level. */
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
    private final Path folder;

    private Chromium(ChromeDriver driver, Path folder) {
        this.driver = driver;
        this.folder = folder;
    }

    /**
     * Starts one that speaks English; skips the test where there is none.
     *
     * @param folder empty and the browser's alone, for what it keeps
     */
    public static Chromium start(Path folder) {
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
                "--user-data-dir=" + folder.toAbsolutePath());
        if (isRoot()) {
            options.addArguments("--no-sandbox"); // which Chromium refuses to root
        }
        var logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.WARNING);
        options.setCapability("goog:loggingPrefs", logs);
        ChromeDriverService service =
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(program.toFile())
                        .usingPort(Ports.free())
                        .withTimeout(PATIENCE)
                        .withSilent(true)
                        .build();
        return new Chromium(new ChromeDriver(service, options), folder);
    }

    private static boolean isRoot() {
        try {
            return (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid") == 0;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Goes to an address. */
    public void go(String address) {
        driver.get(address);
    }

    /** Forgets who is logged in on the host of the page that is shown. */
    public void forget() {
        driver.manage().deleteAllCookies();
    }

    /** Makes the window so wide and high, in pixels. */
    public void resize(int width, int height) {
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /** Waits until these words can be read on the page. */
    public void await(String words) {
        until("'" + words + "' on the page", () -> text("body").contains(words));
    }

    /** Waits until something is so. */
    public void until(String what, Supplier<Boolean> isSo) {
        try {
            new WebDriverWait(driver, PATIENCE, Duration.ofMillis(20))
                    .ignoring(StaleElementReferenceException.class)
                    .ignoring(ElementNotInteractableException.class)
                    .until(_ -> isSo.get());
        } catch (TimeoutException late) {
            throw new AssertionError(
                    "not seen: " + what + "; the page says:\n" + text("body") + "\n" + problems(),
                    late);
        }
    }

    /** What can be read of the first element that a selector finds; empty for none. */
    public String text(String selector) {
        List<String> all = texts(selector);
        return all.isEmpty() ? "" : all.getFirst();
    }

    /** What can be read of every element that a selector finds. */
    public List<String> texts(String selector) {
        // One question for all: a question for each row of a long table takes seconds.
        var found = (List<?>) driver.executeScript(TEXTS, selector);
        return Objects.requireNonNull(found).stream().map(String::valueOf).toList();
    }

    /**
     * Presses the first button or link with this name that can be seen, as soon as it is enabled.
     */
    public void press(String name) {
        pressIn("body", name);
    }

    /** The same within what a selector finds. */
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

    /** Replaces what a field has, as somebody would who types. */
    public void fill(String selector, String text) {
        until(selector, () -> !driver.findElements(By.cssSelector(selector)).isEmpty());
        WebElement field = driver.findElement(By.cssSelector(selector));
        field.sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
    }

    /** Presses a key where the focus is. */
    public void key(Keys key) {
        driver.switchTo().activeElement().sendKeys(key);
    }

    /**
     * Runs a script, which may wait, and returns what it returns.
     *
     * @param script the body of an async function
     */
    public Object run(String script) {
        Object answer =
                driver.executeAsyncScript(
                        "const done = arguments[arguments.length - 1];(async () => {"
                                + script
                                + "})().then(value => done({value}), error => done({error:"
                                + " String(error)}));");
        if (answer instanceof Map<?, ?> told) {
            if (told.get("error") != null) {
                throw new JavascriptException(String.valueOf(told.get("error")));
            }
            return told.get("value") == null ? "" : told.get("value");
        }
        throw new AssertionError("no answer: " + answer);
    }

    /** A picture of the window. */
    public void photograph(Path file) throws IOException {
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    /**
     * What the browser has complained of since the last question, but for the machine's network.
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
        Orphans.end(folder);
    }
}
