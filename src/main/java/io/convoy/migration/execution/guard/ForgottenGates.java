package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.GateClosure;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks the proofs of the client gates that a restored run may have passed after its backup. Its rollback does not undo those
 * gates, and asks the operator to return the clients instead, which is safe only if the gates would open.
 */
@Singleton
final class ForgottenGates {

    private final Checks checks;

    ForgottenGates(Checks checks) {
        this.checks = checks;
    }

    /** A proof at one gate. */
    private record GateCheck(ClientGateProof proof, ClientGate gate, Position position) {}

    boolean haveProofs(Position position) {
        return !listChecks(position).isEmpty();
    }

    /** Returns empty if the clients may return. */
    Optional<Outcome> check(Position position, StepContext context) {
        for (GateCheck check : listChecks(position)) {
            GateClosure closure = new GateClosure(check.proof.name(), false);
            if (!StepObjections.isOverruled(context, closure.toObjection())) {
                Optional<Outcome> obstacle = ClientGates.checkSafely(check.proof, check.gate, check.position, context);
                if (obstacle.isPresent()) {
                    return Optional.of(offerWaiver(obstacle.get(), closure, context));
                }
            }
        }
        return Optional.empty();
    }

    private List<GateCheck> listChecks(Position position) {
        return IntStream.range(position.step() + 1, position.plan().steps().size())
                .mapToObj(index -> new Position(position.plan(), index, position.direction()))
                .flatMap(later -> later.findClientGate().stream()
                        .filter(gate -> gate.action() != ClientGate.Action.STOP)
                        .flatMap(gate -> checks.listEntries(ClientGateProof.class, later).stream()
                                .filter(entry -> entry.has(CheckRow.Option.ALSO_AT_FORGOTTEN_GATES))
                                .map(Checks.Entry::check)
                                .map(proof -> new GateCheck(proof, gate, later))))
                .toList();
    }

    /** Even a proof in progress offers its waiver, because the clients may be stopped. */
    private static Outcome offerWaiver(Outcome obstacle, GateClosure closure, StepContext context) {
        List<StepObjection> objections = new ArrayList<>(StepObjections.listIn(obstacle));
        if (objections.isEmpty()) {
            objections.add(closure.toObjection());
        }
        OperatorRequest request = OperatorRequest.ofCorrection(
                "Do not return clients to the old nodes yet",
                StepObjections.listInstructions(context, objections, List.of()),
                objections);
        Outcome.NeedsOperator held = obstacle instanceof Outcome.Waiting waiting
                ? new Outcome.NeedsOperator(
                        waiting.conditions(), waiting.progress(), request, waiting.checkAgainAfter())
                : ClientGates.toNeedsOperator(obstacle, closure);
        return new Outcome.NeedsOperator(
                held.conditions(),
                held.progress().prependDetail("Clients that have moved since the backup cannot return yet"),
                request,
                held.checkAgainAfter());
    }
}
