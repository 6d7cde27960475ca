package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.twoclusters.ClientQuietTime;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Compares the topics' rates before and after the producers' switch in a plan without applications, where any topic may have several writers. */
final class CommonRates {

    private static final String PRODUCERS = Application.UNCLAIMED_PRODUCERS;

    private CommonRates() {}

    /** Keeps the source's rates from the producers' first gate, and reads the new ones after their last. */
    static void observe(ClientRoute route, ClusterPair clusters, Position position, StepContext context) {
        Map<String, SharedTopicRate> rates =
                new TreeMap<>(SharedTopics.load(context.notes()).rates());
        boolean haveSwitched =
                position.startedSteps(TwoClusterStep.AwaitQuiet.class).findAny().isPresent();
        boolean areAsked = CommonCutover.haveConsumersMoved(position)
                && position.findClientGate().isPresent();
        if (rates.isEmpty() && (areAsked || haveSwitched)) {
            SourceRates.load(context.notes()).forEach((topic, rate) -> {
                if (rate.perSecond() > 0) {
                    rates.put(topic, SharedTopicRate.begin(rate, 0, context.now()));
                }
            });
            new SharedTopics(rates).storeIn(context.notes());
        } else if (haveSwitched) {
            Map<String, Long> ends = route.sumEnds(clusters);
            rates.replaceAll((topic, rate) -> addReading(rate, ends.getOrDefault(topic, 0L), context));
            new SharedTopics(rates).storeIn(context.notes());
        }
    }

    private static SharedTopicRate addReading(SharedTopicRate rate, long end, StepContext context) {
        if (rate.moved().isEmpty()) {
            return rate.restart(Set.of(PRODUCERS), end, context.now());
        }
        return rate.cleared().isEmpty()
                ? rate.observe(end, context.now(), ClientQuietTime.of(context.cluster()))
                : rate;
    }

    /** The run only warns, because the switch may have taken so long that the load has changed. */
    static Optional<Outcome> warnOfFalls(StepContext context, Duration interval) {
        return StepObjections.raise(
                KafkaCode.TOPIC_RATE_FALLEN,
                context,
                "Topics get fewer records since the producers have moved",
                SharedTopics.load(context.notes()).rates().entrySet().stream()
                        .filter(topic ->
                                topic.getValue().hasLasted() && topic.getValue().isLowAfter(PRODUCERS))
                        .map(topic -> StepObjection.waivable(
                                ApplicationProgress.OBJECTION_TYPE,
                                topic.getKey(),
                                topic.getValue().describeFall(topic.getKey())))
                        .toList(),
                interval);
    }
}
