package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An object of {@code directors.shard()}; see vmod_directors(3). Thread-safe. */
final class ShardDirector extends NamedDirector {
    private static final int PARAM = 7;
    private static final int RESOLVE = 8;

    static final Library METHODS =
            new Library()
                    .procedure(
                            "set_warmup(REAL probability=0)",
                            (task, a) -> of(a).setWarmup(task, a.real(0)))
                    .procedure(
                            "set_rampup(DURATION duration=0)",
                            (_, a) -> of(a).rampupMs = Task.milliseconds(a.real(0)))
                    .procedure(
                            "associate([BLOB param])",
                            (_, a) -> of(a).associated = ShardParameters.argument(a, 0))
                    .function(
                            "BOOL add_backend(BACKEND backend, [STRING ident], [DURATION rampup], REAL weight=1)",
                            (_, a) ->
                                    of(a).ring
                                            .add(
                                                    new ShardRing.Member(
                                                            a.get(0, Director.class),
                                                            a.text(1).isEmpty()
                                                                    ? String.valueOf(a.nullable(0))
                                                                    : a.text(1),
                                                            Math.max(1, a.real(3)),
                                                            a.given(2)
                                                                    ? Task.milliseconds(a.real(2))
                                                                    : -1)))
                    .function(
                            "BOOL remove_backend([BACKEND backend], [STRING ident])",
                            (_, a) ->
                                    (a.given(0) || a.given(1))
                                            && of(a).ring.remove(a.nullable(0), a.nullable(1)))
                    .function("BOOL clear()", (_, a) -> of(a).ring.clear())
                    .function(
                            "BOOL reconfigure(INT replicas=67)",
                            (_, a) -> of(a).ring.reconfigure(a.integer(0)))
                    .function("INT key(STRING)", (_, a) -> ShardRing.key(a.text(0)))
                    .function(
                            "BACKEND backend("
                                    + ShardChoice.PARAMETERS
                                    + ", [BLOB param], [ENUM{NOW|LAZY} resolve])",
                            (task, a) -> of(a).backend(task, a))
                    .procedure("debug(INT)", (_, _) -> {});

    /** The arguments of a call of {@code backend()}. */
    private record Call(ShardChoice choice, @Nullable ShardParameters parameters) {
        static final Call EMPTY = new Call(ShardChoice.EMPTY, null);
    }

    private final ShardRing ring = new ShardRing();
    private volatile double warmup;
    private volatile long rampupMs;
    private volatile @Nullable ShardParameters associated;

    ShardDirector(String name) {
        super(name);
    }

    @Override
    public @Nullable Backend resolve(Task task) {
        Director chosen = select(task, (Call) task.moduleState().getOrDefault(this, Call.EMPTY));
        return chosen == null ? null : chosen.resolve(task);
    }

    @Override
    boolean hasHealthyMember(Task task) {
        return ring.select(task, 0, 0, "CHOSEN") != null;
    }

    @Override
    List<Director> members() {
        return ring.directors();
    }

    private static ShardDirector of(Arguments arguments) {
        return arguments.receiver(ShardDirector.class);
    }

    private void setWarmup(Task task, double probability) {
        if (probability < 0 || probability >= 1) {
            task.host().warn(name + ": the warm-up probability " + probability + " is ignored");
        } else {
            warmup = probability;
        }
    }

    private @Nullable Director backend(Task task, Arguments arguments) {
        Call call = new Call(ShardChoice.of(arguments), ShardParameters.argument(arguments, PARAM));
        boolean loading = task.contextOrNull() == null;
        if (arguments.given(RESOLVE) ? arguments.text(RESOLVE).equals("NOW") : !loading) {
            if (loading) {
                throw new VclFailure(name + ": resolve=NOW needs a request");
            }
            return select(task, call);
        }
        if (!call.equals(Call.EMPTY) && !ShardChoice.isFetching(task)) {
            throw new VclFailure(
                    name
                            + ": resolve=LAZY takes other arguments only in vcl_pipe and the backend subroutines");
        }
        task.moduleState().put(this, call);
        return this;
    }

    private @Nullable Director select(Task task, Call call) {
        ShardParameters defaults = call.parameters() == null ? associated : call.parameters();
        ShardChoice choice =
                call.choice()
                        .over(defaults == null ? ShardChoice.EMPTY : defaults.choice(task))
                        .over(ShardChoice.DEFAULT);
        long position = choice.position(task);
        long alternative = requireNonNull(choice.alternative());
        String healthy = requireNonNull(choice.healthy());
        ShardRing.Member chosen = ring.select(task, position, alternative, healthy);
        if (chosen == null) {
            return null;
        }
        ShardRing.Member next =
                alternative == 0 && !healthy.equals("IGNORE") && mayDivert(task, choice, chosen)
                        ? ring.select(task, position, 1, "ALL")
                        : null;
        return next != null && task.random() < divertedShare(task, choice, chosen, next)
                ? next.director()
                : chosen.director();
    }

    private boolean mayDivert(Task task, ShardChoice choice, ShardRing.Member preferred) {
        return warmup(choice) > 0 || rampedUp(task, choice, preferred) < 1;
    }

    /**
     * Returns the share of the requests that go to the next member, to ramp up one or warm up the
     * other.
     */
    private double divertedShare(
            Task task, ShardChoice choice, ShardRing.Member preferred, ShardRing.Member next) {
        if (rampedUp(task, choice, next) < 1) {
            return 0;
        }
        double progress = rampedUp(task, choice, preferred);
        return progress < 1 ? 1 - progress : warmup(choice);
    }

    private double warmup(ShardChoice choice) {
        double given = requireNonNull(choice.warmup());
        return given < 0 ? warmup : given;
    }

    /**
     * Returns the fraction of its ramp-up period that a member has behind it; 1 or more at its end.
     */
    private double rampedUp(Task task, ShardChoice choice, ShardRing.Member member) {
        long periodMs = member.rampupMs() < 0 ? rampupMs : member.rampupMs();
        return periodMs > 0 && requireNonNull(choice.rampup())
                ? (double) (task.nowMs - member.director().healthChangedMs()) / periodMs
                : 1;
    }
}
