package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNull;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.cache.policy.BackendFetch;
import io.aplomb.cache.policy.ClientAction;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.cache.policy.Policy;
import io.aplomb.cache.rules.CacheStatus;
import io.aplomb.cache.rules.Invalidation;
import io.aplomb.cache.rules.RequestLimits;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HttpHead;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The client side of one request: runs the subroutines, and does what varnishd does around them.
 */
final class ClientTask extends Task implements Policy.Client {
    private static final String VIA = "1.1 varnish (Aplomb)";

    private static final FieldName ACCEPT_RANGES = FieldName.of("Accept-Ranges");

    /** Longer keys are replaced by their digest, which bounds the memory of an object's key. */
    private static final int MAX_KEY_CHARS = 512;

    /** Bounds the switches between programs whose labels refer to each other. */
    private static final int MAX_SWITCHES = 8;

    final ClientRequest shared;

    /** {@code req.ttl} and {@code req.grace}; negative for no limit, as is a TTL of 0. */
    long ttlMs = -1000;

    long graceMs = -1000;

    private final StringBuilder key = new StringBuilder();
    private final VclProgram entry;
    private boolean looksUp;
    private boolean failed;
    private boolean codingAdded;
    private @Nullable HttpHead objectHead;

    ClientTask(VclProgram program, ClientRequest shared) {
        super(program, shared.nowMs());
        this.shared = shared;
        entry = program;
        director = program.defaultBackend();
        if (shared.parent == null && shared.context.firstRequest()) {
            shared.context.variables().set(SessionVariables.XID, Value.of(TransactionIds.next()));
        }
    }

    @Override
    SampleContext contextOrNull() {
        return shared.context;
    }

    @Override
    public ClientAction recv() {
        id = TransactionIds.next();
        shared.ignoreRange = !host().parameters().ranges();
        shared.strictRange = true;
        Backend own = program.defaultBackend();
        shared.choosesBackendLater = own == null || own.routeOrNull() != null;
        if (shared.restarts == 0) {
            prepareRequest();
            rememberRequest();
            shared.original = original;
        }
        Action action = step(Hook.RECV);
        for (int switches = 0; action == Action.VCL; switches++) {
            action =
                    switches < MAX_SWITCHES && shared.restarts == 0 ? switchProgram() : Action.FAIL;
        }
        looksUp = action == Action.HASH;
        if ((looksUp || action == Action.PURGE) && host().parameters().gzip()) {
            if (!Gzip.isAcceptedBy(shared.head)) {
                shared.head.remove(FieldName.ACCEPT_ENCODING);
            } else if (!shared.head.firstValue(FieldName.ACCEPT_ENCODING).equals("gzip")) {
                shared.head.set(FieldName.ACCEPT_ENCODING, "gzip");
            }
        }
        return result(action);
    }

    private void prepareRequest() {
        HttpHead head = shared.head;
        if (shared.parent != null) {
            return;
        }
        String authority = head.authority();
        if (!authority.isEmpty() && !head.method().equals("CONNECT")) {
            head.useOriginForm();
            head.set(FieldName.HOST, authority);
        }
        String client = Variables.source(connection()).toString();
        head.set(
                FieldName.X_FORWARDED_FOR,
                head.contains(FieldName.X_FORWARDED_FOR)
                        ? Header.joined(head, FieldName.X_FORWARDED_FOR, ", ") + ", " + client
                        : client);
        if (head.count(FieldName.CACHE_CONTROL) > 1) {
            head.set(FieldName.CACHE_CONTROL, Header.joined(head, FieldName.CACHE_CONTROL, ", "));
        }
        if (connection().tls() != null) {
            head.set(X_FORWARDED_PROTO, "https");
        }
    }

    private Action switchProgram() {
        VclProgram next = entry.host().label(requireNonNull(actionText));
        try {
            if (next == null) {
                throw new VclFailure("the label '" + actionText + "' no longer exists");
            }
            rollback();
        } catch (VclFailure failure) {
            host().warn("vcl_recv failed: " + failure.getMessage());
            return Action.FAIL;
        }
        program = next;

        director = next.defaultBackend();
        return step(Hook.RECV);
    }

    @Override
    public ClientAction hash() {
        key.setLength(0);
        Action action = step(Hook.HASH);
        hashed = key.toString();
        shared.key =
                hashed.length() > MAX_KEY_CHARS
                        ? HexFormat.of().formatHex(Strings.sha256(hashed))
                        : hashed;
        shared.limits =
                ttlMs <= 0 && graceMs < 0
                        ? RequestLimits.NONE
                        : new RequestLimits(
                                ttlMs <= 0 ? Long.MAX_VALUE : ttlMs,
                                0,
                                0,
                                graceMs < 0 ? Long.MAX_VALUE : graceMs);
        // One compressed object serves all clients, so every lookup selects the gzip variant.
        codingAdded =
                looksUp
                        && host().parameters().gzip()
                        && !shared.head.contains(FieldName.ACCEPT_ENCODING)
                        && shared.head.add(FieldName.ACCEPT_ENCODING, "gzip");
        return result(action);
    }

