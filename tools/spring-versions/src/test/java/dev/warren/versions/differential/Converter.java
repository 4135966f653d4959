package dev.warren.versions.differential;

import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** How the application converts messages. The classes depend on the version of Spring Boot. */
enum Converter {
    SNAKE_CASE_BEAN("SNAKE_CASE"),
    /** Jackson 2 with Spring AMQP's defaults, which is set on the container factory and is no bean. */
    IN_THE_FACTORY("LOWER_CAMEL_CASE"),
    CAMEL_CASE_BEAN("LOWER_CAMEL_CASE"),
    PASCAL_CASE_BEAN("UPPER_CAMEL_CASE");

    private static final String JACKSON_3 = "tools.jackson.databind.json.JsonMapper";

    final String naming;

    Converter(String naming) {
        this.naming = naming;
    }

    MessageConverter create(BeanFactory beans) {
        if (this == IN_THE_FACTORY) {
            return BeanUtils.instantiateClass(converter("Jackson2"), MessageConverter.class);
        }
        boolean isBoot4 = ClassUtils.isPresent(JACKSON_3, null);
        var mapper = ClassUtils.resolveClassName(isBoot4 ? JACKSON_3 : "com.fasterxml.jackson.databind.ObjectMapper", null);
        try {
            return (MessageConverter)
                    converter(isBoot4 ? "Jackson" : "Jackson2").getConstructor(mapper).newInstance(beans.getBean(mapper));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Class<?> converter(String library) {
        return ClassUtils.resolveClassName(
                "org.springframework.amqp.support.converter.%sJsonMessageConverter".formatted(library), null);
    }
}
