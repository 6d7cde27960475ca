package io.convoy.cli.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Processor time that processes have used, from {@code /proc}. */
final class BenchCpuTime {

    private static final double TICKS_PER_SECOND = 100;

    private BenchCpuTime() {}

    /** Of a process and of all that it started, those that have ended among them. */
    static double seconds(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants())
                .mapToDouble(BenchCpuTime::ownSeconds)
                .sum();
    }

    /** Returns the CPU time of a JVM's JIT compiler threads. */
    static double compilerSeconds(ProcessHandle process) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.mapToDouble(thread -> readSeconds(thread, "CompilerThre"))
                    .sum();
        }
    }

    static long countThreads(ProcessHandle process) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.count();
        }
    }

    private static double ownSeconds(ProcessHandle process) {
        return readSeconds(Path.of("/proc", Long.toString(process.pid())), "");
    }

    /** Returns zero if the process or thread has ended, or if its name does not contain {@code name}. */
    private static double readSeconds(Path task, String name) {
        try {
            String stat = Files.readString(task.resolve("stat"));
            if (!stat.contains(name)) {
                return 0;
            }
            List<String> fields =
                    List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
            // user and system time, and those of children that were waited for
            return (Long.parseLong(fields.get(11))
                            + Long.parseLong(fields.get(12))
                            + Long.parseLong(fields.get(13))
                            + Long.parseLong(fields.get(14)))
                    / TICKS_PER_SECOND;
        } catch (IOException e) {
            return 0;
        }
    }
}