    void addToKey(String part) {
        key.append(part).append('\0');
    }

    @Override
    public ClientAction hit() {
        objectHead = null;
        return result(step(Hook.HIT));
    }

    @Override
    public ClientAction miss() {
        return result(step(Hook.MISS));
    }

    @Override
    public ClientAction pass() {
        return result(step(Hook.PASS));
    }

    @Override
    public ClientAction pipe() {
        shared.head.set(X_VARNISH, Long.toString(id));
        Action action = step(Hook.PIPE);
        if (action != Action.PIPE) {
            return result(action);
        }
        Backend backend = director == null ? null : director.resolve(this);
        if (backend == null || backend.isForcedSick()) {
            return new ClientAction.Synth(503, reasonOf(503));
        }
        shared.backend = backend.routeOrNull();
        return ClientAction.Step.PIPE;
    }

    @Override
    public ClientAction purge() {
        return result(step(Hook.PURGE));
    }

    @Override
    public ClientAction deliver() {
        HttpHead response = shared.response;
        // RFC 9111 section 4.4, which Varnish leaves to the program.
        if (shared.status == CacheStatus.BYPASS
                && Invalidation.applies(shared.head.methodToken(), response.status())) {
            shared.cache.purgeChanged(shared.key);
        }
        String fetchId = response.firstValue(FETCH_ID);
        response.remove(FETCH_ID);
        response.add(X_VARNISH, hits() > 0 ? id + " " + fetchId : Long.toString(id));
        response.set(
                FieldName.VIA,
                response.contains(FieldName.VIA)
                        ? Header.joined(response, FieldName.VIA, ", ") + ", " + VIA
                        : VIA);
        if (Numbers.integer(response.firstValue(FieldName.AGE)) == null
                || response.firstValue(FieldName.AGE).startsWith("-")) {
            response.set(FieldName.AGE, "0");
        }
        if (response.status() == 200
                && shared.status != CacheStatus.BYPASS
                && !shared.ignoreRange) {
            response.set(ACCEPT_RANGES, "bytes");
        }
        longStatus =
                response.contains(LONG_STATUS)
                        ? Integer.parseInt(
                                response.firstValue(LONG_STATUS)
                                        .replaceFirst("^(?!\\d{1,5}$).*", "0"))
                        : 0;
        if (longStatus > 0) {
            response.remove(LONG_STATUS);
        }
        if (shared.lengthBytes >= 0 && Filters.isWhole(response)) {
            Framing.declare(response, shared.lengthBytes);
        }
        return result(step(Hook.DELIVER));
    }

    @Override
    public ClientAction synth() {
        startSynthetic();
        if (failed) {
            failed = false;
            shared.response.set(FieldName.CONNECTION, "close");
            restoreRequest();
        }
        shared.response.set(X_VARNISH, Long.toString(id));
        Action action = step(Hook.SYNTH);
        byte[] body = takeBody();
        shared.syntheticBody = action == Action.DELIVER ? body : null;
        return action == Action.FAIL ? ClientAction.Step.FAIL : result(action);
    }

    @Override
    public Policy.Fetch fetch(BackendFetch fetch) {
        return new FetchTask(this, fetch);
    }

    private void restoreRequest() {
        try {
            rollback();
        } catch (VclFailure failure) {
            host().warn(String.valueOf(failure.getMessage()));
        }
    }

    private Action step(Hook hook) {
        if (codingAdded) {
            shared.head.remove(FieldName.ACCEPT_ENCODING);
            codingAdded = false;
        }
        return run(hook);
    }

    private ClientAction result(Action action) {
        return switch (action) {
            case HASH -> ClientAction.Step.HASH;
            case LOOKUP -> ClientAction.Step.LOOKUP;
            case FETCH -> ClientAction.Step.FETCH;
            case DELIVER -> ClientAction.Step.DELIVER;
            case PASS -> ClientAction.Step.PASS;
            case PIPE -> ClientAction.Step.PIPE;
            case PURGE -> ClientAction.Step.PURGE;
            case RESTART -> ClientAction.Step.RESTART;
            case FAIL -> {
                failed = true;
                yield new ClientAction.Synth(503, "VCL failed");
            }
            case SYNTH -> {
                longStatus = actionStatus;
                yield new ClientAction.Synth(actionStatus % 1000, actionReason());
            }
            case ABANDON, ERROR, OK, RETRY, VCL, LEAVE ->
                    throw new IllegalStateException(action + " on the client side");
        };
    }

    ClientRequest top() {
        ClientRequest top = shared;
        while (top.parent != null) {
            top = top.parent;
        }
        return top;
    }

    long hits() {
        return shared.object == null ? 0 : shared.object.hits();
    }

    boolean canEsi() {
        return shared.esi;
    }

    /** Returns the head of {@code obj}, which is decoded only if the program reads it. */
    HttpHead objectHead() {
        if (objectHead == null) {
            objectHead =
                    new HttpHead(
                            new HeadLimits(shared.response.maxEncodedBytes(), 0, Short.MAX_VALUE));
            requireNonNull(shared.object).head().copyTo(objectHead);
        }
        return objectHead;
    }
}
