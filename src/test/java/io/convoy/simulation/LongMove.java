package io.convoy.simulation;

import static io.convoy.simulation.VirtualTime.since;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.CharMatcher;
import io.convoy.common.base.HostResolver;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.amendment.AmendmentService;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.CopySteps;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.migration.schema.permits.InMemorySchemaTables;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Polls a {@link SimulatedConvoy} and plays the people who answer its gates and approve its amendments. To save processor
 * time, polls are left out while nothing ends on the cluster.
 */
public final class LongMove {

    public static final String NIGHTLY = "{name: nights, from: \"22:00\", to: \"06:00\"}";
    public static final String ALWAYS = "";

    private static final Duration ANSWER_DELAY_IN_DOWNTIME = Duration.ofMinutes(1);

    private static final Duration LONGEST_SKIP_FOR_PEOPLE = Duration.ofMinutes(30);
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration SHORTEST_STALL = Duration.ofMinutes(5);
    private static final Duration REVIEW_INTERVAL = Duration.ofMinutes(20);
    private static final Duration LONGEST_OBJECTION = Duration.ofDays(3);
    private static final Duration LONGEST_MOVE = Duration.ofDays(200);
    private static final int POLLS_PER_REPORT = 100;

    /** The field keeps the logger, and with it the level. */
    private static final Logger SERVER_LOG = Logger.getLogger("io.convoy.migration");

    private final SimulatedConvoy convoy;
    private final LongMoveWorld world;
    private final InMemoryRun tables;
    private final Duration answerDelay;
    private final Map<PlannedStep, Duration> workingTimes = new LinkedHashMap<>();
    private final Map<StepId, PlannedStep> firstVersions = new HashMap<>();
    private final Map<StepId, Instant> firstAskedAt = new HashMap<>();

    private Optional<Instant> nextCompletion = Optional.empty();
    private Instant changedAt = VirtualTime.now();
    private Instant unobjectedAt = VirtualTime.now();
    private Optional<Instant> stoppedAt = Optional.empty();
    private Duration longestDowntime = Duration.ZERO;
    private @Nullable Question question;
    private boolean hasAnsweredEarly;

    /** The gates whose clients have moved, and whose answer is left to Convoy's observation. */
    private final Set<StepId> leftToConvoy = new HashSet<>();

    /** The latest poll's message without its figures. When it changes, the step is not idle. */
    private String activity = "";

    /** A request to people. Its time counts as work if the step continues without an answer. */
    private static final class Question {
        final StepId step;
        final RunState.Direction direction;
        Duration waited = Duration.ZERO;
        boolean isAnswerDue;

        Question(Attempt attempt) {
            this.step = attempt.step();
            this.direction = attempt.direction();
        }
    }

    /** Resets the clock, and returns Convoy's beans for one engine. The caller adds the simulated connections. */
    public static Beans createBeans(String... enginePackages) {
        VirtualTime.reset();
        Beans beans = new Beans(Stream.concat(
                        Stream.of(
                                "io.convoy.inventory.applications",
                                "io.convoy.migration",
                                "io.convoy.program.scheduling.admission"),
                        Stream.of(enginePackages))
                .toArray(String[]::new));
        beans.put(ConvoyLink.class, new ConvoyLink());
        beans.put(Trace.class, new Trace());
        beans.put(Clock.class, VirtualTime.CLOCK);
        beans.put(DataSource.class, StandIns.createEmptyDatabase());
        beans.put(HostResolver.class, HostResolver.SYSTEM);
        beans.put(ObjectMapper.class, new ObjectMapper());
        new InMemoryRun().install(beans);
        new InMemoryProgram().install(beans);
        new InMemorySchemaTables().install(beans);
        SimulatedWebhook.install(beans);
        return beans;
    }

    /** Starts a run whose people answer on the next day. */
    public LongMove(Beans beans, LongMoveWorld world, String window) {
        this(beans, world, window, Duration.ofDays(1));
    }

