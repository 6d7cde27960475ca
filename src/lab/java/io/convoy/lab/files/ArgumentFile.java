package io.convoy.lab.files;

import java.util.List;
import java.util.stream.Collectors;

/** The text of a file that {@code java @file} reads: a class path would make the command line too long. */
public final class ArgumentFile {

    private ArgumentFile() {}

    public static String of(List<String> arguments) {
        return arguments.stream().map(ArgumentFile::quoted).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String quoted(String argument) {
        return '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
