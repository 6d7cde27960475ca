package io.convoy.common.process;

import java.util.List;

/** The options that save processor time in a throwaway JVM, such as a sandbox or a server of the demo. */
public final class ShortLivedJvm {
    public static final List<String> OPTIONS = List.of(
            // The same options go to Java 8 and later, on systems with and without huge pages.
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:-PrintWarnings",
            "-XX:+UseSerialGC",
            "-Xverify:none",
            // The optimising compiler would not pay for itself. The simple one does, even for code that runs once a
            // second.
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=0.4",
            "-XX:ReservedCodeCacheSize=128m",
            "-XX:+UseTransparentHugePages",
            "-Xlog:pagesize=off",
            // A class archive at its own address need not be patched, so all processes share its pages.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0");

    private ShortLivedJvm() {}
}
