package io.aplomb.platform.compile;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A local file or directory that is copied to the machines. Its place there depends only on its
 * contents, so a new version never replaces the files of a running instance.
 *
 * @param source its path as the platform file has it
 * @param reader the account whose group can read the copy
 * @param digest a hash of the reader, its name and its contents, in hexadecimal
 * @param name its file name
 */
public record Artifact(
        String source, String reader, String digest, String name, boolean isDirectory) {
    /** The directory in which each machine keeps one subdirectory per digest. */
    public static final String RELEASES = "/srv/aplomb/releases";

    /** The {@link #source} of the copy that has the platform file and all its local files. */
    public static final String PLATFORM_FILE = "the platform file";

    /**
     * The {@link #reader} of a certificate. A data plane checks a new configuration as this
     * account, or as {@code nobody} on a machine that lacks it.
     */
    public static final String DATA_PLANE = "aplomb";

    private static final Pattern PATH = Pattern.compile(Pattern.quote(RELEASES) + "/([0-9a-f]+)");

    /** Returns the digests of the copies whose paths a text contains, as a new set. */
    public static Set<String> digestsIn(String text) {
        return PATH.matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether it is the {@link #PLATFORM_FILE}. */
    public boolean isForBackup() {
        return source.equals(PLATFORM_FILE);
    }

    /** Returns its path on the machines. */
    public String path() {
        return RELEASES + "/" + digest + "/" + name;
    }

    /** Returns that path, or for a file its directory. */
    String directory() {
        return isDirectory ? path() : RELEASES + "/" + digest;
    }
}
