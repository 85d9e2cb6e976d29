/*
 * A model of the ordering protocol, for Spin. Terms and section numbers are those of PROTOCOL.md, whose §11 lists
 * what the model omits. tests/model/check.py sets these bounds:
 *
 *   MEMBERS   The number of replicas, 3 or 4. They are numbered from 0.
 *   VOTERS    How many of them vote at first. The others follow the log without counting.
 *   OWNERS    The owners in each view: 1 for a fixed sequencer, and more for a rotation.
 *   TERMS     The highest term, at most 4. Member 0 leads term 1, whose view is committed at index 0.
 *   BATCHES   The number of entries with requests, in all terms together.
 *   CHANGES   The number of membership changes.
 *   CRASHES   The number of crashes.
 *   READS     0 to omit reads, so that a stale read does not hide another violation.
 *   BUG       The rule that this run breaks on purpose, or no_bug.
 *
 * The network is a record of what has been sent. A member can act on a message at any later time, repeatedly or never.
 * That covers delay, reordering, duplication, loss and partitions. There are no clocks, so any timeout can fire.
 */

mtype = { follower, candidate, leader };
mtype = {
  no_bug, skipped_recovery, ack_from_another_term, ack_before_sync, restarted_owner, overlapping_changes,
  read_without_quorum, read_trusts_leader, read_under_old_config, read_trusts_match_index, read_before_apply
};

#define INDEXES (BATCHES + CHANGES + TERMS - 1)

/* A set of members has one bit for each. */
#define ONLY(m)                (1 << (m))
#define HAS(set, m)            ((set) >> (m) & 1)
#define SIZE(set)              (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3))
#define IS_QUORUM(set, voters) (2 * SIZE((set) & (voters)) > SIZE(voters))
#define NO_MEMBER              MEMBERS
#define MAX(a, b)              ((a) > (b) -> (a) : (b))

/* ---- State ------------------------------------------------------------------------------------------------------ */

/* An entry needs no payload: its index and term identify it, because create() asserts that it is created only once. */
typedef Log {
  byte last;
  byte term[INDEXES + 1];
  byte voters[INDEXES + 1]  /* The configuration at each index. A configuration entry changes it. */
}

typedef Replica {
  mtype role;
  byte promise;
  Log log;
  byte match;
  byte commit;              /* The highest index that the replica can know to be committed. See commit_all(). */
  byte fetching             /* The voters from which a candidate has requested entries. */
}

/* What has been sent in one term. */
typedef Messages {
  byte started_by = NO_MEMBER;
  byte voted;
  Log vote[MEMBERS];        /* Each voter's log. Its vote gives the end, and its recovery responses give the entries. */
  bool has_view;
  byte view;                /* The index of the view. */
  byte restarted;           /* The owners that no longer run in the incarnation that the view lists. */
  Log ordered;              /* The winner's log, followed by the entries of the term's order messages. */
  byte acked[INDEXES + 1];  /* The members that have acked each index above `commit`. */
  byte commit               /* The highest commit index that any member has announced. */
}

/*
 * Writes reach the disk in order, so a crash loses the last ones. A write that survives is modelled as immediate,
 * because a slow sync looks like a delayed message. The lost writes are those between stop_syncing() and crash().
 */
typedef Disk {
  byte member = NO_MEMBER;
  byte promise;
  Log log
}

/* Reads change no replica, so one at a time is enough. */
typedef Read {
  byte reader = NO_MEMBER;
  byte promise;
  byte voters;
  byte responded;
  byte index;               /* The lowest index at which the reader could evaluate the read. */
  byte must_see             /* For the check only: the highest index that was applied anywhere when the read began. */
}

Replica replica[MEMBERS];
Messages messages[TERMS];
Disk unsynced;
Read query;
Log applied;                /* For the checks only: the first entry that any replica applied at each index. */
byte batches, changes, crashes;
hidden byte i, j, k, supporters, actor;  /* These last for only one step. */

