package io.convoy.lab.servers;

import java.util.List;
import java.util.Map;

/**
 * The command that starts a local test server. The executable and its arguments are kept apart, because {@code
 * ServerProcess} inserts a system property between them by which it later recognises the process.
 *
 * @param javaCommand the Java executable
 * @param arguments the JVM options, main class and program arguments
 * @param environment additional environment variables
 */
public record ServerCommand(List<String> javaCommand, List<String> arguments, Map<String, String> environment) {

    public ServerCommand {
        javaCommand = List.copyOf(javaCommand);
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
    }
}
