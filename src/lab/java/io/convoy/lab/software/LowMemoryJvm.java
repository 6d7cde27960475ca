package io.convoy.lab.software;

import io.convoy.common.process.ShortLivedJvm;
import io.convoy.lab.files.LabNodeDirectory;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The options and environment for a JVM that shares a small machine with a dozen others. */
public final class LowMemoryJvm {

    public static final Map<String, String> ENVIRONMENT = Map.of("MALLOC_ARENA_MAX", "2");

    private LowMemoryJvm() {}

    public static List<String> jvmOptions(LabNodeDirectory directory, int heapMebibytes) {
        return Stream.concat(
                        ShortLivedJvm.OPTIONS.stream(),
                        Stream.of(
                                "-Xms" + heapMebibytes / 2 + "m",
                                "-XX:MetaspaceSize=96m",
                                "-Xmx" + heapMebibytes + "m",
                                "-Xss512k",
                                "-XX:MaxDirectMemorySize=64m",
                                "-XX:-UsePerfData",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-XX:ErrorFile=" + directory.logs().resolve("hs_err_%p.log"),
                                "-Djava.net.preferIPv4Stack=true",
                                "-Djava.io.tmpdir=" + directory.data(),
                                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                                "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSS"))
                .toList();
    }
}
