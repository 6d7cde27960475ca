package io.convoy.program.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.program.rules.admission.HealthResult;
import io.convoy.program.rules.model.HealthCheck;
import io.convoy.program.rules.model.HealthQuery;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Asks Prometheus whether a health check passes now, and how it would have behaved last week. Call it outside transactions. */
@ApplicationScoped
public class HealthEvaluator {

    private static final int MAX_PROBLEM_LENGTH = 300;

    private final PrometheusServers servers;
    private final Clock clock;

    HealthEvaluator(PrometheusServers servers, Clock clock) {
        this.servers = servers;
        this.clock = clock;
    }

    /** An evaluation passes only if there is a series, and every series is 1. */
    HealthResult evaluate(HealthCheck check) {
        try {
            return judge(servers.createClient().evaluate(HealthQuery.toCondition(check.query())));
        } catch (RuntimeException e) {
            return HealthResult.withoutData(describe(e));
        }
    }

    private static HealthResult judge(JsonNode data) {
        Map<String, String> values = new TreeMap<>();
        switch (data.path("resultType").asText()) {
            case "scalar" -> values.put("{}", data.at("/result/1").asText());
            case "vector" ->
                data.path("result")
                        .forEach(series -> values.merge(
                                identify(series),
                                series.at("/value/1").asText(),
                                (one, other) -> one.equals("1") ? other : one));
            default -> throw new IllegalStateException("its query must return an instant vector or a scalar");
        }
        if (values.isEmpty()) {
            return HealthResult.withoutData("its query returns no data");
        }
        Map<String, String> failed = new TreeMap<>(values);
        failed.values().removeIf("1"::equals);
        Optional<String> problem = failed.values().stream()
                .findFirst()
                .map(value -> value.equals("0")
                        ? "its condition is false for " + failed.size() + " of " + values.size() + " series"
                        : shorten("its query returns " + value + " instead of 1 or 0: compare it with a limit"));
        return new HealthResult(problem, values.keySet(), failed.keySet());
    }

    private static String identify(JsonNode series) {
        return new TreeMap<>(PrometheusClient.toLabels(series.path("metric")))
                .toString()
                .replaceAll("\\p{Cntrl}", " ");
    }

    public List<Backtest> backtest(List<HealthCheck> checks) {
        return checks.stream().map(this::backtest).toList();
    }

    private Backtest backtest(HealthCheck check) {
        Instant until = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        try {
            PrometheusClient prometheus = servers.createClient();
            String condition = HealthQuery.toCondition(check.query());
            JsonNode current = prometheus.evaluate(condition);
            Optional<String> problem = judge(current).problem();
            String vector = (current.path("resultType").asText().equals("scalar") ? "vector(" : "(") + condition + ")";
            Map<Instant, Boolean> results = new HashMap<>();
            prometheus
                    .queryRange(
                            "min(" + vector + " == bool 1)",
                            until.minus(Backtest.PERIOD),
                            until,
                            Backtest.STEP.toSeconds())
                    .forEach(point -> results.put(
                            Instant.ofEpochSecond(point.path(0).asLong()),
                            point.path(1).asText().equals("1")));
            return Backtest.of(check, results, until, problem);
        } catch (RuntimeException e) {
            return Backtest.failed(check, describe(e));
        }
    }

    private static String describe(RuntimeException e) {
        return shorten((e instanceof PrometheusClient.InvalidQueryException ? "Prometheus refuses its query: " : "")
                + e.getMessage());
    }

    private static String shorten(String text) {
        return text.substring(0, Math.min(text.length(), MAX_PROBLEM_LENGTH)).replaceAll("\\p{Cntrl}", " ");
    }
}
