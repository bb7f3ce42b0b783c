package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.Chromium;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The recording and the picture of the README, which are made from a running lab. They go to {@code
 * target/readme}, with the output of the commands.
 *
 * @param directory the directory in which the lab's commands run
 */
record ReadmeRecording(PlatformLab lab, Path directory) {
    private static final Pattern CONSOLE =
            Pattern.compile("(http://\\S+) is the console; its token for this run: (\\S+)");

    /** Runs commands at a terminal, and returns their output. The recording shortens the pauses. */
    String run(String... commands) throws Exception {
        StringBuilder script = new StringBuilder("set -e\n");
        for (String command : commands) {
            script.append("echo '$ %1$s'; %1$s\n".formatted(command));
        }
        Files.writeString(directory.resolve("recorded.sh"), script + "touch succeeded\n");
        // termtosvg stops at the end of its input, and ignores the exit status of its command.
        String output =
                lab.must(
                        "mkfifo keyboard; %s '%s' -g 150x30 -m 100 -M 700 -D 8000 -t window_frame -c 'sh recorded.sh' <>keyboard"
                                .formatted(
                                        RequiredTool.path("termtosvg"),
                                        target("apply-and-drill.svg")));
        Files.writeString(target("apply-and-drill.txt"), output);
        assertThat(directory.resolve("succeeded")).as(output).exists();
        return output;
    }

    /** Takes a picture of the console's first page, once that shows a text. */
    void takePicture(String text) throws Exception {
        Matcher console = CONSOLE.matcher(lab.must("aplomb lab status"));
        assertThat(console.find()).isTrue();
        try (Chromium browser = Chromium.start(directory.resolve("browser"))) {
            browser.resize(1280, 860);
            browser.go(console.group(1));
            browser.await("Token");
            browser.fill("input[name=token]", console.group(2));
            browser.press("Log in");
            browser.await(text);
            browser.screenshot(target("console-wordpress.png"));
        }
    }

    private static Path target(String name) throws Exception {
        return Files.createDirectories(ProjectDirectory.root().resolve("target/readme"))
                .resolve(name);
    }
}
