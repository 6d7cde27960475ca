package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.ApplicationMove.Stage;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.engine.kafka.twoclusters.IncompleteCopies;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ClientPatterns;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One poll of a cutover by application: the clusters, the applications' order, and what their positions allow. */
final class CutoverPoll {

    private final MoveApplications step;
    private final StepContext context;
    private final ClusterPair clusters;
    private final Map<String, ApplicationMove> moves = new TreeMap<>();
    private final Map<String, ClientPatterns> patterns;
    private final ApplicationGraph graph;
    private final Map<String, LastRecords> lastRecordsBySide = new HashMap<>();
    private final ProgressReader progress;
    private final IncompleteCopies incompleteCopies;
    private final List<Application> declared;
    private final List<StepObjection> removals = new ArrayList<>();

    CutoverPoll(MoveApplications step, StepContext context, ClusterPair clusters, List<Application> declared) {
        this.step = step;
        this.context = context;
        this.clusters = clusters;
        this.declared = declared;
        this.incompleteCopies = step.scope() == Scope.BACK ? IncompleteCopies.NONE : IncompleteCopies.load(context);
        this.progress = new ProgressReader(
                new ClientRoute(step.source(), step.destination(), step.prefix()), clusters, context);
        this.patterns = ApplicationResolver.indexPatterns(declared);
        Map<String, Set<String>> movedGroups = new TreeMap<>();
        Map<String, GroupState> groups = new TreeMap<>();
        clusters.readConsumption(step.source()).groups().forEach(group -> groups.put(group.name(), group));
        for (ApplicationMove move : ApplicationMove.listIn(context.notes())) {
            moves.put(move.name(), move);
            move.movedGroups().forEach((name, topics) -> groups.putIfAbsent(name, toExpiredGroup(name, topics)));
            if (step.prefix().isPresent() && !move.isInSource()) {
                // Kafka forgets a stopped group that has never committed, such as the reader of an empty topic.
                move.subscriptions().forEach((name, topics) -> groups.putIfAbsent(name, toExpiredGroup(name, topics)));
            }
            if (!move.movedGroups().isEmpty() || move.isReturning()) {
                movedGroups.put(move.name(), move.movedGroups().keySet());
            }
            if (move.isReturning() || move.hasReached(Stage.STOPPED)) {
                move.patterns().ifPresent(fixed -> patterns.put(move.name(), fixed));
            } else if (!patterns.containsKey(move.name())) {
                move.patterns().ifPresent(last -> keepUnlessWaived(move.name(), last));
            }
        }
        this.graph = new ApplicationResolver(step, patterns, movedGroups)
                .resolve(clusters.listTopics(step.source()), List.copyOf(groups.values()));
        recordReleases();
    }

    /** A removed application keeps its question and its place in the order. */
    private void keepUnlessWaived(String name, ClientPatterns lastPatterns) {
        StepObjection objection = ApplicationCutover.objectToRemoval(name);
        if (!StepObjections.isWaived(context, objection.name())) {
            patterns.put(name, lastPatterns);
            removals.add(objection);
        }
    }

    List<StepObjection> listRemovalObjections() {
        return step.scope() == Scope.BACK ? List.of() : removals;
    }

    private static GroupState toExpiredGroup(String name, Set<String> topics) {
        return new GroupState(
                name, 0, topics.stream().map(topic -> new PartitionId(topic, 0)).collect(Collectors.toSet()), Map.of());
    }

    MoveApplications step() {
        return step;
    }

    StepContext context() {
        return context;
    }

    ClusterPair clusters() {
        return clusters;
    }

    LastRecords lastRecords(String from, String to) {
        return lastRecordsBySide.computeIfAbsent(
                from, side -> new LastRecords(clusters, from, to, isMirrored(), from.equals(step.source()), context));
    }

    ApplicationGraph graph() {
        return graph;
    }

    boolean isMirrored() {
        return step.prefix().isPresent();
    }

    Optional<ClientPatterns> findPatterns(ApplicationUse application) {
        return Optional.ofNullable(patterns.get(application.name()));
    }

    /** Lists the applications that were asked, but have since been deleted and waived, or lost their last group or topic. */
    List<String> listVanished() {
        Set<String> names = new TreeSet<>(moves.keySet());
        graph.applications().forEach(application -> names.remove(application.name()));
        return List.copyOf(names);
    }

    ApplicationMove moveOf(ApplicationUse application) {
        return moves.computeIfAbsent(application.name(), name -> ApplicationMove.pending(name, 0, context.now()));
    }

