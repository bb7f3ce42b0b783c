package io.aplomb.cluster.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.notify.AlertTransports;
import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.model.Element;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that the commands in docs/guides/alerts.md are accepted and that it documents every
 * option.
 */
final class AlertPageTest {
    private static final Path PAGE = ProjectDirectory.root().resolve("docs/guides/alerts.md");
    private static final String PROGRAM = "aplomb ";
    private static final OffsetDateTime NOW = OffsetDateTime.parse("2026-01-01T00:00:00Z");

    @Test
    void commands_ofThePage_areAccepted_oneAfterTheOther() throws IOException {
        Element cib =
                CibReader.readAsWritten(
                                "<cib><configuration><crm_config/><nodes/><resources/>"
                                        + "<constraints/></configuration><status/></cib>",
                                "cib",
                                new Diagnostics())
                        .orElseThrow();
        List<String> commands =
                Files.readAllLines(PAGE).stream().filter(line -> line.startsWith(PROGRAM)).toList();
        assertThat(commands).hasSize(8);

        for (String command : commands) {
            List<String> args = List.of(command.substring(PROGRAM.length()).split(" "));
            PcsResult result = Pcs.run(new PcsRequest(cib, args, false, NOW, AgentCatalog.none()));
            assertThat(result).as(command).isInstanceOf(PcsResult.Changed.class);
            cib = ((PcsResult.Changed) result).cib();
        }

        Element alerts = cib.childOrEmpty("configuration").childOrEmpty("alerts");
        assertThat(alerts.children("alert"))
                .hasSize(4)
                .allSatisfy(alert -> assertThat(alert.children("recipient")).hasSize(1));
    }

    @Test
    void options_ofEachTransport_areOnThePage() throws IOException {
        String page = Files.readString(PAGE);

        for (String way : AlertTransports.names()) {
            assertThat(page).contains("### " + AlertTransports.PREFIX + way);
            for (String option : AlertTransports.options(way)) {
                assertThat(page)
                        .as("%s of %s", option, way)
                        .containsPattern("`" + option.replace(".", "\\.") + "(NAME)?`");
            }
        }
    }
}
