package io.convoy;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Prints to Maven's console. Surefire sends {@code System.err} to a file, but passes the process's own stream on. */
final class BuildConsole {

    private static final PrintStream STREAM =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private BuildConsole() {}

    static void println(String line) {
        STREAM.println(line);
    }
}
