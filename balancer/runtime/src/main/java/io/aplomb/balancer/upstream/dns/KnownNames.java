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

/** Resolution state of the server names of a section, which derives server addresses from responses and the time. It also determines what to query: a host's preferred address family, and the other while that fails (manual 5.3.1). SRV targets are queried in the same way unless the response included their addresses. */
final class KnownNames {
    private final Hold hold;
    private final Set<Wanted> wanted = new LinkedHashSet<>();
    private final Map<Question, HeldRecords> held = new HashMap<>();

    private record Wanted(String name, Liking liking) {}

    KnownNames(Hold hold) {
        this.hold = hold;
    }

    /** Registers a name from the configuration. */
    void want(String name, Liking liking) {
        wanted.add(new Wanted(name, liking));
    }

    /** Returns all questions to be sent periodically. */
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

    /** Records a result, ignoring it if the question is no longer needed. */
    void hear(Question question, Answer answer, long nowMs) {
        HeldRecords records = held.get(question);
        if (records != null) {
            records.hear(answer, nowMs);
        }
    }

    /** Returns the addresses available to the servers of a name, each with the record that it came from. @return an empty optional while the result is unknown; an empty map once the name is lost */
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

    /** Returns the error for which a name is lost, or empty if it is not lost. */
    Optional<Answer.Problem> problem(String name, Liking liking, long nowMs) {
        List<Question> decisive = questions(name, liking);
        return areLost(decisive, nowMs) ? problem(decisive.getLast()) : Optional.empty();
    }

    private Optional<Answer.Problem> problem(Question question) {
        return Optional.ofNullable(held.get(question)).flatMap(HeldRecords::problem);
    }

    /** Returns whether an SRV target is still unresolved. If responses stop including a target's addresses, its server stays until they have been queried. */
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

    /** Returns whether the name, or every SRV target of it, has outlasted its hold period. */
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
