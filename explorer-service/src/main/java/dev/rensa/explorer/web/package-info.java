/// Pages for people, rendered on the server.
///
/// **Every page is complete without scripts.** Search engines, screen readers and text browsers get the same
/// content. When an event arrives, a script loads the same page again and replaces the changed parts
/// (`data-live`) by their keys, so focus and scroll position stay. Only the map of nodes and the growing tree
/// are drawn by JavaScript. Charts read their numbers from the tables beside them. All scripts come from the
/// explorer itself, and the security policy permits no other host.
///
/// **A live page receives only its changed lines** ([dev.rensa.explorer.web.PageChanges]). The compressed page after
/// every block would still cost more than 5 MB per hour. The map reads its data from the page for the same reason.
///
/// **The wallet's names stay in the browser.** They arrive in the fragment of a link, which no server receives.
@NullMarked
package dev.rensa.explorer.web;

import org.jspecify.annotations.NullMarked;
