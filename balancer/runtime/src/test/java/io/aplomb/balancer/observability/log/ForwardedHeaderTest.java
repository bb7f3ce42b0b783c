package io.aplomb.balancer.observability.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.model.LogTarget;
import io.aplomb.balancer.model.LogTarget.Destination;
import io.aplomb.balancer.model.LogTarget.Format;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares lines with those recorded from HAProxy 2.6.12 for the same UDP messages. */
final class ForwardedHeaderTest {

    private static final int DAEMON = 3;
    private static final long ARRIVED_US =
            Instant.parse("2026-12-23T22:58:48Z").toEpochMilli() * 1000;

    private final ForwardedHeader header = new ForwardedHeader(new LogTimes());

    @Test
    void message_ofRfc3164_getsEachHeader() {
        assertThat(inAllFormats("<13>Oct  5 14:10:11 myhost app[123]: hello world"))
                .containsExactly(
                        "<13>Oct  5 14:10:11 myhost app[123]: hello world",
                        "<13>1 2026-10-05T14:10:11-00:00 myhost app 123 - - hello world",
                        "<13>Oct  5 14:10:11 app[123]: hello world",
                        "<13>hello world",
                        "<5>hello world",
                        "<5>2026-10-05T14:10:11-00:00 hello world",
                        "2026-10-05T14:10:11-00:00 hello world",
                        "hello world",
                        "<13>Oct  5 14:10:11 myhost app[123]: hello world");
    }

    @Test
    void message_ofRfc5424_keepsItsFields() {
        String data = "[ex@32473 iut=\"3\" a=\"b\\]c\"][x y=\"1\"]";
        String whole = "<165>1 2003-10-11T22:14:15.003Z host evntslog 77 ID47 " + data + " An app";

        assertThat(inAllFormats(whole))
                .containsExactly(
                        "<165>Oct 11 22:14:15 host evntslog[77]: An app",
                        whole,
                        "<165>Oct 11 22:14:15 evntslog[77]: An app",
                        "<165>An app",
                        "<5>An app",
                        "<5>2003-10-11T22:14:15.003Z An app",
                        "2003-10-11T22:14:15.003Z An app",
                        "An app",
                        whole);
    }

    @Test
    void message_ofNoKnownForm_isDatedAndKept() {
        assertThat(inAllFormats("no priority at all"))
                .containsExactly(
                        "<24>Dec 23 22:58:48 localhost no priority at all",
                        "<24>1 2026-12-23T22:58:48.000000+00:00 - - - - - no priority at all",
                        "<24>Dec 23 22:58:48 no priority at all",
                        "<24>no priority at all",
                        "<0>no priority at all",
                        "<0>2026-12-23T22:58:48.000000+00:00 no priority at all",
                        "2026-12-23T22:58:48.000000+00:00 no priority at all",
                        "no priority at all",
                        "no priority at all");
    }

    @Test
    void message_whoseStructuredDataDoesNotEnd_isKeptWhole() {
        String endless = "1 - h a - - [x " + "y=\"\" ".repeat(20_000);

        assertThat(ReceivedLine.of("<13>" + endless).message()).isEqualTo(endless);
    }

    private List<String> inAllFormats(String message) {
        List<String> all = new ArrayList<>();
        for (Format format :
                List.of(
                        Format.RFC3164,
                        Format.RFC5424,
                        Format.LOCAL,
                        Format.PRIORITY,
                        Format.SHORT,
                        Format.TIMED,
                        Format.ISO,
                        Format.RAW,
                        Format.AS_RECEIVED)) {
            ReceivedLine received = ReceivedLine.of(message);
            int level = Math.max(0, received.priority()) & 7;
            LogTarget target =
                    new LogTarget(new Destination.Descriptor(1), format, 1024, DAEMON, 7, 0, null);
            StringBuilder out = new StringBuilder();
            header.append(
                    out, target, new ForwardedLine(received, level, ARRIVED_US), ZoneOffset.UTC);
            all.add(out.append(received.message()).toString());
        }
        return all;
    }
}
