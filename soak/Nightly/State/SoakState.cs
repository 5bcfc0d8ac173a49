// Every row of results belongs to one session, and is never changed; what is known of a failure is computed from the rows.
//
// A turn is one transaction. After a kill, the session repeats at most the seeds of the interrupted turn, and counts none twice. Every
// write is an insert with a key, so a worker can repeat it on a new connection without knowing whether it was committed.

using System.Globalization;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.State;

/// <summary>Stores the results of one session.</summary>
/// <param name="database">Has all sessions.</param>
/// <param name="session">The id of this one.</param>
/// <param name="revision">Its commit.</param>
/// <param name="build">Its <see cref="TestedBuild.Id"/>.</param>
internal sealed class SoakState(SoakDatabase database, string session, string revision, string build)
{
    public string Id => session;

    /// <summary>The results of this session and of all others.</summary>
    public SoakHistory History { get; } = new(database, session, revision, build);

    /// <summary>The results of the last <see cref="Read"/>, with the turns since then, even those that could not be stored.</summary>
    public SessionResults Known { get; private set; } = new();

    /// <summary>Throws if the results of runs no longer belong to this session.</summary>
    public Action BeforeStoring { get; set; } = static () => { };

    /// <summary>How long the session has run, before a kill too.</summary>
    public TimeSpan Elapsed
    {
        get => TimeSpan.FromSeconds((double)database.Query("SELECT seconds FROM unfinished WHERE session = @p0", session)[0][0]);
        set => database.Execute("UPDATE unfinished SET seconds = @p1 WHERE session = @p0", session, value.TotalSeconds);
    }

    /// <summary>The sum of the turns that this process has added.</summary>
    public IReadOnlyDictionary<string, long> Counters { get; private set; } = new Dictionary<string, long>();

    /// <summary>How many turns it has stored.</summary>
    public long Turns => (long)database.Query("SELECT count(*) FROM turn WHERE session = @p0", session)[0][0];

    /// <summary>Continues the last session if it is unfinished and has this build and these options, and otherwise begins one.</summary>
    public static SoakState BeginOrResume(SoakDatabase database, string revision, string build, string options)
    {
        string key = $"{build} {options}";
        List<object[]> unfinished = database.Query(
            "SELECT session FROM unfinished WHERE options = @p0 AND session = (SELECT id FROM session ORDER BY started DESC LIMIT 1)", key);
        var state = new SoakState(database, unfinished is [[string last]] ? last : Guid.NewGuid().ToString("N"), revision, build);
        state.Begin();
        database.TryInsert("unfinished", state.Id, key, 0.0);
        return state;
    }

    /// <summary>Copies the results of a file that a database does not have, and returns the number of new sessions.</summary>
    /// <exception cref="UsageException">The file is not of this kind.</exception>
    public static int Merge(SoakDatabase database, string file)
    {
        using SoakDatabase other = File.Exists(file) ? SoakDatabase.OpenFile(file)
            : throw new UsageException($"--merge: there is no file {file}");
        int Copy(string table) => other.Query($"SELECT * FROM {table}").Count(row => database.TryInsert(table, row));
        string[] tables =
        [
            "build", "turn", "variant", "failure", "sweep", "run_size", "probe", "diagnosis", "explanation", "answer", "canary",
            "change_session",
        ];

        // If the answer to the commit is lost, the next attempt finds no new session.
        int sessions = 0;
        database.Transact(() =>
        {
            sessions = Math.Max(sessions, Copy("session"));
            Array.ForEach(tables, table => Copy(table));
        });
        return sessions;
    }

    /// <summary>Returns a negative number for a turn of a fleet that is not a block. Each machine computes the same.</summary>
    public static long NumberOf(string turn) => (long)StableHash.Of(turn) | long.MinValue;

    /// <summary>Does nothing if the session has begun.</summary>
    public void Begin() => database.Transact(InsertSession);

    /// <summary>Reads the failures and the totals, and keeps them as <see cref="Known"/>.</summary>
    public SessionResults Read() =>
        Known = new SessionResults { Failures = History.Failures(), Totals = History.Scenarios(), Canary = History.Canary() };

    /// <summary>Also reads what only the final report needs.</summary>
    public SessionResults ReadAll() => Read() with
    {
        UnmetPremises = History.UnmetPremises(),
        Sessions = History.Sessions(),
        ProbesMissed = [.. History.ProbesMissed()],
        ProbeGaps = History.ProbeGaps(),
    };

    /// <summary>Records that the session judges a change.</summary>
    public void MarkAsChange() => database.TryInsert("change_session", session);

    public void End() => database.Execute("DELETE FROM unfinished WHERE session = @p0", session);

    /// <summary>The numbers of the stored blocks of a fleet, which has this many.</summary>
    public List<int> Blocks(int count) => database
        .Query("SELECT number FROM turn WHERE session = @p0 AND number >= 0 AND number < @p1", session, (long)count)
        .ConvertAll(static row => (int)(long)row[0]);

