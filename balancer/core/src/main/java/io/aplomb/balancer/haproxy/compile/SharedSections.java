package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.AcmeAuthority;
import io.aplomb.balancer.model.AcmeCertificate;
import io.aplomb.balancer.model.CacheSection;
import io.aplomb.balancer.model.ErrorReplies.ErrorReply;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.model.LogRing;
import io.aplomb.balancer.model.PeersSection;
import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.model.UserList;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sections that proxies refer to by name. */
final class SharedSections {

    final Map<String, PeersSection> peers = new LinkedHashMap<>();
    final Map<String, Resolvers> resolvers = new LinkedHashMap<>();
    final Map<String, UserList> userLists = new LinkedHashMap<>();
    final Map<String, Map<Integer, ErrorReply>> httpErrors = new LinkedHashMap<>();

    final Map<String, MailDraft.MailersDraft> mailers = new LinkedHashMap<>();

    final Map<String, FastCgiApp> fastCgiApps = new LinkedHashMap<>();
    final Map<String, CacheSection> caches = new LinkedHashMap<>();
    final Map<String, LogRing> rings = new LinkedHashMap<>();
    final Map<String, LogForwardDraft> logForwards = new LinkedHashMap<>();

    /** The rings that {@code log} lines refer to, by referring token. */
    final Map<ConfigToken, String> namedRings = new LinkedHashMap<>();

    /** The backends that {@code http-request mirror} names. */
    final List<ConfigToken> mirrors = new ArrayList<>();

    final Map<String, AcmeAuthority> acme = new LinkedHashMap<>();

    /** Keyed by file. */
    final Map<String, AcmeCertificate> acmeCertificates = new LinkedHashMap<>();

    /** Tables declared in {@code peers} sections: {@code PEERS/TABLE}. */
    final Set<String> peerTables = new LinkedHashSet<>();
}
