package io.aplomb.balancer.upstream.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateCreditTest {
    private static final int HOUR_S = 3_600;

    @ParameterizedTest
    @CsvSource({"0,0,1,5", "0,512,1,10", "0,1024,1,3600", "0,65536,64,3600", "1000000000,1,1,133"})
    void transfer_belowTheRate_endsDespiteAFastStart(
            int startBytes, int stepBytes, int everyS, int lastsS) {
        RateCredit credit = new RateCredit(1_024, 5_000);
        credit.transferred(startBytes);
        int seconds = 0;
        for (; seconds < HOUR_S; seconds++) {
            credit.transferred(seconds % everyS == 0 ? stepBytes : 0);
            if (!credit.spend(1_000)) {
                break;
            }
        }
        assertThat(seconds).isEqualTo(lastsS);
    }
}
