package io.aplomb.platform.remote;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The package manager of one machine. Each method blocks. Immutable. */
record Apt(Ssh ssh) {
    /**
     * A new machine may be fetching or installing its updates. The option {@code
     * DPkg::Lock::Timeout} covers neither the lock of the lists nor that of the archives, and apt
     * has one exit code for all errors. This function repeats a command for ten minutes while its
     * errors name a lock. {@code LANGUAGE} selects English, and leaves the locale to the packages.
     */
    static final String PATIENTLY =
            "patiently() { tries=0; until errors=$(LANGUAGE=C \"$@\" 2>&1 >&3 3>&-); do"
                    + " tries=$((tries + 1)); case $errors in"
                    + " *'Could not get lock'* | *'locked by another process'*)"
                    + " if [ $tries -lt 300 ]; then sleep 2; continue; fi;; esac;"
                    + " printf '%s\\n' \"$errors\" >&2; return 1; done 3>&1; }; ";

    /** Without this option, apt takes an unknown name with a dot for a regular expression. */
    private static final String EXACT = " -o APT::Cmd::Pattern-Only=true";

    private static final String INSTALL_OPTIONS =
            EXACT + " --fix-broken --no-remove --no-install-recommends install";

    private static final String INSTALL =
            PATIENTLY
                    + ("export DEBIAN_FRONTEND=noninteractive;"
                                    + " if [ -e %1$s ]; then patiently dpkg --configure -a || true; fi;"
                                    + " mkdir -p %1$s; for each; do touch %1$s/$each; done; sync -f %1$s;"
                                    + " patiently apt-get -q update;"
                                    + " patiently apt-get -q -y%2$s \"$@\"; rm -r %1$s")
                            .formatted(RemoteMachine.INSTALLING, INSTALL_OPTIONS);

    /**
     * A new machine has no package lists, or old ones. This brings a temporary copy of them up to
     * date, which needs no lock and changes nothing on the machine.
     */
    private static final String COPY_LISTS =
            "export LC_ALL=C; d=$(mktemp -d /var/tmp/aplomb-lists.XXXXXX); trap 'rm -rf $d' EXIT;"
                    + " trap 'exit 1' HUP INT PIPE TERM; umask 022; chmod 755 $d; mkdir -p $d/lists/partial;"
                    + " eval \"$(apt-config shell lists Dir::State::Lists/d)\";"
                    + " cp -pP \"$lists\"*_* $d/lists 2>/dev/null || true;"
                    + " printf '%s\\n' \"Dir::State::Lists $d/lists;\" \"Dir::Cache::pkgcache $d/cache;\""
                    + " \"Dir::Cache::srcpkgcache $d/sources;\" '#clear APT::Update::Pre-Invoke;'"
                    + " '#clear APT::Update::Post-Invoke;' '#clear APT::Update::Post-Invoke-Success;' >$d/conf;"
                    + " if apt-get -c $d/conf -q update >$d/log 2>&1; then kind=warning; else kind=failure; fi;"
                    + " grep -E '^(E: |W: Failed)' $d/log | sed \"s/^.: /$kind /\";";

    /** A name that one package provides has no version, but can be installed. */
    private static final String OFFER =
            COPY_LISTS
                    + (" simulate() { apt-get -c $d/conf -s%2$s \"$@\" >$d/log 2>&1; }; for each; do"
                                    + " version=$(apt-cache -c $d/conf%1$s policy $each | sed -n 's/^  Candidate: //p');"
                                    + " case $version in '') continue;; '(none)') simulate $each || continue;; esac;"
                                    + " echo \"candidate $each $version\"; done;"
                                    + " if simulate \"$@\"; then grep '^Inst ' $d/log || true;"
                                    + " else echo conflict \"$(grep -E '^E: | : |^ +[0-9]+[.] ' $d/log"
                                    + " | tail -n 3 | tr -s ' \\n' ' ')\"; fi")
                            .formatted(EXACT, INSTALL_OPTIONS);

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
            return first("Inst " + name + " ").isPresent();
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
        return new Offer(run(OFFER, packages));
    }

    /** Installs packages, after finishing an interrupted installation, and returns the output. */
    List<String> install(List<String> packages) throws IOException, InterruptedException {
        return run(INSTALL, packages);
    }

    private List<String> run(String script, List<String> packages)
            throws IOException, InterruptedException {
        return ssh.output(Ssh.script(script, packages), Ssh.Input.NONE).lines().toList();
    }
}
