package io.convoy.cli.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs commands as another operating system user, on machines that allow the tests to switch users. */
final class OtherUser {

    private static final List<List<String>> SWITCH_USER_COMMANDS = List.of(
            List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"),
            List.of("sudo", "-n", "-u", "nobody"));

    private final List<String> commandPrefix;

    private OtherUser(List<String> commandPrefix) {
        this.commandPrefix = commandPrefix;
    }

    /** A command's exit code and its combined standard output and standard error. */
    record Result(int exitCode, String output) {}

    static Optional<OtherUser> findOnThisMachine() {
        String currentUser = System.getProperty("user.name");
        return SWITCH_USER_COMMANDS.stream()
                .map(OtherUser::new)
                .filter(user -> user.isDifferentFrom(currentUser))
                .findFirst();
    }

    private boolean isDifferentFrom(String currentUser) {
        try {
            Result idResult = runScript("id -un");
            return idResult.exitCode() == 0 && !idResult.output().strip().equals(currentUser);
        } catch (IOException e) {
            return false;
        }
    }

    Result runScript(String script) throws IOException {
        List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(List.of("sh", "-c", script));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.onExit().join().exitValue(), output);
    }
}
