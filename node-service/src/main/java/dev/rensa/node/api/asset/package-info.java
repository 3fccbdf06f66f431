/// The answers about assets. The calendar in the state gives the totals of any day, so no answer reads all lots.
@NullMarked
package dev.rensa.node.api.asset;

import org.jspecify.annotations.NullMarked;
