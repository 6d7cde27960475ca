package io.convoy.inventory.gathering;

import io.convoy.inventory.file.SourceLocation;
import java.util.List;

/** The nodes of a cluster as one description counts them. */
public record CountedLayout(SourceLocation location, int nodes, String nodeSize, List<String> racks) {}
