package io.aplomb.host.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests the signature of webhook requests. */
class WebhookSenderTest {

    @Test
    void signature_isThatOfRfc4231() {
        assertThat(
                        WebhookSender.signature(
                                "Jefe",
                                "what do ya want for nothing?".getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    }
}