    void store(ApplicationMove move) {
        if (!move.equals(moves.put(move.name(), move))) {
            move.storeIn(context.notes());
            if (move.stage() == Stage.RELEASED) {
                recordReleases();
                clusters.releaseWriteGrants();
            }
        }
    }

    private void recordReleases() {
        List<ApplicationUse> released = graph.applications().stream()
                .filter(application -> Optional.ofNullable(moves.get(application.name()))
                        .filter(ApplicationMove::mayUseDestination)
                        .isPresent())
                .toList();
        TopicOwnership.recordReaders(
                released.stream()
                        .flatMap(application -> application.groups().stream())
                        .toList(),
                released.stream()
                        .flatMap(application -> application.reads().stream())
                        .toList(),
                context.notes());
        TopicOwnership.release(
                released.stream()
                        .flatMap(application ->
                                Stream.concat(application.writes().stream(), listAddedWrites(application)))
                        .flatMap(topic -> Stream.of(topic, step.prefix().orElse("") + topic))
                        .toList(),
                context.notes());
    }

    /**
     * Lists the topics that a released writer has declared since its patterns were fixed, and that it can write at once. An
     * ordered topic, or one whose readers have not moved, still waits for its turn.
     */
    private Stream<String> listAddedWrites(ApplicationUse writer) {
        if (!writer.isWriter() || moveOf(writer).isReturning()) {
            return Stream.empty();
        }
        return declared.stream()
                .filter(application -> application.name().equals(writer.name()))
                .map(Application::clients)
                .filter(current -> !current.equals(patterns.get(writer.name())))
                .flatMap(current -> graph
                        .listWritableTopics(reader -> Optional.ofNullable(moves.get(reader.name()))
                                .filter(ApplicationMove::hasMoved)
                                .isPresent())
                        .stream()
                        .filter(topic -> current.writesTopic(topic) && !current.needsOrder(topic)));
    }

    /** Returns what a released application has done in the destination, up to this poll. */
    ApplicationProgress observeProgress(ApplicationUse application, boolean isStarted) {
        return progress.observe(progress.track(
                application,
                moveOf(application),
                graph.listOutput(application),
                listAbandonedTopics(application),
                isStarted));
    }

    boolean hasWebhook(ApplicationUse application) {
        return declared.stream()
                .anyMatch(entry -> entry.name().equals(application.name())
                        && entry.webhook().isPresent());
    }

    /** Sends the application back with its whole unit, whose members would otherwise stay stopped and wait for it. */
    void turnBack(ApplicationUse application) {
        graph.listUnit(application).stream()
                .map(this::moveOf)
                .filter(move -> !move.isReturning() && !move.isInSource())
                .forEach(move -> {
                    store(move.turnBack(context.now()));
                    ApplicationProgress.remove(context.notes(), move.name());
                });
    }

    Optional<Interruption> findGateClosure() {
        return context.windDown().find(InterruptionCause.CLOSED_GATE);
    }

    /** Describes why the application should not begin its move now. A unit that is partly stopped has begun it. */
    Optional<String> findRestriction(ApplicationUse application) {
        return graph.listUnit(application).stream()
                        .map(this::moveOf)
                        .anyMatch(move -> move.isReturning() || move.stage() == Stage.STOPPED)
                ? Optional.empty()
                : context.windDown().findReasonForOwners().or(() -> describeIncompleteCopies(application));
    }

    /** Describes why a stopped application must not start in the destination now. */
    Optional<String> findReasonToWithhold(ApplicationUse application) {
        return findGateClosure().map(Interruption::describeForOwners).or(() -> describeIncompleteCopies(application));
    }

    IncompleteCopies incompleteCopies() {
        return incompleteCopies;
    }

    /** Names the incomplete copies that the application's unit reads or writes. */
    Optional<String> describeIncompleteCopies(ApplicationUse application) {
        return Optional.of(graph.listUnit(application).stream()
                        .flatMap(member -> Stream.concat(member.reads().stream(), member.writes().stream()))
                        .filter(incompleteCopies::contains)
                        .distinct()
                        .toList())
                .filter(topics -> !topics.isEmpty())
                .map(topics -> "Waits for a complete copy of " + MigrationBlocker.abbreviateList(topics));
    }

