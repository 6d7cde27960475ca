package io.convoy.lab.files;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats an argument file for the Java launcher. The lab needs one because a server's class path is too long for a
 * command line.
 */
public final class ArgumentFile {

    private ArgumentFile() {}

    public static String of(List<String> arguments) {
        return arguments.stream().map(ArgumentFile::quoted).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String quoted(String argument) {
        return '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