#define SELF           replica[me]
#define SENT(t)        messages[(t) - 1]
#define CURRENT        SENT(SELF.promise)
#define IS_DURABLE     (unsynced.member != me)
#define LAST_TERM(a_log)   a_log.term[a_log.last]
#define CONFIG         SELF.log.voters[SELF.log.last]
#define IS_NEWER(a, b) (LAST_TERM(a) > LAST_TERM(b) || LAST_TERM(a) == LAST_TERM(b) && a.last > b.last)

/* ---- Logs (log.cpp, core.cpp) ----------------------------------------------------------------------------------- */

inline copy(target, original) {
  for (i : 0 .. INDEXES) { target.term[i] = original.term[i]; target.voters[i] = original.voters[i] }
  target.last = original.last
}

inline erase_from(a_log, first) {
  for (i : first .. INDEXES) { a_log.term[i] = 0; a_log.voters[i] = 0 }
  a_log.last = MAX(first, 1) - 1
}

inline append(a_log, its_term, its_voters) {
  i = a_log.last + 1;
  a_log.term[i] = its_term;
  a_log.voters[i] = its_voters;
  a_log.last = i
}

/* check.py identifies a violation by the name of the property. */
hidden byte one_entry_per_index, logs_match, committed_entry_stays, read_is_current;
inline check(property, condition) {
  property = (condition);
  assert(property)
}

/* §3.4. Skips the entries that the log has, and accepts the next one, at index k. A conflict truncates the log. */
inline take_next(source) {
  k = 0;
  do
  :: k < source.last && SELF.log.term[k] == source.term[k] -> k++
  :: else -> break
  od;
  if
  :: SELF.log.term[k] != source.term[k] ->
     printf("member %d accepts index %d of term %d\n", me, k, source.term[k]);
     check(committed_entry_stays, k > SELF.commit);
     erase_from(SELF.log, k);
     append(SELF.log, source.term[k], source.voters[k])
  :: else
  fi;
  for (i : 0 .. k) { check(logs_match, SELF.log.term[i] == SENT(source.term[k]).ordered.term[i]) }
}

/* ---- Normal operation (sequencer.cpp, follower.cpp, commitment.cpp) --------------------------------------------- */

/* Acks of indexes that precede the view or are committed have no effect, so they are not recorded. */
inline send_ack() {
  if
  :: IS_DURABLE || BUG == ack_before_sync ->
     for (i : MAX(CURRENT.view, CURRENT.commit + 1) .. SELF.match) { CURRENT.acked[i] = CURRENT.acked[i] | ONLY(me) }
  :: else
  fi
}

/* §5. The leader's turn comes last. */
#define OWNER(at) ((CURRENT.started_by + ((at) - CURRENT.view) % OWNERS) % MEMBERS)
#define MAY_CREATE \
  (LAST_TERM(SELF.log) == SELF.promise && SELF.match == SELF.log.last && \
   OWNER(SELF.log.last + 1) == me && (!HAS(CURRENT.restarted, me) || BUG == restarted_owner))

/* The order message leaves before the entry is durable. */
inline create(new_voters) {
  printf("member %d creates index %d with the voter set %d\n", me, SELF.log.last + 1, new_voters);
  check(one_entry_per_index, CURRENT.ordered.last == SELF.log.last);
  append(CURRENT.ordered, SELF.promise, new_voters);
  append(SELF.log, SELF.promise, new_voters);
  SELF.match = SELF.log.last;
  send_ack()
}

/* §3.4. An order message or a fetch response with several entries is a series of these steps. */
#define MAY_FOLLOW (SELF.match < CURRENT.ordered.last)
inline follow() {
  take_next(CURRENT.ordered);
  SELF.match = k;
  send_ack()
}

