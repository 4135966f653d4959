package dev.warren.system;

import static com.tngtech.archunit.core.domain.JavaModifier.PROTECTED;
import static com.tngtech.archunit.core.domain.JavaModifier.PUBLIC;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The library's API is its public types outside the packages named {@code internal}. */
@Tag("slow")
class ApiTest {

    @Test
    void an_api_type_shows_no_internal_type() {
        JavaClasses library = new ClassFileImporter()
                .withImportOption(new DoNotIncludeTests())
                .withImportOption(it -> it.contains("/library/") || it.contains("/events-schema/"))
                .importPackages("dev.warren");
        List<JavaClass> api = library.stream().filter(ApiTest::isApi).toList();

        assertThat(api).map(JavaClass::getSimpleName).contains("Warren", "SagaDefinition", "TestBroker");
        assertThat(api.stream().flatMap(ApiTest::exposures)).isEmpty();
    }

    /** This reads sources, because the examples are not on this class path. */
    @Test
    void the_services_and_the_examples_use_nothing_internal() throws IOException {
        List<Path> programs = Stream.concat(Sources.ofProduct().stream(), Sources.ofExamples().stream())
                .filter(it -> it.toString().matches("\\.\\./\\.\\./(\\w+-service|events-schema|examples)/.*"))
                .toList();

        assertThat(programs).map(it -> it.getName(2).toString()).contains("order-service", "examples");
        assertThat(programs)
                .allSatisfy(file -> assertThat(Files.readString(file))
                        .as("%s", file)
                        .doesNotContainPattern("dev\\.warren[.\\w]*\\.internal\\."));
    }

    private static Stream<String> exposures(JavaClass type) {
        Stream<JavaClass> supertypes = Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream())
                .map(JavaType::getAllInvolvedRawTypes)
                .flatMap(it -> it.stream());
        Stream<JavaClass> inSignatures = type.getMembers().stream()
                .filter(it ->
                        it.getModifiers().contains(PUBLIC) || it.getModifiers().contains(PROTECTED))
                .flatMap(it -> it.getAllInvolvedRawTypes().stream());
        return Stream.concat(supertypes, inSignatures)
                .filter(ApiTest::isInternal)
                .map(it -> type.getName() + " shows " + it.getName());
    }

    /** A name that begins with a dollar sign is that of a class which Micronaut generates. */
    private static boolean isApi(JavaClass type) {
        return type.getModifiers().contains(PUBLIC)
                && !isInternal(type)
                && !type.getName().contains(".$")
                && type.getEnclosingClass().map(ApiTest::isApi).orElse(true);
    }

    private static boolean isInternal(JavaClass type) {
        return type.getName().matches("dev\\.warren[.\\w]*\\.internal\\..*");
    }
}
