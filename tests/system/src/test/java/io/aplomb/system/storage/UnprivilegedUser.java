package io.aplomb.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;

/**
 * The user nobody on the server fs1, who tries to read the file {@code secret} of a volume.
 *
 * @param brick the path of the volume's brick on fs1
 */
public record UnprivilegedUser(VolumeLab lab, String volume, String brick) {
    /** What the file contains. */
    public static final String SECRET = "only for root";

    /** The prefix of a command that runs as this user. */
    public static final String AS_NOBODY = "setpriv --reuid=65534 --regid=65534 --clear-groups ";

    private static final String HOST = "192.168.1.11";

    /** Creates the file, which only root may read, and a public one, through a mount. */
    public void createFiles(String mount) throws IOException {
        lab.sh(
                "fs1",
                "cd %s; echo public >public; umask 077; echo %s >secret; sync secret"
                        .formatted(mount, SECRET));
    }

    /** Returns what the brick gives to libgfapi without TLS. */
    public String readFromBrickProcess() throws IOException {
        return gfapi(AS_NOBODY, "");
    }

    private String gfapi(String prefix, String tlsFiles) throws IOException {
        try (InputStream script =
                Objects.requireNonNull(getClass().getResourceAsStream("gfapi-cat.py"))) {
            return lab.sh(
                    "fs1",
                    "cd /; echo %s | base64 -d | %s timeout 60 /usr/bin/python3 - %s %s %s /secret %s"
                            .formatted(
                                    new String(
                                            Base64.getEncoder().encode(script.readAllBytes()),
                                            StandardCharsets.US_ASCII),
                                    prefix,
                                    HOST,
                                    lab.brickPort("fs1", volume),
                                    brick,
                                    tlsFiles));
        }
    }

    /** Returns what glusterd says about the volume over TCP without TLS. */
    public String askGlusterd() throws IOException {
        return gluster("--secure-mgmt=no --remote-host=" + HOST);
    }

    private String gluster(String options) throws IOException {
        return lab.trySh(
                        "fs1",
                        AS_NOBODY
                                + "gluster --log-file=/dev/null --timeout=3 %s volume info %s"
                                        .formatted(options, volume))
                .output();
    }

    /** Returns the public file from the brick's directory, or the error. */
    public String readFromBrickDirectory() throws IOException {
        return lab.trySh("fs1", AS_NOBODY + "cat %s/public".formatted(brick)).output();
    }

    /**
     * Checks that each way around the mount is closed, while the node's certificate is accepted.
     */
    public void isRefused() throws IOException {
        String ca = "/var/lib/glusterd/aplomb/ca.pem";
        assertThat(gfapi("", "/var/lib/glusterd/aplomb/node.pem " + ca)).contains(SECRET);
        assertThat(readFromBrickProcess()).endsWith("refused");
        lab.sh(
                "fs1",
                "cd /run; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=fs1 -keyout own.key -out own.pem;"
                        + " cat own.key >>own.pem; install -m 644 %s ca.pem".formatted(ca));
        assertThat(gfapi(AS_NOBODY, "/run/own.pem /run/ca.pem")).endsWith("refused");
        assertThat(askGlusterd()).doesNotContain(brick);
        assertThat(gluster("")).doesNotContain(brick);
        assertThat(readFromBrickDirectory()).contains("Permission denied");
        assertThat(
                        lab.sh(
                                "fs1",
                                AS_NOBODY
                                        + "find /run/glusterd.socket /run/gluster -type s -writable 2>/dev/null || true"))
                .isEmpty();
        assertThat(lab.trySh("fs1", AS_NOBODY + "cat /usr/lib/ssl/glusterfs.key").output())
                .contains("Permission denied");
    }
}
