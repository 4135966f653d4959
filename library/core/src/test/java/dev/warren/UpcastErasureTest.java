package dev.warren;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class UpcastErasureTest {

    @Event("member.left.v1")
    record Left(UUID member) {}

    @Event("member.erased.v1")
    record ErasedV1(UUID member) {}

    @Event("member.erased.v2")
    record Erased(UUID member) {}

    private final WarrenBuilder club = Warren.service("club")
            .erasesSubjectOn(Erased.class)
            .upcast(ErasedV1.class, Erased.class, it -> new Erased(it.member()))
            .on(Erased.class, (it, transaction) -> {});

    @Test
    void an_event_with_another_name_cannot_be_upcast_to_the_erasing_event() {
        club.upcast(Left.class, ErasedV1.class, it -> new ErasedV1(it.member()));

        assertThatIllegalArgumentException()
                .isThrownBy(club::start)
                .withMessageContainingAll("member.left.v1", "would not erase");
    }

    @Test
    void an_old_version_of_it_can() {
        assertThatIllegalArgumentException().isThrownBy(club::start).withMessageContaining("has no database");
    }
}
