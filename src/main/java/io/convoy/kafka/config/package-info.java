/** The settings that new brokers are ordered with, and their comparison with the settings that the brokers then have. */
@NullMarked
package io.convoy.kafka.config;

import org.jspecify.annotations.NullMarked;
