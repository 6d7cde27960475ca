package io.convoy.cli.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.TimestampFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code report} command, which prints or saves the status report. Its subcommands cover the other reports and the
 * weekly e-mail.
 */
@Command(
        name = "report",
        description = "Print or save the status report, the evidence of a wave, or the schedule; send it weekly.",
        mixinStandardHelpOptions = true)
public final class ReportCommand implements Callable<Integer> {
    private static final String SUBSCRIPTIONS = "/reports/subscriptions";
    private static final String CUSTOMER_HELP = "Only the clusters of this customer.";
    private static final String JSON = "application/json";
    private static final String HTML = "text/html";
    private static final String MARKDOWN = "text/markdown";
    private static final List<Column> SUBSCRIPTION_COLUMNS = List.of(
            Column.fromPointer("to", "/to"),
            Column.fromPointer("customer", "/customer"),
            Column.computed("next", item -> TimestampFormatter.formatToMinute(item.path("dueAt"))),
            Column.computed("last sent", item -> TimestampFormatter.formatToMinute(item.path("sentAt"))),
            Column.fromPointer("problem", "/problem"));
    private static final List<Column> EVIDENCE_COLUMNS = List.of(
            Column.fromPointer("cluster", "/cluster"),
            Column.fromPointer("outcome", "/evidence/outcome"),
            Column.fromPointer("digest", "/digest"));

    @Option(
            names = {"--customer", "--tenant"},
            paramLabel = "NAME",
            description = CUSTOMER_HELP)
    String customer = "";

    @Option(names = "--since", paramLabel = "DAY", description = "The first day of the period (default: a week ago).")
    String since = "";

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Write the report to a file whose name ends in .html, .md or .json.")
    @Nullable
    Path file;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() throws IOException {
        String path = "/reports/status?customer=" + UrlText.encode(customer) + "&since=" + UrlText.encode(since);
        if (file != null) {
            save(path, file, Map.of(".html", HTML, ".md", MARKDOWN, ".json", JSON), session);
        } else if (session.isHumanReadable()) {
            session.printMessages(session.client().getAs(path, MARKDOWN).lines().toList());
        } else {
            session.printResult(session.client().get(path), List.of(), List.of());
        }
        return 0;
    }

    @Command(
            name = "evidence",
            description = "List or save the evidence of all clusters of a wave or of the program.",
            mixinStandardHelpOptions = true)
    int evidence(
            @Option(names = "--wave", paramLabel = "NAME", defaultValue = "", description = "Only this wave.")
                    String wave,
            @Option(
                            names = {"--customer", "--tenant"},
                            paramLabel = "NAME",
                            description = CUSTOMER_HELP)
                    @Nullable
                    String forCustomer,
            @Option(
                            names = "--save",
                            paramLabel = "FILE",
                            description = "Write it to a file whose name ends in .html or .json.")
                    @Nullable
                    Path target,
            @Mixin CommandSession subSession)
            throws IOException {
        String path = "/reports/evidence?wave=" + UrlText.encode(wave) + "&customer="
                + UrlText.encode(chooseCustomer(forCustomer));
        if (target != null) {
            save(path, target, Map.of(".html", HTML, ".json", JSON), subSession);
            return 0;
        }
        JsonNode bundle = subSession.client().get(path);
        subSession.printList(subSession.isJsonOrYaml() ? bundle : bundle.path("clusters"), EVIDENCE_COLUMNS);
        subSession.printMessages(
                List.of("Clusters without evidence: " + bundle.path("missing").size()));
        return 0;
    }

    @Command(name = "schedule", description = "Print the schedule as CSV.", mixinStandardHelpOptions = true)
    int schedule(
            @Option(
                            names = {"--customer", "--tenant"},
                            paramLabel = "NAME",
                            description = CUSTOMER_HELP)
                    @Nullable
                    String forCustomer,
            @Mixin CommandSession subSession) {
        subSession
                .client()
                .getAs("/reports/schedule?customer=" + UrlText.encode(chooseCustomer(forCustomer)), "text/csv")
                .lines()
                .forEach(subSession.out()::println);
        subSession.out().flush();
        return 0;
    }

    @Command(
            name = "subscribe",
            description = "Send the status report to these addresses every week.",
            mixinStandardHelpOptions = true)
    int subscribe(
            @Parameters(paramLabel = "ADDRESS", arity = "1..*") List<String> addresses,
            @Option(
                            names = {"--customer", "--tenant"},
                            paramLabel = "NAME",
                            description = CUSTOMER_HELP)
                    @Nullable
                    String forCustomer,
            @Option(names = "--day", defaultValue = "monday", description = "The weekday (default: monday).")
                    String day,
            @Option(names = "--hour", defaultValue = "7", description = "The hour in UTC (default: 7).") int hour,
            @Mixin CommandSession subSession) {
        ConvoyClient client = subSession.client();
        addresses.forEach(address -> client.post(
                SUBSCRIPTIONS,
                Map.of("to", address, "customer", chooseCustomer(forCustomer), "day", day, "hour", hour)));
        return subscriptions(subSession);
    }

    @Command(
            name = "unsubscribe",
            description = "Stop sending the weekly report to an address.",
            mixinStandardHelpOptions = true)
    int unsubscribe(
            @Parameters(paramLabel = "ADDRESS") String address,
            @Option(
                            names = {"--customer", "--tenant"},
                            paramLabel = "NAME",
                            description = "The customer whose report it gets.")
                    @Nullable
                    String forCustomer,
            @Mixin CommandSession subSession) {
        subSession
                .client()
                .delete(SUBSCRIPTIONS + "/" + UrlText.encode(address) + "?customer="
                        + UrlText.encode(chooseCustomer(forCustomer)));
        return subscriptions(subSession);
    }

    @Command(name = "subscriptions", description = "List who gets the weekly report.", mixinStandardHelpOptions = true)
    static int subscriptions(@Mixin CommandSession subSession) {
        subSession.printList(subSession.client().get(SUBSCRIPTIONS).path("items"), SUBSCRIPTION_COLUMNS);
        return 0;
    }

    /**
     * Returns the subcommand's {@code --customer}, or else the one given before the subcommand. Ignoring the latter
     * could send a customer the whole fleet's report.
     */
    private String chooseCustomer(@Nullable String ofSubcommand) {
        return Objects.requireNonNullElse(ofSubcommand, customer);
    }

    private static void save(String path, Path target, Map<String, String> mediaTypesBySuffix, CommandSession session)
            throws IOException {
        String mediaType = mediaTypesBySuffix.get(
                target.toString().toLowerCase(Locale.ROOT).replaceFirst(".*\\.", "."));
        if (mediaType == null) {
            throw session.usageError(
                    "The file's name must end in " + String.join(" or ", new TreeSet<>(mediaTypesBySuffix.keySet())));
        }
        Files.writeString(target, session.client().getAs(path, mediaType));
        session.printActionResult(target.toString(), "report saved", "Wrote " + target);
    }
}
