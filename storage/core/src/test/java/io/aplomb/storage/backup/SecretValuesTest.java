package io.aplomb.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SecretValuesTest {
    private static final SecretValues FIRST = values(0, "old", "old", 0);

    private static SecretValues values(
            long startedAtS, String used, String stored, long storedAtS) {
        return new SecretValues(
                startedAtS * 1000, Map.of("key", used), Map.of("key", stored), storedAtS * 1000);
    }

    private static String at(long timeS, SecretValues... candidates) {
        return SecretValues.at(List.of(candidates), timeS * 1000).used().getOrDefault("key", "");
    }

    @Test
    void timeBeforeAValueWasSet_hasTheFormerOne() {
        assertThat(at(999, FIRST, values(1005, "new", "new", 1000))).isEqualTo("old");
    }

    @Test
    void timeBetweenARolloutAndItsBackup_hasTheNewValue() {
        assertThat(at(2000, values(1001, "old", "new", 1000), values(2010, "new", "new", 1000)))
                .isEqualTo("new");
    }

    @Test
    void timeLongBeforeTheRollout_hasTheValueThatWasInUse() {
        assertThat(at(2000, values(1001, "old", "new", 1000), values(9000, "new", "new", 1000)))
                .isEqualTo("old");
    }

    @Test
    void valueWhoseFirstBackupHasExpired_comesFromTheNext() {
        assertThat(at(2000, FIRST, values(90_000, "new", "new", 1000))).isEqualTo("new");
    }
}
