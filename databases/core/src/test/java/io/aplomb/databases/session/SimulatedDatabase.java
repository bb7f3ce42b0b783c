package io.aplomb.databases.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.relay.Relay;
import io.aplomb.api.relay.RelayEffects;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A relay with a model of its successive servers, the first of which fails after a given number of
 * messages. The model knows BEGIN, COMMIT, ROLLBACK, SET, LISTEN, SHOW, INSERT and DEALLOCATE.
 */
final class SimulatedDatabase implements RelayEffects {
    final List<String> executed = new ArrayList<>();
    final List<String> table = new ArrayList<>();
    boolean closed;
    int epoch = 1;

    /** The number of times that the relay has listed the session's state. */
    int listings;

    /** The number of further connections that find the server shutting down. */
    int refusedLogins;

    private final Relay relay = new PostgresqlProtocol().open(this, false);
    private final Random random;
    private final boolean recordsHistoryEnd;
    private final StringBuilder fromClient = new StringBuilder();
    private final StringBuilder toClient = new StringBuilder();
    private final StringBuilder fromServer = new StringBuilder();
    private final StringBuilder toServer = new StringBuilder();
    private final Set<Long> committed = new HashSet<>();
    private Backend backend = new Backend();
    private boolean connecting;
    private int messagesLeft;
    private long nextId = 100;
    private long historyEnd;

    SimulatedDatabase(Random random, int cutAfter, boolean recordsHistoryEnd) {
        this.random = random;
        this.messagesLeft = cutAfter;
        this.recordsHistoryEnd = recordsHistoryEnd;
    }

    static String message(char type, String body) {
        return type + Message.int32(body.length() + 4) + body;
    }

    void withdrawRoute() {
        relay.serverLeaving();
    }

    /** Replaces the server before it has read a request, and lets the session move. */
    void failOver(String request) {
        fromClient.append(request);
        process();
        crash();
        messagesLeft = -1;
        settle();
    }

    /** Sends bytes in random pieces, and returns all that the client then receives. */
    List<Message> exchange(String request) {
        for (int sent = 0; sent < request.length(); ) {
            int end = Math.min(request.length(), sent + 1 + random.nextInt(60));
            fromClient.append(request, sent, end);
            sent = end;
            settle();
        }
        List<Message> replies = new ArrayList<>();
        while (!toClient.isEmpty()) {
            replies.add(take(toClient));
        }
        return replies;
    }

    private void settle() {
        process();
        for (int steps = 0; !closed && step(); steps++) {
            assertThat(steps).isLessThan(10_000);
            process();
        }
    }

    private void process() {
        ByteBuffer requests = Message.encode(fromClient.toString());
        ByteBuffer replies = Message.encode(fromServer.toString());
        relay.process(requests, replies);
        fromClient.delete(0, requests.position());
        fromServer.delete(0, replies.position());
    }

    private boolean step() {
        if (connecting) {
            connecting = false;
            backend = new Backend();
            relay.serverConnected(true);
            toServer.setLength(0);
            backend.output.add(
                    refusedLogins-- > 0 ? message('E', "VFATAL\0C57P03\0\0") : message('Z', "I"));
        } else if (backend.output.isEmpty() && toServer.isEmpty()) {
            return false;
        } else if (messagesLeft-- == 0) {
            crash();
        } else if (!backend.output.isEmpty()) {
            fromServer.append(backend.output.remove());
        } else {
            backend.receive(take(toServer));
        }
        return true;
    }

    /** Promotes a standby, on which other clients use the IDs of lost transactions again. */
    private void crash() {
        nextId -= backend.id != 0 && random.nextBoolean() ? 1 : 0;
        historyEnd = recordsHistoryEnd ? nextId : Integer.MAX_VALUE;
        committed.add(nextId++);
        epoch++;
        messagesLeft = random.nextInt(4) == 0 ? random.nextInt(80) : -1;
        relay.serverLost();
    }

    private static Message take(StringBuilder stream) {
        int size = Message.encode(stream.substring(1, 5)).getInt() + 1;
        Message message = new Message(Message.encode(stream.substring(0, size)));
        stream.delete(0, size);
        return message;
    }

    private final class Backend {
        final Deque<String> output = new ArrayDeque<>();
        final Map<String, String> statements = new HashMap<>();
        final List<String> written = new ArrayList<>();
        String portal = "";
        String argument = "";
        String setting = "";
        String listening = "";
        String status = "I";
        boolean skipping;
        long id;

