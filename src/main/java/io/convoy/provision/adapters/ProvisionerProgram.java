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
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Calls a provisioning program as {@code PROGRAM VERB}, with the order on standard input and the state on standard
 * output. {@code docs/provisioning.md} describes the protocol.
 *
 * @param command the program with its fixed arguments
 * @param timeout the limit for one call
 */
record ProvisionerProgram(List<String> command, ProgramEnvironment environment, Duration timeout)
        implements Provisioner {

    static final ObjectMapper JSON =
            JsonMapper.builder().addModule(new Jdk8Module()).build();

    private static final int MOST_BYTES_READ = 65_536;
    private static final int MOST_CHARACTERS_SHOWN = 2000;

    @Override
    public ProvisionState look(NodeOrder order) {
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
            return run(verb, order, files.get(0), files.get(1), files.get(2));
        } catch (IOException e) {
            return new ProvisionState.Failed(subject(verb, order) + " could not be run: " + e.getMessage());
        } finally {
            files.forEach(file -> file.toFile().delete());
        }
    }

    private ProvisionState run(String verb, OrderDocument order, Path input, Path output, Path error)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(command.stream(), Stream.of(verb)).toList())
                .redirectInput(input.toFile())
                .redirectOutput(output.toFile())
                .redirectError(error.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment.variables());
        Process process = builder.start();
        boolean ended;
        try {
            ended = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ProvisionState.Underway("Convoy was interrupted during " + subject(verb, order));
        }
        if (!ended) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        String diagnostics = forDisplay(readEnd(error), order);
        if (!ended) {
            return failure(
                    subject(verb, order) + " did not answer within " + DurationText.format(timeout)
                            + "; it must answer immediately and continue in the background",
                    diagnostics);
        }
        return process.exitValue() == 0
                ? parse(readEnd(output), subject(verb, order), order, diagnostics)
                : failure(subject(verb, order) + " ended with exit code " + process.exitValue(), diagnostics);
    }

    private ProvisionState parse(String output, String subject, OrderDocument order, String diagnostics) {
        JsonNode answer;
        try {
            answer = JSON.readTree(output);
        } catch (JsonProcessingException e) {
            answer = JSON.missingNode();
        }
        String detail = forDisplay(answer.path("detail").asText(""), order);
        String address = answer.path("address").asText("");
        return switch (answer.path("state").asText()) {
            case "absent" -> new ProvisionState.Absent(diagnostics);
            case "underway" -> new ProvisionState.Underway(detail, diagnostics);
            case "present" -> new ProvisionState.Present(address, diagnostics);
            case "stopped" -> new ProvisionState.Stopped(address, diagnostics);
            case "failed" -> failure(detail.isEmpty() ? subject + " failed without a detail" : detail, diagnostics);
            default ->
                failure(
                        subject
                                + " must print one JSON object whose state is absent, underway, present, stopped or failed"
                                + "\nStandard output: " + (output.isBlank() ? "empty" : forDisplay(output, order)),
                        diagnostics);
        };
    }

    private static ProvisionState failure(String reason, String diagnostics) {
        return new ProvisionState.Failed(diagnostics.isEmpty() ? reason : reason + "\nStandard error: " + diagnostics);
    }

    private static String subject(String verb, OrderDocument order) {
        return "'" + verb + "' for " + order.node();
    }

    /** Masks secrets before it shortens the text, so that a cut cannot leave half of one. */
    private String forDisplay(String text, OrderDocument order) {
        String plain = environment
                .mask(text, order.secrets())
                .replaceAll("\\e\\[[0-9;]*[A-Za-z]|[\\p{Cntrl}&&[^\\n\\t]]", "")
                .strip();
        return plain.length() <= MOST_CHARACTERS_SHOWN
                ? plain
                : "…" + plain.substring(plain.length() - MOST_CHARACTERS_SHOWN);
    }

    private static String readEnd(Path file) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            channel.position(Math.max(0, channel.size() - MOST_BYTES_READ));
            return new String(Channels.newInputStream(channel).readNBytes(MOST_BYTES_READ), StandardCharsets.UTF_8);
        }
    }
}
