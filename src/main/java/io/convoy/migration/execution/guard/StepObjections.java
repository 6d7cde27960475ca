package io.convoy.migration.execution.guard;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.condition.ConditionCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the outcome that stops a step because of objections. An objection is a named reason not to continue, such as a
 * client that is still connected or a possible data loss. An operator can overrule each one by its name.
 */
public final class StepObjections {

    private StepObjections() {}

    /**
     * Returns an outcome that makes the step wait because of the given objections (named reasons not to continue), and
     * that lists the code's safe remedy and then the commands with which an operator can overrule them. Returns empty if all are already overruled.
     *
     * @param summary what is wrong, and how to correct it without overruling anything
     */
    public static Optional<Outcome> raise(
            ConditionCode code,
            StepContext context,
            String summary,
            List<StepObjection> objections,
            Duration checkAgainAfter) {
        List<StepObjection> unresolved = objections.stream()
                .filter(objection -> !isOverruled(context, objection))
                .toList();
        if (unresolved.isEmpty()) {
            return Optional.empty();
        }
        List<String> remedy = List.of(code.definition().remedy());
        boolean mayBeReboot =
                code == RunCode.NODES_DOWN && !NetworkStatus.hasLastingFault(context.notes(), context.now());
        List<String> instructions = mayBeReboot ? remedy : listInstructions(context, unresolved, remedy);
        return Optional.of(new Outcome.NeedsOperator(
                code,
                Progress.unmeasured(summary),
                OperatorRequest.ofCorrection(code.definition().title(), instructions, unresolved),
                checkAgainAfter));
    }

    /** Lists the objections, then the safe remedies, and last the commands that overrule the objections. */
    public static List<String> listInstructions(
            StepContext context, List<StepObjection> unresolved, List<String> remedies) {
        List<String> instructions = new ArrayList<>();
        unresolved.forEach(objection -> instructions.add(objection.name() + ": " + objection.detail()));
        instructions.addAll(remedies);
        instructions.addAll(listCommands(context, unresolved));
        return instructions;
    }

    /** Lists the commands that overrule the objections. */
    public static List<String> listCommands(StepContext context, List<StepObjection> unresolved) {
        List<String> instructions = new ArrayList<>();
        String waivableNames = quoteNames(unresolved.stream().filter(objection -> !objection.isLoss()), " ");
        if (!waivableNames.isEmpty()) {
            instructions.add("To leave them out of the check: convoy waive "
                    + context.cluster().name() + waivableNames + " --reason REASON");
        }
        List<StepObjection> losses =
                unresolved.stream().filter(StepObjection::isLoss).toList();
        if (!losses.isEmpty()) {
            instructions.add("To continue and lose this data: "
                    + overrideCommand(context.cluster().name(), context.step(), losses));
        }
        return instructions;
    }

    /**
     * Returns whether the inventory or an operator has excluded this item, for example {@code table:shop.carts}, from
     * the run's checks.
     */
    public static boolean isWaived(StepContext context, String name) {
        return isWaivedByInventory(context, name)
                || Waiver.find(context.notes(), StepObjection.Kind.WAIVABLE, name)
                        .isPresent();
    }

    /**
     * Lists the objections (named reasons not to continue) that this outcome presents to the operator. The list is
     * empty for outcomes that have none.
     */
    public static List<StepObjection> listIn(Outcome outcome) {
        return outcome instanceof Outcome.NeedsOperator needsOperator
                ? needsOperator.request().listObjections()
                : List.of();
    }

    public static String overrideCommand(ClusterName cluster, StepId step, List<StepObjection> losses) {
        return "convoy override " + cluster + " " + step + quoteNames(losses.stream(), " --lose ") + " --reason REASON";
    }

    /** Returns whether the objection is overruled for the direction in which the run goes now. */
    public static boolean isOverruled(StepContext context, StepObjection objection) {
        return (!objection.isLoss() && isWaivedByInventory(context, objection.name()))
                || Waiver.find(context.notes(), objection.kind(), objection.name())
                        .filter(waiver -> context.direction() == RunState.Direction.FORWARD || waiver.coversRollback())
                        .isPresent();
    }

    private static boolean isWaivedByInventory(StepContext context, String name) {
        Optional<String> reason =
                context.cluster().target().map(target -> target.waivers().get(name));
        reason.ifPresent(text -> recordInventoryWaiver(context, name, text));
        return reason.isPresent();
    }

    /**
     * Records in the run's final report that the inventory excluded an item from a check. The reason is copied, because
     * the inventory can change later.
     */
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
     * Quotes the objections' names for a shell command that the operator will paste. A name can contain text that a
     * client chose, such as a client id, which the shell must not interpret.
     */
    private static String quoteNames(Stream<StepObjection> objections, String prefix) {
        return objections
                .map(StepObjection::name)
                .distinct()
                .map(name -> prefix + (name.matches("[\\w.:@/=,+-]+") ? name : "'" + name.replace("'", "'\\''") + "'"))
                .collect(Collectors.joining());
    }
}
