package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Bytes;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.Checker;
import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.ScriptUser;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Parsed health check, before defaults are applied. */
final class CheckerDraft {

    /** Check types, named after their keywords. */
    enum Kind {
        TCP_CHECK,
        HTTP_GET,
        SSL_GET,
        MISC_CHECK,
        DNS_CHECK,
        SMTP_CHECK,
        PING_CHECK,
        UDP_CHECK
    }

    final Kind kind;
    final SourcePosition position;
    TimingDraft timing = new TimingDraft();

    @Nullable IpAddress connectAddress;
    @Nullable Integer connectPort;
    @Nullable IpAddress bindAddress;

    int bindPort;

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

    /** keepalived's default, which mail servers may be configured to recognize. */
    String heloName = "smtpchecker.keepalived.org";

    /** The {@code host} blocks of {@code SMTP_CHECK}. */
    final List<CheckerDraft> hosts = new ArrayList<>();

    @Nullable Bytes payload;

    /** Hexadecimal digits of {@code require_reply}, or null without that keyword. */
    @Nullable String replyDigits;

    int minReplyBytes;
    int maxReplyBytes = 255;

    CheckerDraft(Kind kind, SourcePosition position) {
        this.kind = kind;
        this.position = position;
    }

    /** Returns one check for each {@code host} block, or this check if it has none. */
    List<CheckerDraft> expandHosts() {
        for (CheckerDraft host : hosts) {
            host.timing = host.timing.inheritFrom(timing);
            host.heloName = heloName;
            host.connectAddress =
                    host.connectAddress == null ? connectAddress : host.connectAddress;
            host.connectPort = host.connectPort == null ? connectPort : host.connectPort;
            host.bindAddress = host.bindAddress == null ? bindAddress : host.bindAddress;
        }
        return hosts.isEmpty() ? List.of(this) : hosts;
    }

    Checker.@Nullable ExpectedReply expectedReply() {
        return replyDigits == null
                ? null
                : new Checker.ExpectedReply(replyDigits, minReplyBytes, maxReplyBytes);
    }

    /** Parsed {@code url} block. */
    static final class PageDraft {
        @Nullable String path;
        @Nullable String virtualHost;
        @Nullable String digest;
        final List<Checker.StatusRange> statuses = new ArrayList<>();
        @Nullable String regex;
        boolean mustNotMatch;
        final Set<String> regexOptions = new TreeSet<>();
        long fromOffset;
        long toOffset = -1;
    }
}
