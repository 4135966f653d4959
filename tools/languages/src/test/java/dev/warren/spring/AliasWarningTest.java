package dev.warren.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.languages.ParamRenamed;
import dev.warren.languages.OptionalCoupon;
import dev.warren.messaging.encoding.MessageSource;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.slf4j.LoggerFactory;

class AliasWarningTest {

    private final BothJacksonsCodec codec = new BothJacksonsCodec(true);

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1 | true  | ParamRenamed    | {"order":"A","discountCode":"SECRET"}
            1 | true  | Nested          | {"lines":[{"order":"A","discountCode":"SECRET"}]}
            1 | true  | RequiredRenamed | {"orderId":"SECRET","paid":true}
            1 | true  | ThrowingRenamed | {"amount":5}
            0 | false | ParamRenamed    | {"order":"A","discountCode":"SECRET"}
            0 | true  | ParamRenamed    | {"order":"A","coupon":"TEN","discountCode":"SECRET"}
            0 | true  | SameNames       | {"coupon":"a","discountCode":"b","line":{"order":"A"}}
            0 | true  | Capitals        | {"paid":true,"etag":"e"}
            0 | true  | DeclaredAlias   | {"voucher":"SECRET"}
            """)
    void each_parameter_that_another_service_fills_by_its_kotlin_name_is_named_once(
            int warnings, boolean isOtherService, String type, String json) throws Exception {
        var logger = (Logger) LoggerFactory.getLogger(AliasWarning.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        MessageSource.IS_OTHER_SERVICE.set(isOtherService);
        try {
            for (int i = 0; i < 2; i++) {
                codec.read(json.getBytes(UTF_8), Class.forName("dev.warren.languages." + type));
            }
        } finally {
            MessageSource.IS_OTHER_SERVICE.remove();
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .map(ILoggingEvent::getFormattedMessage)
                .hasSize(warnings)
                .allSatisfy(it -> assertThat(it).contains("Renamed is also filled").doesNotContain("SECRET"));
    }

    @Test
    void the_kotlin_name_can_win_if_another_property_has_the_declared_name() throws IOException {
        String json = """
                {"line":{"coupon":"declared","discountCode":"other","order":"A"}}""";

        assertThat(codec.read(json.getBytes(UTF_8), OptionalCoupon.class))
                .isEqualTo(new OptionalCoupon(null, new ParamRenamed("A", "other")));
    }
}
