package io.aplomb.platform.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the way of an application's files from the client to a machine's directory. */
class ReleasesTest {
    @TempDir private Path directory;
    private Path source;
    private Path root;
    private Releases releases;
    private MachineClient client;

    @BeforeEach
    void createApplication() throws IOException {
        source = Files.createDirectories(directory.resolve("app/lib")).resolve("..").normalize();
        Files.setPosixFilePermissions(
                Files.writeString(source.resolve("run"), "#!/bin/sh\n"),
                PosixFilePermissions.fromString("rwx------"));
        byte[] large = new byte[(1 << 20) + 1000];
        new Random(1).nextBytes(large);
        Files.write(source.resolve("lib/large"), large);
        root = directory.resolve("srv/releases");
        releases = new Releases(root);
        client =
                new MachineClient(
                        request -> {
                            if (request.get(1).equals("UNPACK")) {
                                releases.unpack(request.get(2));
                            } else {
                                releases.append(
                                        request.get(2),
                                        Long.parseLong(request.get(3)),
                                        Base64.getDecoder().decode(request.get(4)));
                            }
                            return "";
                        });
    }

    @Test
    void upload_arrivesWhole_andReadableByOtherAccounts() throws IOException {
        String digest = Archive.digest(source);

        client.upload(source, digest);

        Path copy = root.resolve(digest).resolve("app");
        assertThat(Archive.digest(copy)).isEqualTo(digest);
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(copy.resolve("run"))))
                .isEqualTo("rwxr-xr-x");
        assertThat(root.toFile().list()).containsExactly(digest);
    }

    @Test
    void digest_followsTheContents_notTheTimes() throws IOException {
        String digest = Archive.digest(source);

        Files.setLastModifiedTime(source.resolve("run"), FileTime.fromMillis(0));
        assertThat(Archive.digest(source)).isEqualTo(digest);

        Files.move(source.resolve("run"), source.resolve("start"));
        assertThat(Archive.digest(source)).isNotEqualTo(digest);
    }

    @Test
    void filesThatChangeAfterThePlan_areRefused() throws IOException {
        String digest = Archive.digest(source);
        Files.writeString(source.resolve("run"), "other");

        assertThatThrownBy(() -> client.upload(source, digest))
                .hasMessageContaining("have changed");
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void prune_keepsTheNamedReleasesAndForeignFiles() throws IOException {
        String kept = Archive.digest(source.resolve("run"));
        client.upload(source.resolve("run"), kept);
        client.upload(source, Archive.digest(source));
        releases.append("0123456789abcdef", 0, new byte[1]);
        Files.writeString(root.resolve("notes"), "");

        releases.prune(Set.of(kept));

        assertThat(root.toFile().list()).containsExactlyInAnyOrder(kept, "notes");
    }

    @Test
    void pathsOutsideTheDirectory_areRefused() throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        archive.write('d');
        new DataOutputStream(archive).writeUTF("../escaped");

        assertThatThrownBy(
                        () ->
                                Archive.extract(
                                        new ByteArrayInputStream(archive.toByteArray()), source))
                .hasMessageContaining("outside");
        assertThatThrownBy(() -> releases.append("../escaped", 0, new byte[1]))
                .hasMessageContaining("not a digest");
    }
}
