/// The trace ids of W3C Trace Context, by which an operator finds one request in answers, logs and webhooks.
///
/// **A service carries the id, and records no spans.** Quarkus' OpenTelemetry would add its SDK and exporters to every
/// program. While that SDK is off, it makes no ids, so the default settings would still need this package.
@NullMarked
package dev.rensa.service.trace;

import org.jspecify.annotations.NullMarked;
