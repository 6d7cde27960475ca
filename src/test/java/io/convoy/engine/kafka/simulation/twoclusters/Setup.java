package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import java.util.List;
import java.util.Locale;

/** How much of the source moves, and who runs the two clusters. */
record Setup(Selection selection, ImitatedService source, Manager destination) {
    static final Setup SELF_RUN = new Setup(Selection.WHOLE, ImitatedService.NONE, Manager.NONE);

    private static final Choice SELECTION = Choice.of("select", "include", "exclude", "groups", "whole");
    private static final Choice SOURCE = Choice.of("source", "none", "msk", "serverless", "confluent", "redpanda");
    private static final Choice MANAGER = Choice.of("managed-by", "none", "terraform", "strimzi", "iam");
    static final List<Choice> CHOICES = List.of(SELECTION, SOURCE, MANAGER);

    enum Selection {
        WHOLE(""),
        INCLUDE("topics: {include: ['orders*', audit, 'p*', invoices, clicks], exclude: ['*.legacy']}"),
        EXCLUDE("topics: {exclude: ['ledger*', orders.legacy]}"),
        GROUPS(
                "topics: {exclude: ['ledger*', '*legacy']}, groups: {include: [mail, 'a*', billing], exclude: [accounting]}");

        final String yaml;

        Selection(String yaml) {
            this.yaml = yaml;
        }
    }

    /** What manages an existing destination's topics or rights. */
    enum Manager {
        NONE,
        TERRAFORM,
        STRIMZI,
        IAM
    }

    static Setup of(Chosen chosen) {
        return new Setup(
                Selection.valueOf(chosen.text(SELECTION).toUpperCase(Locale.ROOT)),
                ImitatedService.valueOf(chosen.text(SOURCE).toUpperCase(Locale.ROOT)),
                chosen.is(MoveOptions.TARGET, "existing")
                        ? Manager.valueOf(chosen.text(MANAGER).toUpperCase(Locale.ROOT))
                        : Manager.NONE);
    }

    boolean isPartial() {
        return selection != Selection.WHOLE;
    }

    boolean keepsSource() {
        return isPartial() || source.findRefusal("describeLogDirs").isPresent();
    }
}
