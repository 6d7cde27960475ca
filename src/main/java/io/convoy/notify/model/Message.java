package io.convoy.notify.model;

import java.util.List;

/**
 * One or more notices that are sent together.
 *
 * @param id the same in every attempt, as are the notices
 * @param address the e-mail address; empty for the other channels
 */
public record Message(String id, Route route, String address, List<Notice> notices) {

    public Message {
        notices = List.copyOf(notices);
        if (notices.isEmpty()) {
            throw new IllegalArgumentException("A message has at least one notice");
        }
    }

    public Notice firstNotice() {
        return notices.get(0);
    }

    public boolean isDigest() {
        return notices.size() > 1;
    }

    /** Returns whether every notice is of the kind. */
    public boolean hasOnly(NoticeKind kind) {
        return notices.stream().allMatch(notice -> notice.event().equals(kind.word()));
    }
}
