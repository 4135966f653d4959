package dev.warren.languages

import dev.warren.Event
import dev.warren.spring.WarrenListener
import kotlinx.coroutines.delay
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.transaction.annotation.Transactional

@Event("lang.booked.v1")
data class Booked(val id: String, val isPaid: Boolean, val seats: Int = 1, val note: String? = null)

/** Kotlin gives it a constructor without parameters, so Jackson 2 can create it without reading all of it. */
@Event("lang.defaulted.v1")
data class Defaulted(val id: String = "", val isPaid: Boolean = false)

enum class Cabin {
    FIRST;

    override fun toString() = "First class"
}

@JvmInline
value class Seat(val label: String)

@Event("lang.boarded.v1")
data class Boarded(val id: String, val eTicket: String?, val cabin: Cabin)

@Event("lang.seated.v1")
data class Seated(val id: String, val seat: Seat?)

fun seated() = Seated("s", Seat("1A"))

@Event("lang.awaited.v1")
data class Awaited(val id: String, val fails: Boolean)

open class KotlinListeners(private val database: JdbcTemplate) {
    private fun note(value: Any) = database.update("insert into notes values (?)", value.toString())

    @WarrenListener
    open fun on(booked: Booked) {
        note(booked)
    }

    @WarrenListener
    open fun on(defaulted: Defaulted) {
        note(defaulted)
    }

    @WarrenListener
    open fun on(boarded: Boarded) {
        note(boarded)
    }

    @WarrenListener
    open fun on(seated: Seated) {
        note(seated)
    }

    @WarrenListener(retries = 0)
    @Transactional
    open suspend fun on(awaited: Awaited) {
        delay(5)
        note(awaited)
        check(!awaited.fails) { "failed after the delay" }
    }
}
