package io.convoy.simulation.fleet;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.runner.Runner;
import io.convoy.migration.execution.triggers.RunTriggers;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Trace;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.ConvoyFaults;
import io.convoy.simulation.search.Fault;
import io.convoy.simulation.search.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/** The reboots of one run, and the lost machine or rollback that the scenario gives it. */
final class FleetFaults {

    private static final Duration MEAN_UPTIME = Duration.ofDays(60);
    private static final Duration TIME_SINCE_LAST_POLL = Duration.ofSeconds(30);

    /** The names of the faults so far. */
    final List<String> injected = new ArrayList<>();

    private final SimulatedConvoy convoy;
    private final World world;
    private final Random random;
    private final Runnable observer;
    private final Map<String, Fault> faults = new HashMap<>();
    private final Map<StepId, List<Runnable>> pendingByStep = new HashMap<>();

    /** Creates the faults. The observer is called when one begins or ends. */
    FleetFaults(SimulatedConvoy convoy, World world, Random random, Runnable observer) {
        this.convoy = convoy;
        this.world = world;
        this.random = random;
        this.observer = observer;
        world.listFaults(convoy).stream().flatMap(List::stream).forEach(fault -> faults.put(fault.name(), fault));
        faults.put("rollback", ConvoyFaults.named("rollback", convoy));
    }

    void scheduleReboots() {
        long meanSeconds = MEAN_UPTIME.toSeconds() / (2L * world.cluster().nodeCount());
        VirtualTime.after(Duration.ofSeconds((long) (meanSeconds * random.nextExponential())), () -> {
            inject("reboot", drawMachine() + " for=5m");
            scheduleReboots();
        });
    }

    void scheduleLostMachine() {
        scheduleInRandomStep("replace-node", drawMachine() + " for=4h");
    }

    void scheduleRollback() {
        scheduleInRandomStep("rollback", "");
    }

    void enterStep(StepId step) {
        Optional.ofNullable(pendingByStep.remove(step)).ifPresent(pending -> pending.forEach(Runnable::run));
    }

    private String drawMachine() {
        return "side=%s node=%d"
                .formatted(
                        random.nextBoolean() ? "old" : "new",
                        random.nextInt(1, world.cluster().nodeCount()));
    }

    /** Chooses a step between the first copy and the point of no return, with the weights of a search. */
    private void scheduleInRandomStep(String fault, String arguments) {
        List<PlannedStep> steps = world.plan().steps().stream()
                .dropWhile(step -> !step.apply().traits().has(StepTrait.Flag.COPIES_DATA))
                .takeWhile(step -> !(step.apply() instanceof GeneralStep.PointOfNoReturn))
                .flatMap(step -> Collections.nCopies(world.weigh(step.apply()), step).stream())
                .toList();
        PlannedStep step = steps.get(random.nextInt(steps.size()));
        Duration delay = Duration.ofSeconds(random.nextLong(1 + step.expected().toSeconds() / 2));
        pendingByStep
                .computeIfAbsent(step.id(), id -> new ArrayList<>())
                .add(() -> VirtualTime.after(delay, () -> inject(fault, arguments)));
    }

    /** The server's last poll or observation before a fault is recent, so that one is not left out. */
    private void inject(String fault, String arguments) {
        if (!convoy.state().isFinal()) {
            convoy.get(Runner.class).observe(convoy.id());
            convoy.get(RunTriggers.class).wakeUp(convoy.id());
            VirtualTime.after(TIME_SINCE_LAST_POLL, () -> begin(fault, arguments));
        }
    }

    private void begin(String fault, String arguments) {
        if (convoy.state().isFinal()) {
            return;
        }
        Chosen chosen = Chosen.parse(arguments);
        injected.add(fault);
        convoy.get(Trace.class).record("FAULT in the fleet: " + fault + chosen);
        Objects.requireNonNull(faults.get(fault)).action().accept(chosen);
        observer.run();
        VirtualTime.after(chosen.duration(Fault.DURATION), observer);
    }
}
