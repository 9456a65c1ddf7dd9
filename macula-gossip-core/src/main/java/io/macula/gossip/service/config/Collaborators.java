package io.macula.gossip.service.config;

import java.time.Clock;

import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.transport.Transport;

import org.springframework.scheduling.TaskScheduler;

/**
 * The infrastructure that the builder gives a service, as opposed to its plain settings.
 *
 * @param transport creates the sockets and links, and gives the monotonic time
 * @param format encodes and decodes announcements
 * @param encryption encrypts links with the key
 * @param codec converts the application's messages to and from terms
 * @param taskScheduler runs the gossip loop
 * @param threads creates all other threads
 * @param clock the wall clock, for the times that the API reports
 */
public record Collaborators(Transport transport, AnnouncementFormat format, LinkEncryption encryption,
		MessageCodec codec, TaskScheduler taskScheduler, OwnedThreads threads, Clock clock) {
}
