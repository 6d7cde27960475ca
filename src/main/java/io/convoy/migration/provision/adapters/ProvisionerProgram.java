package io.convoy.migration.provision.adapters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Json;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.common.base.Texts;
import io.convoy.common.process.ProcessResult;
import io.convoy.common.process.ProcessRunner;
import io.convoy.migration.provision.LinkProber;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.SeedUpdater;
import io.convoy.migration.provision.files.OrderDocument;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Calls an external provisioning program as {@code PROGRAM VERB}. The program reads the node's description as JSON from
 * standard input and prints the node's state to standard output. {@code docs/reference/protocols.md} describes the protocol.
 *
 * <p>The node's description is called its order. The verb is {@code look} (query the state), {@code provide} (create or
 * start), {@code stop} or {@code retire} (delete).
 *
 * @param command the program with its fixed arguments
 * @param timeout the limit for one call
 * @param canProbe whether the program knows the verb {@code probe}. An older program might mistake it for another.
 * @param canUpdateSeeds likewise for the verb {@code seeds}
 */
record ProvisionerProgram(
        List<String> command,
        ProgramEnvironment environment,
        Duration timeout,
        boolean canProbe,
        boolean canUpdateSeeds)
        implements Provisioner {

    static final ObjectMapper JSON =
            JsonMapper.builder().addModule(new Jdk8Module()).build();

    @Override
    @NeedsNoProof("It only reads.")
    public ProvisionState readState(NodeOrder order) {
        return call("look", OrderDocument.of(order));
    }

    @Override
    @NeedsNoProof("The protocol requires this verb to keep the node's data.")
    public ProvisionState provide(NodeOrder order) {
        return call("provide", OrderDocument.of(order));
    }

    @Override
    @NeedsNoProof("The protocol requires this verb to keep the node's data.")
    public ProvisionState stop(NodeOrder order) {
        return call("stop", OrderDocument.of(order));
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        return call("retire", OrderDocument.of(order));
    }

    @Override
    public Optional<LinkProber> findLinkProber() {
        return canProbe ? Optional.of(new ProgramLinkProber(this)) : Optional.empty();
    }

    @Override
    public Optional<SeedUpdater> findSeedUpdater() {
        return canUpdateSeeds ? Optional.of(this::updateSeeds) : Optional.empty();
    }

    @NeedsNoProof("The protocol requires this verb to change only the seeds.")
    private ProvisionState updateSeeds(NodeOrder order) {
        return call("seeds", OrderDocument.of(order).withoutFiles());
    }

    ProcessResult run(String verb, Record input) throws IOException, InterruptedException {
        // A shutdown leaves the program running, because it may be in the middle of a change.
        return new ProcessRunner(timeout, Duration.ZERO, /* stopsOnInterrupt= */ false)
                .run(
                        Stream.concat(command.stream(), Stream.of(verb)).toList(),
                        environment.variables(),
                        JSON.writeValueAsString(input),
                        output -> {});
    }

    ProvisionState call(String verb, OrderDocument order) {
        String callDescription = "'" + verb + "' for " + order.node();
        ProcessResult result;
        try {
            result = run(verb, order);
        } catch (IOException e) {
            return new ProvisionState.Failed(callDescription + " could not be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ProvisionState.Underway("Convoy was interrupted during " + callDescription);
        }
        String diagnostics = sanitizeForDisplay(result.errorOutput(), order);
        if (result.exitCode().isEmpty()) {
            return toFailure(
                    callDescription + " did not answer within " + DurationText.format(timeout)
                            + "; it must answer immediately and continue in the background",
                    diagnostics);
        }
        return result.isSuccess()
                ? parseResponse(result.output(), callDescription, order, diagnostics)
                : toFailure(
                        callDescription + " ended with exit code "
                                + result.exitCode().getAsInt(),
                        diagnostics);
    }

    private ProvisionState parseResponse(
            String output, String callDescription, OrderDocument order, String diagnostics) {
        JsonNode response = Json.parseOrMissing(output);
        String detail = sanitizeForDisplay(response.path("detail").asText(""), order);
        String address = response.path("address").asText("");
        return switch (response.path("state").asText()) {
            case "absent" -> new ProvisionState.Absent(diagnostics);
            case "underway" -> new ProvisionState.Underway(detail, diagnostics);
            case "present" -> new ProvisionState.Present(address, diagnostics);
            case "stopped" ->
                new ProvisionState.Stopped(
                        address,
                        diagnostics,
                        Texts.findNonBlank(response.path("mark").asText("")));
            case "failed" ->
                toFailure(detail.isEmpty() ? callDescription + " failed without a detail" : detail, diagnostics);
            default ->
                toFailure(
                        callDescription
                                + " must print one JSON object whose state is absent, underway, present, stopped or failed"
                                + "\nStandard output: "
                                + (output.isBlank() ? "empty" : sanitizeForDisplay(output, order)),
                        diagnostics);
        };
    }

    private static ProvisionState toFailure(String reason, String diagnostics) {
        return new ProvisionState.Failed(diagnostics.isEmpty() ? reason : reason + "\nStandard error: " + diagnostics);
    }

    private String sanitizeForDisplay(String text, OrderDocument order) {
        return ProgramOutput.sanitize(environment.maskSecrets(text, order.secrets()));
    }
}
