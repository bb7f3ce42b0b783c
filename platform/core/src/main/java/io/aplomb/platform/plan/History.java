package io.aplomb.platform.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Destinations;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.plan.proto.HistoryProto;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last releases of the applications, the oldest of each first. Immutable. */
public record History(List<Release> releases) {
    /** The history of a cluster to which no file has been applied. */
    public static final History EMPTY = new History(List.of());

    /**
     * The number of an application's releases that are kept. Each takes disk space on its machines.
     */
    private static final int KEPT = 5;

    /**
     * A version of an application that has been rolled out completely.
     *
     * @param number counts the application's releases, from 1
     * @param timeMs milliseconds since the epoch
     * @param resources the parameters of its instances, workers and jobs, by resource
     * @param origin empty if version 1.0.0-rc2 has recorded it
     */
    public record Release(
            String application,
            int number,
            long timeMs,
            Map<String, Map<String, String>> resources,
            Optional<Origin> origin) {
        /** Returns whether a CIB has exactly this release. */
        public boolean isIn(Element cib) {
            return resources.equals(parameters(cib, application));
        }

        /**
         * Returns the steps that lead back to a release without an origin, or empty if a CIB has
         * other resources or parameters for the application.
         */
        public Optional<List<Step>> rollback(Element cib) {
            Map<String, Map<String, String>> current = parameters(cib, application);
            if (!current.keySet().equals(resources.keySet())
                    || !current.entrySet().stream()
                            .allMatch(each ->
                                    each.getValue().keySet().equals(of(each.getKey()).keySet()))) {
                return Optional.empty();
            }
            List<Step> steps = new ArrayList<>();
            for (Instance each : Instance.of(cib, application)) {
                steps.add(
                        new Step.Replace(
                                each,
                                Instance.of(each.definition().withParameters(of(each.id())))));
            }
            for (Background each : Background.of(cib, application)) {
                steps.add(
                        new Step.Define(
                                each.id(),
                                Optional.of(each.definition()),
                                each.definition().withParameters(of(each.id()))));
            }
            return Optional.of(steps);
        }

        private Map<String, String> of(String resource) {
            return resources.getOrDefault(resource, Map.of());
        }
    }

    /** Returns the releases of an application. */
    public List<Release> of(String application) {
        return releases.stream().filter(each -> each.application.equals(application)).toList();
    }

    /** Returns whether each application of a CIB has its last release. */
    public boolean describes(Element cib) {
        return Instance.all(cib).stream()
                .map(Instance::application)
                .distinct()
                .map(this::of)
                .allMatch(own -> !own.isEmpty() && own.getLast().isIn(cib));
    }

    /** Returns the digests of the copies that the releases use, or are built from. */
    public Set<String> digests() {
        Set<String> digests = new TreeSet<>();
        for (Release release : releases) {
            digests.addAll(Artifact.digestsIn(release.resources().toString()));
            release.origin().map(Origin::digests).ifPresent(digests::addAll);
        }
        return digests;
    }

    /** Returns a copy in which an application's last release is the one that a CIB has. */
    public History with(String application, Element cib, Optional<Origin> origin, long nowMs) {
        List<Release> own = of(application);
        if (!own.isEmpty() && own.getLast().isIn(cib)) {
            return this;
        }
        List<Release> all = new ArrayList<>(releases);
        all.add(
                new Release(
                        application,
                        own.isEmpty() ? 1 : own.getLast().number + 1,
                        nowMs,
                        parameters(cib, application),
                        origin));
        if (own.size() >= KEPT) {
            all.remove(own.getFirst());
        }
        return new History(all);
    }

    /**
     * Returns a copy with the current release of each application of a CIB, and without other
     * applications.
     */
    public History withAll(Element cib, Map<String, Origin> origins, long nowMs) {
        List<String> names =
                Instance.all(cib).stream().map(Instance::application).distinct().toList();
        History next =
                new History(
                        releases.stream()
                                .filter(each -> names.contains(each.application))
                                .toList());
        for (String name : names) {
            next = next.with(name, cib, Optional.ofNullable(origins.get(name)), nowMs);
        }
        return next;
    }

    private static Map<String, Map<String, String>> parameters(Element cib, String application) {
        Map<String, Map<String, String>> all = new TreeMap<>();
        Stream.concat(
                        Instance.of(cib, application).stream().map(Instance::definition),
                        Background.of(cib, application).stream().map(Background::definition))
                .forEach(each -> all.put(each.id(), new TreeMap<>(each.parameters())));
        // These depend on the other parts of the platform, so a rollback must keep them.
        all.values().forEach(each -> each.remove("denied_ports"));
        all.values().forEach(each -> each.remove(Destinations.PARAMETER));
        return all;
    }

    /** Returns the stored form. */
    public ByteString encode() {
        HistoryProto.History.Builder out = HistoryProto.History.newBuilder();
        for (Release each : releases) {
            HistoryProto.History.Release.Builder release =
                    HistoryProto.History.Release.newBuilder()
                            .setApplication(each.application)
                            .setNumber(each.number)
                            .setTimeMs(each.timeMs);
            each.resources.forEach((id, values) ->
                    release.putResources(
                            id,
                            HistoryProto.History.Parameters.newBuilder()
                                    .putAllValues(values)
                                    .build()));
            each.origin.ifPresent(origin -> release.setOrigin(write(origin)));
            out.addReleases(release);
        }
        return out.build().toByteString();
    }

    /**
     * Reads the stored form.
     *
     * @throws IllegalArgumentException if the bytes are not the result of {@link #encode}
     */
    public static History decode(ByteString bytes) {
        try {
            return new History(
                    HistoryProto.History.parseFrom(bytes).getReleasesList().stream()
                            .map(History::read)
                            .toList());
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalArgumentException("not a history of releases", damaged);
        }
    }

    private static Release read(HistoryProto.History.Release it) {
        Map<String, Map<String, String>> resources = new TreeMap<>();
        it.getResourcesMap().forEach((id, each) -> resources.put(id, each.getValuesMap()));
        return new Release(
                it.getApplication(),
                it.getNumber(),
                it.getTimeMs(),
                resources,
                it.hasOrigin() ? Optional.of(read(it.getOrigin())) : Optional.empty());
    }

    static Origin read(HistoryProto.History.Origin it) {
        return new Origin(
                it.getAuthor(),
                it.getCommit(),
                it.getFile(),
                new LocalFiles(
                        it.getArtifactsList().stream()
                                .map(StepCodec::read)
                                .collect(Collectors.toSet()),
                        it.getTextsMap()));
    }

    static HistoryProto.History.Origin write(Origin origin) {
        return HistoryProto.History.Origin.newBuilder()
                .setAuthor(origin.author())
                .setCommit(origin.commit())
                .setFile(origin.file())
                .addAllArtifacts(
                        origin.files().artifacts().stream()
                                .sorted(Comparator.comparing(Artifact::digest))
                                .map(StepCodec::write)
                                .toList())
                .putAllTexts(origin.files().texts())
                .build();
    }
}
