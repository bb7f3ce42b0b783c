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

            This page is generated from the table in the module `foundation/http`. A refused request gets 400 unless
            another status is given, and its connection is closed. A refused response gives the client 502.

            `option accept-invalid-http-request` and `option accept-invalid-http-response` select the *relaxed mode*.
            An nginx configuration accepts those requests of the relaxed mode that nginx accepts, if their framing
            is clear, and refuses Content-Length with Transfer-Encoding.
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
        for (Violation.Rule rule : Violation.Rule.values()) {
            String title =
                    switch (rule) {
                        case NEVER -> "Always refused";
                        case RELAXED -> "Refused except in relaxed mode";
                        case UNAMBIGUOUS ->
                                "Refused only with `h1-dialect rfc`, and not in relaxed mode";
                        case ALWAYS -> "Always accepted";
                    };
            out.append("\n## ").append(title).append("\n\n");
            for (Violation row : Violation.values()) {
                if (row.rule() == rule) {
                    out.append(entry(row));
                }
            }
        }
        return out.toString();
    }

    private static String entry(Violation row) {
        String where =
                switch (row.scope()) {
                    case REQUEST -> "requests, ";
                    case RESPONSE -> "responses, ";
                    case BOTH -> "";
                };
        String status = row.status() == 400 ? "" : ", status " + row.status();
        return "- `%s` (%s%s%s): %s\n"
                .formatted(row.name(), where, row.section(), status, row.description());
    }
}
