package dev.warren;

import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.handlers.Invocation;
import java.util.function.Function;

/** Calls the application's handler with its event, which is where the path of a message ends. */
sealed interface HandlerBody extends HandlerDefinition.Body {

    record Transactional<E>(
            Class<E> event,
            HandlerBuilder.Transactional<? super E> handler,
            Function<Invocation, HandlerTransaction> transactions)
            implements HandlerBody {
        @Override
        public void call(Invocation call) throws Exception {
            handler.handle(event.cast(call.event()), transactions.apply(call));
        }
    }

    record NonTransactional<E>(
            Class<E> event,
            HandlerBuilder.NonTransactionalWithWarren<? super E> handler,
            Function<Invocation, HandlerTransaction> transactions)
            implements HandlerBody {
        @Override
        public void call(Invocation call) throws Exception {
            handler.handle(
                    event.cast(call.event()),
                    call.message(),
                    transactions.apply(call).warren());
        }
    }
}
