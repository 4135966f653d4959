package dev.warren.spring.clinic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.warren.spring.WarrenTemplate;
import dev.warren.spring.WarrenTester;
import dev.warren.spring.clinic.Clinic.VisitBooked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.MockMvc;

@WebMvcTest
@Isolated
@Tag("slow")
class WebSliceTest {

    /** The second repetition shows that the recording is cleared. */
    @RepeatedTest(2)
    void a_controller_publishes_without_any_configuration(@Autowired MockMvc http, @Autowired WarrenTester warren)
            throws Exception {
        http.perform(post("/visits")).andExpect(status().isOk());

        assertThat(warren.published(VisitBooked.class)).extracting(it -> it.pet).containsExactly("Leo");
    }

    @Nested
    class WithAMock {

        @MockitoBean
        WarrenTemplate template;

        @Test
        void the_mock_replaces_the_recording_template(@Autowired MockMvc http) throws Exception {
            http.perform(post("/visits")).andExpect(status().isOk());

            Mockito.verify(template).publish(Mockito.any(VisitBooked.class));
        }
    }
}
