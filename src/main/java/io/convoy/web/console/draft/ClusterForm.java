package io.convoy.web.console.draft;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.windows.AgreedCutover;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The form that assigns one cluster to a wave and sets the cutover date agreed with its owners. */
public final class ClusterForm implements EditForm {

    private static final String CLUSTER = "cluster";

    private final Program program;
    private final ClusterName cluster;
    private final String wave;
    private final FormField waveField;
    private final ItemForm cutoverForm;

    /**
     * Creates the form.
     *
     * @param wave the name of the wave that contains the cluster, by name or through a selector; empty if no wave does
     */
    public ClusterForm(Program program, ClusterName cluster, String wave, FormCatalog catalog) {
        this.program = program;
        this.cluster = cluster;
        this.wave = wave;
        FormField field = FormField.of(
                        "wave",
                        FieldType.ONE_OF,
                        "Wave",
                        "In another wave, the cluster comes last among the listed ones.")
                .withOptions(Options.ofValues(program.waves().stream().map(Wave::name)));
        this.waveField = wave.isEmpty() ? field : field.asRequired();
        int index =
                program.cutovers().stream().map(AgreedCutover::cluster).toList().indexOf(cluster);
        this.cutoverForm = new ItemForm(
                program, ProgramPart.CUTOVERS, index < 0 ? program.cutovers().size() : index, catalog);
    }

    @Override
    public String title() {
        return "Cluster " + cluster;
    }

    @Override
    public String path() {
        return "cluster/" + cluster;
    }

    @Override
    public List<FieldView> showFields() {
        return withWaveField(FieldInputs.of(wave), cutoverForm.showFields());
    }

    @Override
    public List<FieldView> showFields(Map<String, List<String>> form, List<Problem> problems) {
        return withWaveField(FieldInputs.fromForm(waveField, form), cutoverForm.showFields(form, problems));
    }

    private List<FieldView> withWaveField(FieldInputs inputs, List<FieldView> cutoverFields) {
        return Stream.concat(
                        Stream.of(new FieldView(waveField, inputs, "")),
                        cutoverFields.stream().filter(field -> !field.name().equals(CLUSTER)))
                .toList();
    }

    @Override
    public Program apply(Map<String, List<String>> form) {
        Map<String, List<String>> cutoverValues = new HashMap<>(form);
        cutoverValues.put(CLUSTER, List.of(cluster.value()));
        Program changed = String.join("", form.getOrDefault("date", List.of())).isBlank()
                ? program.withoutCutover(cluster)
                : cutoverForm.apply(cutoverValues);
        String chosenWave = FieldInputs.fromForm(waveField, form).text();
        if (chosenWave.isEmpty() || chosenWave.equals(wave)) {
            return changed;
        }
        if (program.findWave(chosenWave).isEmpty()) {
            throw Refusal.invalid("There is no wave '" + chosenWave + "'", List.of());
        }
        return changed.withClustersInWave(List.of(cluster), chosenWave);
    }
}
