package dev.warren.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.starter.Format8Check;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;

/** The values of {@code warren.json}, which chooses the mapper for events. */
enum ApplicationJson {
    DEFAULT,
    APPLICATION,
    FORMAT_8;

    private static final boolean HAS_JACKSON_3 =
            ClassUtils.isPresent("tools.jackson.databind.ObjectMapper", ApplicationJson.class.getClassLoader());

    private static final boolean HAS_BOOT_4 = ClassUtils.isPresent(
            "org.springframework.amqp.support.converter.JacksonJsonMessageConverter",
            ApplicationJson.class.getClassLoader());

    /** @param chosen null if the property is not set */
    static void apply(@Nullable ApplicationJson chosen, FrameworkHooks service, ListableBeanFactory beans) {
        if (chosen == null) {
            new Format8Check(service).requireProperty("format-8");
        } else if (chosen != FORMAT_8) {
            new Format8Check(service).requireSameHeaders(/* checksTypes= */ true);
        }
        CheckedCodec own = chosen == APPLICATION ? ofApplication(beans) : ofWarren(chosen == null && HAS_BOOT_4);
        var converter = chosen == DEFAULT ? Optional.<ApplicationConverter>empty() : ApplicationConverter.find(beans);
        service.codec(converter.isPresent() ? new ConverterCodec(own, converter.get(), chosen == FORMAT_8) : own);
    }

    private static CheckedCodec ofWarren(boolean othersUseJackson3) {
        return HAS_JACKSON_3 ? new BothJacksonsCodec(othersUseJackson3) : Jackson2Codec.byDefault();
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
