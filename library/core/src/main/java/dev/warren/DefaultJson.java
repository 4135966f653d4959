package dev.warren;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.warren.messaging.encoding.ZoneIds;

/** The mapper for events, unless the application supplies one with {@link WarrenBuilder#json}. */
final class DefaultJson {

    private DefaultJson() {}

    static ObjectMapper mapper() {
        return JsonMapper.builder()
                .findAndAddModules()
                // A shaded jar may have lost the service files of these two. Jackson ignores a second registration.
                .addModules(new Jdk8Module(), new JavaTimeModule(), ZoneIds.module())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
    }
}
