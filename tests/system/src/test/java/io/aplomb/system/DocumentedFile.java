package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** Extractor for a file shown in a documentation page, in a block with a line {@code # NAME}. */
public final class DocumentedFile {
    private static final String FENCE = "```";

    private DocumentedFile() {}

    /** Returns the text that a reader would copy. */
    public static String text(String page, String name) throws IOException {
        List<String> lines = Files.readAllLines(ProjectDirectory.root().resolve(page));
        int named = lines.indexOf("# " + name);
        assertThat(named).as("%s shows %s", page, name).isPositive();
        int start = named;
        while (!lines.get(start - 1).startsWith(FENCE)) {
            start--;
        }
        List<String> after = lines.subList(start, lines.size());
        return String.join("\n", after.subList(0, after.indexOf(FENCE))) + "\n";
    }

    /** Returns the lines of all blocks of a page that are in a language, such as {@code sh}. */
    public static List<String> examples(String page, String language) throws IOException {
        return Pattern.compile(FENCE + language + "\n(.*?)" + FENCE, Pattern.DOTALL)
                .matcher(Files.readString(ProjectDirectory.root().resolve(page)))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }
}
