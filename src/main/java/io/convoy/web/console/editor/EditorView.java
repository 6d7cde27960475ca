package io.convoy.web.console.editor;

import io.convoy.web.console.draft.ProgramOutline;
import io.convoy.web.console.draft.ProgramPart;
import io.convoy.web.console.program.GanttModel;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of the page that edits the migration program.
 *
 * @param preview null if the draft equals the saved program or cannot be simulated
 * @param clusterNames the names of all clusters, as suggestions for the input that opens a cluster's form
 */
record EditorView(
        Draft draft,
        boolean changed,
        @Nullable DraftPreview preview,
        GanttModel gantt,
        ProgramOutline outline,
        List<String> clusterNames) {

    /** One list of the migration program, such as its waves, with a heading. */
    record PartList(String id, String noun, String title, String emptyText, List<ProgramOutline.Item> items) {

        /** Returns whether the user can add to this list. Cutover dates are added in each cluster's form instead. */
        public boolean canAdd() {
            return !id.equals(ProgramPart.CUTOVERS.id());
        }

        public boolean canReorder() {
            return Stream.of(ProgramPart.WAVES, ProgramPart.WINDOWS, ProgramPart.FREEZES)
                    .map(ProgramPart::id)
                    .anyMatch(id::equals);
        }
    }

    public PartList waves() {
        return list(ProgramPart.WAVES, "Waves", "No cluster moves until it is in a wave.");
    }

    public List<PartList> otherParts() {
        return List.of(
                list(ProgramPart.WINDOWS, "Windows", "Clusters move at any time."),
                list(ProgramPart.FREEZES, "Change freezes", "None."),
                list(ProgramPart.LIMITS, "Further limits", "None per region, team or other property."),
                list(ProgramPart.DEPENDENCIES, "Dependencies", "No cluster waits for another."),
                list(ProgramPart.CHECKS, "Health checks", "No metric holds a cluster."),
                list(ProgramPart.CUTOVERS, "Agreed cutover dates", "None. Open a cluster to set one."));
    }

    public List<ProgramOutline.Fact> settings() {
        return outline.listItems(ProgramPart.GENERAL).get(0).facts();
    }

    private PartList list(ProgramPart part, String title, String emptyText) {
        return new PartList(part.id(), part.noun(), title, emptyText, outline.listItems(part));
    }
}
