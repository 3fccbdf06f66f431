/**
 * What the wallet answers. A view reads its fields from the JSON when they are asked for. New fields of the wallet
 * therefore break nothing, and new methods change no constructor.
 */
@NullMarked
package dev.rensa.client.view;

import org.jspecify.annotations.NullMarked;
