/// The routes about old blocks, and the problems of calls for deleted ones.
@NullMarked
package dev.rensa.node.api.history;

import org.jspecify.annotations.NullMarked;
