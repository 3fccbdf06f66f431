/**
 * JSON without data binding. Jackson's streaming parser loads in a fraction of the time of its object mapper, and a
 * command line pays that time with every call.
 */
@NullMarked
package dev.rensa.client.json;

import org.jspecify.annotations.NullMarked;
