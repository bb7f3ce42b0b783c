package io.aplomb.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks the page in docs/ that is generated from {@link Violation}. */
class CompliancePageTest {
    private static final String INTRODUCTION =
            """
            # What is refused in HTTP/1.x messages

            Generated from the table in the module `foundation/http`; every row has messages in its tests.

            A refused request is answered with the status in its row and the connection is closed. A refused
            response is answered to the client with 502. *relaxed* means: refused by default, let pass with
            `option accept-invalid-http-request` (for requests) or `option accept-invalid-http-response` (for
            responses). *tolerated* means: let pass in every mode, repaired where the row says so.
            *unambiguous* means: let pass as HAProxy does; *relaxed* with `h1-dialect rfc`.
            An nginx configuration accepts the *relaxed* and *unambiguous* requests that nginx accepts, if
            their framing is clear, and refuses Content-Length with Transfer-Encoding.

            | row | in | wrong | section | treatment |
            |---|---|---|---|---|
            """;

    @Test
    void page_committed_matchesTheViolationTable() throws IOException {
        Path page = ProjectDirectory.root().resolve("docs/reference/http-compliance.md");
        String generated = render();
        if (Boolean.parseBoolean(System.getenv("APLOMB_GOLDEN_RECORD"))) {
            Files.writeString(page, generated);
        }
        assertThat(page)
                .as("run this test with APLOMB_GOLDEN_RECORD=true in the environment")
                .hasContent(generated);
    }

    private static String render() {
        StringBuilder out = new StringBuilder(INTRODUCTION);
        for (Violation row : Violation.values()) {
            String where =
                    switch (row.scope()) {
                        case REQUEST -> "request";
                        case RESPONSE -> "response";
                        case BOTH -> "both";
                    };
            String treatment =
                    switch (row.rule()) {
                        case NEVER -> "refused, " + row.status();
                        case RELAXED -> "relaxed, " + row.status();
                        case UNAMBIGUOUS -> "unambiguous";
                        case ALWAYS -> "tolerated";
                    };
            out.append("| ")
                    .append(
                            String.join(
                                    " | ",
                                    row.name(),
                                    where,
                                    row.description(),
                                    row.section(),
                                    treatment))
                    .append(" |\n");
        }
        return out.toString();
    }
}
