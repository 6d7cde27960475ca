package io.convoy.manual;

import static org.awaitility.Awaitility.await;

import io.convoy.web.console.Browser;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code convoy login}, and confirms its code at Keycloak in a browser. */
record CommandLineSignIn(OperatorShell shell, ConsoleUser user, Browser browser) {
    private static final String COMMAND = "convoy login";
    private static final Pattern LINK = Pattern.compile("Open (\\S+) and confirm");

    /** Keycloak logs this, and fails the sign-in, if the command polls while Keycloak is still storing the confirmation. */
    private static final String KEYCLOAK_RACE = "because \"clientSession\" is null";

    /** Returns the command's output. */
    String signIn(Walkthrough page, String name) throws Exception {
        page.runUpTo(COMMAND);
        try {
            return confirmDuring(() -> page.runThrough(COMMAND), name);
        } catch (ExecutionException e) {
            if (!Files.readString(shell.root().resolve("keycloak/keycloak.log")).contains(KEYCLOAK_RACE)) {
                throw e;
            }
            user.openNewWindow();
            return confirmDuring(() -> shell.run(COMMAND), name);
        }
    }

    private String confirmDuring(Supplier<String> command, String name) throws Exception {
        CompletableFuture<String> login = CompletableFuture.supplyAsync(command, task -> new Thread(task).start());
        user.visit(await().atMost(Duration.ofMinutes(2))
                .failFast(login::isDone)
                .until(this::findLink, Optional::isPresent)
                .orElseThrow());
        user.enterPassword(name);
        user.click("[name=accept]");
        browser.awaitText("Device Login Successful");
        return login.get();
    }

    /** Reads the link from the output of the command that is still running. */
    private Optional<String> findLink() throws IOException {
        try (DirectoryStream<Path> outputs = Files.newDirectoryStream(shell.root(), "output-*")) {
            for (Path output : outputs) {
                Matcher link = LINK.matcher(Files.readString(output));
                if (link.find()) {
                    return Optional.of(link.group(1));
                }
            }
        }
        return Optional.empty();
    }
}
