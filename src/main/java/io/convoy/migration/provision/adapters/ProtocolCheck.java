package io.convoy.migration.provision.adapters;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionState.Absent;
import io.convoy.migration.provision.ProvisionState.Failed;
import io.convoy.migration.provision.ProvisionState.Present;
import io.convoy.migration.provision.ProvisionState.Stopped;
import io.convoy.migration.provision.ProvisionState.Underway;
import io.convoy.migration.provision.files.OrderDocument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.Config;

/**
 * Tests whether an external provisioning program follows the protocol in {@code docs/reference/protocols.md}, and reports one
 * line for each rule tested. It stops at the first broken rule.
 *
 * <p>The program is called with a verb and an order, which is the JSON description of one node. {@code look} queries
 * the node's state, {@code provide} creates or starts it, {@code stop} stops it and {@code retire} deletes it.
 */
public final class ProtocolCheck {

    private final ProvisionerProgram program;
    private final OrderDocument order;
    private final Consumer<String> reporter;

    /** Prepares a check of the provisioning program that is configured under the given name. */
    public ProtocolCheck(
            Config config,
            Map<String, String> environment,
            String name,
            OrderDocument order,
            Consumer<String> reporter) {
        this.program = new ConfiguredPrograms(config, environment).requireProgram(name);
        this.order = order;
        this.reporter = reporter;
    }

    /**
     * Returns the description of a node that does not exist, as test input for a provisioning program. Its address is
     * on the loopback network, so that no real host is contacted.
     */
    public static OrderDocument sampleOrder() {
        return OrderDocument.of(new NodeOrder(
                new ClusterName("convoy-check"),
                "convoy-check-1",
                new NodeOrder.Placement("check", "rack1", Optional.empty(), Optional.of("none"), Optional.of("none")),
                Optional.of("127.255.255.254"),
                "cassandra",
                "5.0.9",
                Map.of("cluster_name", "convoy-check", "seeds", "127.255.255.254")));
    }

    /** Reads a node's description from an {@code order.json} file, as written by {@code convoy orders --write}. */
    public static OrderDocument readOrder(Path file) {
        try {
            return ProvisionerProgram.JSON
                    .readerFor(OrderDocument.class)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(file.toFile());
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    file + " is not an order as convoy orders --write writes it: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException("The order cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Checks that the provisioning program's {@code look} subcommand, which queries a node's state, reports a missing
     * node as absent and does not create it. This check changes nothing.
     */
    @NeedsNoProof("It only reads.")
    public boolean checkReadOnlyCall() {
        return expectState(
                        "look answers absent for a node that does not exist", program.call("look", order), Absent.class)
                && expectState("look has created nothing", program.call("look", order), Absent.class);
    }

    /**
     * Creates the node, stops it, starts it again and deletes it. A node that already exists is never touched.
     *
     * @param timeout the time allowed for reaching each state
     * @param pause the action that waits between two calls
     */
    @NeedsNoProof("It deletes only the node that it found absent and then created.")
    public boolean checkLifecycle(Duration timeout, Clock clock, Runnable pause) {
        if (!checkReadOnlyCall()) {
            return false;
        }
        record Transition(String verb, Class<? extends ProvisionState> state) {}
        List<Transition> transitions = List.of(
                new Transition("provide", Present.class),
                new Transition("stop", Stopped.class),
                new Transition("provide", Present.class),
                new Transition("retire", Absent.class));
        for (Transition transition : transitions) {
            // Like a real run, send no configuration when stopping or deleting a node.
            OrderDocument document = transition.verb().equals("provide") ? order : order.withoutConfiguration();
            Instant deadline = clock.instant().plus(timeout);
            ProvisionState state = program.call(transition.verb(), document);
            while (!transition.state().isInstance(state)
                    && !(state instanceof Failed)
                    && clock.instant().isBefore(deadline)) {
                pause.run();
                state = program.call(transition.verb(), document);
            }
            String stateName = nameOf(transition.state());
            if (!(expectState(
                            transition.verb() + " reaches " + stateName + " within " + DurationText.format(timeout),
                            state,
                            transition.state())
                    && expectState(
                            transition.verb() + " can be repeated",
                            program.call(transition.verb(), document),
                            transition.state())
                    && expectState("look answers " + stateName, program.call("look", document), transition.state()))) {
                reporter.accept("Node " + order.node() + " may still exist: delete it by hand");
                return false;
            }
        }
        return true;
    }

    private boolean expectState(String rule, ProvisionState state, Class<? extends ProvisionState> expectedState) {
        Optional<String> violation = findViolation(state, expectedState);
        reporter.accept(
                violation.map(reason -> "FAILED  " + rule + ": " + reason).orElse("ok      " + rule));
        if (!state.diagnostics().isEmpty()) {
            reporter.accept("Standard error: " + state.diagnostics());
        }
        return violation.isEmpty();
    }

    private Optional<String> findViolation(ProvisionState state, Class<? extends ProvisionState> expectedState) {
        if (state instanceof Failed failed) {
            return Optional.of(failed.reason());
        }
        if (!expectedState.isInstance(state)) {
            return Optional.of("the answer is " + nameOf(state.getClass())
                    + (state instanceof Underway underway ? " (" + underway.detail() + ")" : ""));
        }
        if (state instanceof Present present
                && !order.address()
                        .map(present.address()::equals)
                        .orElse(!present.address().isEmpty())) {
            return Optional.of("the answer's address is '" + present.address() + "', expected "
                    + order.address().orElse("the node's address"));
        }
        return Optional.empty();
    }

    private static String nameOf(Class<? extends ProvisionState> state) {
        return state.getSimpleName().toLowerCase(Locale.ROOT);
    }
}
