package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.audit.AuditEntryBody;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Patience;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.Session;
import io.convoy.cli.output.Times;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code events} command, which lists the entries of the audit record and can follow new ones. */
@Command(name = "events", description = "Show decisions and actions, the newest last.", mixinStandardHelpOptions = true)
final class EventsCommand implements Callable<Integer> {

    private static final Duration EVERY = Duration.ofSeconds(1);

    static final List<Column> COLUMNS = List.of(
            Column.at("number", "/sequence"),
            Column.by("at", event -> Times.second(event.path("at"))),
            Column.at("who", "/actor"),
            Column.at("what", "/act"),
            Column.at("of", "/subject"),
            Column.by("details", event -> event.path("details").toString()).onlyWide());

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new events until Ctrl-C.")
    boolean follow;

    @Option(
            names = "--last",
            paramLabel = "NUMBER",
            description = "Start with this many of the newest events (default: ${DEFAULT-VALUE}).",
            defaultValue = "20")
    int last;

    @Option(names = "--subject", description = "Only events of this subject, as in the column OF.")
    @Nullable
    String subject;

    @Mixin
    Session session;

    @Override
    public Integer call() {
        ConvoyClient convoy = session.convoy();
        String only = subject == null ? "" : "&subject=" + UrlText.of(subject);
        String seen = newest(convoy.get("/audit?last=1").path("items"), "0");
        JsonNode events = convoy.get("/audit?last=" + last + only).path("items");
        session.list(events, COLUMNS);
        while (follow) {
            seen = newest(events, seen);
            Patience.pause(EVERY);
            events = convoy.get("/audit?after=" + seen + only).path("items");
            if (!events.isEmpty()) {
                session.list(events, COLUMNS);
            }
        }
        return 0;
    }

    private static String newest(JsonNode events, String otherwise) {
        return events.isEmpty()
                ? otherwise
                : Long.toString(Answers.read(events.get(events.size() - 1), AuditEntryBody.class)
                        .sequence());
    }
}
