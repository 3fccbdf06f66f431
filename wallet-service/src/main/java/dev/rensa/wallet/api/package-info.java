/// The wallet's REST API. This package has the rules for all routes, and each subject has a package inside.
///
/// **A subject has its resources, bodies and views.** `…Bodies` are requests, and a `…Reader` converts them. `…Views`
/// are responses, and a `…Presenter` makes them. OpenAPI publishes the names of resources and records, so they stay.
///
/// **A request gets its thread when its body has arrived.** Bodies of up to 4 KiB, which a transfer never
/// exceeds, are read on the event loop first. Starting the virtual thread earlier cost a fifth of the event
/// loop's time.
@NullMarked
package dev.rensa.wallet.api;

import org.jspecify.annotations.NullMarked;
