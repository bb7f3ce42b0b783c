package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.CertificateSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * File attributes used to detect a change, following symbolic links.
 *
 * @param key the file key (device and inode), or empty if the file does not exist
 */
record FileStamp(String key, long modifiedNs, long sizeBytes) {

    static final FileStamp ABSENT = new FileStamp("", 0, 0);

    /** Returns the stamps of a certificate file and its auxiliary files. */
    static List<FileStamp> withCompanions(String name, CertificateSearch search) {
        Path file = Path.of(name);
        return List.of(
                StartupFiles.stamp(file),
                StartupFiles.stamp(CertificateFiles.separateKeyFile(file, search)),
                StartupFiles.stamp(Path.of(search.companion(name, CertificateSearch.Extra.OCSP))),
                StartupFiles.stamp(
                        Path.of(search.companion(name, CertificateSearch.Extra.ISSUER))));
    }

    static FileStamp of(Path file) {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            return new FileStamp(
                    String.valueOf(found.fileKey()),
                    found.lastModifiedTime().to(TimeUnit.NANOSECONDS),
                    found.size());
        } catch (IOException missing) {
            return ABSENT;
        }
    }
}
