/** SKELETON */

export function show() {}
