package io.aplomb.host.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.SiteStatus.SiteStep;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StatusValueJsonTest {
    record Sample(VolumeState state, SiteStep step) {}

    @Test
    void statusValue_isWrittenAndReadByItsLabel() throws IOException {
        Sample sample = new Sample(VolumeState.SPLIT_BRAIN, SiteStep.UNREPORTED);
        String text = "{\"state\":\"split-brain\",\"step\":\"\"}";
        assertThat(Json.write(sample)).isEqualTo(text);
        assertThat(Json.read(text, Sample.class)).isEqualTo(sample);
    }

    @Test
    void statusValue_unknownLabel_isAnError() {
        assertThatThrownBy(() -> Json.read("{\"state\":\"new\"}", Sample.class))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("unknown value new");
    }
}
