/**
 * Integrates Warren with Spring Boot: {@link dev.warren.spring.WarrenTemplate} publishes events, and methods annotated
 * with {@link dev.warren.spring.WarrenListener} consume them.
 *
 * <h2>JSON</h2>
 *
 * <p>By default, {@code spring.jackson.*} does not change the messages. Warren's mapper is Jackson 2, or on Spring Boot
 * 4 Jackson 3 for a class with Jackson 3's annotations. With {@code warren.json=application}, Warren uses the
 * application's Jackson 3 mapper bean, or else its Jackson 2 bean.
 *
 * <p>Messages from an existing queue are read with the application's Spring AMQP {@code MessageConverter}, unless
 * {@code warren.json} is {@code default} or a customizer sets a mapper. On Spring Boot 4 without a converter, they are
 * read with Jackson 3, or with Jackson 2 if that fails or the class has Jackson 2's {@code databind} annotations. With
 * {@code warren.json=default}, a message for an existing exchange gets no headers from the {@code RabbitTemplate}.
 *
 * <h2>Kotlin</h2>
 *
 * <p>Prefer {@code warren.json=application} with {@code jackson-module-kotlin}. Otherwise, on Spring Boot 4, Jackson 2
 * writes each Kotlin class that has neither a value class nor Jackson 3's annotations. It writes {@code isPaid} as
 * {@code paid}, and ignores annotations on constructor parameters. Warren reads those forms, but other consumers need
 * {@code @get:JsonProperty}.
 *
 * <p>Use {@code java.time.Duration}, because a {@code kotlin.time.Duration} becomes a dead letter. With value classes,
 * DevTools needs {@code restart.include.kotlin=/jackson-module-kotlin} in {@code META-INF/spring-devtools.properties}.
 *
 * <h2>Application events</h2>
 *
 * <p>Warren stores an event of {@code publishEvent} in the caller's transaction, before Spring's listeners receive it.
 * One that is published after the commit gets its own transaction. An object that a listener has received is not sent
 * again. An enum constant or a Kotlin {@code object} counts as a new event in a new transaction, so a listener must not
 * pass it on there. An {@code ApplicationEvent} with its own fields sends an empty object for its source.
 *
 * <h2>Beside Spring AMQP</h2>
 *
 * <p>On Spring Boot 4, add {@code spring-boot-starter-amqp}, which is {@code spring-boot-starter-rabbitmq} in 4.2, if
 * your code needs settings such as {@code spring.rabbitmq.listener.*} or classes such as
 * {@code ConnectionFactoryCustomizer}. Configure TLS with {@code spring.rabbitmq.ssl.*}. A
 * {@code CachingConnectionFactory} that you create from an {@code amqps} URI trusts every certificate authority with an
 * amqp-client before 5.33.
 *
 * <p>The health indicator {@code rabbit} stays off, unless a health group names it or
 * {@code management.health.rabbit.enabled} is true. On Spring Boot 3 it is also on if your beans use Spring AMQP, and
 * Flyway stays off unless your application uses it. The starter works with lazy initialization, DevTools restarts and
 * AOT processing.
 *
 * <p>Warren has no equivalent of a default {@code @RabbitHandler} for unknown types. Pass the headers of a
 * post-processor that you gave to {@code convertAndSend} to {@code publish} instead. For a body that is not JSON, keep
 * the {@code @RabbitListener}, make it {@code @Transactional}, and publish an event from it.
 */
@NullMarked
package dev.warren.spring;

import org.jspecify.annotations.NullMarked;
