package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.base.net.IpAddress;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Resolves the names that use one {@code resolvers} section, on that section's event loop. */
final class SectionWatch implements AutoCloseable {

    private final Resolvers section;
    private final EventLoop loop;
    private final List<ServerFamily> families;
    private final LongSupplier nowMs;
    private final Inquirer inquirer;
    private final KnownNames names;
    private final HostLookups lookups;
    private final Set<Question> open = new HashSet<>();
    private volatile boolean closed;

    SectionWatch(
            Resolvers section,
            List<NameServerFigures> servers,
            EventLoop loop,
            List<ServerFamily> families,
            LongSupplier nowMs) {
        this.section = section;
        this.loop = loop;
        this.families = List.copyOf(families);
        this.nowMs = nowMs;
        this.inquirer = new Inquirer(section, servers, loop);
        this.names = new KnownNames(section.hold());
        this.lookups = new HostLookups(inquirer, section.hold().validMs(), nowMs);
        families.forEach(family -> names.want(family.name(), family.liking()));
    }

    /** Starts the periodic resolution of server names. */
    void start() {
        if (families.isEmpty()) {
            return;
        }
        Future<?> _ =
                loop.scheduleAtFixedRate(
                        this::askAll, 0, section.resolveMs(), TimeUnit.MILLISECONDS);
    }

    /** Resolves a host and passes the address, or null, to the callback. Callable from any thread. */
    void lookUp(String host, boolean v4First, Consumer<@Nullable IpAddress> then) {
        try {
            loop.execute(
                    () -> {
                        if (closed) {
                            then.accept(null);
                        } else {
                            lookups.find(host, v4First, then);
                        }
                    });
        } catch (RejectedExecutionException stopped) {
            then.accept(null);
        }
    }

    private void askAll() {
        names.questions(nowMs.getAsLong()).forEach(this::ask);
    }

    private void ask(Question question) {
        if (!closed && open.add(question)) {
            inquirer.ask(question, (answer, from) -> hear(question, answer, from));
        }
    }

    private void hear(Question question, Answer answer, NameServerFigures from) {
        open.remove(question);
        if (closed) {
            return;
        }
        long now = nowMs.getAsLong();
        Set<Question> before = names.questions(now);
        names.hear(question, answer, now);
        for (Question each : names.questions(now)) {
            if (!before.contains(each)) {
                ask(each);
            }
        }
        families.forEach(family -> family.follow(names, from, now));
    }

    /** Stops resolving; responses to pending queries are ignored. */
    @Override
    public void close() {
        closed = true;
        loop.execute(lookups::abandon);
        loop.execute(inquirer::close);
    }
}
