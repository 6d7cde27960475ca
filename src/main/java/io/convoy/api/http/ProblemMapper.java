package io.convoy.api.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.database.DatabaseFailure;
import io.convoy.inventory.file.NearestWord;
import io.convoy.program.form.JsonErrorTranslator;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Maps all exceptions of the API to problem responses. */
class ProblemMapper {

    private static final Logger LOG = Logger.getLogger(ProblemMapper.class);

    private static final Duration DATABASE_AGAIN_AFTER = Duration.ofSeconds(5);

    private final ServedForms forms;

    ProblemMapper(ServedForms forms) {
        this.forms = forms;
    }

    @ServerExceptionMapper
    Response refused(Refusal refusal, UriInfo uri) {
        return Problems.of(refusal, uri.getPath());
    }

    @ServerExceptionMapper
    Response forbidden(Forbidden forbidden, UriInfo uri) {
        return Problems.of(forbidden, uri.getPath());
    }

    @ServerExceptionMapper
    Response unreadable(MismatchedInputException mismatch, UriInfo uri) {
        return malformed(mismatch, uri);
    }

    @ServerExceptionMapper
    Response notFound(NotFoundException nothing, UriInfo uri) {
        return Problems.of(404, "There is nothing at " + uri.getPath(), uri.getPath());
    }

    @ServerExceptionMapper
    Response http(WebApplicationException failure, UriInfo uri, Request request) {
        Response answer = failure.getResponse();
        if (failure.getCause() instanceof JsonProcessingException json) {
            return malformed(json, uri);
        }
        if (answer.getStatus() < 400) {
            return answer;
        }
        String detail = detail(answer, uri.getPath(), request.getMethod());
        Response problem = Problems.of(answer.getStatus(), detail, uri.getPath());
        return answer.getStatus() == 405
                ? Response.fromResponse(problem)
                        .header(HttpHeaders.ALLOW, forms.methods(uri.getPath()))
                        .build()
                : problem;
    }

    private String detail(Response answer, String path, String method) {
        return switch (answer.getStatus()) {
            case 405 -> "This path does not know " + method + ", but " + forms.methods(path);
            case 406 ->
                "None of the types in the Accept header is available here. Available: " + forms.answered(path, method);
            case 415 -> "The body's Content-Type is not supported here: send " + forms.read(path, method);
            default -> answer.getStatusInfo().getReasonPhrase();
        };
    }

    private static Response malformed(JsonProcessingException json, UriInfo uri) {
        String detail = "The body is not the JSON that is expected here";
        Problem problem = json instanceof UnrecognizedPropertyException unknown
                ? JsonErrorTranslator.toProblem(json, unknownKey(unknown))
                : JsonErrorTranslator.toProblem(json);
        return Problems.of(400, detail, uri.getPath(), List.of(problem));
    }

    private static String unknownKey(UnrecognizedPropertyException unknown) {
        List<String> known = unknown.getKnownPropertyIds().stream()
                .map(String::valueOf)
                .sorted()
                .toList();
        return "Unknown key '" + unknown.getPropertyName() + "': "
                + NearestWord.find(unknown.getPropertyName(), known)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse("known here are " + String.join(", ", known));
    }

    /**
     * Handles a client that disconnected, as a browser does on every navigation. The response is never read and needs
     * no action, so it is logged at debug level only.
     */
    @ServerExceptionMapper
    Response left(ClosedChannelException closed, UriInfo uri) {
        LOG.debugf(closed, "The connection closed while %s was answered", uri.getPath());
        return Problems.of(503, "The connection was closed before the answer was complete", uri.getPath());
    }

    @ServerExceptionMapper
    Response unexpected(Exception failure, UriInfo uri) {
        if (DatabaseFailure.findIn(failure).isPresent()) {
            return databaseAway(failure, uri);
        }
        if (DatabaseFailure.isUnstorable(failure)) {
            return Problems.of(
                    422,
                    "A text holds the character U+0000, or a time or number is beyond what can be stored; nothing was"
                            + " changed",
                    uri.getPath());
        }
        String id = UUID.randomUUID().toString();
        LOG.errorf(failure, "Answering %s failed; the client received error id %s", uri.getPath(), id);
        String detail = "Convoy failed to answer. See its log for error " + id;
        return Problems.of(500, detail, uri.getPath());
    }

    /**
     * Returns a 503 response. The request is logged at debug level only, because the outage itself is logged elsewhere
     * and polling clients would flood the log.
     */
    private static Response databaseAway(Exception failure, UriInfo uri) {
        LOG.debugf(failure, "Answering %s failed because the database does not work", uri.getPath());
        String detail =
                "Convoy's database does not work, see GET /q/health/ready. Your request may or may not have been"
                        + " carried out: check when the database works again";
        return Response.fromResponse(Problems.of(503, detail, uri.getPath()))
                .header(HttpHeaders.RETRY_AFTER, DATABASE_AGAIN_AFTER.toSeconds())
                .build();
    }
}
