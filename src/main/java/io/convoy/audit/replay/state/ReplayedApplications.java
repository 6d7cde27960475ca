package io.convoy.audit.replay.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The latest questions to the applications of one run, as reconstructed from the audit entries replayed so far. */
public final class ReplayedApplications {

    private final Map<String, String> latestQuestions = new HashMap<>();

    /** The entry that asked each application, or sent it back, until the application is proven, accepted or deferred. */
    private final Map<String, HistoryEvent> unfinished = new TreeMap<>();

    public void apply(HistoryEvent event) {
        String application = event.detailText("application");
        switch (event.action()) {
            case "application.asked" -> {
                latestQuestions.put(application, event.detailText("question"));
                unfinished.put(application, event);
            }
            case "application.answered" -> {
                if (event.detailText("answer").equals("go-back")) {
                    unfinished.put(application, event);
                }
            }
            case "application.proven", "application.accepted", "application.deferred" -> unfinished.remove(application);
            case "step.overridden" -> unfinished.clear();
            default -> {}
        }
    }

    public boolean isAboutLatestQuestion(HistoryEvent answer) {
        return latestQuestions
                .getOrDefault(answer.detailText("application"), "0")
                .equals(answer.detailText("question"));
    }

    public List<HistoryEvent> listUnfinished(String step, RecordedDirection direction) {
        return unfinished.values().stream()
                .filter(event -> event.detailText("step").equals(step) && event.direction() == direction)
                .toList();
    }
}
