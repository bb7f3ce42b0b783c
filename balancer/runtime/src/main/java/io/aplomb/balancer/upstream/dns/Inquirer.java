package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.Resolvers;
import io.aplomb.balancer.upstream.dns.Answer.Problem;
import io.netty.channel.AddressedEnvelope;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.DnsNameResolverTimeoutException;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.BiConsumer;

/** DNS client that queries all name servers of a section in parallel. The first good response wins, otherwise the last bad one (manual 5.3.1). Confined to its event loop. */
final class Inquirer implements AutoCloseable {

    private final Resolvers section;
    private final List<NameServerFigures> servers;
    private final DnsNameResolver netty;
    private final EventLoop loop;

    Inquirer(Resolvers section, List<NameServerFigures> servers, EventLoop loop) {
        this.section = section;
        this.loop = loop;
        this.servers = servers;
        this.netty =
                new DnsNameResolverBuilder(loop)
                        .datagramChannelType(NioDatagramChannel.class)
                        .socketChannelType(NioSocketChannel.class)
                        .queryTimeoutMillis(section.retryMs())
                        .maxPayloadSize(section.payloadOctets())
                        .build();
    }

    List<NameServerFigures> servers() {
        return servers;
    }

    /** Sends a query. The callback later receives the result and the responding server on the event loop. It is never called if the section has no name servers. */
    void ask(Question question, BiConsumer<Answer, NameServerFigures> then) {
        if (servers.isEmpty()) {
            return;
        }
        try {
            new Inquiry(question, then).send();
        } catch (IllegalArgumentException noHostName) {
            // Names from clients and SRV records may be invalid.
            loop.execute(() -> then.accept(new Answer.Failure(Problem.OTHER), servers.getFirst()));
        }
    }

    @Override
    public void close() {
        netty.close();
    }

    /** One query in progress. */
    private final class Inquiry {

        private final Question question;
        private final BiConsumer<Answer, NameServerFigures> then;
        private int triesLeft = section.tries();
        private int open;
        private boolean answered;

        Inquiry(Question question, BiConsumer<Answer, NameServerFigures> then) {
            this.question = question;
            this.then = then;
        }

        void send() {
            triesLeft--;
            open = servers.size();
            for (NameServerFigures server : servers) {
                server.count(Tally.SENT);
                Future<AddressedEnvelope<DnsResponse, InetSocketAddress>> asked =
                        query(
                                server,
                                new DefaultDnsQuestion(
                                        question.name(),
                                        DnsRecordType.valueOf(question.type().name())));
                Future<?> _ = asked.addListener(_ -> heard(server, asked));
            }
        }

        private void heard(
                NameServerFigures server,
                Future<AddressedEnvelope<DnsResponse, InetSocketAddress>> asked) {
            open--;
            Answer answer = answerOf(server, asked);
            if (answered) {
                server.count(Tally.OUTDATED);
                return;
            }
            server.count(tally(answer));
            if (answer instanceof Answer.Failure(Problem problem)) {
                if (open > 0) {
                    return;
                }
                if (problem == Problem.TIMEOUT && triesLeft > 0) {
                    send();
                    return;
                }
                // Not a failure: the other address family is queried next.
                if (problem != Problem.EMPTY) {
                    server.countFailed();
                }
            }
            answered = true;
            then.accept(answer, server);
        }

        private Answer answerOf(
                NameServerFigures server,
                Future<AddressedEnvelope<DnsResponse, InetSocketAddress>> asked) {
            if (!asked.isSuccess()) {
                if (!(asked.cause() instanceof DnsNameResolverTimeoutException)) {
                    server.count(Tally.SND_ERROR);
                }
                return new Answer.Failure(Problem.TIMEOUT);
            }
            AddressedEnvelope<DnsResponse, InetSocketAddress> envelope = asked.getNow();
            try {
                if (envelope.content().isTruncated()) {
                    server.count(Tally.TRUNCATED);
                }
                return Responses.read(envelope.content(), question.type());
            } finally {
                envelope.release();
            }
        }
    }

    private Future<AddressedEnvelope<DnsResponse, InetSocketAddress>> query(
            NameServerFigures server, DnsQuestion question) {
        return server.server().overTcp()
                ? TcpQuery.ask(loop, addressOf(server), question, section.retryMs())
                : netty.query(addressOf(server), question);
    }

    private static Tally tally(Answer answer) {
        return switch (answer) {
            case Answer.Records _ -> Tally.VALID;
            case Answer.Failure(Problem problem) ->
                    switch (problem) {
                        case ABSENT -> Tally.NX;
                        case REFUSED -> Tally.REFUSED;
                        case TIMEOUT -> Tally.TIMEOUT;
                        case EMPTY -> Tally.ANY_ERR;
                        case OTHER -> Tally.OTHER;
                    };
        };
    }

    private static InetSocketAddress addressOf(NameServerFigures server) {
        try {
            return new InetSocketAddress(
                    InetAddress.getByAddress(server.server().address().toBytes()),
                    server.server().port());
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("an IP address has 4 or 16 bytes", impossible);
        }
    }
}
