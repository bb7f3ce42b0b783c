package io.aplomb.host.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Configures logging to standard error, syslog or both. The configuration is programmatic, which
 * avoids a file lookup and an XML parser at startup.
 *
 * <p>Logback loads this class as its configurator service, so logging is initialized only once.
 */
public final class Logging extends ContextAwareBase implements Configurator {

    private static volatile Setup current =
            new Setup(LogFormat.HUMAN, Optional.empty(), true, false);

    /**
     * The logging settings.
     *
     * @param syslog empty to disable syslog
     * @param console whether to log to standard error
     * @param details whether to log debug messages
     */
    private record Setup(
            LogFormat format, Optional<Syslog> syslog, boolean console, boolean details) {}

    /**
     * Sets the format for standard error. May be called before the first logger is used, or at any
     * later time.
     */
    public static void use(LogFormat format) {
        Setup previous = current;
        apply(new Setup(format, previous.syslog(), previous.console(), previous.details()));
    }

    /**
     * Sets the destinations and verbosity. May be called at any time.
     *
     * @param syslog empty to disable syslog
     * @param console whether to log to standard error
     * @param details whether to log debug messages
     */
    public static void use(Optional<Syslog> syslog, boolean console, boolean details) {
        apply(new Setup(current.format(), syslog, console, details));
    }

    private static void apply(Setup next) {
        boolean changes = !next.equals(current);
        current = next;
        if (changes && LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            install(context, next);
        }
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        install(context, current);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static void install(LoggerContext context, Setup setup) {
        var root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.setLevel(Level.INFO);
        for (String own : List.of("io.aplomb", "aplomb")) {
            context.getLogger(own).setLevel(setup.details() ? Level.DEBUG : Level.INFO);
        }
        // Ratis warns continuously while a node is down; the store logs what is relevant.
        context.getLogger("org.apache.ratis").setLevel(setup.details() ? Level.WARN : Level.ERROR);
        // MariaDB's driver logs each error that it also throws, such as a refused connection.
        context.getLogger("org.mariadb").setLevel(Level.OFF);
        context.resetTurboFilterList();
        if (!setup.details()) {
            context.addTurboFilter(new ClosingStoreFilter());
        }
        var recent = new RecentLines.BufferAppender();
        recent.setContext(context);
        recent.start();
        root.addAppender(recent);
        if (setup.console()) {
            root.addAppender(console(context, setup.format()));
        }
        setup.syslog().ifPresent(target -> root.addAppender(syslog(context, target)));
    }

    private static Appender<ILoggingEvent> syslog(LoggerContext context, Syslog target) {
        var appender =
                new SyslogAppender(target, ProcessHandle.current().pid(), ZoneId.systemDefault());
        appender.setContext(context);
        appender.start();
        return appender;
    }

    private static Appender<ILoggingEvent> console(LoggerContext context, LogFormat format) {
        LayoutBase<ILoggingEvent> layout =
                switch (format) {
                    case HUMAN -> new HumanLayout(colourful());
                    case JSON -> new JsonLayout();
                };
        layout.setContext(context);
        layout.start();

        var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
        encoder.setContext(context);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(layout);
        encoder.start();

        var console = new ConsoleAppender<ILoggingEvent>();
        console.setContext(context);
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.start();
        return console;
    }

    /**
     * Returns whether to use colour: standard error is a terminal and colour is not disabled
     * (no-color.org).
     */
    private static boolean colourful() {
        if (System.getenv("NO_COLOR") != null || "dumb".equals(System.getenv("TERM"))) {
            return false;
        }
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
        } catch (IOException unknown) {
            return false;
        }
    }
}
