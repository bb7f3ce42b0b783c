package io.aplomb.daemon.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "    stats auth admin:hunter2",
                "    user ada insecure-password hunter2 groups all",
                "    user ada password $5$hunter2$x",
                "    dynamic-cookie-key hunter2",
                "    setenv DB_PASSWORD hunter2",
                "    http-request set-header Authorization \"Basic hunter2aGVsbG8=\"",
                "    http-request deny unless { hdr(x-api-key) -m str hunter2 }",
                "    tcp-check send AUTH\\ hunter2\\r\\n",
                "proxy_set_header X-Token hunter2;",
                "        auth_pass hunter2",
                "    script \"/usr/bin/mysqladmin -u root -phunter2 ping\"",
                "monitor mysql.monitor --username=mon --password=hunter2",
                "if (req.http.X-Purge-Token != \"a hunter2\") {",
                "<nvpair id=\"a\" name=\"passwd\" value=\"two words hunter2\"/>",
                "<nvpair id=\"a\" name=\"command\" value=\"app --db-pass=hunter2\"/>",
                "<recipient value=\"https://hooks.example.org/services/T0/hunter2abcdefghijklmn\"/>",
                "<recipient value=\"smtps://ops:hunter2@mail.example.org\"/>",
                "      SMTP_PASSWORD: two words hunter2",
                "    environment: {APP_KEY: 'hunter2', AUTH_SALT: hunter2}",
                "  TOKEN: |\n    first\n    hunter2\n  NEXT: 1",
                "<recipient id=\"a\" value=\"https://ping.example.org/hunter2\"/>",
                "CREATE USER a IDENTIFIED BY 'hunter2'",
                "jdbc:mariadb://db/app?user=app&x=hunter2",
                "{\"token\": \"a\\\"hunter2\"}",
                "pcs stonith create f fence_ipmilan \"password=two words hunter2\"",
                "-----BEGIN EC PRIVATE KEY-----\nhunter2\n-----END EC PRIVATE KEY-----"
            })
    void secret_inAKnownContext_isRemoved(String text) {
        assertThat(redact(text)).doesNotContain("hunter2").contains(Redaction.MASK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "    proxy_pass http://application/;",
                "    return (pass);",
                "    ssl_certificate_key /etc/ssl/site.key;",
                "    auth_type PASS",
                "    server web1 192.0.2.21:8080 check",
                "<nvpair id=\"vip-ip\" name=\"ip\" value=\"192.0.2.100\"/>",
                "WARN aplomb.daemon: authentication of node2 failed: connection refused"
            })
    void otherText_isUnchanged(String text) {
        assertThat(redact(text)).isEqualTo(text);
    }

    @Test
    void secret_foundInOneText_isRemovedFromTheOthers() {
        assertThat(Redaction.apply(Map.of("a", "stats auth admin:hunter2", "b", "denied: hunter2")))
                .isEqualTo(Map.of("a", "stats auth ***", "b", "denied: ***"));
    }

    private static String redact(String text) {
        return Redaction.apply(Map.of("file", text)).getOrDefault("file", "");
    }
}