    /** Starts the run. The window is {@link #NIGHTLY}, {@link #ALWAYS} or another one in a program's syntax. */
    public LongMove(Beans beans, LongMoveWorld world, String window, Duration answerDelay) {
        this.convoy = new SimulatedConvoy(beans, world, window);
        this.world = world;
        this.tables = convoy.tables;
        this.answerDelay = answerDelay;
        VirtualTime.every(REVIEW_INTERVAL, this::reviewAmendment);
    }

    /** Polls at once, and often again, because something has happened. */
    public void wakeUp() {
        changedAt = VirtualTime.now();
        convoy.wakeUp();
    }

    /** Makes the operator answer the point of no return when it is asked ahead of its step. */
    public void answerEarlyQuestions() {
        VirtualTime.every(REVIEW_INTERVAL, () -> convoy.get(RunService.class)
                .findEarlyQuestion(tables.current())
                .filter(early -> convoy.isUp() && since(early.since()).compareTo(answerDelay) >= 0)
                .ifPresent(early -> convoy.submit(() -> {
                    convoy.get(Trace.class).record("the operator answers early: " + early.describe());
                    world.followEarlyQuestion(early.doubts().toString());
                    convoy.get(RunService.class)
                            .confirmStep(convoy.id(), new StepId(early.step()), "done", SimulatedConvoy.OPERATOR);
                    hasAnsweredEarly = true;
                })));
    }

    /** Starts the next run, whose people have been asked nothing yet. */
    public void startAgain(ChangePlan plan) {
        convoy.startAgain(plan);
        firstVersions.clear();
        firstAskedAt.clear();
        leftToConvoy.clear();
        question = null;
        hasAnsweredEarly = false;
        stoppedAt = Optional.empty();
        wakeUp();
    }

    public boolean hasAnsweredEarly() {
        return hasAnsweredEarly;
    }

    public SimulatedConvoy convoy() {
        return convoy;
    }

    /** Runs the move to its end, and fails if it needs anything but answers. */
    public MoveFigures run() {
        Level level = SERVER_LOG.getLevel();
        SERVER_LOG.setLevel(Boolean.getBoolean("convoy.simulation.log") ? level : Level.WARNING);
        long polls = 0;
        try {
            for (; !tables.current().state().isFinal(); polls++) {
                if (polls % POLLS_PER_REPORT == 0 && Boolean.getBoolean("convoy.simulation.progress")) {
                    System.out.printf("poll %d at %s: %.400s%n", polls, VirtualTime.now(), convoy.state());
                }
                pollAndWait(attempt -> {
                    require(!(convoy.state() instanceof RunState.NeedsAttention), "needs attention");
                    require(since(VirtualTime.START).compareTo(LONGEST_MOVE) < 0, "does not end");
                    attempt.ifPresent(this::requireNoLastingObjection);
                });
            }
        } finally {
            SERVER_LOG.setLevel(level);
        }
        return new MoveFigures(workingTimes, longestDowntime, since(VirtualTime.START), polls);
    }

    private void requireNoLastingObjection(Attempt attempt) {
        if (attempt.findRequest(convoy.state()).isEmpty()
                || (nextCompletion.isPresent()
                        && attempt.progress().orElseThrow().fraction().isPresent())) {
            unobjectedAt = VirtualTime.now();
        }
        require(since(unobjectedAt).compareTo(LONGEST_OBJECTION) < 0, "needs more than an answer");
    }

    /** An approval is refused if the cluster has changed again, so the reviewer comes back later. */
    private void reviewAmendment() {
        convoy.get(AmendmentService.class)
                .findPending(convoy.id())
                .filter(amendment -> convoy.isUp()
                        && !convoy.state().isFinal()
                        && since(amendment.proposedAt()).compareTo(answerDelay) >= 0)
                .ifPresent(amendment -> convoy.submit(() -> {
                    convoy.get(Trace.class).record("the operator approves amendment " + amendment.number());
                    convoy.get(AmendmentService.class)
                            .approve(convoy.id(), amendment.number(), amendment.digest(), "", SimulatedConvoy.OPERATOR);
                }));
    }

