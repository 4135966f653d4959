package dev.warren.edge.gateway;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpStatus;

/** The errors that the gateway returns itself. */
final class GatewayProblems {

    private GatewayProblems() {}

    static ProblemException tooLarge(long limit) {
        return new ProblemException(
                HttpStatus.REQUEST_ENTITY_TOO_LARGE,
                Codes.BODY_TOO_LARGE,
                "The request body exceeds the limit of %s bytes for this route. Send a smaller body".formatted(limit));
    }

    static ProblemException incompleteBody() {
        return new ProblemException(
                HttpStatus.BAD_REQUEST, Codes.MALFORMED_REQUEST, "The request body is incomplete. Send the whole body");
    }

    static ProblemException noInstance(String service) {
        return new ProblemException(
                HttpStatus.SERVICE_UNAVAILABLE,
                Codes.NO_INSTANCE,
                "No instance of " + service + " is reachable, and nothing was changed. Try again in a few seconds");
    }

    static ProblemException badGateway(String service) {
        return new ProblemException(
                HttpStatus.BAD_GATEWAY,
                Codes.BAD_GATEWAY,
                "The connection to " + service + " failed, but the request may have been processed. Check"
                        + " its result before you send it again");
    }

    static ProblemException timeout(String service) {
        return new ProblemException(
                HttpStatus.GATEWAY_TIMEOUT,
                Codes.GATEWAY_TIMEOUT,
                service + " did not respond in time, but may still process the request."
                        + " Check its result before you send it again");
    }
}
