package io.macula.gossip.service.config;

import java.time.Clock;

import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.concurrent.OwnedThreads;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.message.MessageCodec;
import io.macula.gossip.transport.Transport;

import org.springframework.scheduling.TaskScheduler;

/**
 * The objects that a service works with.
 */
public record Collaborators(Transport transport, AnnouncementFormat format, LinkEncryption encryption,
		MessageCodec codec, TaskScheduler taskScheduler, OwnedThreads threads, Clock clock) {
}