    /** Polls once, shows the observer the attempt if a step was called, and lets the time pass until the next poll. */
    public void pollAndWait(Consumer<Optional<Attempt>> observer) {
        Instant start = VirtualTime.now();
        Position position = convoy.position();
        // An amendment may edit a step that has begun, whose time and estimate must still count once.
        PlannedStep current = position.plan().steps().get(position.step());
        PlannedStep step = firstVersions.computeIfAbsent(current.id(), key -> current);
        if (hasAnsweredEarly || GateWaits.of(world.cluster()).waivesPointOfNoReturn()) {
            convoy.checkNetworkForPointOfNoReturn();
        }
        Optional<Attempt> attempt = convoy.poll();
        convoy.get(SimulatedWebhook.class).takeAgreedPurpose().ifPresent(purpose -> followWebhook(position, purpose));
        world.assertSafe(position);
        observer.accept(attempt);
        if (attempt.isEmpty() || !convoy.state().isDriven()) {
            awaitContinuation(position);
            return;
        }
        followRequest(step, attempt.get());
        skipIdlePolls(attempt.get());
        if (question != null && question.isAnswerDue) {
            answer(step);
        }
        Question asked = question;
        boolean awaitsApproval = attempt.get()
                        .findRequest(tables.current().state())
                        .isPresent()
                && convoy.get(AmendmentService.class).findPending(convoy.id()).isPresent();
        VirtualTime.advanceTo(() -> tables.nextPollAt);
        workingTimes.merge(step, asked == null && !awaitsApproval ? since(start) : Duration.ZERO, Duration::plus);
        if (asked != null) {
            asked.waited = asked.waited.plus(since(start));
        }
    }

