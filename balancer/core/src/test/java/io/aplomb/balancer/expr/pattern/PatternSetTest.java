package io.aplomb.balancer.expr.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.base.Check;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests lookups while patterns are added and removed (management guide 9.3). */
final class PatternSetTest {

    private static final Map<String, List<String>> FILES =
            Map.of(
                    "names", List.of("/a one", "/A two", "/b 3"),
                    "nets", List.of("10.0.0.0/8 wide", "10.1.0.0/16 near", "10.1.2.3/16 same"));

    private final PatternSets sets = new PatternSets(FILES::get);

    @Test
    void remove_shadowingPattern_revealsTheOther() throws BadPatternException {
        PatternSet names = map("names");
        PatternView view = names.view(MatchMethod.STR, true, SampleType.STR);
        assertThat(found(view, Value.of("/a"))).isEqualTo("one");
        assertThat(names.remove("/a")).isTrue();
        assertThat(found(view, Value.of("/a"))).isEqualTo("two");

        PatternSet nets = map("nets");
        PatternView addresses = nets.view(MatchMethod.IP, false, SampleType.STR);
        Value client = Value.of(Check.present(IpAddress.parse("10.1.9.9"), "an address"));
        assertThat(nets.remove("10.1.0.0/16")).isTrue();
        assertThat(found(addresses, client)).isEqualTo("same");
        assertThat(nets.remove("10.1.2.3/16")).isTrue();
        assertThat(found(addresses, client)).isEqualTo("wide");
    }

    @Test
    void everyMethod_addedAndRemoved_isSeenAtOnce() throws BadPatternException {
        for (MatchMethod method : MatchMethod.values()) {
            if (method.comparedType() != SampleType.STR || method == MatchMethod.LEN) {
                continue;
            }
            PatternSet set = sets.inline("path", -1, SourcePosition.ofFile("t"));
            PatternView view = set.view(method, false, null);
            assertThat(view.find(Value.of("abc"))).as(method.keyword()).isNull();
            set.add("abc", null);
            assertThat(view.find(Value.of("abc"))).as(method.keyword()).isNotNull();
            assertThat(set.remove("abc")).isTrue();
            assertThat(view.find(Value.of("abc"))).as(method.keyword()).isNull();
        }
    }

    @Test
    void change_rejectedByOneView_changesNothing() throws BadPatternException {
        PatternSet names = map("names");
        assertThatThrownBy(() -> names.view(MatchMethod.STR, false, SampleType.SINT))
                .hasMessage("'one' is not of type sint")
                .extracting(invalid -> ((BadPatternException) invalid).line())
                .isEqualTo(1);
        names.remove("/a");
        names.remove("/A");
        PatternView numbers = names.view(MatchMethod.STR, false, SampleType.SINT);
        assertThatThrownBy(() -> names.set("/b", "x")).hasMessageContaining("not of type sint");
        assertThatThrownBy(() -> names.add("/c", "x")).hasMessageContaining("not of type sint");
        assertThat(names.size()).isEqualTo(1);
        assertThat(names.set("/b", "4")).isTrue();
        PatternEntry entry = Check.present(numbers.find(Value.of("/b")), "the entry");
        assertThat(entry.value(SampleType.SINT)).isEqualTo(Value.of(4));
    }

    @Test
    void file_usedWithOneAndWithTwoColumns_isRefused() throws BadPatternException {
        map("names");
        assertThatThrownBy(() -> sets.ofAcl("names", false, SourcePosition.ofFile("t")))
                .hasMessage("the file 'names' is already used as a two column file");
    }

    private PatternSet map(String file) throws BadPatternException {
        return Check.present(sets.ofMap(file, SourcePosition.ofFile("t")), file);
    }

    private static @Nullable String found(PatternView view, Value value) {
        PatternEntry entry = view.find(value);
        return entry == null ? null : entry.text();
    }
}
