package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.ScriptUser;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parsed health check, before defaults are applied. */
final class CheckerDraft {

    /** Check types, named after their keywords. */
    enum Kind {
        TCP_CHECK,
        HTTP_GET,
        SSL_GET,
        MISC_CHECK,
        DNS_CHECK
    }

    final Kind kind;
    final SourcePosition position;
    final TimingDraft timing = new TimingDraft();

    @Nullable IpAddress connectAddress;
    @Nullable Integer connectPort;
    @Nullable IpAddress bindAddress;
    @Nullable String bindInterface;
    int bindPort;
    long mark;

    Checker.HttpVersion httpVersion = Checker.HttpVersion.HTTP_1_0;
    boolean fastRecovery;
    boolean serverName;
    @Nullable String virtualHost;
    final List<PageDraft> pages = new ArrayList<>();

    @Nullable Script script;
    @Nullable ScriptUser user;
    long scriptTimeoutNs;
    boolean dynamic;

    Checker.DnsType dnsType = Checker.DnsType.SOA;
    String dnsName = ".";

    CheckerDraft(Kind kind, SourcePosition position) {
        this.kind = kind;
        this.position = position;
    }

    /** Parsed {@code url} block. */
    static final class PageDraft {
        @Nullable String path;
        @Nullable String virtualHost;
        @Nullable String digest;
        final List<Checker.StatusRange> statuses = new ArrayList<>();
        @Nullable RegexDraft regex;
        boolean mustNotMatch;
        int regexFlags;
        long fromOffset;
        long toOffset = -1;
    }

    /** Regular expression with its source token. */
    record RegexDraft(String text, ConfigToken word) {}
}
