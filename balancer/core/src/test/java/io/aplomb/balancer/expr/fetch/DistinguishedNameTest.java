package io.aplomb.balancer.expr.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistinguishedNameTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CN=www+OU=web,C=FR  | /C=FR/CN=www/OU=web",
                "1.2.3.4=x           | /1.2.3.4=x",
                "CN=#0c02c3a9        | /CN=\u00c3\u00a9",
                "CN=#1e0200e9        | /CN=\u00c3\u00a9",
                "CN=#1401e9          | /CN=\u00e9",
                "CN=#0c01e9          | /CN=\u00e9",
                "CN=#1e0141,C=FR     | /C=FR",
                "''                  | ''"
            })
    void oneLine_keepsOrderAndBytes(String name, String expected) {
        assertThat(oneLine(name)).isEqualTo(expected);
    }

    @Test
    void of_deeplyNestedValue_doesNotOverflowTheStack() {
        StringBuilder value = new StringBuilder();
        for (int level = 15_000; level >= 0; level--) {
            int length = 256 + 4 * level;
            value.append("3082").append(HexFormat.of().toHexDigits((short) length));
        }
        value.append("0481fd").repeat("00", 253);

        assertThat(oneLine("CN=#" + value + ",C=FR")).startsWith("/C=FR");
    }

    private static String oneLine(String name) {
        return DistinguishedName.of(new X500Principal(name).getEncoded()).oneLine();
    }
}
