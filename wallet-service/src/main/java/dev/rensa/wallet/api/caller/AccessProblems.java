package dev.rensa.wallet.api.caller;

import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.security.ForbiddenException;
import io.quarkus.security.UnauthorizedException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Problem documents for failed authentication and authorisation, which the framework would map itself. */
class AccessProblems {

    private static final String CHALLENGE = "ApiKey realm=\"rensa-wallet\"";

    private final KeyRing ring;
    private final KeylessAccess keyless;

    AccessProblems(KeyRing ring, Nodes nodes) {
        this.ring = ring;
        this.keyless = new KeylessAccess(nodes::network);
    }

    @ServerExceptionMapper
    Response unknown(UnauthorizedException e) {
        if (ring.isOpen()) {
            return ProblemResponses.of(keyless.refusal());
        }
        return challenge(
                WalletProblem.CREDENTIALS_REQUIRED,
                "this call needs an API key in the header " + AccessSettings.KEY_HEADER
                        + ", or a token if OIDC is enabled");
    }

    @ServerExceptionMapper
    Response wrong(AuthenticationFailedException e) {
        return challenge(
                WalletProblem.CREDENTIALS_REFUSED,
                "the API key or token is not valid here: it may be mistyped, revoked or expired");
    }

    @ServerExceptionMapper
    Response forbidden(ForbiddenException e) {
        return ProblemResponses.of(new ProblemException(
                WalletProblem.ROLE_MISSING,
                "this caller's role does not allow this call: /q/openapi names the role that each call needs"));
    }

    private static Response challenge(WalletProblem code, String detail) {
        return ProblemResponses.of(
                new ProblemException(code, detail).withHeader(HttpHeaders.WWW_AUTHENTICATE, CHALLENGE));
    }
}
