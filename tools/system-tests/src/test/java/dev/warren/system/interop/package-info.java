/** Tests with clients that were not written for Warren. */
package dev.warren.system.interop;
