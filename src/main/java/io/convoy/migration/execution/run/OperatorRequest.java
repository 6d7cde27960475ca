package io.convoy.migration.execution.run;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Texts;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.ConditionCode;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a step needs from the operator before it can continue.
 *
 * @param instructions self-contained instructions; empty if the step's progress message says enough
 * @param objections the named reasons for stopping that the operator can overrule individually
 * @param title the task as an imperative that "of CLUSTER" can follow, such as "Edit the seed lists"; empty in
 *     requests that earlier releases have stored
 * @param question what the operator asserts by confirming the step
 */
public record OperatorRequest(
        Need need,
        List<String> instructions,
        Optional<List<StepObjection>> objections,
        Optional<String> title,
        Optional<String> question) {

    private static final int MAX_SUBJECTS = 5;

    /** What the operator must do so that the step can continue. */
    public enum Need {
        /** The operator removes an obstacle. The step detects that it is gone and continues without a confirmation. */
        CORRECTION,
        /** The operator follows the instructions. The step detects the result and continues without a confirmation. */
        ACTION,
        /**
         * The operator follows the instructions and then confirms the step with {@code convoy answer}, because Convoy
         * cannot observe the result.
         */
        CONFIRMATION
    }

    public OperatorRequest {
        instructions = List.copyOf(instructions);
        objections = objections.map(List::copyOf);
    }

    public OperatorRequest(Need need, List<String> instructions) {
        this(need, instructions, Optional.empty());
    }

    public OperatorRequest(Need need, List<String> instructions, Optional<List<StepObjection>> objections) {
        this(need, instructions, objections, Optional.empty(), Optional.empty());
    }

    public static OperatorRequest ofCorrection(
            String title, List<String> instructions, List<StepObjection> objections) {
        return new OperatorRequest(
                Need.CORRECTION,
                instructions,
                Optional.of(objections).filter(found -> !found.isEmpty()),
                Optional.of(title),
                Optional.empty());
    }

    public static OperatorRequest ofAction(String title, List<String> instructions) {
        return new OperatorRequest(Need.ACTION, instructions, Optional.empty(), Optional.of(title), Optional.empty());
    }

    public static OperatorRequest ofConfirmation(String title, String question, List<String> instructions) {
        return new OperatorRequest(
                Need.CONFIRMATION, instructions, Optional.empty(), Optional.of(title), Optional.of(question));
    }

    /** Returns a copy that also has the other request's instructions, and its objections. */
    public OperatorRequest withObjectionsOf(OperatorRequest other) {
        return new OperatorRequest(
                need,
                Stream.concat(instructions.stream(), other.instructions.stream())
                        .toList(),
                Optional.of(Stream.concat(listObjections().stream(), other.listObjections().stream())
                                .distinct()
                                .toList())
                        .filter(all -> !all.isEmpty()),
                title,
                question);
    }

    public List<StepObjection> listObjections() {
        return objections.orElse(List.of());
    }

    /** Describes this request as a condition. Its objections are the subject, and a possible loss always concerns data. */
    Condition toCondition(ConditionCode code, String text) {
        List<String> names =
                listObjections().stream().map(StepObjection::name).distinct().toList();
        Condition condition = code.toCondition(Texts.abbreviateList(names, MAX_SUBJECTS), text)
                .withTitle(title.orElse(code.definition().title()));
        return listObjections().stream().anyMatch(StepObjection::isLoss)
                ? condition.withConcern(condition.concern().includesClients() ? Concern.CLIENTS_AND_DATA : Concern.DATA)
                : condition;
    }

    /** Returns the headline. Without a title it is neutral, because the need does not tell what the task is. */
    public String describeTask(ClusterName cluster) {
        return title.map(task -> task + " of ")
                        .orElse(need == Need.CORRECTION ? "Correct what blocks " : "Follow the instructions for ")
                + cluster;
    }

    public String describeQuestion() {
        return question.orElse("Have you followed the step's instructions?");
    }
}
