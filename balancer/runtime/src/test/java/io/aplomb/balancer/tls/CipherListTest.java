package io.aplomb.balancer.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.Seeds;
import io.aplomb.testkit.SystemTest;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the evaluation of cipher lists with that of {@code openssl ciphers}. */
@SystemTest
class CipherListTest {
    private static final List<String> KEYWORDS =
            List.of(
                    "ALL HIGH MEDIUM kRSA RSA aRSA ECDH EECDH kECDHE EDH ECDSA AES AES128 AES256 AESGCM CHACHA20 CBC SHA SHA1 SHA256 SHA384 TLSv1.2 TLSv1 SSLv3 FIPS aNULL unknown"
                            .split(" "));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DEFAULT",
                "DEFAULT:!RSA",
                "DEFAULT@SECLEVEL=1",
                "HIGH:!aNULL:!MD5",
                "HIGH:@STRENGTH",
                "ALL:@SECLEVEL=3",
                "ALL:@SECLEVEL=4",
                "EECDH+AESGCM EDH+AESGCM,AES256+EECDH;AES128-SHA",
                "ECDH+AESGCM:DH+AESGCM:ECDH+AES256:ECDH+AES128:RSA+AESGCM:RSA+AES:!aNULL:!MD5:!DSS",
                "ALL:!ADH:!EXPORT56:RC4+RSA:+HIGH:+MEDIUM:+LOW:+SSLv2:+EXP",
                "ALL:-AES128:-RSA:AES",
                "ALL:!SHA256:!SHA384:!SSLv3",
                "ALL!SHA1"
            })
    void evaluate_usualList_agreesWithOpenSsl(String list) throws Exception {
        compare(list);
    }

    @Test
    void evaluate_randomLists_agreeWithOpenSsl() throws Exception {
        Random random = new Random(1);
        for (int round = 0; round < Seeds.rounds(60); round++) {
            StringJoiner list = new StringJoiner(":");
            for (int element = 0; element < 6; element++) {
                String prefix = List.of("", "", "", "+", "-", "!").get(random.nextInt(6));
                list.add(
                        prefix
                                + keyword(random)
                                + (random.nextBoolean() ? "+" + keyword(random) : ""));
            }
            compare(list + (random.nextBoolean() ? ":@STRENGTH" : ""));
        }
    }

    private static String keyword(Random random) {
        return KEYWORDS.get(random.nextInt(KEYWORDS.size()));
    }

    private static void compare(String list) throws Exception {
        Process openssl =
                new ProcessBuilder(
                                RequiredTool.path("openssl").toString(),
                                "ciphers",
                                "-s",
                                "--",
                                list)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        String output = new String(openssl.getInputStream().readAllBytes(), US_ASCII);
        List<String> known = CipherList.evaluate("ALL");
        assertThat(CipherList.evaluate(list))
                .as(list)
                .isEqualTo(Stream.of(output.strip().split(":")).filter(known::contains).toList());
    }
}
