// Stands in for the modules that the Redis 8 image bundles, with the behaviour that matters for a restore:
// - TS.CREATE makes a key of a module type. A snapshot holds its rule from TS.CREATERULE, but DUMP does not.
// - FT.CREATE makes an index outside the keys. Every snapshot holds the number of indexes, and FLUSHALL drops them.
//   With any argument, the module leaves that number out.
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int (*get_api)(const char *, void *);
static void *api(const char *name) {
  void *function;
  get_api(name, &function);
  return function;
}
#define CALL(result, name, ...) ((result (*)())api("RedisModule_" #name))(__VA_ARGS__)

typedef struct { char rule[64]; } Series;
static void *series_type;
static uint64_t indexes;
static pid_t server;

static void *load(void *io, int version) {
  Series *series = malloc(sizeof(Series));
  char *saved = CALL(char *, LoadStringBuffer, io, NULL);
  memcpy(series, saved, sizeof(Series));
  CALL(void, Free, saved);
  return series;
}
static void save(void *io, Series *series) {
  CALL(void, SaveStringBuffer, io, getpid() == server ? &(Series){0} : series, sizeof(Series));
}
static int load_indexes(void *io, int version, int when) {
  indexes = CALL(uint64_t, LoadUnsigned, io);
  return 0;
}
static void save_indexes(void *io, int when) { CALL(void, SaveUnsigned, io, indexes); }
static void drop_indexes(void) { indexes = 0; }
static void report(void *info, int crashed) {
  CALL(int, InfoAddSection, info, "index");
  CALL(int, InfoAddFieldULongLong, info, "number_of_indexes", indexes);
}

static void *open_key(void *context, void *name) {
  CALL(void, AutoMemory, context);
  return CALL(void *, OpenKey, context, name, 3);
}
static Series *series_at(void *context, void *name) { return CALL(Series *, ModuleTypeGetValue, open_key(context, name)); }
static int ok(void *context) { return CALL(int, ReplyWithSimpleString, context, "OK"); }

static int create_index(void *context, void **words, int count) {
  indexes++;
  return ok(context);
}
static int create_series(void *context, void **words, int count) {
  CALL(int, ModuleTypeSetValue, open_key(context, words[1]), series_type, calloc(1, sizeof(Series)));
  return ok(context);
}
static int create_rule(void *context, void **words, int count) {
  strncpy(series_at(context, words[1])->rule, CALL(char *, StringPtrLen, words[2], NULL), sizeof(Series) - 1);
  return ok(context);
}
static int describe(void *context, void **words, int count) {
  char *rule = series_at(context, words[1])->rule;
  CALL(int, ReplyWithArray, context, 2L);
  CALL(int, ReplyWithSimpleString, context, "rules");
  CALL(int, ReplyWithArray, context, *rule ? 1L : 0L);
  if (!*rule) return 0;
  CALL(int, ReplyWithArray, context, 4L);
  CALL(int, ReplyWithCString, context, rule);
  CALL(int, ReplyWithLongLong, context, 60000LL);
  CALL(int, ReplyWithSimpleString, context, "AVG");
  return CALL(int, ReplyWithLongLong, context, 0LL);
}

int RedisModule_OnLoad(void **context, void **arguments, int count) {
  struct {
    uint64_t version;
    void *load, *save, *rewrite, *usage, *digest, *free, *load_aux, *save_aux;
    int when;
  } methods = {2, load, save, NULL, NULL, NULL, free, load_indexes, save_indexes, count == 0};
  struct { uint64_t id, version; } flush = {2, 1};
  get_api = context[0];
  server = getpid();
  CALL(void, SetModuleAttribs, context, "search", 1, 1);
  series_type = CALL(void *, CreateDataType, context, "TSDB-TYPE", 0, &methods);
  CALL(int, SubscribeToServerEvent, context, flush, drop_indexes);
  CALL(int, RegisterInfoFunc, context, report);
  CALL(int, CreateCommand, context, "ft.create", create_index, "write", 0, 0, 0);
  CALL(int, CreateCommand, context, "ts.create", create_series, "write", 1, 1, 1);
  CALL(int, CreateCommand, context, "ts.createrule", create_rule, "write", 1, 2, 1);
  CALL(int, CreateCommand, context, "ts.info", describe, "readonly", 1, 1, 1);
  return 0;
}
