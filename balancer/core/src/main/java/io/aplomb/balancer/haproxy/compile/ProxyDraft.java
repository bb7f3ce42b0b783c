package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.acl.AclTable;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.model.ErrorReplies.ErrorReply;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.balancer.model.TcpAction;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Mutable state of a {@code defaults}, {@code frontend}, {@code backend} or {@code listen} section
 * being parsed.
 */
final class ProxyDraft {

    final Section section;
    final AclTable acls;
    int id;
    boolean idForced;
    Proxy.Mode mode = Proxy.Mode.TCP;
    boolean disabled;
    @Nullable String description;
    final Set<Flag> flags;
    final TimeoutsDraft timeouts;
    final HttpDraft http;
    final LogDraft log;
    final MailDraft mail;
    final RulesDraft rules;
    StatsDraft stats;
    private boolean statsInherited;
    final Map<Integer, ErrorReply> errors = new TreeMap<>();
    final FrontendDraft frontend;
    final BackendDraft backend;
    @Nullable StickTableSpec stickTable;

    /** Creates a section that inherits nothing. */
    ProxyDraft(Section section) {
        this.section = section;
        this.acls = new AclTable();
        this.flags = EnumSet.noneOf(Flag.class);
        this.timeouts = new TimeoutsDraft();
        this.http = new HttpDraft();
        this.log = new LogDraft();
        this.mail = new MailDraft();
        this.rules = new RulesDraft();
        this.stats = new StatsDraft();
        this.frontend = new FrontendDraft();
        this.backend = new BackendDraft();
    }

    /** Creates a section that inherits from its defaults (manual 4). */
    ProxyDraft(Section section, ProxyDraft defaults) {
        this.section = section;
        this.acls = new AclTable();
        this.mode = defaults.mode;
        this.disabled = defaults.disabled;
        this.flags =
                defaults.flags.isEmpty()
                        ? EnumSet.noneOf(Flag.class)
                        : EnumSet.copyOf(defaults.flags);
        this.timeouts = defaults.timeouts.copy();
        this.http = defaults.http.copy();
        this.log = defaults.log.copy();
        this.mail = defaults.mail.copy();
        this.rules = defaults.rules.copy();
        this.stats = defaults.stats;
        this.statsInherited = true;
        this.errors.putAll(defaults.errors);
        this.frontend = defaults.frontend.copy();
        this.backend = defaults.backend.copy();
    }

    /**
     * Returns the statistics settings for a {@code stats} line to modify. As in HAProxy, the first
     * such line discards all inherited ones.
     */
    StatsDraft ownStats() {
        if (statsInherited) {
            statsInherited = false;
            stats = stats.replacement();
        }
        return stats;
    }

    String name() {
        return section.name();
    }

    boolean isDefaults() {
        return !section.kind().isProxy();
    }

    boolean hasFrontend() {
        return section.kind().hasFrontend();
    }

    boolean hasBackend() {
        return section.kind().hasBackend();
    }

    boolean isHttp() {
        return mode == Proxy.Mode.HTTP;
    }

    /** Returns whether the section is in HTTP mode, from the start or after {@code switch-mode}. */
    boolean readsHttp() {
        return isHttp()
                || rules.tcpRequestContent.stream()
                        .anyMatch(rule -> rule.action() instanceof TcpAction.SwitchToHttp);
    }
}
