package io.aplomb.balancer.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the ways in which certificate renewal tools change files on disk. */
class FileWatchTest {

    private static final String SITE = "CN=www.example.test";
    private static final String OTHER = "CN=other.example.test";

    @TempDir private Path folder;

    @Test
    void fileRenamedOverTheOldOne_isReloaded() throws Exception {
        Path site = write("site.pem", "site-pkcs1.pem");
        Watched watched = watch(site);
        Files.move(write("site.pem.new", "other-sec1.pem"), site, StandardCopyOption.ATOMIC_MOVE);
        watched.pollTwice();
        assertThat(watched.presentedName()).isEqualTo(OTHER);
    }

    /** Kubernetes replaces the {@code ..data} link to the directory that holds the files. */
    @Test
    void directoryLink_retargeted_isFollowed() throws Exception {
        Files.createDirectories(folder.resolve("v1"));
        Files.createDirectories(folder.resolve("v2"));
        write("v1/site.pem", "site-pkcs1.pem");
        write("v2/site.pem", "other-sec1.pem");
        Path data = Files.createSymbolicLink(folder.resolve("..data"), Path.of("v1"));
        Path site =
                Files.createSymbolicLink(folder.resolve("site.pem"), Path.of("..data/site.pem"));
        Watched watched = watch(site);
        Path next = Files.createSymbolicLink(folder.resolve("..tmp"), Path.of("v2"));
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);
        watched.pollTwice();
        assertThat(watched.presentedName()).isEqualTo(OTHER);
    }

    @Test
    void partialFile_isRejected_andTheCompleteOneReloaded() throws Exception {
        Path site = write("site.pem", "site-pkcs1.pem");
        Watched watched = watch(site);
        String whole = LoadedTlsContextsTest.pem("other-sec1.pem");
        Files.writeString(site, whole.substring(0, whole.length() / 2));
        watched.pollTwice();
        assertThat(watched.presentedName()).isEqualTo(SITE);
        Files.writeString(site, whole);
        watched.pollTwice();
        assertThat(watched.presentedName()).isEqualTo(OTHER);
    }

    @Test
    void fileThatIsNewInADirectory_isServed() throws Exception {
        Path directory = Files.createDirectories(folder.resolve("certificates"));
        write("certificates/a.pem", "site-pkcs1.pem");
        Watched watched = watch(directory);
        write("certificates/b.pem", "other-sec1.pem");
        watched.pollTwice();
        assertThat(watched.contexts().files().certificates())
                .containsOnlyKeys(directory + "/a.pem", directory + "/b.pem");
        assertThat(watched.contexts().firstToExpire())
                .allMatch(certificate -> certificate.fromMs() < certificate.untilMs())
                .map(CertificateStatus::file)
                .containsExactlyInAnyOrder(directory + "/a.pem", directory + "/b.pem");
        assertThat(watched.presentedName()).isEqualTo(OTHER);
    }

    private Path write(String name, String resource) throws Exception {
        return Files.writeString(folder.resolve(name), LoadedTlsContextsTest.pem(resource));
    }

    private static Watched watch(Path certificates) throws Exception {
        LoadedTlsContexts contexts = LoadedTlsContextsTest.contexts(certificates);
        return new Watched(contexts, new FileWatch(contexts));
    }

    private record Watched(LoadedTlsContexts contexts, FileWatch watch) {

        /** Polls twice, since a file is reloaded only after it is unchanged between two polls. */
        void pollTwice() {
            watch.poll();
            watch.poll();
        }

        /**
         * Returns the name in the certificate presented to a client that requests the other site.
         */
        String presentedName() throws Exception {
            return LoadedTlsContextsTest.presentedName(contexts, "other.example.test");
        }
    }
}
