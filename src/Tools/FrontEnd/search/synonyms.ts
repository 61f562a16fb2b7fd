// Readers describe a problem in other words than the book does. The words of each line stand in for each other.
import { stemOf } from "./words";

const GROUPS = `
  user customer client tenant
  server node machine instance host pod
  database db store
  cache redis memcached
  shard partition
  primary leader master
  replica follower standby secondary
  service dependency downstream api
  request call
  message event email mail notification webhook
  job cron task worker scheduled
  consumer handler subscriber
  queue backlog broker
  payment charge pay paid
  write wrote written save update change edit
  send sent publish
  run ran
  delete remove
  deploy deployment release rollout upgrade
  duplicate twice double repeat again deduplication idempotent idempotency
  lose lost loss gone missing vanish disappear
  stale old outdated behind lag
  slow latency hang stuck
  busy busier hot overloaded uneven
  fail failure error broken broke
  crash die dead down outage
  concurrent simultaneous parallel race
  wrong incorrect bad
`.trim().split("\n").map((line) => line.trim().split(" ").map(stemOf));

/** The stems of the words that mean about the same, without the word's own. */
export function synonymsOf(word: string): string[] {
  const stem = stemOf(word);
  return GROUPS.filter((group) => group.includes(stem)).flat().filter((other) => other !== stem);
}
