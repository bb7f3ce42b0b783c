package io.aplomb.balancer.tls;

import io.netty.handler.ssl.OpenSslCertificateException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Ends a handshake, and carries what the log may ask about it when the engine is gone. */
final class RejectedCertificate extends CertificateException {

    private static final long serialVersionUID = 1L;

    private final TlsFailure failure;
    private final OpenSslError reason;
    private final transient Verification verification;
    private final @Nullable String cipher;

    /**
     * @param verification up to the fault that decided, if one did
     */
    RejectedCertificate(
            String message,
            TlsFailure failure,
            Verification verification,
            @Nullable SSLEngine engine) {
        this(message, failure, OpenSslError.CERTIFICATE_VERIFY_FAILED, verification, engine);
    }

    private RejectedCertificate(
            String message,
            TlsFailure failure,
            OpenSslError reason,
            Verification verification,
            @Nullable SSLEngine engine) {
        super(message);
        this.reason = reason;
        this.failure = failure;
        this.verification = verification;
        this.cipher = engine == null ? null : EngineFacts.cipher(engine);
    }

    static RejectedCertificate wrongCurve(Verification verification) {
        return new RejectedCertificate(
                "the key is on none of the curves",
                TlsFailure.HANDSHAKE,
                OpenSslError.WRONG_CURVE,
                verification,
                null);
    }

    /** In the form from which BoringSSL learns which alert to send. */
    CertificateException withAlert() {
        VerifyError error = verification.faults().getLast().error();
        // The one error that BoringSSL has another number for.
        VerifyError told =
                error == VerifyError.INVALID_CA ? VerifyError.UNABLE_TO_GET_ISSUER_CERT : error;
        return new OpenSslCertificateException(getMessage(), this, told.code());
    }

    /** The one among the causes of a failure. */
    static Optional<RejectedCertificate> behind(@Nullable Throwable failed) {
        return TlsFailure.causes(failed)
                .filter(RejectedCertificate.class::isInstance)
                .map(RejectedCertificate.class::cast)
                .findFirst();
    }

    TlsFailure failure() {
        return failure;
    }

    OpenSslError reason() {
        return reason;
    }

    Verification verification() {
        return verification;
    }

    @Nullable String cipher() {
        return cipher;
    }
}
