package statics.app;

import com.example.stacks.UnseenListenersTest.Placed;
import dev.warren.micronaut.WarrenListener;

class Counter {
    @WarrenListener
    static void count(Placed placed) {}
}
