package io.convoy.program.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.convoy.migration.webhook.delivery.HookReply;
import io.convoy.migration.webhook.delivery.ServiceClient;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads from Prometheus' HTTP API. A call that gets no usable answer throws an {@link IllegalStateException}, whose
 * message contains neither the URL nor the credentials.
 */
final class PrometheusClient {
    private static final int RANGE_POINTS = 200;

    private final ServiceClient http;
    private final String apiUrl;
    private final Map<String, String> headers;

    /** Thrown when Prometheus cannot parse or evaluate one query. */
    static final class InvalidQueryException extends RuntimeException {
        InvalidQueryException(String message) {
            super(message);
        }
    }

    /**
     * An active scrape target.
     *
     * @param address the host and port that Prometheus connects to
     * @param health {@code up}, {@code down}, or {@code unknown} before the first scrape
     */
    record Target(Map<String, String> labels, String address, String health, String lastError) {
        String instance() {
            return labels.getOrDefault("instance", address);
        }
    }

    PrometheusClient(ServiceClient http, URI url, Map<String, String> headers) {
        if (url.getHost() == null || !url.toString().matches("https?://[^@?#]+")) {
            throw new IllegalStateException("A URL in convoy.monitoring is not an address such as"
                    + " https://prometheus.example.com; put credentials into convoy.monitoring.authorization");
        }
        this.http = http;
        this.apiUrl = url.toString().replaceFirst("/+$", "") + "/api/v1/";
        this.headers = headers;
    }

    /** A server that does not scrape by itself, such as Mimir, lists no targets. The series {@code up} then stand for them. */
    List<Target> listTargets() {
        return find("targets?state=active")
                .map(PrometheusClient::parseTargets)
                .filter(targets -> !targets.isEmpty())
                .orElseGet(this::queryTargets);
    }

    private List<Target> queryTargets() {
        return evaluate("up")
                .path("result")
                .valueStream()
                .map(series -> new Target(
                        toLabels(series.path("metric")),
                        series.at("/metric/instance").asText(),
                        series.at("/value/1").asDouble() == 1 ? "up" : "down",
                        "its series 'up' is 0"))
                .toList();
    }

    private static List<Target> parseTargets(JsonNode data) {
        return data.path("activeTargets")
                .valueStream()
                .map(target -> new Target(
                        toLabels(target.path("labels")),
                        target.path("scrapeUrl").asText().replaceFirst("^\\w+://([^/]*@)?([^/?]*).*", "$2"),
                        target.path("health").asText(),
                        target.path("lastError").asText()))
                .toList();
    }

    /** Returns empty if the server has no API for rules. */
    Optional<List<MonitoredQuery>> findAlertRules() {
        return find("rules?type=alert").map(PrometheusClient::parseRules);
    }

    private static List<MonitoredQuery> parseRules(JsonNode data) {
        return data.path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules")
                        .valueStream()
                        .map(rule -> MonitoredQuery.ofAlert(
                                group.path("name").asText(),
                                rule.path("name").asText(),
                                rule.path("query").asText())))
                .toList();
    }

    /**
     * Returns the labels of each series in the expression's result at {@code time}, or at Prometheus' current time if
     * that is empty.
     */
    List<Map<String, String>> query(String expression, Optional<Instant> time) {
        Map<String, String> form = new HashMap<>(Map.of("query", expression));
        time.ifPresent(at -> form.put("time", at.toString()));
        JsonNode data = post("query", form);
        return data.path("resultType").asText().matches("vector|matrix")
                ? data.path("result")
                        .valueStream()
                        .map(series -> toLabels(series.path("metric")))
                        .toList()
                : List.of(Map.of());
    }

    /** Returns the current result of an expression, with its {@code resultType}. */
    JsonNode evaluate(String expression) {
        return post("query", Map.of("query", expression));
    }

    /** Returns the points {@code [seconds, value]} of an expression with one series. */
    JsonNode queryRange(String expression, Instant from, Instant until, long stepSeconds) {
        return post(
                        "query_range",
                        Map.of(
                                "query",
                                expression,
                                "start",
                                from.toString(),
                                "end",
                                until.toString(),
                                "step",
                                Long.toString(stepSeconds)))
                .at("/result/0/values");
    }

    /** Returns the first time in the period at which an expression with one series has its highest value. */
    Optional<Instant> findFirstPeak(String expression, Instant from, Instant until) {
        long step = Duration.between(from, until).toSeconds() / RANGE_POINTS + 1;
        return queryRange(expression, from, until, step)
                .valueStream()
                .reduce((earlier, later) ->
                        later.path(1).asDouble() > earlier.path(1).asDouble() ? later : earlier)
                .map(point -> Instant.ofEpochMilli(Math.round(point.path(0).asDouble() * 1000)));
    }

    private Optional<JsonNode> find(String path) {
        HookReply reply = http.get(URI.create(apiUrl + path), headers);
        return reply instanceof HookReply.Response response && response.status() == 404
                ? Optional.empty()
                : Optional.of(readData(reply));
    }

    private JsonNode post(String path, Map<String, String> form) {
        // Thanos would otherwise answer from the stores that it reaches. Prometheus ignores the parameter.
        Map<String, String> strictForm = new HashMap<>(form);
        strictForm.put("partial_response", "false");
        return readData(http.postForm(URI.create(apiUrl + path), strictForm, headers));
    }

    private static JsonNode readData(HookReply reply) {
        if (reply instanceof HookReply.NoResponse failure) {
            throw new IllegalStateException("The request to Prometheus failed: " + failure.reason());
        }
        HookReply.Response response = (HookReply.Response) reply;
        if (response.truncated()) {
            throw new IllegalStateException("An answer of Prometheus is too large to read");
        }
        JsonNode body = Json.parseOrMissing(response.body());
        if (body.path("errorType").asText().matches("bad_data|execution")) {
            throw new InvalidQueryException(body.path("error").asText());
        }
        if (!body.path("status").asText().equals("success")) {
            throw new IllegalStateException("Prometheus answered with the status " + response.status()
                    + " and no result: check the settings in convoy.monitoring");
        }
        // Only this prefix tells advice on the query from a storage's failure, whose text may contain a URL.
        if (body.path("warnings").valueStream().anyMatch(warning -> !warning.asText()
                .startsWith("PromQL "))) {
            throw new IllegalStateException(
                    "Prometheus warns that its answer may be incomplete: run the query there to see which storage fails");
        }
        return body.path("data");
    }

    static Map<String, String> toLabels(JsonNode labels) {
        return labels.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, label -> label.getValue()
                .asText()));
    }
}
