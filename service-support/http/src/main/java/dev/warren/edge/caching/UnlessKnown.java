package dev.warren.edge.caching;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Documents in OpenAPI that an operation responds through {@link Conditional}. */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
@Parameter(name = "If-None-Match", in = ParameterIn.HEADER)
@ApiResponse(
        responseCode = "200",
        description = "The current state of the resource. The ETag header holds its version.",
        headers = @Header(name = "ETag"),
        useReturnTypeSchema = true)
@ApiResponse(
        responseCode = "304",
        description = "The resource has not changed since the version in If-None-Match.",
        headers = @Header(name = "ETag"))
public @interface UnlessKnown {}
