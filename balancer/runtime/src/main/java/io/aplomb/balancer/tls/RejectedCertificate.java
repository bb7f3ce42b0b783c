package io.aplomb.balancer.tls;

import io.aplomb.balancer.netty.SslEngineDetails;
import io.netty.handler.ssl.OpenSslCertificateException;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Aborts a handshake and carries the details that logging needs after the engine is released. */
final class RejectedCertificate extends CertificateException {

    private static final long serialVersionUID = 1L;

    private final TlsFailure failure;
    private final OpenSslError reason;
    private final transient Verification verification;
    private final @Nullable String cipher;

    /**
     * Creates the exception.
     *
     * @param verification the result up to the deciding error, if any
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
        this.cipher = engine == null ? null : SslEngineDetails.cipher(engine);
    }

    static RejectedCertificate wrongCurve(Verification verification) {
        return new RejectedCertificate(
                "the key's curve is not allowed",
                TlsFailure.HANDSHAKE,
                OpenSslError.WRONG_CURVE,
                verification,
                null);
    }

    /** Wraps this exception in the form from which BoringSSL derives the alert to send. */
    CertificateException withAlert() {
        VerifyError error = verification.violations().getLast().error();
        // The only error for which BoringSSL has a different code.
        VerifyError reported =
                error == VerifyError.INVALID_CA ? VerifyError.UNABLE_TO_GET_ISSUER_CERT : error;
        return new OpenSslCertificateException(getMessage(), this, reported.code());
    }

    /** Finds an exception of this type in a failure's cause chain. */
    static Optional<RejectedCertificate> findIn(@Nullable Throwable failed) {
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
