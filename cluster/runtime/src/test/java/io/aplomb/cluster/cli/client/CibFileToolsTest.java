package io.aplomb.cluster.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.cli.FileCluster;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests the Pacemaker programs that work on a CIB file, and compares them with the originals. */
class CibFileToolsTest {
    private static final String CIB =
            """
            <cib admin_epoch="0" epoch="1" num_updates="1" validate-with="pacemaker-3.9" crm_feature_set="3.16.1">
              <configuration>
                <crm_config/>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                <resources><primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/></resources>
                <constraints>
                  <rsc_location id="l" rsc="a" node="n1" score="5"/>
                  <rsc_location id="m" rsc="a" node="n2" score="6"/>
                </constraints>
              </configuration>
              <status>
                <node_state id="1" uname="n1"><transient_attributes id="1"><instance_attributes id="s">
                  <nvpair id="f1" name="fail-count-a#monitor_10000" value="2"/>
                  <nvpair id="f2" name="fail-count-a#monitor_100000" value="3"/>
                  <nvpair id="f3" name="fail-count-ab#start_0" value="INFINITY"/>
                </instance_attributes></transient_attributes></node_state>
                <tickets><ticket_state id="t" granted="true" x="y"/><ticket_state id="u" standby="true"/></tickets>
              </status>
            </cib>
            """;
    private static final String NEW = "<rsc_location id='z' rsc='a' node='n1' score='7'/>";
    private static final String PATCH =
            "<diff format='2'>%s<change operation='delete' path='//rsc_location[@id=&apos;l&apos;]'/></diff>"
                    .replace("//", "/cib/configuration/constraints/");
    private static final String FROM_EPOCH =
            "<version><source admin_epoch='0' epoch='%d' num_updates='1'/><target admin_epoch='0' epoch='5' num_updates='0'/></version>";
    private static final String UNCHANGED = "l=5 m=6";

