package io.convoy.migration.provision.adapters;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Json;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.common.process.ProcessResult;
import io.convoy.migration.provision.LinkProber;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Calls a provisioning program with the verb {@code probe}. An incomplete answer is a failure, not an open port. */
record ProgramLinkProber(ProvisionerProgram program) implements LinkProber {

    private static final String UNREACHABLE = "unreachableFrom";
    private static final String LARGE_PACKETS = "losesLargePacketsFrom";

    @Override
    @NeedsNoProof("It only tests connections.")
    public LinkProber.Result probe(LinkProber.Request request) {
        try {
            ProcessResult result = program.run("probe", request);
            JsonNode answer = Json.parseOrMissing(result.output());
            if (!result.isSuccess()
                    || !answer.path(UNREACHABLE).isArray()
                    || !answer.path(LARGE_PACKETS).isArray()) {
                return LinkProber.Result.failed("'probe' must print the lists " + UNREACHABLE + " and " + LARGE_PACKETS
                        + " and exit with 0 within " + DurationText.format(program.timeout()) + ". Standard error: "
                        + sanitize(result.errorOutput()));
            }
            return new LinkProber.Result(
                    readHosts(answer.path(UNREACHABLE)),
                    readHosts(answer.path(LARGE_PACKETS)),
                    Optional.of(answer.path("bytesPerSecond").asLong()).filter(rate -> rate > 0),
                    Optional.empty());
        } catch (IOException e) {
            return LinkProber.Result.failed("'probe' could not be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return LinkProber.Result.failed("Convoy was interrupted during 'probe'");
        }
    }

    private List<String> readHosts(JsonNode array) {
        return array.valueStream().map(host -> sanitize(host.asText())).toList();
    }

    private String sanitize(String text) {
        return ProgramOutput.sanitize(program.environment().maskSecrets(text, List.of()));
    }
}
