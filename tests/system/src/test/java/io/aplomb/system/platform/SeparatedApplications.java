package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The lab of tests/soak/platform/separation, whose two applications run any shell command. */
record SeparatedApplications(PlatformLab lab, Path directory) {
    /** The work of a test. */
    interface Checks {
        void run(SeparatedApplications platform) throws Exception;
    }

    /**
     * Builds the platform, runs the checks, and removes the lab.
     *
     * @param edit a script of sed(1) for the platform file
     */
    static void inLab(Path directory, String edit, Checks checks) throws Exception {
        PlatformLab lab = new PlatformLab(directory);
        try {
            lab.must("cp -r separation/. . && sed -i '%s' platform.yaml".formatted(edit));
            lab.must("aplomb lab up platform.yaml");
            checks.run(new SeparatedApplications(lab, directory));
        } finally {
            lab.printLogsAndRemove();
        }
    }

    /** Builds the platform with each part on two machines, and with backups and alerts. */
    void startWithBackups() throws Exception {
        List.of("psql", "glusterd", "restic", "sshd").forEach(RequiredTool::path);
        lab.must(
                """
                cp -r separation/. .
                sed -i 's/on: n1,/on: [n1, n2],/' platform.yaml
                echo 'backups: {to: "sftp:backup@vault.example.org:/backups", credentials: vault}' >>platform.yaml
                echo 'alerts: {mail: ops@example.org}' >>platform.yaml
                aplomb lab up platform.yaml --keep backups,alerts
                """);
    }

    /** Returns the output and the errors of a command that an application runs on n1. */
    String as(String application, String command) throws Exception {
        Path script = Files.writeString(directory.resolve("command"), command);
        int port = application.equals("blog") ? 8081 : 8082;
        return lab.onClient(
                "curl -sS -m 60 --data-binary @%s http://192.0.2.11:%d/".formatted(script, port));
    }

    /**
     * Checks that only the payroll reaches its table, also on another primary.
     *
     * @param client a command that ends before its SQL, with %s for the user and the database
     */
    void checkDatabases(String client) throws Exception {
        String own = client.formatted("$DATABASE_USER", "$DATABASE_NAME");
        String select = " 'SELECT amount FROM salaries'";
        as(
                "payroll",
                own
                        + " 'CREATE TABLE salaries (amount integer PRIMARY KEY); INSERT INTO salaries VALUES (1000)'");
        lab.must("aplomb db switchover --to n2 --lab");

        assertThat(as("payroll", own + select)).isEqualTo("1000\n");
        assertThat(as("blog", own + " 'SELECT 7'")).isEqualTo("7\n");
        String refusal = "no pg_hba.conf entry|denied|authentication failed";
        assertThat(as("blog", client.formatted("blog", "payroll") + select))
                .containsPattern(refusal);
        assertThat(as("blog", client.formatted("payroll", "payroll") + select))
                .containsPattern(refusal);
    }

    /**
     * Checks that db status names the payroll, and only it, once that has changed its password.
     *
     * @param client as for {@link #checkDatabases}
     * @param statement the SQL with which a user changes its own password
     */
    void checkChangedPassword(String client, String statement) throws Exception {
        assertThat(lab.must("aplomb db status --lab")).doesNotContain("The user");

        as("payroll", client.formatted("payroll", "payroll") + " \"" + statement + '"');

        assertThat(lab.must("aplomb db status --lab"))
                .contains("The user payroll cannot log in with the secret database-password")
                .doesNotContain("The user blog");
    }
}
