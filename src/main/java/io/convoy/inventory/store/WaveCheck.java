package io.convoy.inventory.store;

import io.convoy.inventory.model.Cluster;
import java.util.List;

/** Compares imported clusters with the program, which this area cannot read itself. */
public interface WaveCheck {

    List<String> listQuestions(List<Cluster> imported);
}
