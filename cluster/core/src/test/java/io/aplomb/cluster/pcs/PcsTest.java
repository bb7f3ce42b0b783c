package io.aplomb.cluster.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.model.Element;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the pcs entry point: errors, help and output formats. */
final class PcsTest {

    private static final String CIB =
            """
            <cib><configuration><crm_config/><nodes/><resources>
            <primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>
            </resources><constraints/></configuration><status/></cib>
            """;

    private static PcsResult run(String... args) {
        Element cib = CibReader.readAsWritten(CIB, "cib", new Diagnostics()).orElseThrow();
        OffsetDateTime now = OffsetDateTime.parse("2026-01-01T00:00:00Z");
        return Pcs.run(new PcsRequest(cib, List.of(args), false, now, AgentCatalog.none()));
    }

    @Test
    void run_unknownCommand_isRefusedWithSuggestion() {
        assertThat(run("resuorce", "meta", "a", "x=1"))
                .isInstanceOfSatisfying(
                        PcsResult.Refused.class,
                        refused ->
                                assertThat(refused.errors())
                                        .contains(
                                                "Error: unknown command 'resuorce', did you mean"
                                                        + " 'resource'?"));
        assertThat(run("resource", "mta", "a", "x=1"))
                .isInstanceOfSatisfying(
                        PcsResult.Refused.class,
                        refused ->
                                assertThat(refused.errors())
                                        .contains(
                                                "Error: unknown command 'resource mta', did you"
                                                        + " mean 'resource meta'?"));
    }

    @Test
    void run_unknownOption_isRefused() {
        assertThat(run("resource", "meta", "a", "x=1", "--frce"))
                .isInstanceOfSatisfying(
                        PcsResult.Refused.class,
                        refused ->
                                assertThat(refused.errors())
                                        .contains("Error: option --frce not recognized"));
    }

    @Test
    void run_change_returnsChangedCib() {
        assertThat(run("resource", "meta", "a", "x=1"))
                .isInstanceOfSatisfying(
                        PcsResult.Changed.class,
                        changed ->
                                assertThat(
                                                changed.cib()
                                                        .childOrEmpty("configuration")
                                                        .childOrEmpty("resources")
                                                        .childOrEmpty("primitive")
                                                        .childOrEmpty("meta_attributes")
                                                        .childOrEmpty("nvpair")
                                                        .id())
                                        .isEqualTo("a-meta_attributes-x"));
    }

    @Test
    void run_helpOption_printsTheSyntax() {
        assertThat(run("resource", "meta", "--help"))
                .isInstanceOfSatisfying(
                        PcsResult.Printed.class,
                        printed -> assertThat(printed.output()).contains("meta <resource id"));
    }

    @Test
    void lists_haveJsonFormat() {
        assertThat(run("constraint", "--output-format", "json"))
                .isInstanceOfSatisfying(
                        PcsResult.Printed.class,
                        printed ->
                                assertThat(printed.output())
                                        .isEqualTo(
                                                "{\"location\": [], \"location_set\": [],"
                                                        + " \"colocation\": [], \"colocation_set\": [],"
                                                        + " \"order\": [], \"order_set\": [],"
                                                        + " \"ticket\": [], \"ticket_set\": []}\n"));
    }

    @Test
    void alert_builtInTransport_acceptsOnlyItsOptions() {
        assertThat(
                        run(
                                "alert",
                                "create",
                                "path=aplomb:webhook",
                                "options",
                                "secret-file=/etc/key",
                                "header.X-Team=ops",
                                "meta",
                                "timeout=5s"))
                .isInstanceOf(PcsResult.Changed.class);
        assertThat(errors("alert", "create", "path=aplomb:mial"))
                .contains("Error: there is no 'aplomb:mial', did you mean 'aplomb:mail'?");
        assertThat(errors("alert", "create", "path=aplomb:mail", "options", "sever=a"))
                .first()
                .asString()
                .startsWith(
                        "Error: aplomb:mail has no option 'sever', did you mean 'server'? (it has");
    }

    private static List<String> errors(String... args) {
        return ((PcsResult.Refused) run(args)).errors();
    }
}
