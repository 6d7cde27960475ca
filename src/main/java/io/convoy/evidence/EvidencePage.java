package io.convoy.evidence;

import static io.convoy.plan.form.MarkedText.escaped;
import static io.convoy.plan.form.MarkedText.html;

import io.convoy.base.DurationWords;
import io.convoy.evidence.Evidence.Proof;
import io.convoy.evidence.Evidence.Word;
import io.convoy.execution.notes.Leftover;
import io.convoy.execution.notes.Measurement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Evidence as a page that stands alone: to be kept as a file, printed, and handed to a customer or an auditor. */
public final class EvidencePage {

    private static final String STYLE = """
        body{font:14px/1.5 system-ui,sans-serif;color:#1a1e20;background:#fff;max-width:60rem;margin:2rem auto;padding:0 1rem}
        h1{font-size:1.6rem;margin:0}h2{font-size:1.1rem;margin:2rem 0 .5rem;border-bottom:1px solid #999}
        table{border-collapse:collapse;width:100%}th,td{text-align:left;vertical-align:top;padding:.35rem .6rem .35rem 0;
        border-bottom:1px solid #ddd}th{font-weight:600}code{font-family:monospace;overflow-wrap:anywhere}
        ul{margin:.2rem 0;padding-left:1.1rem}.dim{color:#565e61}tr{break-inside:avoid}thead{display:table-header-group}
        """;

    private final EvidenceDocument document;
    private final Evidence evidence;
    private final StringBuilder page = new StringBuilder();

    private EvidencePage(EvidenceDocument document) {
        this.document = document;
        this.evidence = document.evidence();
    }

    public static String of(EvidenceDocument document) {
        String title = "Evidence: " + escaped(document.evidence().cluster());
        return "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>" + title + "</title><style>"
                + STYLE + "</style></head><body>\n<h1>" + title + "</h1>\n" + body(document) + "</body></html>\n";
    }

    /** What is between the title and the end, for pages with a style of their own. */
    public static String body(EvidenceDocument document) {
        EvidencePage page = new EvidencePage(document);
        page.summary();
        page.leftovers();
        if (!document.evidence().losses().isEmpty()) {
            page.words("Losses that were accepted", document.evidence().losses());
        }
        page.checks();
        page.measurements();
        page.words("Decisions of people", evidenceWords(document.evidence()));
        page.steps();
        return page.page.toString();
    }

    private static List<Word> evidenceWords(Evidence evidence) {
        return java.util.stream.Stream.concat(evidence.approvals().stream(), evidence.decisions().stream())
                .toList();
    }

    private void summary() {
        line("<p class=\"lead\">" + html(evidence.plan().summary()) + "</p>");
        line("<table class=\"facts\">");
        fact("Outcome", outcome());
        fact("Fleet, wave", escaped(evidence.fleet()) + ", " + escaped(evidence.wave()));
        fact("Began", moment(evidence.began()));
        evidence.ended().ifPresent(end -> fact("Ended", moment(end) + ", after " + DurationWords.of(evidence.took())));
        fact(
                "Plan",
                "revision " + evidence.plan().revision() + ", "
                        + code(evidence.plan().strategy()) + ", "
                        + code(evidence.plan().digest()));
        fact("Run", code(evidence.run().toString()));
        fact(
                "Digest of this evidence",
                evidence.isFinal()
                        ? code(document.digest().value())
                                + "<br><span class=\"dim\">of the JSON form; the audit log has it, too</span>"
                        : "none before the run has ended");
        line("</table>");
    }

    private String outcome() {
        return evidence.hasMoved()
                ? "<strong>Moved.</strong> " + reservations()
                : "<strong>"
                        + escaped(evidence.outcome()
                                .toLowerCase(java.util.Locale.ROOT)
                                .replace('_', ' ')) + "</strong>";
    }

    private String reservations() {
        long overridden = evidence.steps().stream()
                .filter(step -> step.status().equals(Evidence.OVERRIDDEN))
                .count();
        return (evidence.losses().isEmpty() ? "" : "<strong>An operator accepted a loss of data.</strong> ")
                + (overridden == 0
                        ? ""
                        : "<strong>Steps that were marked as done by hand, and not checked: " + overridden
                                + ".</strong> ")
                + "This report covers only what the checks and measurements below state.";
    }