    static final List<Case> CASES =
            List.of(
                    edit("-C|-o|constraints|-X|" + NEW, 0, "l=5 m=6 z=7"),
                    edit(
                            "-C|-o|constraints|-X|<constraints>" + NEW + "</constraints>",
                            0,
                            "l=5 m=6 z=7"),
                    edit("-C|-o|constraints|-X|" + NEW.replace("'z'", "'l'"), 108, UNCHANGED),
                    edit("-C|-o|constraints|-X|" + NEW.replace("'a'", "'nothing'"), 78, UNCHANGED),
                    edit("-C|-o|constraints|-X|<unknown id='x'/>", 78, UNCHANGED),
                    edit("-M|-X|<rsc_location id='m' score='9'/>", 0, "l=5 m=9"),
                    edit(
                            "-M|-X|<primitive id='a'><meta_attributes id='am'/></primitive>",
                            0,
                            UNCHANGED),
                    edit("-M|-X|" + NEW, 105, UNCHANGED),
                    edit("-M|-c|-o|constraints|-X|" + NEW, 0, "l=5 m=6 z=7"),
                    edit("-R|-o|constraints|-X|<constraints>" + NEW + "</constraints>", 0, "z=7"),
                    edit("-R|-o|constraints|-X|" + NEW, 105, UNCHANGED),
                    edit("-D|-X|<rsc_location rsc='a' id='m'/>", 0, "l=5"),
                    edit("-D|-X|<rsc_location id='m' score='1'/>", 0, UNCHANGED),
                    edit("-D|-X|<primitive id='a'/>", 78, UNCHANGED),
                    edit("-D|-A|//rsc_location", 0, "m=6"),
                    edit("-d|-A|//rsc_location", 107, UNCHANGED),
                    edit("-d|-f|-A|//rsc_location", 0, ""),
                    edit("-P|-X|" + PATCH.formatted(""), 0, "m=6"),
                    edit("-P|-X|" + PATCH.formatted(FROM_EPOCH.formatted(1)), 0, "m=6"),
                    edit("-P|-X|" + PATCH.formatted(FROM_EPOCH.formatted(0)), 103, UNCHANGED),
                    edit("-P|-X|" + PATCH.formatted(FROM_EPOCH.formatted(2)), 1, UNCHANGED),
                    query("crmadmin|-N", 0, "cluster node: n1 (1)\ncluster node: n2 (2)\n"),
                    query("crm_standby|-N|n1|-G", 0, "scope=status  name=standby value=off\n"),
                    query("crm_standby|-N|n1|-v|on", 0, ""),
                    query("crm_ticket|-l|-t|u", 0, "u\trevoked [standby]\n"),
                    query("crm_ticket|-L|-t|t", 0, "t\tgranted           (granted=true, x=y)\n"),
                    query("crm_ticket|-l|-t|unknown", 105, ""),
                    query("crm_ticket|-q", 0, "State XML:\n\n<tickets>"),
                    query("crm_ticket|-q|-t|u", 0, "State XML:\n\n<ticket_state id=\"u\""),
                    query("crm_ticket|-c", 105, ""),
                    query("crm_ticket|-t|t|-G|granted", 0, "true\n"),
                    query("crm_ticket|-t|u|-G|granted", 105, ""),
                    query("crm_ticket|-t|u|-G|granted|-d|false", 0, "false\n"),
                    query("crm_ticket|-t|u|-g", 4, ""),
                    query("crm_ticket|-t|t|-S|granted|-v|false", 4, ""),
                    query("crm_ticket|-t|t|-r|-f", 0, ""),
                    query("crm_ticket|-g", 64, ""),
                    query("cibadmin|-Ql|-o|nodes", 0, "<nodes>\n  <node id=\"1\""),
                    query("cibadmin|-Q|--xpath|//node", 0, "<xpath-query>\n  <node id=\"1\""),
                    query("cibadmin|-Q|-A|//node[@id='2']/@uname", 0, "<node id=\"2\""),
                    query("cibadmin|-Q|-n|-A|//resources", 0, "<resources/>"),
                    query("cibadmin|-Q|-A|//nothing", 105, ""),
                    query(
                            "crm_failcount|-G|-r|a|-N|n1",
                            0,
                            "scope=status  name=fail-count-a value=5\n"),
                    query("crm_failcount|-G|-r|a|-N|n1|-n|monitor|-I|10s|-q", 0, "2\n"),
                    query("crm_failcount|-G|-r|ab|-N|n1|-q", 0, "INFINITY\n"),
                    query("crm_failcount|-G|-r|a|-N|n2|-q", 0, "0\n"));

    /** Versions of the CIB with elements added, removed, changed and reordered. */
    static final List<String> CHANGED =
            List.of(
                    CIB.replace("<constraints>", "<constraints>" + NEW),
                    CIB.replace("score=\"6\"", "score=\"7\" role=\"Started\"")
                            .replace("epoch=\"1\"", "epoch=\"2\""),
                    CIB.replace(" provider=\"pacemaker\"", "").replace("id=\"l\"", "id=\"k\""),
                    CIB.replace("\"f1\"", "\"f0\"")
                            .replace("\"f3\"", "\"f1\"")
                            .replace("\"f0\"", "\"f3\"")
                            .replace("<nvpair id=\"f2\"", "<nvpair id=\"f4\"/><nvpair id=\"f2\""));

    /** The exit code of a command that requires --force. */
    private static final int NOT_ALLOWED = 4;

    @TempDir private Path directory;

    /**
     * A command line and its expected effect.
     *
     * @param line the program and its arguments, separated by vertical bars
     * @param scores the location constraints afterwards
     */
    record Case(String line, int exit, String outputPrefix, String scores) {
        List<String> command() {
            return List.of(line.split("\\|"));
        }
    }

    private record Result(int exit, String output, String configuration) {}

    @ParameterizedTest
    @FieldSource("CASES")
    void command_hasItsExpectedEffect(Case expected) throws Exception {
        Path file = Files.writeString(directory.resolve("cib.xml"), CIB);

        Result result = runAplomb(expected.command(), file);

        assertThat(result.exit()).isEqualTo(expected.exit());
        assertThat(result.output()).startsWith(expected.outputPrefix());
        assertThat(
                        configuration(file).childOrEmpty("constraints").children().stream()
                                .map(each -> each.id() + "=" + each.attribute("score"))
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected.scores());
    }

