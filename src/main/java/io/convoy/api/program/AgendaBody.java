package io.convoy.api.program;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.wave.today.Matter;
import io.convoy.wave.today.Standings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What needs somebody now, as far as the caller may know of it. */
public record AgendaBody(Standings standings, List<Item> items) {

    private static final int NAMED = 10;

    /**
     * One thing that waits for somebody.
     *
     * @param kind ANSWER, ACT, REPAIR, RESUME, REVIEW, PLAN, WAVE, HOLD, PROGRAM or WEBHOOK
     * @param instructions what to do by hand, in full
     * @param clusters the first of those that it is about
     * @param count how many they are
     * @param heldUp how many clusters cannot start before
     * @param work how long their moves take, one after the other where they wait for each other
     */
    public record Item(
            String kind,
            String act,
            String why,
            List<String> instructions,
            String command,
            List<String> clusters,
            int count,
            Optional<String> wave,
            Optional<String> run,
            Optional<Instant> since,
            int heldUp,
            Duration work) {

        static Item of(Matter matter) {
            return new Item(
                    matter.kind().name(),
                    matter.act(),
                    matter.why(),
                    matter.instructions(),
                    matter.command(),
                    matter.clusters().stream()
                            .limit(NAMED)
                            .map(ClusterName::value)
                            .toList(),
                    matter.clusters().size(),
                    matter.wave(),
                    matter.run().map(RunId::toString),
                    matter.since(),
                    matter.heldUp().clusters(),
                    matter.heldUp().work());
        }
    }

    public AgendaBody {
        items = List.copyOf(items);
    }
}
