package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.ScheduleText;
import io.convoy.cli.output.TimestampFormatter;
import io.convoy.common.base.ClusterName;
import io.convoy.program.assessment.Readiness;
import io.convoy.program.scheduling.service.ProgramSchedule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code schedule} command, which shows the expected dates of the fleet's migration. Its subcommands set the
 * baseline (a saved copy of the schedule), the deadline and the agreed cutover dates, with which the expected dates are
 * compared.
 */
@Command(
        name = "schedule",
        description = "Show, forecast, simulate and commit the dates of waves and clusters.",
        subcommands = {WhatIfCommand.class, ForecastCommand.class, SimulateCommand.class},
        mixinStandardHelpOptions = true)
final class ScheduleCommand implements Callable<Integer> {

    private static final String SCHEDULE = "/program/schedule";

    @Option(names = "--clusters", description = "List clusters instead of waves.")
    boolean listsClusters;

    @Option(names = "--wave", paramLabel = "NAME", description = "List the clusters of one wave.")
    @Nullable
    String wave;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() {
        JsonNode response = session.client().get(SCHEDULE);
        ProgramSchedule schedule = ApiResponses.read(response, ProgramSchedule.class);
        if (wave != null && schedule.findWave(wave).isEmpty()) {
            throw new IllegalStateException("There is no wave '" + wave + "': convoy schedule lists them");
        }
        session.printMessages(ScheduleText.summarize(schedule));
        session.printMessages(List.of(""));
        if (listsClusters || wave != null) {
            ArrayNode clusters = JsonNodeFactory.instance.arrayNode();
            response.path("clusters")
                    .valueStream()
                    .filter(cluster ->
                            wave == null || wave.equals(cluster.path("wave").asText()))
                    .forEach(clusters::add);
            session.printList(clusters, ScheduleText.CLUSTER_COLUMNS);
        } else {
            session.printList(session.isJsonOrYaml() ? response : response.path("waves"), ScheduleText.WAVE_COLUMNS);
        }
        return 0;
    }

    @Command(
            name = "baseline",
            description = "Save the current schedule as the baseline, against which slip is measured.",
            mixinStandardHelpOptions = true)
    static int baseline(
            @Option(names = "--remove", description = "Remove the baseline instead.") boolean remove,
            @Mixin CommandSession session) {
        return putOrDelete(
                session, "/program/baseline", remove ? Optional.empty() : Optional.of(Map.of()), response -> List.of());
    }

    @Command(
            name = "commit",
            description = "Commit the dates of a wave. None of its clusters starts or cuts over earlier.",
            mixinStandardHelpOptions = true)
    static int commit(
            @Parameters(paramLabel = "WAVE") String wave,
            @Option(names = "--remove", description = "Withdraw the dates instead.") boolean remove,
            @Option(
                            names = "--p80",
                            description = "Commit later dates, which each cutover meets in 80 %% of the simulations.")
                    boolean p80,
            @Mixin CommandSession session) {
        String path = "/program/commitments/" + UrlText.encode(wave);
        if (remove) {
            return putOrDelete(
                    session,
                    path,
                    Optional.empty(),
                    response -> List.of("The dates of wave " + wave + " are withdrawn"));
        }
        Readiness readiness = session.client().get(path + "/readiness", Readiness.class);
        return putOrDelete(
                session,
                path + (p80 ? "?p80=true" : ""),
                Optional.of(Map.of()),
                response -> List.of(
                        "The dates of wave " + wave + " are committed",
                        readiness.describe() + " Dates are announced only for approved plans.",
                        p80 ? "They are P80 dates." : "They have no reserve. For P80 dates, repeat this with --p80."));
    }

