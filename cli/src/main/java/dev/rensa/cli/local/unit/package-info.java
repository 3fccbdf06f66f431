/**
 * Runs the services of a folder under systemd. A unit asks the launcher for its command line at each start. A line
 * in the unit itself would keep the trusted block from before a restore, and could start with half a restore.
 */
@NullMarked
package dev.rensa.cli.local.unit;

import org.jspecify.annotations.NullMarked;
