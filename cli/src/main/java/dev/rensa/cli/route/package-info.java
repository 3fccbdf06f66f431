/** How a URL is reached: proxies, certificate authorities and host names, with the variables that curl reads. */
@NullMarked
package dev.rensa.cli.route;

import org.jspecify.annotations.NullMarked;
