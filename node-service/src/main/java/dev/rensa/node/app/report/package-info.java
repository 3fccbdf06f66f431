/// Reports what the node's logic does as metrics, events and log lines.
@NullMarked
package dev.rensa.node.app.report;

import org.jspecify.annotations.NullMarked;
