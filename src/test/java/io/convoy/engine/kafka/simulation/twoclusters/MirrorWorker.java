package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** MirrorMaker's only worker. It runs its task some time after each write, and periodically. */
final class MirrorWorker {

    private static final Duration IDLE_INTERVAL = Duration.ofMinutes(2);
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofMinutes(1);

    /** The time for which the worker runs, but cannot reach the source. */
    final Outage cutFromSource = new Outage();

    private final RecordCluster source;
    private final RecordCluster destination;
    private final Duration lag;

    private @Nullable Machine machine;
    private @Nullable MirrorTask task;

    private boolean isCopyScheduled;

    MirrorWorker(RecordCluster source, RecordCluster destination, Duration lag) {
        this.source = source;
        this.destination = destination;
        this.lag = lag;
        VirtualTime.every(IDLE_INTERVAL, this::scheduleCopy);
    }

    void startOn(Machine started) {
        machine = started;
        task = null;

        VirtualTime.after(Machines.STARTUP_TIME, this::copy);
    }

    Optional<Machine> findMachine() {
        return Optional.ofNullable(machine).filter(found -> !found.isRetired);
    }

    void scheduleCopy() {
        if (!isCopyScheduled) {
            isCopyScheduled = true;
            VirtualTime.after(lag, () -> {
                isCopyScheduled = false;
                copy();
            });
        }
    }

    /** Returns whether a worker that should run has stopped copying, although the source has records for it. */
    boolean isStalled() {
        return task != null && findMachine().isPresent() && !canCopy() && source.isAvailable() && task.hasBacklog();
    }

    /** Kills the process in the middle of a transaction. */
    void crash() {
        abortBatch();
        findMachine().ifPresent(found -> found.isStopped = true);
    }

    /** Fails the task until the worker is restarted. */
    void failTask() {
        if (task != null && canCopy()) {
            abortBatch();
            task.fail("ProducerFencedException");
        }
    }

    private void abortBatch() {
        if (task != null && canCopy()) {
            task.copyBatch(true);
            VirtualTime.after(TRANSACTION_TIMEOUT, task::endTransaction);
        }
    }

    private void copy() {
        if (machine != null && canCopy()) {
            if (task == null) {
                task = new MirrorTask(source, destination, machine.settings);
            }
            if (task.copyBatch(false)) {
                scheduleCopy();
            }
        }
    }

    private boolean canCopy() {
        return machine != null
                && machine.isRunning()
                && (task == null || !task.hasFailed)
                && cutFromSource.isOver()
                && source.isAvailable()
                && destination.isAvailable();
    }
}
