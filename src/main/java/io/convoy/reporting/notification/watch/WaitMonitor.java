package io.convoy.reporting.notification.watch;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.RunId;
import io.convoy.common.database.IdleMode;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.webhook.delivery.EventType;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Writes an audit event when a run starts to wait for a person ({@code gate.waiting}, {@code action.waiting}) and when
 * it stops waiting ({@code wait.ended}). The monitor periodically compares the active runs with the waits that it has
 * already announced. It therefore also detects changes that it missed while Convoy was down, and it does not slow down
 * the runs.
 */
@ApplicationScoped
public class WaitMonitor {

    /** Warnings cost a query for each run, so they are read only as often as the network is checked. */
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

    private final RunService runs;
    private final AnnouncementStore announcements;
    private final EventListeners listeners;
    private final AuditLog audit;

    /**
     * Caches whether and why each run waits for a person, so that its steps are read again only when its state or
     * status text changes.
     */
    private final Map<RunId, Observation> observations = new ConcurrentHashMap<>();

    private final AmendmentStore amendments;
    private final AlertAnswers answers;
    private final NoteStore notes;
    private final Clock clock;
    private volatile Instant warningsDueAt = Instant.MIN;

    WaitMonitor(
            RunService runs,
            AnnouncementStore announcements,
            EventListeners listeners,
            AuditLog audit,
            AmendmentStore amendments,
            AlertAnswers answers,
            NoteStore notes,
            Clock clock) {
        this.notes = notes;
        this.clock = clock;
        this.answers = answers;
        this.runs = runs;
        this.announcements = announcements;
        this.listeners = listeners;
        this.audit = audit;
        this.amendments = amendments;
    }

    private record Observation(List<Object> fingerprint, Optional<RunWait> found) {}

    /**
     * An announcement that a run is waiting for a person, kept until the run stops waiting. If the run later waits at
     * the same step again, that announcement gets a new id.
     */
    private record OpenWait(String id, String cluster, String need, String direction, String step) {

        static OpenWait of(String id, Run run, RunWait wait) {
            return new OpenWait(
                    id,
                    run.cluster().value(),
                    toWord(wait.need()),
                    toWord(wait.direction()),
                    wait.step().value());
        }

        static OpenWait parse(String content) {
            String[] fields = content.split(" ", 5);
            return new OpenWait(fields[0], fields[1], fields[2], fields[3], fields[4]);
        }

        String format() {
            return String.join(" ", id, cluster, need, direction, step);
        }

        Map<String, String> toDetails(String run) {
            return new HashMap<>(Map.of("wait", id, "run", run, "step", step, "direction", direction, "need", need));
        }

        private static String toWord(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT);
        }
    }

    @Scheduled(
            identity = "notification-waits",
            every = "{convoy.notifications.waits-every:2s}",
            concurrentExecution = ConcurrentExecution.SKIP,
            skipExecutionIf = IdleMode.class)
    public void recordChanges() {
        if (listeners.isAnyListening()) {
            announcements.updateAll("wait", this::compareWaits);
            if (!clock.instant().isBefore(warningsDueAt)) {
                warningsDueAt = clock.instant().plus(WARNING_INTERVAL);
                announcements.updateAll("warning", this::compareWarnings);
            }
        }
    }

    /** Each code has an announcement of its own, under {@code RUN/CODE}. It stays open beside a gate's question, and across steps. */
    Map<String, String> compareWarnings(Map<String, String> announced) {
        Map<String, String> open = new HashMap<>();
        Map<String, Map.Entry<Run, RunWait>> begun = new LinkedHashMap<>();
        for (Run run : runs.listActive()) {
            for (Condition warning : RunWait.listWarnings(run, notes.open(run.id()), clock.instant())) {
                String key = run.id() + "/" + warning.code();
                if (announced.containsKey(key)) {
                    open.put(key, announced.get(key));
                } else {
                    RunWait.ofWarning(warning, run.state(), runs.listSteps(run))
                            .ifPresent(wait -> begun.putIfAbsent(key, Map.entry(run, wait)));
                }
            }
        }
        announceEnds(announced, open);
        begun.forEach((key, wait) ->
                open.put(key, announce(wait.getKey(), wait.getValue()).format()));
        return open;
    }

    private Map<String, String> compareWaits(Map<String, String> announced) {
        List<Run> activeRuns = runs.listActive();
        observations.keySet().retainAll(activeRuns.stream().map(Run::id).collect(Collectors.toSet()));

        Map<RunId, Amendment> pending = amendments.listOpen(Instant.EPOCH).stream()
                .filter(Amendment::isPending)
                .collect(Collectors.toMap(Amendment::run, amendment -> amendment));

        Map<String, String> open = new HashMap<>();
        Map<Run, RunWait> begun = new LinkedHashMap<>();
        for (Run run : activeRuns) {
            String key = run.id().toString();
            findWait(run, announced.containsKey(key))
                    .or(() -> Optional.ofNullable(pending.get(run.id())).map(RunWait::of))
                    .or(() -> runs.findEarlyQuestion(run).map(RunWait::ofEarlyQuestion))
                    .ifPresent(wait -> Optional.ofNullable(announced.get(key))
                            .map(OpenWait::parse)
                            .filter(previous -> previous.equals(OpenWait.of(previous.id(), run, wait)))
                            .ifPresentOrElse(previous -> open.put(key, previous.format()), () -> begun.put(run, wait)));
        }
        announceEnds(announced, open);
        begun.forEach(
                (run, wait) -> open.put(run.id().toString(), announce(run, wait).format()));
        return open;
    }

    private void announceEnds(Map<String, String> announced, Map<String, String> open) {
        announced.forEach((key, content) -> {
            if (!open.containsKey(key)) {
                OpenWait ended = OpenWait.parse(content);
                String run = key.split("/", 2)[0];
                audit.record(Actor.CONVOY, EventType.WAIT_ENDED.wireName(), ended.cluster(), ended.toDetails(run));
            }
        });
    }

    private OpenWait announce(Run run, RunWait wait) {
        OpenWait announced = OpenWait.of(UUID.randomUUID().toString(), run, wait);
        Map<String, String> details = announced.toDetails(run.id().toString());
        details.put("reason", wait.reason());
        details.putAll(answers.toDetails(run));
        boolean isGate = wait.need() == RunWait.Need.ANSWER;
        if (isGate) {
            details.put("question", wait.question());
        }
        EventType event = isGate ? EventType.GATE_WAITING : EventType.ACTION_WAITING;
        audit.record(Actor.CONVOY, event.wireName(), announced.cluster(), details);
        return announced;
    }

    private Optional<RunWait> findWait(Run run, boolean isAnnounced) {
        RunState state = run.state();
        int step = state instanceof RunState.Active active ? active.step() : -1;
        List<Object> fingerprint = List.of(state.word(), step, state.currentDirection(), state.reason());
        Observation observation = observations.get(run.id());
        // Also read the run again if the cached result contradicts the stored announcement, because another Convoy
        // instance may have seen the run start or stop waiting.
        if (observation == null
                || !observation.fingerprint().equals(fingerprint)
                || observation.found().isPresent() != isAnnounced) {
            observation = new Observation(fingerprint, RunWait.find(state, runs.listSteps(run)));
            observations.put(run.id(), observation);
        }
        return observation.found();
    }
}
