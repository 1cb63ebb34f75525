/* Replaces src/winport.h and src/winport.c of ZooKeeper's C client, which assume MSVC. MinGW has real pthreads, whose
 * names the client's own emulation would collide with. */
#pragma once

#include <winsock2.h>
#include <ws2tcpip.h>

#include <errno.h>
#include <io.h>
#include <process.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "quick_refusal.h"
#include "winconfig.h"

#define close closesocket
#define connect(socket, peer, size) (refuse_quickly_on_loopback(socket, peer), connect(socket, peer, size))
#define localtime_r(time, result) localtime_s(result, time)
#define drand48() ((double)rand() / RAND_MAX)
#define Win32WSACleanup WSACleanup
/* At the end of the stream the client checks the last error, which a successful call need not reset. */
#define recv(...) (WSASetLastError(0), recv(__VA_ARGS__))

static inline int Win32WSAStartup(void) {
  WSADATA data;
  return WSAStartup(MAKEWORD(2, 2), &data);
}
