package io.convoy.web.console.plans;

import io.convoy.web.api.plans.ReviewGroup;
import io.convoy.web.api.plans.ReviewGroupDetail;
import io.convoy.web.console.page.PageView;
import java.util.List;

/** A group of similar change plans, prepared for its page. */
record GroupView(ReviewGroupDetail detail) {

    /** One plan of the group. */
    record MemberRow(QueueRow row, ReviewGroupDetail.Member detail, String data) {}

    public ReviewGroup group() {
        return detail.group();
    }

    public QueueRow reference() {
        return new QueueRow(detail.reference());
    }

    public List<MemberRow> members() {
        return detail.sortMembers().stream()
                .map(member -> new MemberRow(
                        new QueueRow(member.review()),
                        member,
                        member.dataBytes().map(PageView::formatSize).orElse("unknown")))
                .toList();
    }

    public long outliers() {
        return detail.members().stream()
                .filter(member -> !member.outliers().isEmpty())
                .count();
    }
}
