/// Answers the questions of the API and the pages from the index, the history and the nodes.
@NullMarked
package dev.rensa.explorer.api.query;

import org.jspecify.annotations.NullMarked;
