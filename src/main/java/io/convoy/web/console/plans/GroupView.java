package io.convoy.web.console.plans;

import io.convoy.common.base.Texts;
import io.convoy.migration.plan.compare.ChangeTopic;
import io.convoy.web.api.plans.ReviewGroup;
import io.convoy.web.api.plans.ReviewGroupDetail;
import io.convoy.web.console.page.ConsoleUrl;
import io.convoy.web.console.page.PageView;
import java.util.Comparator;
import java.util.List;

/**
 * A group of similar change plans, prepared for its page. The reviewer reads one plan, the reference, and sees only how
 * the others differ from it.
 *
 * @param focus the only cluster whose differences are shown; empty for all
 */
record GroupView(ReviewGroupDetail detail, String focus, ConsoleUrl url) {

    /**
     * One plan of the group.
     *
     * @param names the first names that this plan uses in place of those in the reference plan
     */
    record MemberRow(
            QueueRow row,
            String names,
            int differences,
            boolean reference,
            String focusUrl,
            int nodes,
            String data,
            String outliers) {}

    public ReviewGroup group() {
        return detail.group();
    }

    public QueueRow reference() {
        return new QueueRow(detail.reference());
    }

    /** Returns the plans, outliers first and among them those with the most warnings, then the largest. */
    public List<MemberRow> members() {
        return detail.members().stream()
                .map(member -> new MemberRow(
                        new QueueRow(member.review()),
                        Texts.abbreviateList(member.names().stream().skip(1).toList(), 2),
                        member.differences(),
                        member.review().cluster().equals(group().reference()),
                        url.withParameter("cluster", member.review().cluster()) + "#differences",
                        member.nodes(),
                        member.dataBytes().map(PageView::formatSize).orElse("unknown"),
                        String.join("; ", member.outliers())))
                .sorted(Comparator.comparing(
                                (MemberRow member) -> member.outliers().isEmpty())
                        .thenComparingLong(member -> -member.row().item().warnings())
                        .thenComparingInt(member -> -member.nodes()))
                .toList();
    }

    /** Returns the number of plans other than the reference. */
    public long others() {
        return detail.members().stream()
                .filter(member -> !member.review().equals(detail.reference()))
                .count();
    }

    public long outliers() {
        return detail.members().stream()
                .filter(member -> !member.outliers().isEmpty())
                .count();
    }

    public long differing() {
        return detail.members().stream()
                .filter(member -> member.differences() > 0)
                .count();
    }

    public String unfocusedUrl() {
        return url.withoutParameter("cluster") + "#differences";
    }

    public List<ChangeSection> sections() {
        return ChangeSection.of(
                focus.isEmpty()
                        ? detail.differences()
                        : detail.differences().stream()
                                .map(this::narrowToFocus)
                                .filter(topic -> !topic.variants().isEmpty())
                                .toList());
    }

    private ChangeTopic narrowToFocus(ChangeTopic topic) {
        return new ChangeTopic(
                topic.section(),
                topic.subject(),
                topic.variants().stream()
                        .filter(variant -> variant.clusters().stream()
                                .anyMatch(cluster -> cluster.value().equals(focus)))
                        .map(variant -> new ChangeTopic.Variant(variant.text(), List.of()))
                        .toList());
    }
}
