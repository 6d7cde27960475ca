package io.convoy.notify.watch;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** What was last announced about one matter. */
@Entity
@Table(name = "announcement")
class AnnouncementRow {

    /** The kind of matter and its subject, such as {@code cutover/orders}. */
    @Id
    String matter;

    @Column
    String content;

    protected AnnouncementRow() {}

    AnnouncementRow(String matter, String content) {
        this.matter = matter;
        this.content = content;
    }
}
