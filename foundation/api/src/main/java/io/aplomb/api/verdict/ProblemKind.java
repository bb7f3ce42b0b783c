package io.aplomb.api.verdict;

import io.aplomb.api.platform.StatusValue;
import io.aplomb.base.text.Messages;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of {@link PlatformProblem}. Their texts are in this package's messages. A kind that
 * reduces the redundancy is one of the {@link PlatformVerdict#shortfalls}: {@code apply} waits for
 * its end, and {@code drill} and {@code maintain} do not begin while it lasts.
 */
public enum ProblemKind implements StatusValue {
    NO_QUORUM(true, "aplomb doctor"),
    CLUSTER(true, "aplomb pcs status"),
    NODE_UNCLEAN(true, "aplomb stonith fence %s"),
    NODE_OFFLINE(true, "aplomb cluster start %s"),
    MACHINE_OFFLINE(true, "aplomb doctor"),
    NODE_EXCLUDED(true, "aplomb logs %s"),
    NODE_JOINING(true, "aplomb logs %s"),
    NODE_STANDBY(true, "aplomb node unstandby %s"),
    NODE_MAINTENANCE(true, "aplomb node unmaintenance %s"),
    PLANNED_MAINTENANCE(true, "aplomb maintain"),
    MACHINE_SILENT(true, "aplomb doctor"),
    LINK_DOWN(true, "aplomb doctor"),
    PROCESS_DEAD(true, "aplomb logs %s"),
    DAEMON(false, "aplomb status --full"),
    NO_BALANCER(true, "aplomb logs"),
    BALANCER_SILENT(true, "aplomb logs %s"),
    BALANCER_FULL(false, "aplomb status --full"),
    BALANCER_BUG(false, "aplomb logs %s"),
    FRONTEND_FULL(false, "aplomb status --full"),
    FRONTEND_STOPPED(false, "aplomb logs %s"),
    ENTRY_FAILS(true, "aplomb doctor --on %s"),
    ENTRY_IMPAIRED(true, "aplomb doctor --on %s"),
    CERTIFICATE_EXPIRED(true, "aplomb doctor"),
    CERTIFICATE_EXPIRES(false, "aplomb doctor"),
    CERTIFICATE_PENDING(false, "aplomb status"),
    CERTIFICATE_MISSING(false, "aplomb apply"),
    CERTIFICATE_NOT_RENEWED(false, "aplomb apply"),
    ADDRESS_MISSING(true, "aplomb logs"),
    ADDRESS_DUPLICATED(true, "aplomb doctor"),
    ADDRESS_FAULT(true, "aplomb doctor"),
    NO_APPLICATION(false, "aplomb plan"),
    APPLICATION_DOWN(true, "aplomb app logs %s"),
    REQUESTS_FAIL(true, "aplomb app logs %s"),
    PAGE_FAILS(false, "aplomb app logs %s"),
    PAGES_SLOW(false, "aplomb app logs %s"),
    APPLICATION_MAINTENANCE(false, "aplomb app maintenance %s off"),
    FORMER_SECRETS(false, "aplomb apply"),
    INSTANCE_STOPPED(true, "aplomb app logs %2$s"),
    INSTANCE_UNCHECKED(true, "aplomb app logs %2$s"),
    INSTANCE_UNHEALTHY(true, "aplomb app logs %2$s"),
    INSTANCE_REMOVED(true, "aplomb app logs %2$s"),
    INSTANCE_DRAINED(true, "aplomb plan"),
    WORKER_DOWN(true, "aplomb app logs %2$s"),
    WORKER_FAILED(false, "aplomb app logs %2$s"),
    JOB_FAILING(false, "aplomb app logs %2$s"),
    BACKEND_DOWN(true, "aplomb status --full"),
    SERVER_DOWN(true, "aplomb status --full"),
    SERVERS_DOWN(true, "aplomb status --full"),
    SERVERS_FAILING(false, "aplomb status --full"),
    SERVERS_DRAINED(false, "aplomb status --full"),
    DATABASE_DOWN(true, "aplomb db explain %s"),
    DATABASE_CONNECTIONS(true, "aplomb db status %s"),
    DATABASE_WRITES(true, "aplomb db status %s"),
    DATABASE_PAUSED(true, "aplomb db resume %s"),
    DATABASE_ALONE(true, "aplomb db explain %s"),
    DATABASE_MEMBER_STATE(true, "aplomb db explain %s"),
    DATABASE_MEMBER(false, "aplomb db explain %s"),
    VOLUME(false, "aplomb volume status %s"),
    VOLUME_STATE(true, "aplomb volume status %s"),
    VOLUME_FULL(false, "aplomb volume status %s"),
    MIRROR(false, "aplomb mirror status %s"),
    BACKUP(false, "aplomb backup status %s"),
    SITE(false, "aplomb site status"),
    SITE_STARTING(true, "aplomb site status"),
    RESOURCE_DOWN(true, "aplomb resource cleanup %s"),
    RESOURCE_FAILED(false, "aplomb resource cleanup %s"),
    RESOURCE_DISABLED(false, "aplomb resource enable %s"),
    RESOURCE_UNMANAGED(true, "aplomb resource manage %s"),
    PROBE_DOWN(false, "aplomb status --full"),
    PROBE_DEGRADED(false, "aplomb status --full"),
    PROBE_ACKNOWLEDGED(false, "aplomb status --full");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");

    private final boolean reducesRedundancy;
    private final String command;

    ProblemKind(boolean reducesRedundancy, String command) {
        this.reducesRedundancy = reducesRedundancy;
        this.command = command;
    }

    boolean reducesRedundancy() {
        return reducesRedundancy;
    }

    String command(List<String> values) {
        return command.formatted(values.toArray());
    }

    String text(List<String> values) {
        return PLACEHOLDER
                .matcher(Messages.of(ProblemKind.class, false).get("problem." + this))
                .replaceAll(match ->
                        Matcher.quoteReplacement(values.get(Integer.parseInt(match.group(1)))));
    }

    @Override
    public String toString() {
        return StatusValue.label(this);
    }
}
