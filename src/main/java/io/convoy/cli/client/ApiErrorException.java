package io.convoy.cli.client;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Thrown when the server responds with status 4xx or 5xx. The message is built from the response's problem document.
 */
public final class ApiErrorException extends RuntimeException {

    private static final int MAX_LISTED_PROBLEMS = 20;

    private final int status;

    private ApiErrorException(int status, String message) {
        super(message);
        this.status = status;
    }

    static ApiErrorException of(int status, JsonNode problem) {
        StringBuilder text = new StringBuilder();
        text.append(problem.path("detail").asText(problem.path("title").asText("The server answered " + status)));
        int shownCount = 0;
        for (JsonNode problemItem : problem.path("problems")) {
            if (problemItem.path("message").equals(problem.path("detail"))) {
                continue;
            }
            if (shownCount++ == MAX_LISTED_PROBLEMS) {
                text.append(System.lineSeparator())
                        .append("  … and ")
                        .append(problem.path("problems").size() - MAX_LISTED_PROBLEMS)
                        .append(" more");
                break;
            }
            text.append(System.lineSeparator()).append("  ").append(formatProblem(problemItem));
        }
        return new ApiErrorException(status, text.toString());
    }

    private static String formatProblem(JsonNode problemItem) {
        String location = problemItem.path("line").asInt() > 0
                ? "line " + problemItem.path("line").asInt() + ", column "
                        + problemItem.path("column").asInt() + "  "
                : "";
        String pointer = problemItem.path("pointer").asText();
        return location
                + (pointer.isEmpty() ? "" : pointer + "  ")
                + problemItem.path("message").asText();
    }

    int status() {
        return status;
    }
}
