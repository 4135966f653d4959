package com.example.stacks;

import io.micronaut.context.annotation.Requires;
import io.micronaut.data.annotation.Repository;
import io.micronaut.data.repository.CrudRepository;
import jakarta.inject.Singleton;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

@Singleton
@Requires(property = "stack", value = "serde-jpa")
record JpaNotes(JpaNotes.Entities entities, EntityManager manager) implements Notes {

    @Entity(name = "note")
    public static class Note {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        private Long id;

        private String text;

        public Long getId() {
            return id;
        }

        public void setId(Long id) {
            this.id = id;
        }

        public String getText() {
            return text;
        }

        public void setText(String text) {
            this.text = text;
        }
    }

    @Repository
    @Requires(property = "stack", value = "serde-jpa")
    interface Entities extends CrudRepository<Note, Long> {}

    /** Not through the repository, so that only Hibernate knows of a failure. */
    @Override
    public void add(String text) {
        manager.persist(note(text));
    }

    @Override
    public void addAndChange(String text) {
        entities.save(note("draft of " + text)).setText(text);
    }

    private static Note note(String text) {
        var note = new Note();
        note.setText(text);
        return note;
    }
}
