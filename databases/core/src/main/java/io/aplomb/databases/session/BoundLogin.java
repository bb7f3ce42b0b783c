package io.aplomb.databases.session;

import io.aplomb.api.relay.RelayEffects;
import io.aplomb.databases.session.Codes.Backend;
import io.aplomb.databases.session.Codes.Frontend;
import org.jspecify.annotations.Nullable;

/**
 * The authentication of {@code option pgsql-sessions secure}. The relay asks the client for its
 * password, and logs in with SCRAM and channel binding. The server thereby proves that it has the
 * user's verifier, and that the certificate of the connection is its own. Not thread-safe.
 */
final class BoundLogin {

    /** What the login waits for. The steps follow each other in this order. */
    private enum Step {
        OFFER,
        PASSWORD,
        CHALLENGE,
        SIGNATURE
    }

    private final RelayEffects effects;
    private final PasswordKeys passwordKeys;
    private final Scram scram;
    private Step step = Step.OFFER;
    private String password = "";
    private byte[] keys = new byte[0];

    BoundLogin(RelayEffects effects, PasswordKeys passwordKeys) {
        this.effects = effects;
        this.passwordKeys = passwordKeys;
        this.scram = new Scram(effects, true);
    }

    /** Takes the password. Returns false if the message must wait. */
    boolean fromClient(Message message) {
        if (step != Step.PASSWORD) {
            return false;
        }
        password = message.type() == Frontend.SASL_RESPONSE ? message.readString() : "";
        if (password.isEmpty() || message.sizeBytes() > Login.MAX_STARTUP_BYTES) {
            throw new ProtocolViolation("the client has sent no valid password");
        }
        step = Step.CHALLENGE;
        effects.toServer(scram.first().bytes());
        return true;
    }

    /**
     * Returns the keys once the server has proved its identity, and null until then.
     *
     * @throws ProtocolViolation if the server omits or fails that proof
     */
    byte @Nullable [] fromServer(Message message) {
        if (message.missingBytes() > 0) {
            throw unverified();
        }
        if (message.type() == Backend.NEGOTIATE_PROTOCOL_VERSION
                || message.type() == Backend.NOTICE_RESPONSE) {
            effects.toClient(message.bytes());
            return null;
        }
        switch (step) {
            case OFFER -> {
                if (!read(message, Scram.START).contains(Scram.BOUND_MECHANISM + '\0')) {
                    throw unverified();
                }
                effects.toClient(
                        Message.of(Backend.AUTHENTICATION, Message.int32(Scram.PASSWORD)).bytes());
                step = Step.PASSWORD;
            }
            case PASSWORD -> throw unverified();
            case CHALLENGE -> {
                String challenge = read(message, Scram.CONTINUE);
                keys = passwordKeys.of(password, challenge);
                password = "";
                effects.toServer(scram.proof(challenge, keys).bytes());
                step = Step.SIGNATURE;
            }
            case SIGNATURE -> {
                scram.verify(read(message, Scram.FINAL));
                if (!scram.isVerified()) {
                    throw unverified();
                }
                return keys;
            }
        }
        return null;
    }

    private static String read(Message message, int code) {
        if (message.type() != Backend.AUTHENTICATION || message.readInt32() != code) {
            throw unverified();
        }
        return message.readRest();
    }

    private static ProtocolViolation unverified() {
        return new ProtocolViolation(
                "the balancer cannot verify the server; that needs TLS, and the method scram-sha-256 for this user");
    }
}
