package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.DocumentedFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The commands of the guide to rehearsals, on the platform of {@link SeparatedApplications}. They
 * run on the laptop of {@link LaptopSteps}, which reaches one of the two nodes, and so their labs
 * are inside the lab. {@code tests/soak/rehearsal} has the other findings, and the other engines.
 */
record RehearsalSteps(PlatformLab lab, SeparatedApplications platform) {
    private static final String GUIDE = "docs/guides/rehearsal.md";
    private static final String PSQL = "psql $DATABASE_URL -Atc ";

    /** The machines of an inner lab cannot see the directory in which the client has its labs. */
    private static final String OWN_LABS = "export APLOMB_LABS=$PWD/in\n";

    void rehearse() throws Exception {
        List<String> commands = DocumentedFile.examples(GUIDE, "sh");
        for (String language : List.of("sh", "yaml", "text")) {
            assertThat(DocumentedFile.examples("docs/fr/repetition.md", language))
                    .isEqualTo(DocumentedFile.examples(GUIDE, language));
        }
        platform.as(
                "payroll",
                "echo logo >$FILES/logo; "
                        + PSQL
                        + "\"CREATE TABLE users AS SELECT 7 AS id, 'real' AS email;"
                        + " CREATE TABLE visits (id int) PARTITION BY HASH (id); CREATE MATERIALIZED VIEW totals AS SELECT 1\"");
        lab.must(lab.on("n1", "aplomb backup run files; aplomb backup run database"));
        // The inner labs would inherit the client's markers of the parts that this lab keeps.
        lab.must(
                lab.on(
                        "client",
                        "rm -f /etc/lab/keep-*; mkdir /srv/lab-backups; mount --bind $SHARED_DISK/backups /srv/lab-backups"));
        LaptopSteps laptop = new LaptopSteps(lab, platform.directory());
        lab.must(laptop.onLaptop(commands.get(0)));
        checkRehearsal(laptop, commands.get(1));
    }

    /** It uses the data and the key of {@link #rehearse}. */
    void refresh() throws Exception {
        checkRefresh(
                new LaptopSteps(lab, platform.directory()),
                DocumentedFile.examples(GUIDE, "sh").get(2));
        assertThat(platform.as("payroll", PSQL + "'TABLE users'")).isEqualTo("7|real\n");
    }

    private void checkRehearsal(LaptopSteps laptop, String command) throws Exception {
        Path file = platform.directory().resolve("platform.yaml");
        String original = Files.readString(file);
        String release =
                "release: 'psql $DATABASE_URL -c \"ALTER TABLE users DROP email\" -c \"LOCK visits IN EXCLUSIVE MODE;"
                        + " REFRESH MATERIALIZED VIEW totals; SELECT pg_sleep(4)\"', ";
        Files.writeString(
                file,
                original.replace("port: 8082", release + "port: 8082")
                        .replace("{BANK_KEY", "{NEW: one, BANK_KEY"));

        PlatformLab.Outcome outcome = lab.run(laptop.onLaptop(OWN_LABS + command + " </dev/null"));

        Files.writeString(file, original);
        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.output().lines().filter(line -> line.startsWith("FAILED")))
                .singleElement()
                .asString()
                .contains("writes to payroll.visits were blocked for", "reads of payroll.totals");
        assertThat(outcome.output())
                .contains(
                        "removed payroll.users.email",
                        "after the release command, and after the rollback");
        assertThat(lab.must("aplomb status --lab || test $? = 1"))
                .containsPattern("rebuild: +rehearsed");
    }

    /** The staging platform is a lab whose machine is empty. */
    private void checkRefresh(LaptopSteps laptop, String command) throws Exception {
        Files.writeString(
                platform.directory().resolve("staging.yaml"),
                String.join("\n", DocumentedFile.examples(GUIDE, "yaml"))
                        .replace("staging: {", "staging: {uploads: true, ")
                        .replace("  web:", "  blog: {mask: 'true'}\n  payroll:"));
        String script =
                """
                set -e; trap 'aplomb lab down staging' EXIT
                aplomb lab up staging.yaml --empty
                %s --lab
                aplomb app run payroll --file staging.yaml --lab -- sh -c 'echo; cat $FILES/logo; %s "TABLE users"; echo $BANK_KEY'
                """;

        assertThat(
                        lab.must(
                                laptop.onLaptop(OWN_LABS + script.formatted(command, PSQL))
                                        + " </dev/null"))
                .contains("\nlogo\n7|7@example.org\n")
                .doesNotContain(platform.as("payroll", "echo $BANK_KEY").strip());
    }
}
