package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.DeviceLogin;
import io.convoy.cli.client.LoginStore;
import io.convoy.cli.client.Sleeper;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code login} command, which signs the user in at the server's identity provider. */
@Command(
        name = "login",
        description = "Sign in with single sign-on; later commands use that sign-in.",
        mixinStandardHelpOptions = true)
final class LoginCommand implements Runnable {
    @Mixin
    CommandSession session;

    @Override
    public void run() {
        URI server = session.client().resolveUrl("/");
        LoginStore store = LoginStore.forServer(server, System.getenv());
        new DeviceLogin(Clock.systemUTC(), Sleeper::sleep).signIn(server, store, this::printNotice);
        JsonNode caller = new ConvoyClient(server, store.findAccessToken()).get("/me");
        List<String> roles = new ArrayList<>();
        caller.path("roles").forEach(role -> roles.add(role.asText()));
        session.printResult(
                caller,
                List.of(Column.fromPointer("name", "/name")),
                List.of("Signed in to " + server + " as " + caller.path("name").asText() + " with the roles "
                        + String.join(", ", roles)));
        if (!System.getenv().getOrDefault("CONVOY_TOKEN", "").isEmpty()) {
            printNotice("CONVOY_TOKEN is set and takes precedence: unset it to use this sign-in");
        }
    }

    private void printNotice(String text) {
        session.err().println(text);
        session.err().flush();
    }
}
