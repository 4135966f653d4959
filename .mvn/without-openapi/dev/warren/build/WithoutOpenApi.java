package dev.warren.build;

/**
 * Compiled into each module by the Maven profile {@code without-openapi}. Maven recompiles a module when its set of
 * source files changes, so the next regular build adds the OpenAPI parts and runs the code checks.
 */
final class WithoutOpenApi {
    private WithoutOpenApi() {}
}
