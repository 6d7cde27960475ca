package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.twoclusters.ClientQuietTime;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The run note with the rates of the topics that have several writers. Such a topic still grows when one of them fails. */
record SharedTopics(Map<String, SharedTopicRate> rates) {

    private static final NoteKey<SharedTopics> KEY = new NoteKey<>("kafka/shared-topics", SharedTopics.class);

    static SharedTopics load(RunNotes notes) {
        return notes.find(KEY).orElse(new SharedTopics(Map.of()));
    }

    void storeIn(RunNotes notes) {
        notes.put(KEY, this);
    }

    /** Adds this poll's reading of each topic. */
    static SharedTopics observe(CutoverPoll poll) {
        StepContext context = poll.context();
        Map<String, List<ApplicationUse>> topics = poll.graph().indexSharedOutput();
        Map<String, SharedTopicRate> rates = new TreeMap<>();
        if (topics.isEmpty() || poll.step().scope() != TwoClusterStep.MoveApplications.Scope.ALL) {
            return new SharedTopics(rates);
        }
        Map<String, SharedTopicRate> known = load(context.notes()).rates();
        Map<String, GrowthRate> inSource = SourceRates.load(context.notes());
        Map<String, Long> ends = new ClientRoute(
                        poll.step().source(),
                        poll.step().destination(),
                        poll.step().prefix())
                .sumEnds(poll.clusters());
        Set<String> started = ApplicationProgress.listIn(context.notes()).stream()
                .filter(ApplicationProgress::isStarted)
                .map(ApplicationProgress::name)
                .collect(Collectors.toSet());
        topics.forEach((topic, writers) -> {
            Set<String> moved = writers.stream()
                    .map(ApplicationUse::name)
                    .filter(started::contains)
                    .collect(Collectors.toCollection(TreeSet::new));
            long end = ends.getOrDefault(topic, 0L);
            SharedTopicRate fresh =
                    SharedTopicRate.begin(inSource.getOrDefault(topic, GrowthRate.UNKNOWN), end, context.now());
            SharedTopicRate rate = known.getOrDefault(topic, fresh);
            boolean isInSource = writers.stream()
                    .map(poll::moveOf)
                    .noneMatch(move -> move.isReturning() || move.stage() == ApplicationMove.Stage.STOPPED);
            if (isInSource && moved.isEmpty() && rate.moved().isEmpty()) {
                rates.put(topic, rate.isSupersededBy(fresh) ? fresh : rate);
            } else if (!moved.equals(rate.moved()) || isFallExpected(writers, started, poll)) {
                rates.put(topic, rate.restart(moved, end, context.now()));
            } else {
                rates.put(topic, rate.observe(end, context.now(), ClientQuietTime.of(context.cluster())));
            }
        });
        SharedTopics observed = new SharedTopics(rates);
        observed.storeIn(context.notes());
        return observed;
    }

    /** Returns whether MirrorMaker may be down, or Convoy has asked a writer, or a writer of its input, to stop. */
    private static boolean isFallExpected(List<ApplicationUse> writers, Set<String> started, CutoverPoll poll) {
        return poll.findGateClosure().isPresent()
                || writers.stream()
                        .flatMap(writer -> Stream.concat(Stream.of(writer), poll.graph().listWriters(writer).stream()))
                        .filter(writer -> !started.contains(writer.name())
                                && !poll.moveOf(writer).isInSource())
                        .anyMatch(writer -> poll.graph().needsStop(writer)
                                || poll.moveOf(writer).isReturning());
    }

    /** Objects to each lasting fall since the writer's move that holds the step. */
    List<StepObjection> findFalls(ApplicationUse writer, CutoverPoll poll) {
        return findLowRates(writer, rate -> rate.hasLasted() && holdsStep(rate, writer, poll), poll.context());
    }

    /** Returns whether a fall may yet turn out to last. */
    boolean hasLowRate(ApplicationUse writer, CutoverPoll poll) {
        return !findLowRates(writer, rate -> holdsStep(rate, writer, poll), poll.context())
                .isEmpty();
    }

    /** Describes the lasting falls that are not waived, whether or not they still hold the step. */
    Stream<String> describeFalls(CutoverPoll poll) {
        return poll.graph().applications().stream()
                .flatMap(writer -> findLowRates(writer, SharedTopicRate::hasLasted, poll.context()).stream()
                        .map(fall -> writer.name() + ": " + fall.detail()));
    }

    /** A fall may be legitimate, and a move by webhook may have no operator to waive it. */
    private static boolean holdsStep(SharedTopicRate rate, ApplicationUse writer, CutoverPoll poll) {
        return !poll.hasWebhook(writer)
                || !rate.hasBeenJudgedFor(ClientQuietTime.of(poll.context().cluster()));
    }

    private List<StepObjection> findLowRates(
            ApplicationUse writer, Predicate<SharedTopicRate> condition, StepContext context) {
        return LastRecords.withoutWaived(
                rates.entrySet().stream()
                        .filter(topic -> topic.getValue().isLowAfter(writer.name()) && condition.test(topic.getValue()))
                        .map(topic -> StepObjection.waivable(
                                ApplicationProgress.OBJECTION_TYPE,
                                writer.name(),
                                "Since it has moved, " + topic.getValue().describeFall(topic.getKey())))
                        .toList(),
                context);
    }
}