        void receive(Message request) {
            switch (skipping && request.type() != 'S' ? 'H' : request.type()) {
                case 'Q' -> {
                    for (String sql : request.readString().split("; ")) {
                        if (!skipping) {
                            execute(sql);
                        }
                    }
                    sync();
                }
                case 'P' -> {
                    String name = request.readString();
                    String sql = request.readString();
                    if (status.equals("E") && !sql.equals("COMMIT") && !sql.equals("ROLLBACK")) {
                        fail();
                        return;
                    }
                    assertThat(
                                    name.isEmpty()
                                            || name.startsWith("aplomb")
                                            || !statements.containsKey(name))
                            .as("%s is new", name)
                            .isTrue();
                    statements.put(name, sql);
                    output.add(message('1', ""));
                }
                case 'B' -> {
                    request.readString();
                    portal = Objects.requireNonNull(statements.get(request.readString()));
                    argument = request.readInt32() == 0 ? "" : request.read(request.readInt32());
                    output.add(message('2', ""));
                }
                case 'C' -> output.add(message('3', ""));
                case 'D' -> output.add(message('n', ""));
                case 'E' -> execute(portal);
                case 'S' -> sync();
                default -> {}
            }
        }

        void sync() {
            if (status.equals("I")) {
                end(true);
            }
            skipping = false;
            output.add(message('Z', status));
        }

        void end(boolean commit) {
            if (commit && id != 0) {
                table.addAll(written);
                committed.add(id);
            }
            written.clear();
            id = 0;
            status = "I";
        }

        void fail() {
            status = "E";
            skipping = true;
            output.add(message('E', "VERROR\0C25P02\0\0"));
        }

        void execute(String sql) {
            if (sql.equals("COMMIT") || sql.startsWith("ROLLBACK") && !sql.contains(" TO ")) {
                end(sql.equals("COMMIT") && status.equals("T"));
            } else if (status.equals("E") || sql.equals(SessionSql.FAIL)) {
                fail();
                return;
            } else if (sql.startsWith("INSERT")) {
                executed.add(sql);
                written.add(sql);
                id = id == 0 ? nextId++ : id;
            } else if (sql.equals("BEGIN")) {
                status = "T";
            } else if (sql.startsWith("DEALLOCATE ")) {
                assertThat(statements.remove(sql.split(" ", 2)[1])).as(sql).isNotNull();
            } else if (sql.equals("LISTEN")) {
                listening = sql;
            } else if (sql.startsWith("SET") || sql.equals(SessionSql.RESTORE)) {
                setting = sql.startsWith("SET") ? sql : argument;
            } else if (!sql.equals(SessionSql.SECURE_PATH)) {
                List<String> row = select(sql);
                String values =
                        row.stream()
                                .map(each -> Message.int32(each.length()) + each)
                                .collect(Collectors.joining());
                output.add(message('D', Message.int16(row.size()) + values));
            }
            output.add(message('C', "DONE\0"));
        }

        List<String> select(String sql) {
            String promotion = epoch + " " + historyEnd;
            listings += sql.equals(SessionSql.STATE) ? 1 : 0;
            if (sql.equals(SessionSql.TRANSACTION_STATUS)) {
                return List.of(
                        committed.contains(Long.valueOf(argument)) ? "committed" : "aborted");
            }
            return Map.of(
                            SessionSql.IDENTITY,
                                    List.of(
                                            "db",
                                            "app",
                                            promotion,
                                            "%08X".formatted(epoch),
                                            promotion,
                                            "f",
                                            "t"),
                            SessionSql.STATE,
                                    List.of(
                                            listening,
                                            setting,
                                            String.join(" ", statements.keySet()),
                                            ""),
                            StoredCode.QUERY, List.of("", "", "f"),
                            SessionSql.TRANSACTION, List.of(Long.toString(id), promotion))
                    .getOrDefault(sql, List.of(setting, listening));
        }
    }

    @Override
    public void toClient(ByteBuffer bytes) {
        toClient.append(StandardCharsets.ISO_8859_1.decode(bytes));
    }

    @Override
    public void toServer(ByteBuffer bytes) {
        toServer.append(StandardCharsets.ISO_8859_1.decode(bytes));
    }

    @Override
    public void connect(long delayMs) {
        connecting = true;
    }

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public void countMoved() {}

    @Override
    public void countClosed() {}

    @Override
    public byte[] randomBytes(int count) {
        return new byte[count];
    }

    @Override
    public void acceptTls() {
        throw new AssertionError("TLS was not offered");
    }

    @Override
    public byte[] serverCertificateHash() {
        return new byte[0];
    }
}
