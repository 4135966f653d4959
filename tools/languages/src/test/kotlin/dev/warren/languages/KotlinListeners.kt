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

    @WarrenListener(retries = 0)
    @Transactional
    open suspend fun on(awaited: Awaited) {
        delay(5)
        note(awaited)
        check(!awaited.fails) { "failed after the delay" }
    }
}
