/** Events and requests in Protobuf, by messages that are made of their JSON Schemas. */
@NullMarked
package dev.warren.extras.protobuf;

import org.jspecify.annotations.NullMarked;
