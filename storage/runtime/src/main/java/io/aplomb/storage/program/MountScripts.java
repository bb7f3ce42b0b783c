package io.aplomb.storage.program;

/** The shell commands that protect root from the links in another account's directory. */
public final class MountScripts {
    private MountScripts() {}

    /**
     * Returns the lines after which the kernel follows no symbolic link and opens no device on a
     * bind mount. They exit if the option has no effect, as before Linux 5.10.
     *
     * @param parameter the shell parameter that holds the mount point, such as {@code $1}
     */
    public static String followNoLinks(String parameter) {
        return """
        mount -o remount,bind,nosymfollow,nodev "%1$s" || exit
        findmnt -no VFS-OPTIONS --mountpoint "%1$s" | grep -q nosymfollow ||
          { echo "the option nosymfollow needs Linux 5.10 and util-linux 2.37" >&2; exit 1; }
        """
                .formatted(parameter);
    }
}
