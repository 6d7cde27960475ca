package io.convoy.simulation.search;

import static io.convoy.simulation.SimulatedConvoy.OPERATOR;
import static io.convoy.simulation.VirtualTime.since;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunAbandonment;
import io.convoy.migration.execution.runner.RunOverrides;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Trace;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The person who looks after a run that makes no progress. This operator does what Convoy's message names and retries a
 * stopped run, but never overrides a step or accepts a loss, so no lost write is ever excused by a decision. Only a restored run may be abandoned.
 */
public final class OnCallOperator {

    private static final Duration RESPONSE_TIME = Duration.ofMinutes(20);
    private static final int RETRIES_BEFORE_ABANDONING = 3;
    private static final Pattern UNKNOWN_CLIENTS = Pattern.compile("restore:clients@[\\dT:-]+Z");

    private final SimulatedConvoy convoy;
    private final World world;
    private Instant attendedAt = VirtualTime.now();
    private int retriesAtStep;

    public OnCallOperator(SimulatedConvoy convoy, World world) {
        this.convoy = convoy;
        this.world = world;
    }

    public void noticeProgress() {
        attendedAt = VirtualTime.now();
        retriesAtStep = 0;
    }

    /** Returns what {@code convoy explain} would show. */
    public String readMessage() {
        return convoy.state().reason()
                + convoy.get(RunService.class)
                        .findRequest(
                                convoy.get(RunService.class).find(convoy.id()).orElseThrow())
                        .map(request -> " " + String.join(" ", request.instructions()))
                        .orElse("");
    }

    /** Reads the run's message if it is time to, and returns whether it has called for an intervention. */
    public boolean attend() {
        if (!convoy.isUp() || since(attendedAt).compareTo(RESPONSE_TIME) < 0) {
            return false;
        }
        attendedAt = VirtualTime.now();
        String message = readMessage();
        boolean hasActed =
                returnClientsIfAsked(message) || world.followRemedy(message, convoy) || followRestoreConditions();
        RunService runs = convoy.get(RunService.class);
        if (message.contains("restored from a backup") && retriesAtStep++ >= RETRIES_BEFORE_ABANDONING) {
            command("abandons the run", this::abandon);
        } else if (convoy.state() instanceof RunState.NeedsAttention) {
            command("retries", () -> runs.retry(convoy.id(), OPERATOR));
        } else {
            return hasActed;
        }
        return true;
    }

    /** While it rests, {@code convoy explain} shows how a restored run differs from its cluster only as a condition. */
    private boolean followRestoreConditions() {
        return convoy.get(RunService.class).find(convoy.id()).orElseThrow().conditions().list().stream()
                .filter(condition -> condition.code().equals(RunCode.RESTORED_RUN_DIFFERS.name()))
                .map(condition -> {
                    convoy.get(Trace.class).record("the operator reads: " + condition.text());
                    return world.followRemedy(condition.text(), convoy);
                })
                .reduce(false, Boolean::logicalOr);
    }

    void abandon() {
        RunAbandonment abandonment = convoy.get(RunAbandonment.class);
        abandonment.listLeftovers(abandonment.abandon(convoy.id(), "as advised", OPERATOR)).stream()
                .filter(leftover -> leftover.step().isEmpty())
                .forEach(leftover -> world.followRemedy(leftover.text(), convoy));
    }

    private boolean returnClientsIfAsked(String message) {
        Matcher name = UNKNOWN_CLIENTS.matcher(message);
        if (!name.find()) {
            return false;
        }
        world.returnClients();
        command("returns the clients", () -> convoy.get(RunOverrides.class)
                .waiveObjections(convoy.id(), Set.of(name.group()), "checked", OPERATOR));
        return true;
    }

    private void command(String description, Runnable command) {
        convoy.get(Trace.class).record("the operator " + description);
        convoy.submit(command);
    }
}