    private void leftovers() {
        if (!evidence.left().isEmpty()) {
            line("<h2>What is left</h2>");
            line(list(evidence.left().stream().map(Leftover::text).toList()));
        }
    }

    private void measurements() {
        if (evidence.measurements().isEmpty()) {
            return;
        }
        line("<h2>What was measured</h2>");
        for (Measurement measurement : evidence.measurements()) {
            line("<h3>" + escaped(measurement.title()) + "</h3>");
            line("<p class=\"dim\">" + moment(measurement.at()) + ". " + escaped(measurement.method()) + "</p>");
            if (!measurement.rows().isEmpty()) {
                line("<table><thead>" + row("th", measurement.columns()) + "</thead><tbody>");
                measurement.rows().forEach(cells -> line(row("td", cells)));
                line("</tbody></table>");
            }
            measurement.unobserved().forEach(gap -> line("<p><strong>Not observed:</strong> " + escaped(gap) + "</p>"));
        }
    }

    private static String row(String tag, List<String> cells) {
        return cells.stream()
                .map(cell -> "<" + tag + ">" + escaped(cell) + "</" + tag + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    private void checks() {
        line("<h2>What was proven</h2>");
        if (evidence.checks().isEmpty()) {
            line("<p>No check has been completed.</p>");
            return;
        }
        line("<table><thead><tr><th>Claim</th><th>What was seen</th><th>When</th></tr></thead><tbody>");
        for (Proof proof : evidence.checks()) {
            line("<tr><td>" + html(proof.claim()) + "</td><td>" + list(proof.seen()) + "</td><td>" + when(proof.at())
                    + "</td></tr>");
        }
        line("</tbody></table>");
    }

    private void words(String title, List<Word> words) {
        line("<h2>" + title + "</h2>");
        if (words.isEmpty()) {
            line("<p>None.</p>");
            return;
        }
        line("<table><thead><tr><th>When</th><th>Who</th><th>What</th><th>In their words</th></tr></thead><tbody>");
        for (Word word : words) {
            line("<tr><td>" + moment(word.at()) + "</td><td>" + escaped(word.by()) + "</td><td>" + escaped(word.what())
                    + "</td><td>" + escaped(word.comment()) + "</td></tr>");
        }
        line("</tbody></table>");
    }

    private void steps() {
        line("<h2>Every step</h2>");
        line("<table><thead><tr><th>Step</th><th>Result</th><th>What was seen</th><th>Ended</th></tr></thead><tbody>");
        for (Proof proof : evidence.steps()) {
            line("<tr><td>" + escaped(proof.title()) + "<br><code class=\"dim\">" + proof.id() + "</code></td><td>"
                    + html(proof.claim())
                    + (proof.status().equals("DONE") ? "" : " <strong>" + escaped(proof.status()) + "</strong>")
                    + "</td><td>" + list(proof.seen()) + "</td><td>" + when(proof.at())
                    + "<br><span class=\"dim\">took "
                    + DurationWords.of(proof.took())
                    + (proof.attempts() > 1 ? ", " + proof.attempts() + " attempts" : "") + "</span></td></tr>");
        }
        line("</tbody></table>");
    }

    private void fact(String name, String value) {
        line("<tr><th scope=\"row\">" + name + "</th><td>" + value + "</td></tr>");
    }

    private static String list(List<String> words) {
        return words.size() == 1
                ? escaped(words.get(0))
                : words.stream().map(word -> "<li>" + escaped(word) + "</li>").reduce("<ul>", String::concat) + "</ul>";
    }

    private static String code(String text) {
        return "<code>" + escaped(text) + "</code>";
    }

    private static String when(Optional<Instant> moment) {
        return moment.map(EvidencePage::moment).orElse("");
    }

    private static String moment(Instant moment) {
        return DurationWords.moment(moment);
    }

    private void line(String text) {
        page.append(text).append('\n');
    }
}
