package io.aplomb.balancer.upstream.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ProxyStatus.FailingPage;
import io.aplomb.api.platform.ProxyStatus.Outcomes;
import io.aplomb.balancer.upstream.resilience.PeerComparison.Result;
import io.aplomb.balancer.upstream.resilience.RequestClassifier.Request;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestClassifierTest {
    private static final int HOME = 1;
    private static final int OTHER_PAGE = 2;
    private static final int VISITOR = 1;
    private static final int STRANGER = 2;

    private final RequestClassifier classifier = new RequestClassifier();
    private long nowMs;

    private void succeed(int page, int client, long durationMs) {
        classifier.succeeded(new Request(page, client, true), durationMs, nowMs);
    }

    /** Lets 100 requests fail in 10 s, and returns the number of those that count. */
    private int counted(Result result, IntFunction<Request> requests) {
        int counted = 0;
        for (int i = 0; i < 100; i++) {
            nowMs += 100;
            counted += classifier.failed(requests.apply(i), result, nowMs) ? 1 : 0;
        }
        return counted;
    }

    @BeforeEach
    void serveTheHomePage() {
        succeed(HOME, VISITOR, 10);
    }

    @Test
    void outage_counts_forOneClientAsForMany() {
        assertThat(counted(Result.ERROR, _ -> new Request(HOME, VISITOR, true))).isEqualTo(100);
        assertThat(counted(Result.HANG, i -> new Request(100 + i, VISITOR, true))).isEqualTo(100);
        assertThat(counted(Result.ERROR, i -> new Request(HOME, i % 7, true))).isEqualTo(100);
    }

    @Test
    void outage_beforeAnySuccess_counts() {
        RequestClassifier fresh = new RequestClassifier();
        for (int i = 0; i < 10; i++) {
            assertThat(fresh.failed(new Request(HOME, VISITOR, true), Result.ERROR, i)).isTrue();
        }
    }

    @Test
    void failuresOfSeveralClients_count_althoughOthersAreServed() {
        assertThat(counted(Result.ERROR, i -> new Request(HOME, STRANGER + i % 2, true)))
                .isEqualTo(100);
    }

    @Test
    void failuresOfOneClient_areExcused_onlyWhileAnotherIsServed() {
        assertThat(counted(Result.ERROR, i -> new Request(100 + i, STRANGER, true))).isEqualTo(2);
        assertThat(classifier.failed(new Request(HOME, VISITOR, true), Result.ERROR, nowMs))
                .isTrue();
        assertThat(counted(Result.ERROR, _ -> new Request(HOME, STRANGER, true))).isZero();

        nowMs += 60_000;
        succeed(HOME, STRANGER, 10);
        assertThat(counted(Result.ERROR, _ -> new Request(HOME, STRANGER, true))).isEqualTo(100);
    }

    @Test
    void pageThatAlwaysFails_isExplained_untilItHasWorked() {
        assertThat(classifier.failed(new Request(OTHER_PAGE, VISITOR, true), Result.ERROR, nowMs))
                .isTrue();
        succeed(HOME, VISITOR, 10);
        assertThat(counted(Result.ERROR, i -> new Request(OTHER_PAGE, i, true))).isZero();

        succeed(OTHER_PAGE, VISITOR, 10);
        assertThat(counted(Result.ERROR, i -> new Request(OTHER_PAGE, i, true))).isEqualTo(100);
    }

    @Test
    void slowPage_explainsHangsButNoErrors_untilItIsPromptAgain() {
        succeed(HOME, VISITOR, 10_000);
        succeed(HOME, VISITOR, 10);
        assertThat(counted(Result.HANG, i -> new Request(HOME, i, true))).isZero();
        assertThat(counted(Result.ERROR, i -> new Request(HOME, i, true))).isEqualTo(100);

        for (int i = 0; i < 7; i++) {
            succeed(HOME, VISITOR, 10);
        }
        assertThat(counted(Result.HANG, i -> new Request(HOME, i, true))).isEqualTo(100);
    }

    private Outcomes pages() {
        return classifier.withPages(new Outcomes(0, 0, 0), nowMs);
    }

    @Test
    void failingPage_isReportedWithoutItsQuery_ifItHasWorked_untilItWorksOrIsForgotten() {
        for (int page : List.of(HOME, HOME, OTHER_PAGE)) {
            classifier.pageFailed(
                    new Request(page, VISITOR, true), () -> "GET /\u001b?token=1", nowMs);
        }
        assertThat(pages().failingPages()).containsExactly(new FailingPage("GET /?", 2));
        succeed(HOME, VISITOR, 10);
        assertThat(pages().failingPages()).isEmpty();

        classifier.pageFailed(new Request(HOME, VISITOR, true), () -> "GET /", nowMs);
        nowMs += 3_600_001;
        assertThat(pages().failingPages()).isEmpty();
    }

    @Test
    void failingPage_isReportedWithoutTheSegmentsThatMayBeTokens() {
        classifier.pageFailed(
                new Request(HOME, VISITOR, true),
                () -> "POST /v1/webhook/9f86d081/xKqPzRtw/correcthorsebatterystaple/checkout.php",
                nowMs);
        assertThat(pages().failingPages())
                .containsExactly(new FailingPage("POST /v1/webhook/*/*/*/checkout.php", 1));
    }

    @Test
    void slowResponse_counts_onlyForAPageThatIsUsuallyPrompt() {
        for (int i = 0; i < 100; i++) {
            succeed(HOME, VISITOR, 10);
            succeed(OTHER_PAGE, VISITOR, i % 10 == 0 ? 25_000 : 10);
        }
        assertThat(pages().slowed()).isZero();
        succeed(HOME, VISITOR, 3_000);
        succeed(HOME, VISITOR, 3_000);
        assertThat(pages().slowed()).isEqualTo(2);
    }
}
