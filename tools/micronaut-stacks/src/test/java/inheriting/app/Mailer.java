package inheriting.app;

import com.example.stacks.UnseenListenersTest.Placed;
import dev.warren.micronaut.WarrenListener;

abstract class Mailer {
    @WarrenListener
    void mail(Placed placed) {}

    static class Smtp extends Mailer {}
}
