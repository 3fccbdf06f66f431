/// Edits the list of members, and finds members by name. A node only reads its list, so no API can change it.
@NullMarked
package dev.rensa.cli.member;

import org.jspecify.annotations.NullMarked;
