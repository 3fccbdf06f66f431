/// What the services add to their OpenAPI documents.
///
/// **The documents are written for generators of clients.** They have no `not`, no choice between objects, and no
/// closed
/// enumeration in an answer. Rules between fields are sentences.
///
/// **The texts of fields are in properties files,** which [ReferenceFilter] reads. As annotations they would hide the
/// records, and a common field would repeat its text.
@NullMarked
package dev.rensa.service.description;

import org.jspecify.annotations.NullMarked;
