package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.applications.ApplicationGraph;
import io.convoy.engine.kafka.applications.ApplicationResolver;
import io.convoy.engine.kafka.applications.ApplicationUse;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.services.ServiceFinder;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Builds the steps that move applications one by one, and tells the reviewer how each will move. */
record ApplicationSteps(TwoClusterMigration migration, Optional<String> prefix, List<Application> applications) {

    /** Kafka Connect names the group of a sink after its connector. */
    private static final String SINK_GROUP_PREFIX = "connect-";

    private static final int LARGE_UNIT = 5;
    private static final Duration TIME_LIMIT = Duration.ofDays(30);

    boolean isEmpty() {
        return applications.isEmpty();
    }

    StepDraft moveReaders() {
        return draft("consumers", "move-consumers", "Move the applications that only read, one by one", Scope.READERS)
                .withReason("They write nothing to " + migration.destination() + ", so each can go back.")
                .undoneBy(
                        toStep(Scope.BACK),
                        "Each stops, and continues in " + migration.source() + " at its next record.");
    }

    StepDraft moveAll() {
        StepDraft draft = draft(
                        "producers",
                        "move-applications",
                        "Move " + (prefix.isPresent() ? "the remaining" : "the") + " applications, one by one",
                        Scope.ALL)
                .withReason("Each waits only for the applications with which it shares topics.");
        return prefix.isPresent()
                ? draft.notUndone("The point of no return has been passed.")
                : draft.undoneBy(
                        toStep(Scope.BACK),
                        "Writers go back first. Their readers leave " + migration.destination()
                                + " when they have read it to its end.");
    }

    private StepDraft draft(String phase, String slug, String title, Scope scope) {
        return StepDraft.of(phase, slug, title, toStep(scope), TwoClusterSteps.OPERATOR_DURATION.multipliedBy(2))
                .withTimeLimit(TIME_LIMIT);
    }

    private MoveApplications toStep(Scope scope) {
        Optional<List<PlannedService>> connectClusters = Optional.of(
                        new ServiceFinder(migration).listServices(KafkaService.Kind.CONNECT))
                .filter(services -> !services.isEmpty());
        return new MoveApplications(
                migration.source(),
                migration.destination(),
                prefix,
                scope,
                ordersAllTopics() ? TopicSelection.ALL : TopicSelection.COMPACTED,
                connectClusters.map(services -> SINK_GROUP_PREFIX),
                connectClusters.filter(services -> prefix.isPresent()),
                Optional.of(listDeadLetterTopics()).filter(topics -> !topics.isEmpty()));
    }

    /** An inventory that states the order has decided for these topics too. */
    private List<String> listDeadLetterTopics() {
        return ordersAllTopics() && migration.orderMatters().isEmpty()
                ? migration.topics().stream()
                        .filter(TopicDefinition::isDeadLetterTopic)
                        .map(TopicDefinition::name)
                        .sorted()
                        .toList()
                : List.of();
    }

    private boolean ordersAllTopics() {
        return migration.orderMatters().orElse(true) && prefix.orElse("").isEmpty();
    }

    List<Finding> listFindings() {
        ApplicationGraph graph = new ApplicationResolver(
                        toStep(Scope.ALL), ApplicationResolver.indexPatterns(applications), Map.of())
                .resolve(
                        migration.topics(),
                        migration
                                .sourceState()
                                .map(state -> state.consumption().groups())
                                .orElse(List.of()));
        List<Finding> findings = new ArrayList<>();
        graph.applications().forEach(application -> findings.add(describeMove(application, graph)));
        graph.applications().stream()
                .map(graph::listUnit)
                .filter(unit -> unit.size() >= LARGE_UNIT)
                .distinct()
                .forEach(unit -> findings.add(describeLargeUnit(unit, graph)));
        if (!prefix.orElse("").isEmpty()) {
            findings.add(new OrderedSwitchSteps(migration, prefix).describeOrder());
        } else if (!ordersAllTopics()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "order",
                    "Order across the switch is kept only in compacted topics, in those of Kafka Streams, and in those that an application lists as ordered.",
                    "Approve only if no other topic needs it; otherwise set target.orderMatters: true."));
        }
        return findings;
    }

    private static Finding describeLargeUnit(List<ApplicationUse> unit, ApplicationGraph graph) {
        Set<String> written = new HashSet<>();
        Set<String> shared = new TreeSet<>();
        for (ApplicationUse member : unit) {
            for (String topic : graph.listOrderedWrites(member)) {
                if (!written.add(topic)) {
                    shared.add(topic);
                }
            }
        }
        return new Finding(
                Severity.WARNING,
                "common stop",
                describe(
                                unit.size() + " applications must all stop before any of them starts: ",
                                unit.stream().map(ApplicationUse::name).toList())
                        + describe("Several of them write the ordered topics ", shared)
                        + "The slowest owner decides how long all are down.",
                "Agree on one time with their owners."
                        + (shared.isEmpty()
                                ? ""
                                : " If these topics need no order, set target.orderMatters: false, and list those that do under the applications' key 'ordered'."));
    }

    private Finding describeMove(ApplicationUse application, ApplicationGraph graph) {
        List<String> unit = graph.listUnit(application).stream()
                .filter(member -> !member.equals(application))
                .map(ApplicationUse::name)
                .toList();
        String message = describe("Its groups are ", application.groups())
                + describe("It writes ", application.writes())
                + describe(
                        "Its records stay in order, but may overtake those of other writers, in ",
                        graph.listSharedDeadLetters(application))
                + describe(
                        "It includes the ",
                        application.connectClusters().stream()
                                .map(PlannedService::describe)
                                .toList())
                + describe(
                        "It moves after ",
                        graph.listPredecessors(application).stream()
                                .map(ApplicationUse::name)
                                .toList())
                + describe("It must be stopped at the same time as ", unit)
                + (graph.needsStop(application) ? "It stops for its move. " : "It moves without a stop. ")
                + describeWayBack(application, graph);
        boolean isUnclaimed = Application.isReserved(application.name());
        return new Finding(
                isUnclaimed ? Severity.WARNING : Severity.NOTE,
                "application " + application.name(),
                message,
                isUnclaimed
                        ? "No application claims these clients, so an operator moves them together. If one of them both reads and writes, declare it."
                                + (application.connectClusters().isEmpty()
                                        ? ""
                                        : " To move Kafka Connect by itself, declare an application with its workers' group and its source connectors' topics.")
                        : "Check that it declares every topic that it writes, because Convoy cannot see who writes a topic.");
    }

    private String describeWayBack(ApplicationUse application, ApplicationGraph graph) {
        if (application.isWriter() && graph.canReturnAfterWriting(application)) {
            return "It can go back while applications move, and for target.clientsQuiet after the last writer"
                    + (graph.listUnit(application).stream()
                                    .allMatch(member -> member.reads().isEmpty())
                            ? "."
                            : ", until a writer of its input is asked to use " + migration.destination() + ".");
        }
        String until = application.isWriter() ? "it is" : "a writer of its topics is";
        return "It can go back until " + until + " asked to use " + migration.destination()
                + (prefix.isPresent()
                        ? ", which is after the point of no return."
                        : "; later only a rollback brings it back.");
    }

    private static String describe(String beginning, Collection<String> names) {
        return names.isEmpty() ? "" : beginning + MigrationBlocker.abbreviateList(names) + ". ";
    }
}
