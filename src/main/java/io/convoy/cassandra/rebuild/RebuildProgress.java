package io.convoy.cassandra.rebuild;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.streams.RebuildPlan;
import io.convoy.execution.run.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Computes the progress of a rebuild in bytes, which are estimated from the keyspace sizes. It performs no I/O. */
final class RebuildProgress {

    private final RebuildPlan plan;
    private final RebuildSnapshot scene;
    private final Map<String, NodeRebuild.Report> reports;
    private final Map<String, String> silent;

    RebuildProgress(
            RebuildPlan plan,
            RebuildSnapshot scene,
            Map<String, NodeRebuild.Report> reports,
            Map<String, String> silent) {
        this.plan = plan;
        this.scene = scene;
        this.reports = reports;
        this.silent = silent;
    }

    Progress progress() {
        List<Progress.Part> parts = new ArrayList<>();
        double all = 0;
        double left = 0;
        int complete = 0;
        for (String target : scene.hostIds().keySet()) {
            RebuildPlan.Amount ofTarget = plan.all(target);
            RebuildPlan.Amount still = plan.left(target);
            double leftOfTarget = Math.max(0, still.bytes() - streaming(target));
            all += ofTarget.bytes();
            left += leftOfTarget;
            complete += still.reads() == 0 ? 1 : 0;
            parts.add(new Progress.Part(
                    target,
                    detail(target, ofTarget.reads(), still.reads()),
                    OptionalDouble.of(done(ofTarget.bytes(), leftOfTarget))));
        }
        String detail = complete + " of " + scene.hostIds().size() + " nodes have every range";
        return Progress.of(detail, done(all, left), parts);
    }

    private String detail(String target, long all, long left) {
        if (silent.containsKey(target)) {
            return "does not answer; its unfinished ranges are streamed again when it is back";
        }
        String ranges = all - left + " of " + all + " ranges";
        return open(target)
                .map(open -> ranges + ", streams " + open.call() + ", " + new ByteSize(open.received()) + " so far")
                .orElse(ranges);
    }

    private double streaming(String target) {
        return Optional.ofNullable(reports.get(target)).stream()
                .flatMap(report -> report.streams().stream())
                .mapToDouble(stream -> stream.bytes().received())
                .sum();
    }

    private Optional<OpenCall> open(String target) {
        return Optional.ofNullable(reports.get(target)).flatMap(NodeRebuild.Report::open);
    }

    private static double done(double all, double left) {
        return all == 0 ? 1 : (all - left) / all;
    }
}
