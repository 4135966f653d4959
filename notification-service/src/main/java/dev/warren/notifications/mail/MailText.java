package dev.warren.notifications.mail;

/** The words of one mail. */
public record MailText(String subject, String plain, String html) {}
