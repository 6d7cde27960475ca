package io.convoy.cassandra.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AllowanceTest {

    private static final RequestTotals USUAL = new RequestTotals(1_000_000, 1_000_000L * 5_000);

    @Test
    void clientsThatAreServedAsUsualAllowOneThingMoreAtATimeUpToEight() {
        Allowance allowance = Allowance.FIRST;
        for (int look = 0; look < 10; look++) {
            allowance = allowance.after(USUAL, taking(6));
        }

        assertThat(allowance).isEqualTo(new Allowance(8, false));
    }

    @Test
    void clientsThatWaitHalveTheWorkAndNeverEndIt() {
        Allowance allowance = new Allowance(8, false);

        allowance = allowance.after(USUAL, taking(60));
        assertThat(allowance).isEqualTo(new Allowance(4, true));

        allowance = allowance.after(USUAL, taking(60)).after(USUAL, taking(60)).after(USUAL, taking(60));
        assertThat(allowance).isEqualTo(new Allowance(1, true));
    }

    @Test
    void waitsThatNobodyNoticesAndAHandfulOfRequestsSayNothing() {
        RequestTotals quick = new RequestTotals(1_000, 1_000 * 200);

        assertThat(Allowance.FIRST.after(quick, taking(20)).clientsWait()).isFalse();
        assertThat(Allowance.FIRST.after(USUAL, new RequestTotals(5, 5_000_000)))
                .isEqualTo(Allowance.FIRST);
    }

    @Test
    void whenClientsHaveGoneTheWorkComesBackToWhereItBegan() {
        assertThat(new Allowance(3, true).after(USUAL, RequestTotals.NONE).after(USUAL, RequestTotals.NONE))
                .isEqualTo(Allowance.FIRST);
    }

    @Test
    void aNodeThatWasStartedAnewCountsFromNothingAgain() {
        assertThat(new RequestTotals(10, 100).since(new RequestTotals(500, 9_000)))
                .isEqualTo(RequestTotals.NONE);
        assertThat(new RequestTotals(510, 9_500).since(new RequestTotals(500, 9_000)))
                .isEqualTo(new RequestTotals(10, 500));
    }

    private static RequestTotals taking(int millis) {
        return new RequestTotals(100, 100L * millis * 1_000);
    }
}
