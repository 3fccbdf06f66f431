/// The HTTP layer of all three services.
///
/// **A service states its differences in one bean,** which implements [HttpRules]. Everything else in this package
/// installs itself. A request passes [BodySizeGuard] and [MethodGuard] before Jakarta REST sees it, and [CallGuard]
/// once its resource method is known. [ProblemMappers] turns every exception into a problem document.
///
/// **The resource methods are the only list of routes.** [Routes] reads their annotations, so a new path needs no
/// entry anywhere else.
///
/// **The services speak only HTTP/1.1.** Their limits measure and close connections, which HTTP/2 would share between
/// unrelated requests. A client that prefers HTTP/2 falls back by itself.
@NullMarked
package dev.rensa.service.http;

import org.jspecify.annotations.NullMarked;
