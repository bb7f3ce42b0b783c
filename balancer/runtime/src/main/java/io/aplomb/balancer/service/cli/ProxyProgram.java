package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.admin.MasterControl;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The proxy engine as the command line needs it: load a configuration, start it, steer it.
 *
 * <p>{@link #load} is pure but for reading files: it opens no socket, so {@code -c} may call it
 * beside a running proxy.
 */
public interface ProxyProgram {
    /**
     * Reads and checks a configuration. Never throws for a bad one: that is what {@link
     * Loaded#notices} are for.
     */
    Loaded load(Setup setup);

    /**
     * What the command line says about one run.
     *
     * @param files what {@code -f} names, in reading order; a folder stands for the files that it
     *     has at each reading ({@link ConfigurationFiles#current})
     * @param directory where relative paths start ({@code -C}); absolute
     * @param environment for {@code ${NAME}} in the configuration
     * @param maxConnections {@code -n}; stands above {@code global maxconn}
     * @param defaultProxyMaxConnections {@code -N}; the maxconn of a proxy that names none
     * @param memoryLimitMb {@code -m}
     * @param localPeer {@code -L}; the host's name when empty
     * @param debug {@code -d}: the engine prints what passes on standard output
     * @param debugFlags the other options that begin with {@code -d}
     * @param master {@code -W} or {@code -Ws}
     * @param masterSockets each {@code -S}
     * @param formerSocket {@code -x}: the runtime socket of who has the listening sockets
     */
    record Setup(
            List<Path> files,
            Path directory,
            Map<String, String> environment,
            OptionalInt maxConnections,
            OptionalInt defaultProxyMaxConnections,
            OptionalInt memoryLimitMb,
            Optional<String> localPeer,
            boolean debug,
            List<String> debugFlags,
            boolean master,
            List<String> masterSockets,
            Optional<String> formerSocket) {
        public Setup {
            files = List.copyOf(files);
            debugFlags = List.copyOf(debugFlags);
            masterSockets = List.copyOf(masterSockets);
            environment = Map.copyOf(environment);
        }
    }

    /** A configuration that was read and checked. */
    interface Loaded {
        /** Everything there is to say about it, in the order of the files. */
        List<Notice> notices();

        /** Whether it can be started: no notice is an {@link Severity#ALERT}. */
        default boolean valid() {
            return notices().stream().noneMatch(notice -> notice.severity() == Severity.ALERT);
        }

        /** Whether it is valid and has something to listen on: a bind line or a runtime socket. */
        boolean listens();

        /** Reads certificates, keys and their lists as a start would; why one is of no use. */
        Optional<String> unusableCertificate();

        /** {@code global daemon}. */
        boolean daemon();

        /** {@code global master-worker}. */
        boolean master();

        /** {@code global quiet}. */
        boolean quiet();

        /** {@code global pidfile}; relative ones start at {@link Setup#directory}. */
        Optional<Path> pidFile();

        /**
         * Opens the listeners and serves. Called at most once, and only on a valid configuration.
         *
         * @throws StartException when a listener or another resource cannot be had
         */
        Running start() throws StartException;
    }

    /** A proxy that serves. Every method may be called from any thread. */
    interface Running {
        /**
         * Reads the files again and swaps the configuration in, or leaves the running one as it is.
         */
        Reload reload();

        /**
         * Gives up the rights that only the start needed ({@code user}, {@code group}), then starts
         * the programs. Called once, after the process id is written.
         *
         * @return remarks for the administrator
         * @throws StartException when the wanted identity cannot be had
         */
        List<Notice> settle() throws StartException;

        /**
         * Opens the master socket, which no reload changes. Before {@link #settle}.
         *
         * @param bind an address, then options of a bind line, divided by commas
         * @throws StartException when it is not right or cannot be had
         */
        void listenForMaster(String bind, MasterControl control) throws StartException;

        /** The processes of {@code program} sections. */
        List<MasterControl.Child> programs();

        /** 0, or the status of the program whose failure has ended the proxy. */
        int exitStatus();

        /** Has all frontends stop accepting, or go on with it. */
        void accept(boolean wanted);

        /** Closes the listeners and ends with the last connection; returns at once. */
        void drain();

        /** Ends now, whatever connections there are. */
        void stop();

        /**
         * Waits until the proxy has ended, by {@link #drain} or {@link #stop}. Blocks the calling
         * thread.
         */
        void awaitEnd() throws InterruptedException;
    }

    /** How a reload went. */
    record Reload(boolean applied, List<Notice> notices) {
        public Reload {
            notices = List.copyOf(notices);
        }
    }

    /** How bad a notice is, by HAProxy's words. */
    enum Severity {
        /** For information. */
        NOTICE,
        /** Advice, printed with {@code -c} or {@code -dD} only. */
        DIAG,
        /** It runs, but somebody should look at the line. */
        WARNING,
        /** It cannot run. */
        ALERT
    }

    /** One line for the person who started the program; the text names file and line itself. */
    record Notice(Severity severity, String text) {

        /** As they are printed, each with its line end. */
        public static String lines(List<Notice> notices) {
            return notices.stream()
                    .filter(notice -> notice.severity() != Severity.DIAG)
                    .map(notice -> Terminal.form(notice) + "\n")
                    .collect(Collectors.joining());
        }
    }

    /** A valid configuration that could not be started; the message is for the user. */
    final class StartException extends Exception {
        private static final long serialVersionUID = 1L;

        public StartException(String message) {
            super(message);
        }

        public StartException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
