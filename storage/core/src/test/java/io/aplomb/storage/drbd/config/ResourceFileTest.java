package io.aplomb.storage.drbd.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import org.junit.jupiter.api.Test;

class ResourceFileTest {
    /** The example of the course's chapter 59. */
    private static final String COURSE =
            """
            resource drbd0 {
                device /dev/drbd0;
                disk /dev/sdb1;
                meta-disk internal;
                on node1 {
                    address 192.168.1.10:7788;
                }
                on node2 {
                    address 192.168.1.11:7788;
                }
            }
            """;

    private static Diagnostics check(String text, String common) {
        Diagnostics found = new Diagnostics();
        ResourceFile.parse("drbd0", text, common, found).ifPresent(file -> file.checkSafety(found));
        return found;
    }

    private static ResourceFile parse(String text, String common) {
        return ResourceFile.parse("drbd0", text, common, new Diagnostics()).orElseThrow();
    }

    @Test
    void course_isReadAndLacksFencingAndASecret() {
        assertThat(parse(COURSE, "").hosts())
                .containsExactly(
                        new ResourceFile.Host("node1", "/dev/sdb1", "192.168.1.10:7788"),
                        new ResourceFile.Host("node2", "/dev/sdb1", "192.168.1.11:7788"));
        assertThat(check(COURSE, "").render())
                .contains(
                        "drbd0.res:1:1: error: without 'fencing'",
                        "warning: without a shared secret");
    }

    @Test
    void withSecret_replacesOnlyTheSecret() {
        String before = parse(COURSE, "").managed("former").text();

        String after = parse(before, "").withSecret("next").text();

        assertThat(after.lines())
                .containsExactlyInAnyOrderElementsOf(
                        before.replace("former", "next").lines().toList());
    }

    @Test
    void managed_correctsOwnAndInheritedSettingsAndKeepsOthers() {
        String common =
                "global { usage-count no; } common { net { after-sb-1pri discard-secondary; } }";
        String text =
                COURSE.replace(
                        "meta-disk internal;",
                        "meta-disk internal; protocol A;\n net { allow-two-primaries; max-buffers 8000; }");

        assertThat(check(text, common).all())
                .extracting(each -> each.position().toString())
                .contains(
                        "/etc/drbd.d/drbd0.res:4:25",
                        "/etc/drbd.d/drbd0.res:5:8",
                        "/etc/drbd.d/global_common.conf:1:43");
        String fixed = parse(text, common).managed("secret").text();
        assertThat(check(fixed, common).all()).isEmpty();
        assertThat(fixed)
                .contains("max-buffers 8000;", "c-fill-target 1M;", "disk /dev/sdb1;")
                .doesNotContain("protocol A");
        assertThat(parse(fixed, common).managed("another").text())
                .contains("\"secret\"")
                .doesNotContain("another");
        assertThat(parse(fixed, common).unmanaged().text()).doesNotContain("fencing", "aplomb");
    }

    @Test
    void volumeSection_givesTheDevice() {
        String text =
                COURSE.replace(
                        "device /dev/drbd0;",
                        "volume 0 { device minor 7; disk \"/dev/vg/a\"; } # comment {");

        assertThat(parse(text, "").device()).isEqualTo("/dev/drbd7");
        assertThat(parse(text, "").hosts().getFirst().disk()).isEqualTo("/dev/vg/a");
    }

    @Test
    void mistakes_haveAPositionAndASuggestion() {
        assertThat(error(COURSE.replace("meta-disk", "metadisk")))
                .contains(":4:5:", "did you mean 'meta-disk'?");
        assertThat(error(COURSE.replace("sdb1;", "sdb1")))
                .contains(":3:10:", "';' is missing after 'disk'");
        assertThat(error(COURSE + "sudo drbdadm create-md drbd0\n"))
                .contains(":12:1:", "this is a shell command");
        assertThat(error(COURSE.replace("node2", "node1"))).contains("two nodes");
        assertThat(error(COURSE.replace("address 192.168.1.11:7788;", "")))
                .contains(":8:5:", "'address' is missing for node2");
    }

    @Test
    void truncatedFile_isAnError() {
        for (int length = 0; length < COURSE.strip().length(); length++) {
            assertThat(
                            ResourceFile.parse(
                                    "drbd0", COURSE.substring(0, length), "", new Diagnostics()))
                    .isEmpty();
        }
    }

    private static String error(String text) {
        return check(text, "").all().stream().map(Diagnostic::render).findFirst().orElseThrow();
    }
}
