package dev.warren.edge.caching;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Documents in OpenAPI that an operation checks {@link IfMatch}. */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
@Parameter(name = "If-Match", in = ParameterIn.HEADER)
@ApiResponse(
        responseCode = "412",
        description = "The resource has changed and no longer matches If-Match. Read it again.")
public @interface UnlessChanged {}
