package dev.warren.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.WarrenBuilder;
import dev.warren.messaging.encoding.CheckedCodec;
import dev.warren.messaging.encoding.Jackson2Codec;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** The values of {@code warren.json}, which chooses the mapper for events. */
enum ApplicationJson {
    DEFAULT,
    APPLICATION;

    private static final boolean HAS_JACKSON_3 =
            ClassUtils.isPresent("tools.jackson.databind.ObjectMapper", ApplicationJson.class.getClassLoader());

    void applyTo(WarrenBuilder service, BeanFactory beans) {
        if (this == APPLICATION) {
            service.checkedCodec(ofApplication(beans));
        } else if (HAS_JACKSON_3) {
            service.checkedCodec(new BothJacksonsCodec());
        }
    }

    /** Prefers Jackson 3, as Spring Boot 4 does if an application has both. */
    private static CheckedCodec ofApplication(BeanFactory beans) {
        CheckedCodec jackson3 = HAS_JACKSON_3 ? Jackson3Codec.ofApplication(beans) : null;
        if (jackson3 != null) {
            return jackson3;
        }
        ObjectMapper mapper = beans.getBeanProvider(ObjectMapper.class).getIfAvailable();
        if (mapper == null) {
            throw new IllegalStateException("warren.json is \"application\", but the application has no Jackson"
                    + " ObjectMapper bean. Add spring-boot-starter-json, define a mapper, or remove the property");
        }
        return new Jackson2Codec(mapper);
    }
}
