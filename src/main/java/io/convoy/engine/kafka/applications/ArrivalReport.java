package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.applications.ApplicationCutover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether an application that has passed its checks is proven, or only accepted on its owner's word.
 *
 * @param progress empty on the way back
 */
record ArrivalReport(ApplicationChecks checks, Optional<ApplicationProgress> progress) {

    boolean isProof() {
        return findDoubt().isEmpty()
                && progress.map(seen -> seen.judge(checks.poll().context()) == OffsetProgress.Trend.ADVANCING)
                        .orElse(true);
    }

    private Optional<String> findDoubt() {
        return progress.isPresent() && checks.poll().graph().sharesAllWrites(checks.application())
                ? Optional.of("other applications write its topics too")
                : StandaloneGroups.of(checks).describeMissingProof();
    }

    void publish(ApplicationCutover dialogue) {
        List<String> evidence = new ArrayList<>(checks.describeArrival());
        progress.ifPresent(seen -> Stream.of(OffsetProgress.Trend.values())
                .map(trend -> seen.describe(trend, checks.to()))
                .filter(line -> !line.isEmpty())
                .forEach(evidence::add));
        String claim = "Its owner says that it uses " + checks.to();
        if (evidence.isEmpty()) {
            dialogue.markAccepted(claim
                    + (checks.move().isReturning()
                                    && checks.poll().isMirrored()
                                    && checks.application().isWriter()
                            ? "; Convoy does not check its writes there"
                            : "; it has no active group or topic of its own that would show it"));
        } else if (isProof()) {
            dialogue.markProven(String.join(". ", evidence));
        } else {
            dialogue.markAccepted(
                    claim + findDoubt().map("; "::concat).orElse("") + ". " + String.join(". ", evidence));
        }
    }
}