    /** Describes what must happen before the application is asked to leave its cluster. */
    Optional<String> findReasonToWait(ApplicationUse application) {
        List<ApplicationUse> unit = graph.listUnit(application);
        if (moveOf(application).isReturning()) {
            List<ApplicationUse> writers = unit.stream()
                    .flatMap(member -> graph.listWriters(member).stream())
                    .filter(writer -> !unit.contains(writer))
                    .distinct()
                    .toList();
            return name(writers, ApplicationMove::mayUseDestination).map(names -> "Goes back after " + names);
        }
        if (unit.stream().anyMatch(ApplicationUse::isWriter) && step.scope() == Scope.READERS) {
            return Optional.of("Moves after the point of no return, with the applications that write");
        }
        return name(graph.listPredecessors(application), move -> !move.hasMoved())
                .map(names -> "Moves after " + names);
    }

    /** Describes a predecessor that may have stalled unseen. A unit that is partly released does not wait for it. */
    Optional<String> findOutdatedPredecessor(ApplicationUse application) {
        return moveOf(application).isReturning() || hasReleasedMember(application)
                ? Optional.empty()
                : graph.listPredecessors(application).stream()
                        .flatMap(predecessor -> ApplicationProgress.find(context.notes(), predecessor.name()).stream())
                        .flatMap(seen -> seen.describeOutdated(step.destination(), context).stream())
                        .findFirst();
    }

    /** Names the members of the application's unit that may still run in the cluster that it leaves. */
    Optional<String> findRunningUnitMembers(ApplicationUse application) {
        boolean isReturning = moveOf(application).isReturning();
        return name(
                graph.listUnit(application),
                move -> isReturning
                        ? move.mayUseDestination() && !(move.isReturning() && move.hasReached(Stage.STOPPED))
                        : move.isReturning() || !move.hasReached(Stage.STOPPED));
    }

    /** Lists the application's topics that no other application still writes in the cluster that it leaves. */
    Set<String> listAbandonedTopics(ApplicationUse application) {
        boolean isReturning = moveOf(application).isReturning();
        Set<String> topics = new TreeSet<>(application.writes());
        graph.applications().stream()
                .filter(other -> !other.equals(application))
                .filter(other -> isReturning
                        ? moveOf(other).mayUseDestination()
                        : !moveOf(other).hasMoved())
                .forEach(other -> topics.removeAll(other.writes()));
        return topics;
    }

    /** Explains why the application cannot go back by itself. */
    Optional<String> findGoBackRefusal(ApplicationUse application) {
        ApplicationMove move = moveOf(application);
        if (move.isInSource() || move.isReturning()) {
            return Optional.of(move.isInSource() ? "It is in " + step.source() : "It is already going back");
        }
        List<ApplicationUse> unit = graph.listUnit(application);
        // MirrorMaker copies a returned writer's records behind its own, so only what the unit reads stands in its way.
        Stream<ApplicationUse> writers = isMirrored()
                ? unit.stream().flatMap(member -> graph.listWriters(member).stream())
                : Stream.concat(
                        unit.stream().filter(ApplicationUse::isWriter), graph.listWriters(application).stream());
        return name(writers.distinct().toList(), ApplicationMove::mayUseDestination)
                .map(names -> names + " may have written to " + step.destination())
                .or(() -> findReleasedInput(unit))
                .map(cause -> cause
                        + (isMirrored() ? ", and nothing copies records back" : "; roll the whole run back instead"));
    }

    /** A topic stays with the destination when its writer goes back. Kafka Streams reads its own state. */
    private Optional<String> findReleasedInput(List<ApplicationUse> unit) {
        TopicOwnership ownership = TopicOwnership.load(context.notes());
        return unit.stream()
                .filter(member -> isMirrored() && moveOf(member).mayUseDestination())
                .flatMap(member -> Stream.concat(member.reads().stream(), member.internalTopics().stream()))
                .filter(ownership::isReleasedByApplication)
                .findFirst()
                .map(topic -> "Topic " + topic + " may have been written in " + step.destination());
    }

    boolean hasReleasedMember(ApplicationUse application) {
        return graph.listUnit(application).stream().map(this::moveOf).anyMatch(ApplicationMove::mayUseDestination);
    }

    private Optional<String> name(List<ApplicationUse> applications, Predicate<ApplicationMove> condition) {
        return Optional.of(applications.stream()
                        .map(this::moveOf)
                        .filter(condition)
                        .map(ApplicationMove::name)
                        .toList())
                .filter(names -> !names.isEmpty())
                .map(MigrationBlocker::abbreviateList);
    }
}
