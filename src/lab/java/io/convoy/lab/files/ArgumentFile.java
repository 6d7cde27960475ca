package io.convoy.lab.files;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats an argument file for the Java launcher. The lab needs one because a server's class path is too long for a
 * command line.
 */
public final class ArgumentFile {

    private ArgumentFile() {}

    public static String format(List<String> arguments) {
        return arguments.stream().map(ArgumentFile::quote).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String quote(String argument) {
        return '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
