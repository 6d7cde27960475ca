package io.convoy.execution.guard;

import io.convoy.base.ClusterName;
import io.convoy.base.StepId;
import io.convoy.execution.notes.Measurement;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.notes.Waiver;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stops a step on named objections, unless an operator has overruled each of them. */
public final class StepObjections {

    private StepObjections() {}

    /**
     * Returns an outcome that waits on the objections that have not been overruled and lists the commands to overrule
     * them. Returns empty if none remains.
     *
     * @param summary what is wrong, and how to correct it without overruling anything
     */
    public static Optional<Outcome> raise(
            StepContext context, String summary, List<StepObjection> objections, Duration checkAgainAfter) {
        List<StepObjection> unresolved = objections.stream()
                .filter(objection -> !isOverruled(context, objection.kind(), objection.name()))
                .toList();
        if (unresolved.isEmpty()) {
            return Optional.empty();
        }
        List<String> instructions = new ArrayList<>();
        unresolved.forEach(objection -> instructions.add(objection.name() + ": " + objection.detail()));
        String waivableNames = quoteNames(unresolved.stream().filter(objection -> !objection.isLoss()), " ");
        if (!waivableNames.isEmpty()) {
            instructions.add("To leave them out of the check: ./convoy waive "
                    + context.cluster().name() + waivableNames + " --reason REASON");
        }
        List<StepObjection> losses =
                unresolved.stream().filter(StepObjection::isLoss).toList();
        if (!losses.isEmpty()) {
            instructions.add("To continue and lose this data: "
                    + overrideCommand(context.cluster().name(), context.step(), losses));
        }
        return Optional.of(new Outcome.NeedsOperator(
                Progress.unmeasured(summary),
                new OperatorRequest(OperatorRequest.Need.CORRECTION, instructions, Optional.of(unresolved)),
                checkAgainAfter));
    }

    /** Returns whether the inventory or an operator has waived this name, for example {@code table:shop.carts}. */
    public static boolean isWaived(StepContext context, String name) {
        return isOverruled(context, StepObjection.Kind.WAIVABLE, name);
    }

    /** Lists the objections on which an outcome waits. */
    public static List<StepObjection> listIn(Outcome outcome) {
        return outcome instanceof Outcome.NeedsOperator needsOperator
                ? needsOperator.request().objections().orElse(List.of())
                : List.of();
    }

    public static String overrideCommand(ClusterName cluster, StepId step, List<StepObjection> losses) {
        return "./convoy override " + cluster + " " + step + quoteNames(losses.stream(), " --lose ")
                + " --reason REASON";
    }

    private static boolean isOverruled(StepContext context, StepObjection.Kind kind, String name) {
        Optional<String> reason =
                context.cluster().target().map(target -> target.waivers().get(name));
        if (kind == StepObjection.Kind.WAIVABLE && reason.isPresent()) {
            recordInventoryWaiver(context, name, reason.get());
            return true;
        }
        return Waiver.find(context.notes(), kind, name).isPresent();
    }

    /** Adds an inventory waiver that a check has used to the evidence, because the inventory can change later. */
    private static void recordInventoryWaiver(StepContext context, String name, String reason) {
        context.notes()
                .putMeasurement(
                        "waived/" + name,
                        new Measurement(
                                "Waived by the inventory: " + name,
                                context.now(),
                                "Read from target.waivers at step " + context.step() + ".",
                                List.of("Name", "Reason"),
                                List.of(List.of(name, reason)),
                                List.of("The checks left " + name + " out.")));
    }

    /**
     * Quotes the names for a shell. Clients choose their own names, so a name must not be interpreted when the command
     * is pasted.
     */
    private static String quoteNames(Stream<StepObjection> objections, String prefix) {
        return objections
                .map(StepObjection::name)
                .distinct()
                .map(name -> prefix + (name.matches("[\\w.:@/=,+-]+") ? name : "'" + name.replace("'", "'\\''") + "'"))
                .collect(Collectors.joining());
    }
}