    @SystemTest
    @ParameterizedTest
    @FieldSource("CASES")
    void command_agreesWithPacemaker(Case tested) throws Exception {
        Path ours = Files.writeString(directory.resolve("ours.xml"), CIB);
        Path theirs = Files.writeString(directory.resolve("theirs.xml"), CIB);

        Result expected = runPacemaker(tested.command(), theirs);
        if (expected.exit() == NOT_ALLOWED) {
            // Diagnostics are not compared. crm_ticket prints this one on standard output.
            expected = new Result(NOT_ALLOWED, "", expected.configuration());
        }

        assertThat(runAplomb(tested.command(), ours)).isEqualTo(expected);
    }

    @ParameterizedTest
    @FieldSource("CHANGED")
    void patch_turnsTheOriginalIntoTheNewVersion(String changed) throws Exception {
        assertRoundTrip(changed, CibFileToolsTest::runAplomb, CibFileToolsTest::runAplomb);
    }

    @Test
    void patch_replacesChildrenThatHaveNoDistinctPath() throws Exception {
        patch_turnsTheOriginalIntoTheNewVersion(
                CIB.replace("<nodes>", "<nodes><x a='1'/><x a='2'/>"));
    }

    @SystemTest
    @ParameterizedTest
    @FieldSource("CHANGED")
    void patch_isInterchangeableWithPacemakers(String changed) throws Exception {
        assertRoundTrip(changed, CibFileToolsTest::runAplomb, CibFileToolsTest::runPacemaker);
        assertRoundTrip(changed, CibFileToolsTest::runPacemaker, CibFileToolsTest::runAplomb);
    }

    private void assertRoundTrip(String changed, Runner comparing, Runner patching)
            throws Exception {
        Path file = Files.writeString(directory.resolve("cib.xml"), CIB);
        Result diff = comparing.run(List.of("crm_diff", "-O", CIB, "-N", changed), file);
        assertThat(diff.exit()).isEqualTo(1);
        Path patch = Files.writeString(directory.resolve("patch.xml"), diff.output());

        Result patched =
                patching.run(
                        List.of("crm_diff", "-o", file.toString(), "-p", patch.toString()), file);

        assertThat(runAplomb(List.of("crm_diff", "-O", patched.output(), "-N", changed), file))
                .extracting(Result::exit, Result::output)
                .containsExactly(0, "");
        assertThat(patched.output().replaceAll("[\\s'\"]", ""))
                .isEqualTo(changed.replaceAll("[\\s'\"]", ""));
    }

    private interface Runner {
        Result run(List<String> command, Path file) throws Exception;
    }

    private static Case edit(String arguments, int exit, String scores) {
        return new Case("cibadmin|" + arguments, exit, "", scores);
    }

    private static Case query(String line, int exit, String outputPrefix) {
        return new Case(line, exit, outputPrefix, UNCHANGED);
    }

    private static Result runAplomb(List<String> command, Path file) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int exit =
                new ClusterRun(
                                Map.of("CIB_file", file.toString()),
                                InputStream.nullInputStream(),
                                new PrintStream(out, true, UTF_8),
                                new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
                                AgentCatalog.none())
                        .run(command.getFirst(), command.subList(1, command.size()));
        return new Result(exit, out.toString(UTF_8), CibWriter.write(configuration(file)));
    }

    private static Result runPacemaker(List<String> command, Path file) throws Exception {
        Path program = RequiredTool.path(command.getFirst());
        ProcessBuilder builder =
                new ProcessBuilder(new ArrayList<>(command))
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.command().set(0, program.toString());
        builder.environment().put("CIB_file", file.toString());
        builder.environment().merge("PATH", ":" + program.getParent(), String::concat);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output, CibWriter.write(configuration(file)));
    }

    private static Element configuration(Path file) throws Exception {
        return FileCluster.parse(Files.readString(file), "cib").childOrEmpty("configuration");
    }
}