    public bool HasTurn(long number) =>
        database.Query("SELECT 1 FROM turn WHERE session = @p0 AND number = @p1", session, number).Count > 0;

    /// <summary>Adds the results of a turn, all or none. Does nothing if a turn with this number is stored.</summary>
    public void Add(long number, Turn turn, TurnResult result) => Add([(turn, result)], _ => number);

    /// <summary>Adds turns after the stored ones, or as a block of a fleet; all or none. Does nothing if the block is stored.</summary>
    public void Add(IReadOnlyList<(Turn Turn, TurnResult Result)> turns, int? block = null)
    {
        // Counted once, so that a repeated transaction has the same numbers.
        long? first = block;
        Add(turns, index => block is null || index == 0 ? (first ??= Turns) + index : NumberOf($"{block} {index}"));
    }

    /// <summary>Stores the first diagnosis of a failure, which also marks it as announced.</summary>
    public void Add(SoakFailure failure, Diagnosis diagnosis) => database.Transact(() =>
    {
        database.TryInsert("diagnosis", session, failure.Scenario, (long)failure.Class, failure.Name, "", "", diagnosis.Origin);
        InsertExplanation(failure, diagnosis, isRenewed: false);
    });

    /// <summary>Replaces the report of a diagnosed failure, at most once in a session. Its origin stays.</summary>
    public void Renew(SoakFailure failure, Diagnosis diagnosis) => InsertExplanation(failure, diagnosis, isRenewed: true);

    public void Add(SoakFailure failure, StoredAnswer answer)
    {
        BeforeStoring();
        database.TryInsert("answer", session, failure.Scenario, (long)failure.Class, failure.Name, answer.IsFixed ? 1L : 0L, answer.Text);
    }

    public void Add(CanaryResult canary) => database.TryInsert("canary", session, canary.IsFound ? 1L : 0L, canary.Description);

    private void Add(IReadOnlyList<(Turn Turn, TurnResult Result)> turns, Func<int, long> numberOf)
    {
        BeforeStoring();
        Known = Known.Plus(turns, revision);

        // The first turn whose number is taken ends the work: another worker has stored the block, or an earlier attempt whose answer
        // was lost. Only in the second case do the counters belong to this process.
        bool isAdded = false;
        database.Transact(() =>
        {
            // A server that was restored from a backup may have lost the session. Other workers cannot read a turn without one.
            InsertSession();
            isAdded |= turns.Index().All(one => TryInsert(numberOf(one.Index), one.Item.Turn, one.Item.Result));
        });
        if (isAdded)
        {
            Counters = Premises.Sum(Counters.Concat(turns.SelectMany(static one => one.Result.Counters)));
        }
    }

    private void InsertExplanation(SoakFailure failure, Diagnosis diagnosis, bool isRenewed) => database.TryInsert(
        "explanation", session, failure.Scenario, (long)failure.Class, failure.Name, isRenewed ? 1L : 0L, diagnosis.Events,
        diagnosis.Picture, diagnosis.Size?.Faults ?? -1, diagnosis.Size?.Steps ?? -1, diagnosis.NeedsEarlierRuns ? 1L : 0L);

    private void InsertSession()
    {
        database.TryInsert("session", session, DateTimeOffset.UtcNow.ToString("O", CultureInfo.InvariantCulture), revision);
        database.TryInsert("build", session, build);
    }

    private bool TryInsert(long number, Turn turn, TurnResult result)
    {
        if (!database.TryInsert(
            "turn", session, number, turn.Scenario, turn.Profile, turn.IsRepetition ? 0L : 1L, (long)turn.FromSeed, result.Runs,
            result.VirtualTime.TotalSeconds, result.CpuTime.TotalSeconds))
        {
            return false;
        }

        if (turn.Variant is { Method: not Variant.Run } variant)
        {
            database.TryInsert("variant", session, number, variant.Method, string.Empty, string.Empty);
        }

        foreach (RunSummaryViolation violation in result.Violations)
        {
            database.TryInsert(
                "failure", session, number, (long)violation.Class, violation.ToSignature(), (long)violation.Seed, violation.Runs,
                violation.Message, violation.Artifact ?? (object)DBNull.Value);
            if (violation.Sweep is { } sweep)
            {
                database.TryInsert("sweep", session, number, (long)violation.Class, violation.ToSignature(), sweep);
            }

            if (violation.Size is var (faults, steps))
            {
                database.TryInsert("run_size", session, number, (long)violation.Class, violation.ToSignature(), faults, steps);
            }
        }

        // In one order, so that two workers never wait for each other's rows.
        foreach (string probe in result.ProbesHit.Union(result.ProbesMissed).Order(StringComparer.Ordinal))
        {
            database.TryInsert("probe", session, turn.Scenario, probe, result.ProbesHit.Contains(probe) ? 1L : 0L);
        }

        foreach ((string premise, long count) in Premises.Sum(result.Counters).Where(static one => Premises.Includes(one.Key)))
        {
            database.TryInsert("probe", session, turn.Scenario, premise, count > 0 ? 1L : 0L);
        }

        return true;
    }
}