/* §3.5. Any member counts acks, under the last configuration in its own log. Older entries commit with the view. */
#define COUNTED  MAX(SELF.commit + 1, CURRENT.view)
#define ACKS(at) (CURRENT.acked[at] | (BUG == ack_from_another_term -> SENT(TERMS).acked[at] : 0))
#define MAY_COMMIT \
  (SELF.commit < SELF.match && \
   (SELF.commit < CURRENT.commit || COUNTED <= SELF.match && IS_QUORUM(ACKS(COUNTED), CONFIG)))

inline commit_next() {
  SELF.commit++;
  printf("member %d commits index %d\n", me, SELF.commit);
  if
  :: SELF.commit > applied.last -> append(applied, SELF.log.term[SELF.commit], SELF.log.voters[SELF.commit])
  :: else -> check(committed_entry_stays, SELF.log.term[SELF.commit] == applied.term[SELF.commit])
  fi;
  CURRENT.acked[SELF.commit] = 0;
  CURRENT.commit = MAX(CURRENT.commit, SELF.commit)
}

/*
 * After each step, every member commits whatever it could. An early commit is the worst case for each property, except
 * at a reader. begin_read() therefore assumes that the reader has applied as little as the rules allow.
 */
inline commit_all() {
  me = 0;
  do
  :: me == MEMBERS -> break
  :: me < MEMBERS && MAY_COMMIT -> commit_next(); me = 0
  :: else -> me++
  od
}

/* ---- Membership (leadership.cpp) -------------------------------------------------------------------------------- */

/* A change that a second one has undone also passes this test, so the model permits more than the code. */
#define CONFIG_IS_COMMITTED (SELF.log.voters[SELF.commit] == CONFIG)
#define VIEW_IS_COMMITTED   (SELF.log.term[SELF.commit] == SELF.promise)

/* §6. The leader adds or removes one other voter. */
#define MAY_CHANGE \
  (changes < CHANGES && SELF.role == leader && MAY_CREATE && VIEW_IS_COMMITTED && \
   (CONFIG_IS_COMMITTED || BUG == overlapping_changes))

inline add_or_remove(a_voter) {
  changes++;
  create(CONFIG ^ ONLY(a_voter))
}

/* ---- Election and recovery (ring_election.cpp) ------------------------------------------------------------------ */

/* Votes matter only while their candidate is running. Erasing them merges equivalent states. */
inline take_role(new_role) {
  if
  :: SELF.role == candidate ->
     for (j : 0 .. MEMBERS - 1) { erase_from(CURRENT.vote[j], 0) }
     CURRENT.voted = 0;
     SELF.fetching = 0
  :: else
  fi;
  SELF.role = new_role
}

inline make_promise(a_term) {
  printf("member %d promises term %d\n", me, a_term);
  take_role(follower);
  SELF.promise = a_term;
  SELF.match = SELF.commit;
  CURRENT.commit = MAX(CURRENT.commit, SELF.commit)
}

/* Two candidates never share a term. A token leaves only when the candidate's promise is durable. */
#define MAY_START(t) (t > SELF.promise && SENT(t).started_by == NO_MEMBER && HAS(CONFIG, me) && IS_DURABLE)
inline start_election(a_term) {
  make_promise(a_term);
  take_role(candidate);
  CURRENT.started_by = me
}

/* A member promises a term when it receives the token, or learns of the term's leader. */
#define MAY_JOIN(t) (t > SELF.promise && SENT(t).started_by != NO_MEMBER)
inline join(a_term) {
  make_promise(a_term);
  if
  :: IS_DURABLE && replica[CURRENT.started_by].role == candidate && replica[CURRENT.started_by].promise == a_term ->
     copy(CURRENT.vote[me], SELF.log);
     CURRENT.voted = CURRENT.voted | ONLY(me)
  :: else
  fi
}

