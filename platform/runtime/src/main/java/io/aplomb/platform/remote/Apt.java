package io.aplomb.platform.remote;

import io.aplomb.base.BundledText;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The package manager of one machine. Each method blocks. Immutable. */
record Apt(Ssh ssh) {
    static final String PATIENTLY = BundledText.line(Apt.class, "patiently.sh");
    private static final String SCRIPT = PATIENTLY + BundledText.line(Apt.class, "apt.sh");

    /** What apt would do for a list of packages. */
    record Offer(List<String> lines) {
        /** The offer for no packages. */
        static final Offer NONE = new Offer(List.of());

        /** Returns the version that would be installed, unless the sources lack the package. */
        Optional<String> candidate(String name) {
            return first("candidate " + name + " ");
        }

        /** Returns whether a package would be installed, if only as a dependency. */
        boolean includes(String name) {
            return installed(name).isPresent();
        }

        /** Returns the version in which a package would be installed, and the rest of its line. */
        Optional<String> installed(String name) {
            return first("Inst " + name + " ").map(line -> line.substring(line.indexOf('(') + 1));
        }

        /** Returns the error that keeps apt from updating its lists. */
        Optional<String> failure() {
            return first("failure ");
        }

        /** Returns the reason why a list is missing or old, although the update has succeeded. */
        Optional<String> warning() {
            return first("warning ");
        }

        /** Returns the reason why the packages cannot be installed together. */
        Optional<String> conflict() {
            return first("conflict ");
        }

        private Optional<String> first(String key) {
            return Optional.of(RemoteMachine.value(lines, key))
                    .map(String::strip)
                    .filter(each -> !each.isEmpty());
        }
    }

    /** Asks for some packages, without changing the machine. */
    Offer offer(List<String> packages) throws IOException, InterruptedException {
        return new Offer(run("offer", packages));
    }

    /** Installs packages, after finishing an interrupted installation, and returns the output. */
    List<String> install(List<String> packages) throws IOException, InterruptedException {
        return run("install", packages);
    }

    private List<String> run(String action, List<String> packages)
            throws IOException, InterruptedException {
        List<String> arguments =
                Stream.concat(Stream.of(action, RemoteMachine.INSTALLING), packages.stream())
                        .toList();
        return ssh.output(Ssh.script(SCRIPT, arguments), Ssh.Input.NONE).lines().toList();
    }
}
