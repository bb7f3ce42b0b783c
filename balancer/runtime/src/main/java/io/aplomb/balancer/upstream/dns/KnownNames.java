package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.Resolvers.Hold;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.base.net.IpAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is known of names: from answers and the time to the places of servers. It says what to ask:
 * for the preferred family of a host, and for the other while that fails (manual 5.3.1). The
 * targets of SRV records are asked for likewise, unless their addresses came along.
 */
final class KnownNames {
    private final Hold hold;
    private final Set<Wanted> wanted = new LinkedHashSet<>();
    private final Map<Question, HeldRecords> held = new HashMap<>();

    private record Wanted(String name, Liking liking) {}

    KnownNames(Hold hold) {
        this.hold = hold;
    }

    /** A name of the configuration. */
    void want(String name, Liking liking) {
        wanted.add(new Wanted(name, liking));
    }

    /** All that is to be asked, again and again. */
    Set<Question> questions(long nowMs) {
        Set<Question> all = new LinkedHashSet<>();
        for (Wanted each : wanted) {
            all.addAll(questions(each.name(), each.liking()));
            services(each.name(), nowMs).stream()
                    .filter(service -> service.additional().isEmpty())
                    .forEach(service -> all.addAll(ofHost(service.target(), each.liking())));
        }
        held.keySet().retainAll(all);
        all.forEach(each -> held.computeIfAbsent(each, _ -> new HeldRecords(hold, nowMs)));
        return all;
    }

    private List<Question> questions(String name, Liking liking) {
        return ServerName.isService(name)
                ? List.of(new Question(name, Question.Type.SRV))
                : ofHost(name, liking);
    }

    private List<Question> ofHost(String name, Liking liking) {
        List<Question> both =
                Question.Type.families(liking.v4()).stream()
                        .map(type -> new Question(name, type))
                        .toList();
        return problem(both.getFirst()).isPresent() ? both : both.subList(0, 1);
    }

    /** An answer that nobody waits for any more changes nothing. */
    void hear(Question question, Answer answer, long nowMs) {
        HeldRecords records = held.get(question);
        if (records != null) {
            records.hear(answer, nowMs);
        }
    }

    /**
     * Where the servers of a name can be, with the record that leads to each place.
     *
     * @return nothing while it is not known whether there are any; none once the name is lost
     */
    Optional<Map<Spot, Found>> places(String name, Liking liking, long nowMs) {
        Map<Spot, Found> places = new LinkedHashMap<>();
        for (Found found : found(questions(name, liking), nowMs)) {
            switch (found) {
                case Found.Address(IpAddress address) -> places.put(new Spot(address, 0), found);
                case Found.Service service ->
                        best(service, liking, nowMs)
                                .ifPresent(
                                        address ->
                                                places.put(
                                                        new Spot(address, service.port()), found));
            }
        }
        boolean unknown =
                places.isEmpty() ? !isLost(name, liking, nowMs) : awaitsTarget(name, liking, nowMs);
        return unknown ? Optional.empty() : Optional.of(places);
    }

    /** Why a name without places is lost; nothing for one that has some. */
    Optional<Answer.Problem> problem(String name, Liking liking, long nowMs) {
        List<Question> decisive = questions(name, liking);
        return areLost(decisive, nowMs) ? problem(decisive.getLast()) : Optional.empty();
    }

    private Optional<Answer.Problem> problem(Question question) {
        return Optional.ofNullable(held.get(question)).flatMap(HeldRecords::problem);
    }

    /**
     * A target's addresses may cease to come along; its server stays until they have been asked
     * for.
     */
    private boolean awaitsTarget(String name, Liking liking, long nowMs) {
        return services(name, nowMs).stream()
                .anyMatch(
                        service ->
                                best(service, liking, nowMs).isEmpty()
                                        && problem(ofHost(service.target(), liking).getLast())
                                                .isEmpty());
    }

    private Optional<IpAddress> best(Found.Service service, Liking liking, long nowMs) {
        Stream<IpAddress> addresses =
                service.additional().isEmpty()
                        ? found(ofHost(service.target(), liking), nowMs).stream()
                                .map(found -> ((Found.Address) found).address())
                        : service.additional().stream();
        return addresses.max(Comparator.comparingInt(liking::score));
    }

    /** Whether the name, or every host its services are on, has outlasted its hold. */
    private boolean isLost(String name, Liking liking, long nowMs) {
        List<Found.Service> services = services(name, nowMs);
        return services.isEmpty()
                ? areLost(questions(name, liking), nowMs)
                : services.stream().allMatch(each -> areLost(ofHost(each.target(), liking), nowMs));
    }

    private boolean areLost(List<Question> questions, long nowMs) {
        return questions.stream()
                .map(held::get)
                .allMatch(records -> records != null && records.isLost(nowMs));
    }

    private List<Found.Service> services(String name, long nowMs) {
        return found(List.of(new Question(name, Question.Type.SRV)), nowMs).stream()
                .map(Found.Service.class::cast)
                .toList();
    }

    private List<Found> found(List<Question> questions, long nowMs) {
        return questions.stream()
                .map(held::get)
                .filter(Objects::nonNull)
                .flatMap(records -> records.at(nowMs).stream())
                .toList();
    }
}