    /** Polls a run that must not stop meanwhile. */
    public void pollUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            require(convoy.state().isDriven(), "has stopped");
            pollAndWait(attempt -> {});
        }
    }

    /** A cancelled downtime calls a step's undo while the run goes forward. */
    private void followWebhook(Position polled, String purpose) {
        boolean isUndo = !(polled.plan().steps().get(polled.step()).apply() instanceof GeneralStep.Webhook planned
                && planned.purpose().equals(purpose));
        world.act(isUndo ? new Position(polled.plan(), polled.step(), RunState.Direction.BACK) : polled);
    }

    /** Waits while the run is withheld or stopped, or Convoy is down. */
    private void awaitContinuation(Position polled) {
        Instant now = VirtualTime.now();
        if (!convoy.state().isFinal() && polled.isSameAs(convoy.position())) {
            tables.nextPollAt = (CopySteps.includes(polled.plan().steps().get(polled.step()))
                            ? convoy.window.forCopies()
                            : convoy.window)
                    .findNextOpening(Duration.ZERO, now)
                    .filter(opening -> now.isBefore(opening) && convoy.state().isDriven())
                    .orElse(now.plus(world.longestSkip()));
        }
        VirtualTime.advanceTo(() -> tables.nextPollAt);
        changedAt = VirtualTime.now();
    }

    private void followRequest(PlannedStep step, Attempt attempt) {
        Optional<OperatorRequest> request = attempt.findRequest(tables.current().state());

        boolean isAsking = request.isPresent()
                && attempt.findGateClosure().isEmpty()
                && !world.isLeftToOwners(step.apply(), request.get())
                && (isGate(step) || request.get().need() != OperatorRequest.Need.CORRECTION);
        if (question != null && (!question.step.equals(step.id()) || question.direction != attempt.direction())) {
            question = null;
        }
        if (isAsking && question == null) {
            Question asked = new Question(attempt);
            question = asked;
            changedAt = VirtualTime.now();
            VirtualTime.after(findAnswerDelay(step), () -> {
                // Polls have been left out, so the question may be outdated. It is answered after the next one.
                asked.isAnswerDue = true;
                tables.wakeUp(convoy.id());
            });
        } else if (!isAsking && question != null) {
            if (!step.apply().waitsForOperator()) {
                workingTimes.merge(step, question.waited, Duration::plus);
            }
            question = null;
            changedAt = VirtualTime.now();
        }
    }

    /** People stand by while their clients are down, and when a gate that had closed opens again after their day. */
    private Duration findAnswerDelay(PlannedStep step) {
        if (stoppedAt.isPresent()) {
            return ANSWER_DELAY_IN_DOWNTIME;
        }
        if (leftToConvoy.contains(step.id())) {
            return PATIENCE;
        }
        return takesAnswer(step.apply())
                ? max(
                        ANSWER_DELAY_IN_DOWNTIME,
                        answerDelay.minus(since(firstAskedAt.computeIfAbsent(step.id(), key -> VirtualTime.now()))))
                : answerDelay;
    }

    private void answer(PlannedStep step) {
        question = null;
        changedAt = VirtualTime.now();
        Position position = convoy.position();
        boolean isLeftToConvoy = position.direction() == RunState.Direction.FORWARD
                && GateWaits.of(world.cluster()).classify(step) == GateWaits.Wait.CLIENTS
                && leftToConvoy.add(step.id());
        convoy.get(Trace.class).record((isLeftToConvoy ? "the owners follow " : "the operator answers ") + step.id());
        boolean isReturn = isAskedToReturnClients();
        world.act(isReturn ? new Position(position.plan(), position.step(), RunState.Direction.BACK) : position);
        if (isGate(step) && !isLeftToConvoy) {
            StepId name = convoy.get(RunService.class)
                    .listSteps(tables.current())
                    .get(position.step())
                    .rules()
                    .requiredName()
                    .map(StepId::new)
                    .orElse(step.id());
            convoy.submit(() ->
                    convoy.get(RunService.class).confirmStep(convoy.id(), name, "done", SimulatedConvoy.OPERATOR));
        }
        tables.wakeUp(convoy.id());
        ClientDowntime.findAt(position.plan().steps(), position.step()).ifPresent(downtime -> {
            Instant stop = stoppedAt.orElse(VirtualTime.now());
            longestDowntime = max(longestDowntime, since(stop));
            stoppedAt = isReturn || position.step() == downtime.start() ? Optional.empty() : Optional.of(stop);
        });
    }

    private boolean isAskedToReturnClients() {
        return convoy.get(RunService.class)
                .findRequest(tables.current())
                .flatMap(OperatorRequest::title)
                .filter("Start the clients again on the old nodes"::equals)
                .isPresent();
    }

    private void skipIdlePolls(Attempt attempt) {
        Instant now = VirtualTime.now();
        Optional<Instant> previous = nextCompletion;
        nextCompletion = world.findNextCompletion();
        String previousActivity = activity;
        activity = CharMatcher.inRange('0', '9').removeFrom(convoy.state().reason());
        if (!attempt.isOpen()
                || (nextCompletion.isEmpty() && !activity.equals(previousActivity))
                || (!previous.equals(nextCompletion) && !world.hasStartedWork())) {
            changedAt = now;
            return;
        }
        // An operation's end is noticed after half a poll interval, on average.
        Duration interval = Duration.between(now, tables.nextPollAt);
        Duration idleTime = nextCompletion
                .map(end -> Duration.between(now, end).plus(interval.dividedBy(2)))
                .orElse(world.backOff(since(changedAt)));
        // A step that continues at once without a running operation is not idle, so a long skip would invent a stall.
        if (nextCompletion.isEmpty() && !tables.nextPollAt.isAfter(now) && idleTime.compareTo(SHORTEST_STALL) >= 0) {
            changedAt = now;
            return;
        }
        Duration limit = question == null ? world.longestSkip() : LONGEST_SKIP_FOR_PEOPLE;
        tables.nextPollAt = now.plus(max(interval, idleTime.compareTo(limit) < 0 ? idleTime : limit));
    }

    private boolean isGate(PlannedStep step) {
        return convoy.state()
                .currentDirection()
                .selectStep(step)
                .filter(LongMove::takesAnswer)
                .isPresent();
    }

    private static boolean takesAnswer(Step step) {
        return step.waitsForOperator()
                || step.traits().find(StepTrait.SwitchesService.class).isPresent();
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new AssertionError("At %s the run %s: %s%n%s"
                    .formatted(VirtualTime.now(), problem, tables.current().state(), tables.describeLatestLog()));
        }
    }

    private static Duration max(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? second : first;
    }
}