/* A vote can be lost or discarded, so the candidate may use any quorum in which `best` is the newest log. */
inline count_votes_up_to(best) {
  supporters = ONLY(me);
  for (j : 0 .. MEMBERS - 1) {
    if
    :: HAS(CURRENT.voted, j) && (!IS_NEWER(CURRENT.vote[j], best) || BUG == skipped_recovery) ->
       supporters = supporters | ONLY(j)
    :: else
    fi
  }
  skip
}

#define IS_CANDIDATE (SELF.role == candidate && HAS(CONFIG, me))

/* After each step, every candidate requests the logs that it could choose. */
inline request_entries() {
  for (me : 0 .. MEMBERS - 1) {
    for (k : 0 .. (IS_CANDIDATE -> MEMBERS - 1 : -1)) {
      count_votes_up_to(CURRENT.vote[k]);
      if
      :: IS_NEWER(CURRENT.vote[k], SELF.log) && IS_QUORUM(supporters, CONFIG) -> SELF.fetching = SELF.fetching | ONLY(k)
      :: else
      fi
    }
  }
}

/* A response can arrive after the candidate has turned to another voter. */
#define MAY_RECOVER(voter) HAS(SELF.fetching, voter)

/* The order message of the view can outlive the view on the winner's disk. */
#define MAY_WIN (IS_CANDIDATE && IS_DURABLE)
inline try_to_win(loses_view) {
  count_votes_up_to(SELF.log);
  if
  :: IS_QUORUM(supporters, CONFIG) ->
     take_role(leader);
     printf("member %d leads term %d\n", me, SELF.promise);
     copy(CURRENT.ordered, SELF.log);
     CURRENT.has_view = true;
     CURRENT.view = SELF.log.last + 1;
     if
     :: loses_view -> stop_syncing()
     :: else
     fi;
     create(CONFIG)
  :: else
  fi
}

/* ---- Crashes (journal.cpp) -------------------------------------------------------------------------------------- */

#define MAY_STOP_SYNCING (crashes < CRASHES && unsynced.member == NO_MEMBER)
inline stop_syncing() {
  printf("member %d stops syncing\n", me);
  crashes++;
  unsynced.member = me;
  unsynced.promise = SELF.promise;
  copy(unsynced.log, SELF.log)
}

/* The member restarts from its disk. A member that stays down is one that takes no further step. */
inline crash() {
  printf("member %d crashes and restarts\n", me);
  take_role(follower);
  SELF.promise = unsynced.promise;
  copy(SELF.log, unsynced.log);
  SELF.match = 0;
  SELF.commit = 0;
  for (j : SELF.promise .. TERMS) { SENT(j).restarted = SENT(j).restarted | (SENT(j).has_view -> ONLY(me) : 0) }
  unsynced.member = NO_MEMBER;
  unsynced.promise = 0;
  erase_from(unsynced.log, 0);
  if
  :: query.reader == me -> end_read()
  :: else
  fi
}

/* ---- Reads (reads.cpp) ------------------------------------------------------------------------------------------ */

/* §3.6. The reader has applied at least its view and its configuration. */
#define MAY_READ (READS && query.reader == NO_MEMBER && VIEW_IS_COMMITTED && CONFIG_IS_COMMITTED)
inline begin_read() {
  printf("member %d begins a read that must see index %d\n", me, applied.last);
  query.reader = me;
  query.promise = SELF.promise;
  query.voters = CONFIG;
  for (i : CURRENT.view .. SELF.commit) {
    query.index = (i == CURRENT.view || SELF.log.voters[i] != SELF.log.voters[i - 1] -> i : query.index)
  }
  query.must_see = applied.last
}

inline end_read() {
  query.reader = NO_MEMBER;
  query.promise = 0;
  query.voters = 0;
  query.responded = 0;
  query.index = 0;
  query.must_see = 0
}

#define READ_HAS_QUORUM \
  (BUG == read_without_quorum -> query.responded != 0 : \
   IS_QUORUM(query.responded, query.voters) && \
   (BUG != read_trusts_leader || HAS(query.responded, SENT(query.promise).started_by)))

