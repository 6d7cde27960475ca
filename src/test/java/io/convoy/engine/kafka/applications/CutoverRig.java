package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.StepId;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.twoclusters.ClientQuietTime;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationsReader;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.applications.ApplicationQuestion;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Polls the real handler on virtual time, by default against fake clusters, and answers as the applications' owners. */
final class CutoverRig {

    private static final Instant START = Instant.parse("2026-03-02T09:00:00Z");

    final FakeClusterPair clusters = new FakeClusterPair();
    Cluster cluster = PaymentsClusterFixture.cluster();
    Function<StepContext, ClusterPair> clusterFactory = context -> clusters;
    Runnable beforePoll = () -> {};
    Duration pollInterval = Duration.ofSeconds(3);
    Scope scope = Scope.ALL;
    TopicSelection ordered = TopicSelection.ALL;
    Optional<List<PlannedService>> connectClusters = Optional.empty();
    Optional<String> confirmation = Optional.empty();

    private final Optional<String> prefix;
    private final RunNotes notes = JsonNotes.empty();
    private List<Application> applications = List.of();
    Instant now = START;
    private List<Interruption> interruptions = List.of();
    private WindDown windDown = WindDown.notRequested();

    CutoverRig(Optional<String> prefix, String... topics) {
        this.prefix = prefix;
        List.of(topics).forEach(topic -> clusters.createTopic(topic, "delete"));
    }

    /** Lets the time pass in which moved writers can go back. */
    Outcome finish() {
        settle();
        now = now.plus(ClientQuietTime.of(cluster));
        return poll();
    }

    /** Reads applications from entries such as {@code mail, groups: [mail]}. */
    static List<Application> parse(String... entries) {
        return ApplicationsReader.read(Stream.of(entries)
                .map(entry -> "{name: " + entry + ", owner: {team: shop}, clusters: ['*']}")
                .collect(Collectors.joining(", ", "applications: [", "]")));
    }

    void declare(String... entries) {
        applications = parse(entries);
    }

    StepContext nextContext() {
        now = now.plus(pollInterval);
        windDown = new WindDown(interruptions, true);
        return new StepContext(
                        StepDriver.RUN,
                        new StepId("100-" + scope),
                        scope == Scope.BACK ? Direction.BACK : Direction.FORWARD,
                        cluster,
                        1,
                        now,
                        START,
                        confirmation,
                        notes)
                .withWindDown(windDown);
    }

    Outcome poll() {
        beforePoll.run();
        return advance(nextContext());
    }

    Outcome advance(StepContext context) {
        return new MoveApplicationsHandler(name -> applications, clusterFactory, Clock.fixed(now, ZoneOffset.UTC))
                .advance(step(), context);
    }

    MoveApplications step() {
        return new MoveApplications(
                OLD,
                NEW,
                prefix,
                scope,
                ordered,
                Optional.of("connect-"),
                connectClusters,
                Optional.of(List.of("dlq")));
    }

    /** Polls until the step is done, or for long enough that whatever remains is overdue. */
    Outcome settle() {
        Outcome outcome = poll();
        for (int count = 0; count < 3 && !(outcome instanceof Outcome.Done); count++) {
            now = now.plus(AwaitLastRecordsHandler.EXPECTED_DELAY);
            outcome = poll();
        }
        return outcome;
    }

    /** Polls until the step is done, or for that long. */
    Outcome pollFor(Duration time) {
        Instant end = now.plus(time);
        Outcome outcome = poll();
        while (now.isBefore(end) && !(outcome instanceof Outcome.Done)) {
            outcome = poll();
        }
        return outcome;
    }

    String question(String application) {
        return status(application)
                .findOpenQuestion()
                .map(ApplicationQuestion::text)
                .orElse("");
    }

    /** Settles, and lists the open questions as, for example, {@code mail STOP}. */
    List<String> questions() {
        settle();
        return Stream.concat(
                        applications.stream().map(Application::name),
                        Stream.of(Application.UNCLAIMED, Application.UNCLAIMED_PRODUCERS))
                .flatMap(name -> ApplicationStatus.find(notes, name)
                        .flatMap(ApplicationStatus::findOpenQuestion)
                        .map(question -> name + " " + question.action())
                        .stream())
                .toList();
    }

    List<String> objections() {
        return StepObjections.listIn(settle()).stream().map(StepObjection::name).toList();
    }

    /** Lists what is overdue before a stopped application is told to start again. */
    List<String> firstObjections() {
        return StepObjections.listIn(pollFor(AwaitLastRecordsHandler.EXPECTED_DELAY.plusSeconds(10))).stream()
                .map(StepObjection::name)
                .toList();
    }

    ApplicationStatus status(String application) {
        return ApplicationStatus.find(notes, application).orElseThrow();
    }

    void answer(String application, String action) {
        assertThat(questions()).contains(application + " " + action);
        answerWithoutPoll(application);
    }

    void answerWithoutPoll(String application) {
        ApplicationAnswer.submit(notes, application, ApplicationAnswer.Kind.DONE, "", new Actor("owner"), now);
    }

    void goBack(String application) {
        ApplicationAnswer.submit(notes, application, ApplicationAnswer.Kind.GO_BACK, "", new Actor("owner"), now);
    }

    boolean mayRest() {
        Outcome outcome = settle();
        return windDown.mayRestAfter(outcome);
    }

    void interrupt(Interruption interruption) {
        interruptions = List.of(interruption);
    }

    void endInterruption() {
        interruptions = List.of();
    }

    void waive(String type, String name) {
        Waiver.save(notes, new Waiver(StepObjection.waivable(type, name, ""), "agreed", "operator", now));
    }

    /** Stops and starts an application that has one group of its own name. */
    Outcome move(String application, String topic, String from, String to) {
        answer(application, "STOP");
        clusters.leave(from, application);
        answer(application, "START");
        clusters.read(to, application, topic);
        return settle();
    }
}
