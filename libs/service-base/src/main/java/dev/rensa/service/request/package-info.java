/// Turns parameters and bodies into typed, valid values, and invalid ones into problem documents.
///
/// A resource declares a type and Bean Validation constraints. The constraints check the request, give the message and
/// appear in the OpenAPI document. A message repeats only numbers, because a text may be a secret.
@NullMarked
package dev.rensa.service.request;

import org.jspecify.annotations.NullMarked;
