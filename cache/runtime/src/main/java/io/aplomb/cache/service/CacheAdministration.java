package io.aplomb.cache.service;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.cache.ban.Ban;
import io.aplomb.cache.store.CachedObject;
import io.aplomb.cache.store.PendingBan;
import io.aplomb.cache.store.Store;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One subcommand of {@code aplomb cache}, run on all caches of a process. */
final class CacheAdministration {
    private static final Logger LOG = LoggerFactory.getLogger(CacheAdministration.class);

    /** Bounds the response, which is built in memory. */
    private static final int MAX_LISTED = 10_000;

    private static final String TAG = "--tag";
    private static final String SOFT = "--soft";

    private final List<ConfiguredCaches.Section> sections;
    private final long nowMs;

    CacheAdministration(List<ConfiguredCaches.Section> sections, long nowMs) {
        this.sections = sections;
        this.nowMs = nowMs;
    }

    ActionOutcome run(List<String> arguments) {
        try {
            Function<ConfiguredCaches.Section, List<String>> command =
                    parse(
                            arguments.getFirst(),
                            new ArrayList<>(arguments.subList(1, arguments.size())));
            return new ActionOutcome(
                    true,
                    sections.stream()
                            .flatMap(section -> command.apply(section).stream())
                            .collect(Collectors.joining("\n")));
        } catch (IllegalArgumentException malformed) {
            LOG.warn("cache command {} refused: {}", arguments, malformed.getMessage());
            return new ActionOutcome(false, String.valueOf(malformed.getMessage()));
        }
    }

    private Function<ConfiguredCaches.Section, List<String>> parse(String name, List<String> rest) {
        if (name.equals("ban")) {
            Ban ban = rest.size() == 1 ? Ban.parse(rest.getFirst()) : Ban.of(rest);
            return section -> {
                section.store().ban(ban);
                return List.of(label(section) + "banned " + ban);
            };
        }
        boolean soft = name.equals("purge") && rest.remove(SOFT);
        boolean byTag = rest.remove(TAG);
        if (name.equals("stat") && !byTag && rest.isEmpty()) {
            return CacheMetrics::table;
        } else if (name.equals("list") && rest.size() == (byTag ? 1 : 0)) {
            return section ->
                    list(section, object -> object.description().tags().containsAll(rest));
        } else if (name.equals("purge") && byTag && !rest.isEmpty()) {
            return section -> purged(section, section.store().purgeTags(rest, soft));
        } else if (name.equals("purge") && !rest.isEmpty()) {
            List<String> urls = rest.stream().flatMap(url -> withSchemes(url).stream()).toList();
            return section -> purged(section, purge(section.store(), urls, soft));
        } else if (name.equals("explain") && !byTag && rest.size() == 1) {
            List<String> urls = withSchemes(rest.getFirst());
            return section -> explain(section, urls);
        }
        throw new IllegalArgumentException(CacheCommand.USAGE);
    }

    /** A URL without a scheme stands for both. */
    private static List<String> withSchemes(String url) {
        String rest = url.replaceFirst("^https?://", "");
        if (rest.startsWith("/") || rest.startsWith("-") || rest.isEmpty()) {
            throw new IllegalArgumentException(
                    "expected a URL with a host, such as example.org/page, found '" + url + "'");
        }
        String path = rest.contains("/") ? "" : "/";
        return rest.equals(url)
                ? List.of("http://" + url + path, "https://" + url + path)
                : List.of(url + path);
    }

    private int purge(Store store, List<String> urls, boolean soft) {
        // Fetches first: one that ends in between is then among the objects.
        Set<String> keys = new HashSet<>(store.fetchedKeys());
        keys.removeIf(key -> !urls.contains(SectionKeys.url(key)));
        store.objects()
                .map(CachedObject::key)
                .filter(key -> urls.contains(SectionKeys.url(key)))
                .forEach(keys::add);
        return keys.stream()
                .mapToInt(
                        key ->
                                soft
                                        ? store.softPurge(key, lifetime -> lifetime.expired(nowMs))
                                        : store.purge(key))
                .sum();
    }

    private static List<String> purged(ConfiguredCaches.Section section, int count) {
        return List.of(label(section) + count + (count == 1 ? " object" : " objects") + " purged");
    }

    private List<String> list(ConfiguredCaches.Section section, Predicate<CachedObject> wanted) {
        List<String> lines =
                section.store()
                        .objects()
                        .filter(wanted)
                        .limit(MAX_LISTED + 1)
                        .map(object -> label(section) + describe(object))
                        .sorted()
                        .collect(Collectors.toCollection(ArrayList::new));
        if (lines.size() > MAX_LISTED) {
            lines.set(MAX_LISTED, label(section) + "more objects are not listed");
        }
        return lines;
    }

    private List<String> explain(ConfiguredCaches.Section section, List<String> urls) {
        List<String> lines = list(section, object -> urls.contains(SectionKeys.url(object.key())));
        if (!lines.isEmpty()) {
            section.store().bans().stream()
                    .map(PendingBan::ban)
                    .limit(MAX_LISTED)
                    .forEach(
                            ban ->
                                    lines.add(
                                            label(section)
                                                    + "a pending ban may still remove it: "
                                                    + ban));
        }
        section.store().fetchedKeys().stream()
                .map(SectionKeys::url)
                .filter(urls::contains)
                .forEach(url -> lines.add(label(section) + url + " is being fetched"));
        if (lines.isEmpty()) {
            lines.add(
                    label(section)
                            + "nothing is known about this URL: it has expired, was evicted or purged, or no GET for it has"
                            + " reached the cache without Authorization, Range or a body; a server error is not recorded either");
        }
        return lines;
    }

    private String describe(CachedObject object) {
        CachedObject.Description description = object.description();
        StringJoiner text = new StringJoiner(", ", object.key().replace("\n", " with ") + " ", "");
        long remainingSeconds = Math.ceilDiv(object.lifetime().remainingMs(nowMs), 1000);
        if (description.kind() != CachedObject.Kind.RESPONSE) {
            return text.add("is not stored: " + description.reason())
                    .add("status " + object.head().status())
                    .toString();
        }
        text.add(
                remainingSeconds > 0
                        ? "is fresh for " + remainingSeconds + " s"
                        : "is stale since " + -remainingSeconds + " s");
        text.add("status " + object.head().status())
                .add(object.lengthBytes() + " bytes")
                .add("hits " + object.hits());
        description
                .variant()
                .values()
                .forEach(
                        (name, value) ->
                                text.add(
                                        "for "
                                                + name
                                                + ": "
                                                + (value.isEmpty()
                                                        ? "(absent)"
                                                        : value.getFirst())));
        if (!description.tags().isEmpty()) {
            text.add(
                    "tags "
                            + description.tags().stream()
                                    .sorted()
                                    .collect(Collectors.joining(" ")));
        }
        return text.toString();
    }

    private static String label(ConfiguredCaches.Section section) {
        return section.settings().name() + ": ";
    }
}
