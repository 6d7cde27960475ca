package io.convoy.provision.adapters;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.convoy.base.DurationText;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import io.convoy.provision.files.OrderDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Calls an external provisioning program as {@code PROGRAM VERB}. The program reads the node's description as JSON from
 * standard input and prints the node's state to standard output. {@code docs/provisioning.md} describes the protocol.
 *
 * <p>The node's description is called its order. The verb is {@code look} (query the state), {@code provide} (create or
 * start), {@code stop} or {@code retire} (delete).
 *
 * @param command the program with its fixed arguments
 * @param timeout the limit for one call
 */
record ProvisionerProgram(List<String> command, ProgramEnvironment environment, Duration timeout)
        implements Provisioner {

    static final ObjectMapper JSON =
            JsonMapper.builder().addModule(new Jdk8Module()).build();

    @Override
    public ProvisionState readState(NodeOrder order) {
        return call("look", OrderDocument.of(order));
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        return call("provide", OrderDocument.of(order));
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        return call("stop", OrderDocument.of(order));
    }

    @Override
    public ProvisionState retire(NodeOrder order) {
        return call("retire", OrderDocument.of(order));
    }

    ProvisionState call(String verb, OrderDocument order) {
        // Use files instead of pipes, because a background job that inherits a pipe would keep it open after the
        // program exits.
        List<Path> files = new ArrayList<>();
        try {
            for (String stream : List.of("order", "answer", "error")) {
                files.add(Files.createTempFile("convoy-" + stream + "-", null));
            }
            JSON.writeValue(files.get(0).toFile(), order);
            return runProcess(verb, order, files.get(0), files.get(1), files.get(2));
        } catch (IOException e) {
            return new ProvisionState.Failed(describeCall(verb, order) + " could not be run: " + e.getMessage());
        } finally {
            files.forEach(file -> file.toFile().delete());
        }
    }

    private ProvisionState runProcess(String verb, OrderDocument order, Path input, Path output, Path error)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(command.stream(), Stream.of(verb)).toList())
                .redirectInput(input.toFile())
                .redirectOutput(output.toFile())
                .redirectError(error.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment.variables());
        Process process = builder.start();
        boolean exited;
        try {
            exited = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ProvisionState.Underway("Convoy was interrupted during " + describeCall(verb, order));
        }
        if (!exited) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        String diagnostics = sanitizeForDisplay(ProgramOutput.readTail(error), order);
        if (!exited) {
            return toFailure(
                    describeCall(verb, order) + " did not answer within " + DurationText.format(timeout)
                            + "; it must answer immediately and continue in the background",
                    diagnostics);
        }
        return process.exitValue() == 0
                ? parseResponse(ProgramOutput.readTail(output), describeCall(verb, order), order, diagnostics)
                : toFailure(describeCall(verb, order) + " ended with exit code " + process.exitValue(), diagnostics);
    }

    private ProvisionState parseResponse(
            String output, String callDescription, OrderDocument order, String diagnostics) {
        JsonNode response;
        try {
            response = JSON.readTree(output);
        } catch (JsonProcessingException e) {
            response = JSON.missingNode();
        }
        String detail = sanitizeForDisplay(response.path("detail").asText(""), order);
        String address = response.path("address").asText("");
        return switch (response.path("state").asText()) {
            case "absent" -> new ProvisionState.Absent(diagnostics);
            case "underway" -> new ProvisionState.Underway(detail, diagnostics);
            case "present" -> new ProvisionState.Present(address, diagnostics);
            case "stopped" -> new ProvisionState.Stopped(address, diagnostics);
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

    private static String describeCall(String verb, OrderDocument order) {
        return "'" + verb + "' for " + order.node();
    }

    private String sanitizeForDisplay(String text, OrderDocument order) {
        return ProgramOutput.sanitize(environment.maskSecrets(text, order.secrets()));
    }
}
