package io.convoy.cli.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs commands as another operating system user, on machines that allow the tests to switch users. */
final class OtherUser {

    private static final List<List<String>> WAYS = List.of(
            List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"),
            List.of("sudo", "-n", "-u", "nobody"));

    private final List<String> way;

    private OtherUser(List<String> way) {
        this.way = way;
    }

    /** A command's exit code and its combined standard output and standard error. */
    record Result(int exitCode, String output) {}

    static Optional<OtherUser> onThisMachine() {
        String self = System.getProperty("user.name");
        return WAYS.stream()
                .map(OtherUser::new)
                .filter(user -> user.isSomebodyElse(self))
                .findFirst();
    }

    private boolean isSomebodyElse(String self) {
        try {
            Result who = run("id -un");
            return who.exitCode() == 0 && !who.output().strip().equals(self);
        } catch (IOException e) {
            return false;
        }
    }

    Result run(String script) throws IOException {
        List<String> command = new ArrayList<>(way);
        command.addAll(List.of("sh", "-c", script));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.onExit().join().exitValue(), output);
    }
}
