package io.aplomb.console.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.console.RunningConsole;
import io.aplomb.console.access.Role;
import io.aplomb.console.demo.FakePlatform;
import io.aplomb.testkit.Chromium;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.SystemTest;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the screenshots of docs/guides/console.md and checks their size. They go to the module's
 * target directory. To replace the published ones, run {@code APLOMB_PICTURES=docs/pictures ./mvnw
 * -Psystem test -pl console -am -Dtest=PicturesTest}.
 */
@SystemTest
class PicturesTest {

    private static final int MAX_BYTES = 150_000;

    /** A time at which the fake platform's server shop-07 is down. */
    private static final long DEAD_MS = 35_000;

    @TempDir private Path directory;

    @Test
    void screenshots_areRegenerated() throws IOException {
        var nowMs = new AtomicLong(System.currentTimeMillis() - DEAD_MS);
        var platform = new FakePlatform(nowMs::get);
        try (var console = RunningConsole.start(directory.resolve("console"), platform);
                Chromium browser = Chromium.start(directory.resolve("browser"))) {
            String place = "http://127.0.0.1:" + console.port() + "/";
            browser.resize(1280, 860);
            browser.go(place);
            browser.fill("input[name=token]", console.token(Role.ADMIN));
            browser.press("Log in");
            browser.pressIn("table", "balancer-1");
            browser.pressIn("dialog footer", "Standby");
            browser.await("Put balancer-1 on standby?");
            save(browser, "console-question");
            browser.pressIn("dialog footer", "Cancel");

            nowMs.addAndGet(DEAD_MS);
            browser.await("shop/shop-07 is down");
            browser.run("scrollTo(0, 0)");
            save(browser, "console-platform");
            browser.press("Français");
            browser.await("Un service utilisé est en panne");
            save(browser, "console-plateforme");
            browser.press("English");

            browser.go(place + "#/configuration/balancer-1/haproxy.cfg");
            browser.until("a text", () -> !browser.texts("#draft").isEmpty());
            browser.run(
                    """
                    const draft = document.querySelector('#draft');
                    draft.value = draft.value.replace('roundrobin', 'leastconn');
                    draft.dispatchEvent(new Event('input'));
                    """);
            browser.press("Apply");
            browser.await("Apply haproxy.cfg?");
            save(browser, "console-apply");

            browser.run("localStorage.setItem('aplomb-theme', 'dark')");
            browser.go(place);
            browser.go(place + "#/availability");
            browser.await("What the classes mean");
            save(browser, "console-availability");
        }
    }

    private void save(Chromium browser, String name) throws IOException {
        Path shot = directory.resolve(name + ".png");
        browser.screenshot(shot);
        String wanted = System.getenv().getOrDefault("APLOMB_PICTURES", "console/target/pictures");
        Path target = ProjectDirectory.root().resolve(wanted).resolve(name + ".png").normalize();
        Files.createDirectories(target.getParent());
        write(toPalette(ImageIO.read(new ByteArrayInputStream(Files.readAllBytes(shot)))), target);
        assertThat(Files.size(target)).as(name).isLessThan(MAX_BYTES);
    }

    /**
     * Reduces the image to its 256 most frequent colours; pages have few apart from antialiasing.
     */
    private static BufferedImage toPalette(BufferedImage image) {
        int[] pixels =
                image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
        Map<Integer, Integer> counts = new HashMap<>();
        for (int pixel : pixels) {
            counts.merge(pixel, 1, Integer::sum);
        }
        int[] palette =
                counts.entrySet().stream()
                        .sorted(Map.Entry.<Integer, Integer>comparingByValue().reversed())
                        .limit(256)
                        .mapToInt(Map.Entry::getKey)
                        .toArray();
        Map<Integer, Integer> nearest = new HashMap<>();
        var few =
                new BufferedImage(
                        image.getWidth(),
                        image.getHeight(),
                        BufferedImage.TYPE_BYTE_INDEXED,
                        new IndexColorModel(8, palette.length, palette, 0, false, -1, 0));
        for (int i = 0; i < pixels.length; i++) {
            int index = nearest.computeIfAbsent(pixels[i], colour -> nearest(palette, colour));
            few.getRaster().setSample(i % image.getWidth(), i / image.getWidth(), 0, index);
        }
        return few;
    }

    private static int nearest(int[] palette, int colour) {
        int best = 0;
        for (int i = 1; i < palette.length; i++) {
            best = distance(palette[i], colour) < distance(palette[best], colour) ? i : best;
        }
        return best;
    }

    private static int distance(int one, int other) {
        int sum = 0;
        for (int shift = 0; shift <= 16; shift += 8) {
            int difference = (one >> shift & 0xff) - (other >> shift & 0xff);
            sum += difference * difference;
        }
        return sum;
    }

    private static void write(BufferedImage image, Path target) throws IOException {
        ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
        ImageWriteParam how = writer.getDefaultWriteParam();
        how.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        how.setCompressionQuality(0); // Maximum compression; PNG is lossless.
        var bytes = new ByteArrayOutputStream();
        try (var stream = ImageIO.createImageOutputStream(bytes)) {
            writer.setOutput(stream);
            writer.write(null, new IIOImage(image, null, null), how);
        } finally {
            writer.dispose();
        }
        Files.write(target, bytes.toByteArray());
    }
}
