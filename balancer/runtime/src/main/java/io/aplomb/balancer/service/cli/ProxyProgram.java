package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.admin.MasterControl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command line's interface to the proxy engine: loads a configuration, then starts and controls
 * the proxy.
 *
 * <p>{@link #load} only reads files. It opens no socket, so {@code -c} can call it while a proxy is
 * running.
 */
public interface ProxyProgram {
    /**
     * The variable in which a process passes its listening sockets to a successor, separated by
     * spaces.
     */
    String INHERITED_SOCKETS = "APLOMB_INHERITED_SOCKETS";

    /**
     * Reads and validates a configuration. Errors are reported through {@link Loaded#notices}, not
     * thrown.
     */
    Loaded load(Setup setup);

    /**
     * The command-line settings of one run.
     *
     * @param files the arguments of {@code -f} in reading order; a directory is expanded on each
     *     load ({@link ConfigurationFiles#current})
     * @param directory the absolute base for relative paths ({@code -C})
     * @param environment the variables for {@code ${NAME}} in the configuration
     * @param maxConnections {@code -n}; overrides {@code global maxconn}
     * @param defaultProxyMaxConnections {@code -N}; the maxconn of proxies that set none
     * @param memoryLimitMb {@code -m}
     * @param localPeer {@code -L}; defaults to the host name
     * @param debug {@code -d}: print the traffic on standard output
     * @param debugFlags the other options that start with {@code -d}
     * @param master {@code -W} or {@code -Ws}
     * @param masterSockets each {@code -S}
     * @param formerSocket {@code -x}: the runtime socket of the process that holds the listening
     *     sockets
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

    /** A loaded and validated configuration. */
    interface Loaded {
        /** Returns all diagnostics, in file order. */
        List<Notice> notices();

        /** Returns whether it can be started, that is, no notice is an {@link Severity#ALERT}. */
        default boolean valid() {
            return notices().stream().noneMatch(notice -> notice.severity() == Severity.ALERT);
        }

        /** Returns whether it is valid and has a bind line or a runtime socket. */
        boolean listens();

        /**
         * Loads certificates, keys and certificate lists as startup would, and returns the first
         * error.
         */
        Optional<String> unusableCertificate();

        /** {@code global daemon}. */
        boolean daemon();

        /** {@code global master-worker}. */
        boolean master();

        /**
         * Returns whether the language is nginx's, which also determines the meaning of signals.
         */
        default boolean isNginx() {
            return false;
        }

        /** {@code global quiet}. */
        boolean quiet();

        /** Returns {@code global pidfile}, resolved against {@link Setup#directory}. */
        Optional<Path> pidFile();

        /**
         * Opens the listeners and starts serving. Call at most once, and only on a valid
         * configuration.
         *
         * @throws StartException if a listener or another resource is unavailable
         */
        Running start() throws StartException;
    }

    /** A running proxy. Thread-safe. */
    interface Running {
        /**
         * Reloads the files and swaps in the new configuration, or keeps the current one on
         * failure.
         */
        Reload reload();

        /**
         * Drops the privileges that only startup needed ({@code user}, {@code group}), then starts
         * the programs. Call once, after the pid file is written.
         *
         * @return warnings for the operator
         * @throws StartException if the user or group cannot be changed
         */
        List<Notice> finishStartup() throws StartException;

        /**
         * Opens the master socket, which reloads do not affect. Call before {@link #finishStartup}.
         *
         * @param bind an address and bind options, separated by commas
         * @throws StartException if it is invalid or cannot be opened
         */
        void listenForMaster(String bind, MasterControl control) throws StartException;

        /** Returns the processes of the {@code program} sections. */
        List<MasterControl.Child> programs();

        /** Returns 0, or the status of the program whose failure stopped the proxy. */
        int exitStatus();

        /** Reopens the log files. One that cannot be opened is reported, and stays as it is. */
        void reopenLogs();

        /** Duplicates the listening sockets for a successor. The caller must close the copies. */
        List<Integer> copyListeningSockets() throws IOException;

        /** Pauses or resumes accepting on all frontends. */
        void accept(boolean enabled);

        /** Closes the listeners and stops after the last connection. Returns immediately. */
        void drain();

        /** Stops immediately, closing all connections. */
        void stop();

        /** Blocks until the proxy has stopped after {@link #drain} or {@link #stop}. */
        void awaitEnd() throws InterruptedException;
    }

    /** The result of a reload. */
    record Reload(boolean applied, List<Notice> notices) {
        public Reload {
            notices = List.copyOf(notices);
        }

        /** Returns a copy with additional warnings. */
        public Reload withWarnings(List<String> warnings) {
            return new Reload(
                    applied,
                    Stream.concat(
                                    notices.stream(),
                                    warnings.stream()
                                            .map(text -> new Notice(Severity.WARNING, text)))
                            .toList());
        }
    }

    /** The severity of a notice, named as in HAProxy. */
    enum Severity {
        /** Informational. */
        NOTICE,
        /** Advice, printed with {@code -c} or {@code -dD} only. */
        DIAG,
        /** The proxy can run, but the line should be reviewed. */
        WARNING,
        /** The proxy cannot run. */
        ALERT
    }

    /** A diagnostic for the operator. The text includes the file and line. */
    record Notice(Severity severity, String text) {

        /** Joins the texts of notices with line feeds. */
        public static String texts(List<Notice> notices) {
            return notices.stream().map(Notice::text).collect(Collectors.joining("\n"));
        }

        /** Formats notices as they are printed, each with a line terminator. */
        public static String lines(List<Notice> notices) {
            return notices.stream()
                    .filter(notice -> notice.severity() != Severity.DIAG)
                    .map(notice -> ProxyTerminal.format(notice) + "\n")
                    .collect(Collectors.joining());
        }
    }

    /**
     * Signals that a valid configuration could not be started. The message is shown to the user.
     */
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
