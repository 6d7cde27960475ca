package io.convoy.cli.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;

/** Runs an operating system command for a test. */
public final class TestCommand {

    private TestCommand() {}

    /**
     * Runs the command and waits for it to exit.
     *
     * @throws IOException if the exit code is not 0
     */
    public static void run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (process.waitFor() != 0) {
                throw new IOException(String.join(" ", command) + " ended with " + process.exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("while " + command + " ran");
        }
    }
}
