package org.mesohub.node.delivery;

/**
 * One file for a recipient.
 *
 * @param name unique, and later than those of the files that it corrects
 * @param summary what it holds, for people
 */
@SuppressWarnings("ArrayRecordComponent")
record Parcel(String name, String mediaType, byte[] content, String summary) {}
