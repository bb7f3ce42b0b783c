package io.aplomb.system.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.DocumentedFile;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The steps that operate the platform of {@link SeparatedApplications} from outside: with {@code
 * --lab}, and through OpenSSH from the lab's client. Only n2 runs sshd, so each command must pass
 * over n1.
 */
record LaptopSteps(PlatformLab lab, Path directory) {
    private static final String START_SSHD =
            """
            set -e; mkdir ssh; cd ssh
            for key in host user; do ssh-keygen -q -t ed25519 -N '' -f $key; done
            echo "192.0.2.12 $(cat host.pub)" >known_hosts
            printf '#!/bin/sh\\nexec %s -F none -l root -i %%s -o UserKnownHostsFile=%%s "$@"\\n' $PWD/user $PWD/known_hosts >ssh
            chmod +x ssh
            aplomb lab exec n2 sh -c 'mkdir -p /run/sshd; exec %s -f /dev/null -h $0/host -E $0/log \
            -o AuthorizedKeysFile=$0/user.pub -o StrictModes=no -o SetEnv=PATH=$PATH' $PWD
            """;

    void run() throws Exception {
        assertThat(lab.must("aplomb app releases payroll --lab")).contains("RELEASE");
        assertThat(lab.must("cd /; aplomb db status --lab")).contains("n1", "n2");
        assertThat(lab.must("aplomb volume heal --lab")).contains("files");
        startSshd();

        assertThat(lab.must(onLaptop("aplomb status") + " || test $? = 1"))
                .contains(
                        "Running on n2 of separation",
                        "separation is serving",
                        "application payroll");
        assertThat(lab.must(onLaptop("aplomb pcs status"))).contains("Online: [ n1 n2 ]");
        assertThat(lab.must(onLaptop("aplomb apply"))).contains("No changes");
        assertThat(
                        lab.must(
                                onLaptop(
                                        "python3 answer.py 'aplomb db switchover' 'Move the primary from n2 to n1' y")))
                .containsPattern("n1 +primary");
        checkInputAndExitCode();
        checkReport();
        checkInterruption();
        checkDatabaseGuide();
    }

    void startSshd() throws Exception {
        lab.must(START_SSHD.formatted(RequiredTool.path("ssh"), RequiredTool.path("sshd")));
    }

    String onLaptop(String script) throws Exception {
        Path file = Files.createTempFile(directory, "laptop", ".sh");
        Files.writeString(file, "cd %1$s; PATH=%1$s/ssh:$PATH\n%2$s".formatted(directory, script));
        return "aplomb lab exec client sh " + file;
    }

    private void checkInputAndExitCode() throws Exception {
        PlatformLab.Outcome outcome =
                lab.run(
                        onLaptop(
                                """
                                cd /; echo typed | aplomb app run payroll --file $OLDPWD/platform.yaml -- \
                                sh -c 'echo "$(cat) $1"; exit 7' sh "it's --lab *"
                                """));

        assertThat(outcome.output()).endsWith("typed it's --lab *\n");
        assertThat(outcome.exitCode()).isEqualTo(7);
    }

    /**
     * The blog's own database stands for the former server, whose password is then stored already.
     */
    private void checkDatabaseGuide() throws Exception {
        List<String> commands = DocumentedFile.examples("docs/guides/daily-database.md", "sh");
        assertThat(DocumentedFile.examples("docs/fr/base-au-quotidien.md", "sh"))
                .isEqualTo(commands);
        String script =
                String.join("\n", commands)
                        .replace("aplomb secret set old-password", "")
                        .replace("old-password", "database-password-blog")
                        .replace("old.example.org", "192.0.2.11");

        assertThat(lab.must(onLaptop("set -e\n" + script) + " </dev/null"))
                .containsSubsequence(
                        "2 posts",
                        "Wrote blog.sql.gz",
                        "Imported 1 table with 2 rows into blog",
                        "Imported 1 table with 2 rows into blog",
                        "No session on n1 waits for a lock");
    }

    private void checkReport() throws Exception {
        lab.must(onLaptop("aplomb report report.zip"));

        try (ZipFile archive = new ZipFile(directory.resolve("report.zip").toFile())) {
            assertThat(archive.stream().map(ZipEntry::getName))
                    .anyMatch(name -> name.endsWith("/version.txt"));
        }
        assertThat(lab.must("aplomb lab exec n2 ls /var/tmp")).doesNotContain("aplomb-bundle");
    }

    /** A shell starts a background job with SIGINT ignored, so this sends SIGTERM. */
    private void checkInterruption() throws Exception {
        lab.must(
                onLaptop(
                        """
                        : >run.txt; aplomb app run payroll -- sh -c 'echo begun; exec sleep 4711' >run.txt &
                        until grep -q begun run.txt || ! kill -0 $!; do sleep 0.1; done
                        kill $!; wait; grep begun run.txt
                        """));

        Polling.await(
                "the end of the program on n2",
                () -> lab.run("aplomb lab exec n2 pgrep -fx 'sleep 4711'").exitCode() == 1,
                () -> "");
    }
}
