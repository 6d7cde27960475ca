package io.convoy.plan.form;

import io.convoy.base.Digest;
import io.convoy.base.DurationText;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.PlanPhases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Renders a change plan as Markdown for reviewers. */
public final class PlanMarkdown {

    private final ChangePlan plan;
    private final PlanDocument document;
    private final PlanPhases phases;
    private final StringBuilder page = new StringBuilder();

    private PlanMarkdown(ChangePlan plan) {
        this.plan = plan;
        this.document = PlanDocument.of(plan);
        this.phases = document.phases();
    }

    /** Returns GitHub-flavoured Markdown with Mermaid diagrams. The same plan always produces the same bytes. */
    public static String of(ChangePlan plan) {
        PlanMarkdown markdown = new PlanMarkdown(plan);
        markdown.head();
        markdown.overview();
        markdown.findings();
        markdown.steps();
        markdown.rollback();
        markdown.clients();
        markdown.beyond();
        markdown.facts();
        return markdown.page.toString();
    }

    private void head() {
        Digest digest = document.digest();
        line("# Change plan: " + plan.cluster());
        plan.findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .forEach(blocker -> line(
                        "⛔ **Blocked**: " + blocker.subject() + ": " + blocker.message() + " " + blocker.remedy()));
        line(plan.summary());
        table(
                List.of("", ""),
                List.of(
                        List.of("fleet", plan.fleet()),
                        List.of("cluster", plan.cluster().value()),
                        List.of("strategy", "`" + plan.strategy() + "`"),
                        List.of(
                                "steps",
                                plan.steps().size() + " in " + phases.all().size() + " phases"),
                        List.of("expected to take", expected()),
                        List.of("point of no return", pointOfNoReturn()),
                        List.of("state", state()),
                        List.of("digest", "`" + digest + "`")));
        line(
                plan.isBlocked()
                        ? "This plan cannot be approved: fix the blockers, then plan again."
                        : "To approve this plan: `./convoy approve " + plan.cluster() + " --digest " + digest + "`");
        if (!plan.steps().isEmpty()) {
            line(phases.picture());
        }
    }

    private String expected() {
        Duration people = plan.expectedOfPeople();
        return told(plan.expected().minus(people), people);
    }

    private static String told(PlanPhases.Rollback back) {
        return told(back.machines(), back.people());
    }

    private static String told(Duration machines, Duration people) {
        return people.isZero()
                ? DurationText.format(machines)
                : DurationText.format(machines.plus(people)) + ": " + DurationText.format(machines) + " of work, "
                        + DurationText.format(people) + " waiting for people";
    }

    private String pointOfNoReturn() {
        return plan.pointOfNoReturn()
                .map(id -> "`" + id + "`, after about " + DurationText.format(phases.expectedBefore(id)))
                .orElse("none: every step can be rolled back");
    }

    private String state() {
        long blockers = count(Finding.Severity.BLOCKER);
        long warnings = count(Finding.Severity.WARNING);
        return (blockers == 0 ? "can be approved" : "**blocked** by " + Plurals.format(blockers, "finding")) + ", "
                + Plurals.format(warnings, "warning");
    }

    private long count(Finding.Severity severity) {
        return plan.findings().stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }

    private void overview() {
        plan.overview().ifPresent(drawn -> {
            line("## Before and after");
            OverviewChapter.of(drawn).forEach(this::line);
            line("Who uses the cluster now: `./convoy review " + plan.cluster() + "` shows it.");
        });
    }

    private void findings() {
        line("## Findings");
        if (plan.findings().isEmpty()) {
            line("None.");
            return;
        }
        table(
                List.of("", "Subject", "Finding", "What to do"),
                plan.findings().stream()
                        .map(finding -> List.of(
                                mark(finding.severity()), finding.subject(), finding.message(), finding.remedy()))
                        .toList());
    }

    private static String mark(Finding.Severity severity) {
        return switch (severity) {
            case NOTE -> "note";
            case WARNING -> "⚠ warning";
            case BLOCKER -> "⛔ **blocker**";
        };
    }

    private void steps() {
        line("## Steps");
        for (PlanDocument.Chapter chapter : document.chapters()) {
            line("### " + chapter.phase().number() + ". " + chapter.phase().heading());
            StepChapter.of(chapter.groups()).forEach(this::line);
        }
    }

    private void rollback() {
        line("## Rollback");
        if (document.rollback().isEmpty()) {
            line("No step of this plan needs undoing.");
            return;
        }
        line("A rollback undoes every step that was started, in this order"
                + plan.pointOfNoReturn()
                        .map(id -> ". After `" + id + "` no rollback is possible.")
                        .orElse("."));
        line("How long it takes depends on how far the plan was carried out; each step is expected to take as long"
                + " to undo as to do:");
        table(
                List.of("From phase", "Takes about"),
                phases.rollbacks().stream()
                        .map(back -> List.of(
                                back.phase().number() + ". " + back.phase().heading(), told(back)))
                        .toList());
        List<List<String>> rows = new ArrayList<>();
        for (PlanDocument.StepText step : document.rollback()) {
            rows.add(List.of(
                    String.valueOf(rows.size() + 1),
                    "`" + step.id() + "`",
                    step.undone().orElseThrow(),
                    step.undoNote()));
        }
        table(List.of("", "Undoes", "Result", "Note"), rows);
    }

    private void clients() {
        line("## Effects on clients");
        bullets(document.felt(), "Nothing.");
    }

    private void beyond() {
        line("## What this plan does not protect against");
        bullets(document.beyond(), "Nothing known.");
    }

    private void bullets(List<String> answers, String otherwise) {
        line(
                answers.isEmpty()
                        ? otherwise
                        : answers.stream().map(answer -> "- " + answer).collect(Collectors.joining("\n")));
    }

    private void facts() {
        line("## Facts this plan relies on");
        line("Convoy compares them with the cluster when the plan is approved and when its run starts.");
        table(
                List.of("Fact", "Value", "If it changes"),
                plan.facts().stream()
                        .map(fact -> List.of("`" + fact.name() + "`", fact.value(), consequence(fact.weight())))
                        .toList());
    }

    private static String consequence(Fact.Weight weight) {
        return switch (weight) {
            case INFORMATIVE -> "still safe";
            case REVIEW -> "review again";
            case BINDING -> "plan again";
        };
    }

    private void table(List<String> heads, List<List<String>> rows) {
        line(heads.stream().map(PlanMarkdown::cell).collect(Collectors.joining("|", "|", "|"))
                + "\n"
                + "|---".repeat(heads.size())
                + "|\n"
                + rows.stream().map(PlanMarkdown::row).collect(Collectors.joining("\n")));
    }

    private static String row(List<String> cells) {
        return cells.stream().map(PlanMarkdown::cell).collect(Collectors.joining("|", "|", "|"));
    }

    private static String cell(String text) {
        return " " + text.replace("|", "\\|").replace("\n", " ") + " ";
    }

    private void line(String text) {
        page.append(page.length() == 0 ? "" : "\n").append(text).append('\n');
    }
}
