package io.convoy.engine.k8ssandra.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Json;
import io.convoy.common.process.ProcessResult;
import io.convoy.common.process.ProcessRunner;
import io.convoy.migration.provision.adapters.ProgramEnvironment;
import io.fabric8.kubernetes.api.model.ExecConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs a kubeconfig's {@code exec} plugin. The Kubernetes client would mix its two output streams, and wait without a limit. */
record LoginCommand(ExecConfig exec, Path kubeconfig, String context, Duration timeout) {

    private static final int MAX_ERROR_LENGTH = 500;

    /** Returns the {@code status} of the ExecCredential, which has a token or a client certificate. */
    JsonNode run() {
        ProgramEnvironment environment = buildEnvironment();
        ProcessResult result = execute(environment);
        JsonNode status = Json.parseOrMissing(result.output()).path("status");
        if (result.isSuccess() && (status.hasNonNull("token") || status.hasNonNull("clientKeyData"))) {
            return status;
        }
        // Standard output is never quoted, because it may hold the credentials.
        String error = environment
                .with(listOptions())
                .maskSecrets(result.errorOutput(), List.of())
                .strip()
                .replaceAll("\\s+", " ");
        throw createFailure(describeEnd(result)
                + (error.isEmpty() ? "" : ": " + error.substring(Math.max(0, error.length() - MAX_ERROR_LENGTH))));
    }

    private String describeEnd(ProcessResult result) {
        if (result.exitCode().isEmpty()) {
            return "did not end within " + DurationText.format(timeout);
        }
        return result.isSuccess()
                ? "returned no credentials"
                : "exited with " + result.exitCode().getAsInt();
    }

    private ProcessResult execute(ProgramEnvironment environment) {
        String program = Objects.requireNonNullElse(exec.getCommand(), "");
        List<String> command = new ArrayList<>(List.of(
                program.contains("/") ? kubeconfig.resolveSibling(program).toString() : program));
        command.addAll(Kubeconfigs.orEmpty(exec.getArgs()));
        try {
            return new ProcessRunner(timeout, Duration.ZERO, true)
                    .run(command, environment.variables(), "", output -> {});
        } catch (IOException e) {
            throw createFailure("cannot be started. Check that it is installed where Convoy runs");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw createFailure("was interrupted");
        }
    }

    private ProgramEnvironment buildEnvironment() {
        Map<String, String> variables = new HashMap<>();
        Kubeconfigs.orEmpty(exec.getEnv())
                .forEach(variable ->
                        variables.put(variable.getName(), Objects.requireNonNullElse(variable.getValue(), "")));
        variables.put(
                "KUBERNETES_EXEC_INFO",
                Json.write(Map.of(
                        "apiVersion",
                        String.valueOf(exec.getApiVersion()),
                        "kind",
                        "ExecCredential",
                        "spec",
                        Map.of("interactive", false))));
        return ProgramEnvironment.inheritWithoutSecrets(System.getenv(), name -> false)
                .with(variables);
    }

    /** Returns the options by name, so that one such as {@code --client-secret} is masked like a variable. */
    private Map<String, String> listOptions() {
        List<String> words = Kubeconfigs.orEmpty(exec.getArgs()).stream()
                .flatMap(argument -> Stream.of(argument.split("=", argument.startsWith("-") ? 2 : 1)))
                .toList();
        Map<String, String> options = new HashMap<>();
        for (int index = 1; index < words.size(); index++) {
            if (words.get(index - 1).startsWith("-")) {
                options.put(words.get(index - 1), words.get(index));
            }
        }
        return options;
    }

    private KubernetesException createFailure(String problem) {
        return new KubernetesException(
                "Context '" + context + "' of the kubeconfig logs in with the command '" + exec.getCommand()
                        + "', which " + problem,
                false);
    }
}