    @Command(
            name = "deadline",
            description = "Set the last day (UTC) on which the program should end.",
            mixinStandardHelpOptions = true)
    static int deadline(
            @Parameters(paramLabel = "DATE", arity = "0..1", description = "Such as 2027-09-30.") @Nullable String date,
            @Option(names = "--remove", description = "Remove the deadline instead.") boolean remove,
            @Mixin CommandSession session) {
        return putOrDelete(
                session,
                "/program/deadline",
                dateOrRemoval(date, remove, session).map(day -> Map.of("date", day)),
                response -> List.of());
    }

    @Command(
            name = "cutover",
            description = "Set the date that was agreed for a cluster's cutover. It does not begin earlier.",
            mixinStandardHelpOptions = true)
    static int cutover(
            @Parameters(index = "0", paramLabel = "CLUSTER") String cluster,
            @Parameters(
                            index = "1",
                            paramLabel = "DATE",
                            arity = "0..1",
                            description = "Such as 2027-02-17 or 2027-02-17T09:00.")
                    @Nullable
                    String date,
            @Option(names = "--time-zone", paramLabel = "ZONE", description = "The zone of the date (default: UTC).")
                    @Nullable
                    String timeZone,
            @Option(
                            names = "--lead",
                            paramLabel = "DURATION",
                            description = "How long before the date the cluster may start, such as 14d.")
                    @Nullable
                    String lead,
            @Option(names = "--remove", description = "Remove the date instead.") boolean remove,
            @Mixin CommandSession session) {
        Optional<Map<String, String>> request = dateOrRemoval(date, remove, session)
                .map(day -> {
                    Map<String, String> fields = new HashMap<>(Map.of("date", day));
                    Optional.ofNullable(timeZone).ifPresent(zone -> fields.put("timeZone", zone));
                    Optional.ofNullable(lead).ifPresent(length -> fields.put("lead", length));
                    return fields;
                });
        return putOrDelete(session, "/program/cutovers/" + UrlText.encode(cluster), request, schedule -> schedule
                .findCluster(new ClusterName(cluster))
                .map(dates -> dates.cutover()
                        .map(time -> "The cutover of " + cluster + " is scheduled for "
                                + TimestampFormatter.formatToMinute(time))
                        .orElse("No cutover of " + cluster + " is ahead in the schedule"))
                .stream()
                .toList());
    }

    @Command(
            name = "propose",
            description = "Print the program with proposed waves for the server's inventory. Nothing is stored.",
            mixinStandardHelpOptions = true)
    static int propose(
            @Option(
                            names = "--keep-waves",
                            description = "Keep the waves, and only list their clusters in the fastest order found.")
                    boolean keepWaves,
            @Mixin ProposalFlags flags,
            @Mixin CommandSession session) {
        String path = "/program/proposal?keepWaves=" + keepWaves + flags.toQuery();
        if (session.isHumanReadable()) {
            session.printMessages(
                    session.client().getAs(path, "application/yaml").lines().toList());
        } else {
            session.printResult(session.client().get(path), List.of(), List.of());
        }
        return 0;
    }

    private static Optional<String> dateOrRemoval(@Nullable String date, boolean remove, CommandSession session) {
        if (remove == (date != null)) {
            throw session.usageError("Give either a DATE or --remove");
        }
        return Optional.ofNullable(date);
    }

    /**
     * Sends the value to the path with PUT, or sends DELETE if the value is empty. Then prints the lines from
     * {@code firstLines} and a summary of the resulting schedule.
     */
    private static int putOrDelete(
            CommandSession session,
            String path,
            Optional<Map<String, String>> value,
            Function<ProgramSchedule, List<String>> firstLines) {
        ConvoyClient client = session.client();
        value.ifPresentOrElse(body -> client.put(path, body), () -> client.delete(path));
        JsonNode response = client.get(SCHEDULE);
        ProgramSchedule schedule = ApiResponses.read(response, ProgramSchedule.class);
        session.printResult(
                response,
                List.of(),
                Stream.concat(firstLines.apply(schedule).stream(), ScheduleText.summarize(schedule).stream())
                        .toList());
        return 0;
    }
}
