package io.aplomb.databases.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GroupKeyChangeTest {
    private static final String OLD = "key old\n";
    private static final String NEW = "key new\n";

    /** Returns the keys of a value. A member presents the first, and trusts all. */
    private static List<String> keys(String value) {
        return value.lines().filter(line -> line.startsWith("key ")).toList();
    }

    @Test
    void values_ofANewChange_letMembersWithConsecutiveOnesTrustEachOther() {
        String before = OLD;
        for (String value : GroupKeyChange.values(OLD, NEW)) {
            assertThat(keys(before)).contains(keys(value).getFirst());
            assertThat(keys(value)).contains(keys(before).getFirst());
            before = value;
        }
        assertThat(before).isEqualTo(NEW);
    }

    @Test
    void values_ofAnInterruptedChange_repeatTheLastOneAndKeepItsKey() {
        List<String> all = GroupKeyChange.values(OLD, NEW);

        assertThat(GroupKeyChange.values(all.get(0), "key other\n")).isEqualTo(all);
        assertThat(GroupKeyChange.values(all.get(1), "key other\n")).isEqualTo(all.subList(1, 3));
    }
}
