package io.convoy.engine.kafka.applications;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The run note with the producers of a unit's ordered topics just before a member was asked to stop. Any that keeps running
 * keeps the whole unit down.
 */
record SeenProducers(List<String> descriptions) {

    private static final NoteKey<SeenProducers> KEY = new NoteKey<>("kafka/seen-producers", SeenProducers.class);
    private static final NoteKey<CutoverStart> START = new NoteKey<>("kafka/cutover-start", CutoverStart.class);
    private static final Duration RECENT = Duration.ofMinutes(10);

    record CutoverStart(Instant at) {}

    /** Stores the producers, and objects to those whose transactional id or other topics do not fit the unit. */
    static List<StepObjection> observe(ApplicationChecks checks) {
        StepContext context = checks.poll().context();
        Instant start = recordStart(context);
        Set<String> topics = checks.listOrderedTopics();
        if (topics.isEmpty() || checks.move().isReturning()) {
            return List.of();
        }

        long since = context.now().minus(RECENT).toEpochMilli();
        List<String> descriptions = new ArrayList<>();
        List<StepObjection> objections = new ArrayList<>();
        for (ProducerTrace producer : checks.poll().clusters().listProducers(checks.from())) {
            List<String> written = producer.topics().orElse(List.of()).stream()
                    .filter(topics::contains)
                    .toList();
            if (!written.isEmpty() && producer.lastTimestamp().orElse(0L) >= since) {
                descriptions.add(producer.description());
                producer.toObservedClient()
                        .transactionalId()
                        .flatMap(id -> findOtherOwner(id, checks))
                        .ifPresent(owner -> written.forEach(topic -> objections.add(LastRecords.toObjection(
                                topic, "is also written by " + owner + "; add it to that application's writes"))));
                // Brokers remember a producer that has ended, such as a job that filled several topics.
                if (producer.lastTimestamp().orElse(0L) > start.toEpochMilli()) {
                    findMisfit(producer, checks)
                            .ifPresent(misfit -> written.forEach(topic -> objections.add(StepObjection.waivable(
                                    "early-write",
                                    topic,
                                    "has an undeclared writer, or one with an incomplete declaration: "
                                            + producer.description() + ". " + misfit))));
                }
            }
        }
        context.notes().put(KEY.child(checks.application().name()), new SeenProducers(descriptions));
        return LastRecords.withoutWaived(objections, context);
    }

    private static Instant recordStart(StepContext context) {
        return context.notes().find(START).map(CutoverStart::at).orElseGet(() -> {
            context.notes().put(START, new CutoverStart(context.now()));
            return context.now();
        });
    }

    /** Such a producer would either keep the unit down, or move with it and write other topics before their release. */
    private static Optional<String> findMisfit(ProducerTrace producer, ApplicationChecks checks) {
        CutoverPoll poll = checks.poll();
        List<ApplicationUse> unit = poll.graph().listUnit(checks.application());
        List<String> otherTopics = producer.topics().orElse(List.of()).stream()
                .filter(topic ->
                        unit.stream().noneMatch(member -> member.writes().contains(topic))
                                && poll.graph().applications().stream()
                                        .anyMatch(other -> other.writes().contains(topic)))
                .toList();
        if (!otherTopics.isEmpty()) {
            return Optional.of(
                    "No application that is about to stop declares " + MigrationBlocker.abbreviateList(otherTopics));
        }
        return producer.toObservedClient()
                .transactionalId()
                .filter(id -> findOtherOwner(id, checks).isEmpty()
                        && unit.stream().allMatch(member -> poll.findPatterns(member)
                                .filter(patterns ->
                                        !patterns.transactionalIds().isEmpty() && !patterns.hasTransactionalId(id))
                                .isPresent()))
                .map(id -> "The applications that are about to stop declare other transactional ids");
    }

    private static Optional<String> findOtherOwner(String transactionalId, ApplicationChecks checks) {
        CutoverPoll poll = checks.poll();
        List<ApplicationUse> owners = poll.graph().applications().stream()
                .filter(application -> poll.findPatterns(application)
                        .filter(patterns -> patterns.hasTransactionalId(transactionalId))
                        .isPresent())
                .toList();
        return Collections.disjoint(owners, poll.graph().listUnit(checks.application()))
                ? owners.stream()
                        .filter(owner -> !poll.moveOf(owner).hasReached(ApplicationMove.Stage.STOPPED))
                        .map(ApplicationUse::name)
                        .findFirst()
                : Optional.empty();
    }

    static String describe(ApplicationChecks checks) {
        return checks.poll()
                .context()
                .notes()
                .find(KEY.child(checks.application().name()))
                .map(SeenProducers::descriptions)
                .filter(producers -> !producers.isEmpty())
                .map(producers -> " The brokers showed " + Plurals.format(producers.size(), "idempotent producer")
                        + ": " + MigrationBlocker.abbreviateList(producers)
                        + ". If one of them will not stop, have it declared first.")
                .orElse("");
    }
}