/* The reader responds to itself by the same rule. An observer is a reader that never does. */
#define MAY_RESPOND \
  (HAS(query.voters & ~query.responded, me) && !READ_HAS_QUORUM && SELF.promise == query.promise && \
   (IS_DURABLE || unsynced.promise == SELF.promise))

inline respond() {
  printf("member %d responds to the read\n", me);
  query.responded = query.responded | ONLY(me);
  if
  :: LAST_TERM(SELF.log) == SELF.promise && (BUG != read_trusts_leader || me == CURRENT.started_by) ->
     query.index = MAX(query.index, (BUG == read_trusts_match_index -> SELF.match : SELF.log.last))
  :: else
  fi
}

#define READER replica[query.reader]
#define MOVES_INTO_LOG \
  (READER.promise != query.promise || READER.log.voters[READER.log.last] != query.voters && BUG != read_under_old_config)
#define IS_EVALUATED (READ_HAS_QUORUM && (READER.commit >= query.index || BUG == read_before_apply))

/* Runs after each step. In the log, a read is an ordinary request. A read that cannot be stale any more ends early. */
inline settle_read() {
  if
  :: query.reader != NO_MEMBER && (MOVES_INTO_LOG || IS_EVALUATED || query.index >= query.must_see) ->
     check(read_is_current, MOVES_INTO_LOG || query.index >= query.must_see);
     if
     :: IS_EVALUATED && !MOVES_INTO_LOG -> check(read_is_current, READER.commit >= query.must_see)
     :: else
     fi;
     end_read()
  :: else
  fi
}

/* ---- Steps ------------------------------------------------------------------------------------------------------ */

/* Spin tries every order of the enabled steps. The consequences of a step borrow `me` to visit all members. */
#define STEP(guard, action) d_step { guard -> action; skip }
#define PEER(n)             ((me + n) % MEMBERS)
#define STEPS_IN_TERM(t) \
  :: STEP(MAY_START(t), start_election(t)) \
  :: STEP(MAY_JOIN(t), join(t))
#define STEPS_WITH_PEER(n) \
  :: STEP(MAY_RECOVER(PEER(n)), take_next(CURRENT.vote[PEER(n)])) \
  :: STEP(MAY_CHANGE, add_or_remove(PEER(n)))

proctype member_steps(byte me) {
  do
  :: atomic {
       if
       :: STEP(MAY_CREATE && batches < BATCHES, batches++; create(CONFIG))
       :: STEP(MAY_FOLLOW, follow())
       :: STEP(MAY_WIN, try_to_win(false))
       :: STEP(MAY_WIN && MAY_STOP_SYNCING, try_to_win(true))
       :: STEP(MAY_STOP_SYNCING, stop_syncing())
       :: STEP(!IS_DURABLE, crash())
       :: STEP(MAY_READ, begin_read())
       :: STEP(MAY_RESPOND, respond())
#if TERMS >= 2
       STEPS_IN_TERM(2)
#endif
#if TERMS >= 3
       STEPS_IN_TERM(3)
#endif
#if TERMS >= 4
       STEPS_IN_TERM(4)
#endif
       STEPS_WITH_PEER(1)
       STEPS_WITH_PEER(2)
#if MEMBERS >= 4
       STEPS_WITH_PEER(3)
#endif
       fi;
       d_step { actor = me; commit_all(); request_entries(); settle_read(); me = actor }
     }
  od
}

init {
  byte m;
  atomic {
    applied.term[0] = 1;
    applied.voters[0] = ONLY(VOTERS) - 1;
    SENT(1).started_by = 0;
    SENT(1).has_view = true;
    d_step { copy(SENT(1).ordered, applied) }
    for (m : 0 .. MEMBERS - 1) {
      replica[m].role = (m == 0 -> leader : follower);
      replica[m].promise = 1;
      d_step { copy(replica[m].log, applied) }
      run member_steps(m)
    }
  }
}
