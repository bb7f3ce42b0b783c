package io.aplomb.vip.cli;

import io.aplomb.host.logging.Logging;
import io.aplomb.host.logging.Syslog;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Logging options of {@code aplomb vrrp}. In the background it logs to syslog, as keepalived does.
 * In the foreground it logs to standard error, unless {@code -S} selects syslog.
 *
 * @param console {@code -l}: also log to standard error
 * @param details {@code -D}: log every step
 * @param facility {@code -S}, as a syslog(3) number; empty for {@code daemon}
 * @param noSyslog {@code -G}: do not log to syslog
 * @param socket {@code --syslog-socket}: the path of the syslog socket
 */
record LogOptions(
        boolean console, boolean details, OptionalInt facility, boolean noSyslog, Path socket) {

    static final String TAG = "aplomb-vrrp";

    /** keepalived's defaults. */
    static final LogOptions DEFAULT =
            new LogOptions(false, false, OptionalInt.empty(), false, Syslog.DEFAULT_SOCKET);

    LogOptions withConsole() {
        return new LogOptions(true, details, facility, noSyslog, socket);
    }

    LogOptions withDetails() {
        return new LogOptions(console, true, facility, noSyslog, socket);
    }

    LogOptions withFacility(int number) {
        return new LogOptions(console, details, OptionalInt.of(number), noSyslog, socket);
    }

    LogOptions withoutSyslog() {
        return new LogOptions(console, details, facility, true, socket);
    }

    LogOptions withSocket(Path path) {
        return new LogOptions(console, details, facility, noSyslog, path);
    }

    /** Configures this process's logging. */
    void apply(boolean background) {
        Logging.use(syslog(background), onConsole(background), details);
    }

    Optional<Syslog> syslog(boolean background) {
        if (noSyslog || (!background && facility.isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new Syslog(socket, facility.orElse(Syslog.DAEMON), TAG));
    }

    /**
     * Returns whether to log to standard error, which a background process has only during startup.
     */
    boolean onConsole(boolean background) {
        return console || syslog(background).isEmpty();
    }
}
