// Every row of results belongs to one session, and is never changed; what is known of a failure is computed from the rows.

using System.Data.Common;
using System.Globalization;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Results;
using SimGraph.Soak.Variants;

namespace SimGraph.Soak.Nightly.State;

/// <summary>Stores the results of one session.</summary>
internal sealed class SoakState(SoakDatabase database, string session)
{
    /// <summary>The results of this session and of all others.</summary>
    public SoakHistory History { get; } = new(database, session);

    /// <summary>How long the session has run, before a kill too.</summary>
    public TimeSpan Elapsed
    {
        get => TimeSpan.FromSeconds((double)database.Query("SELECT seconds FROM unfinished WHERE session = @p0", session)[0][0]);
        set => database.Execute("UPDATE unfinished SET seconds = @p1 WHERE session = @p0", session, value.TotalSeconds);
    }

    /// <summary>The sum of the turns that this process has added.</summary>
    public IReadOnlyDictionary<string, long> Counters { get; private set; } = new Dictionary<string, long>();

    public bool HasBegun => database.Query("SELECT 1 FROM session WHERE id = @p0", session).Count > 0;

    /// <summary>How many turns it has stored.</summary>
    public long Turns => (long)database.Query("SELECT count(*) FROM turn WHERE session = @p0", session)[0][0];

    /// <summary>Continues the last session if it is unfinished and has these options, and otherwise begins one.</summary>
    public static SoakState BeginOrResume(SoakDatabase database, string revision, string options)
    {
        using DbTransaction transaction = database.BeginTransaction();
        List<object[]> unfinished = database.Query(
            "SELECT session FROM unfinished WHERE options = @p0 AND session = (SELECT id FROM session ORDER BY started DESC LIMIT 1)",
            options);
        string id = unfinished is [[string last]] ? last : Guid.NewGuid().ToString("N");
        var state = new SoakState(database, id);
        state.Begin(revision);
        database.TryInsert("unfinished", id, options, 0.0);
        transaction.Commit();
        return state;
    }

    /// <summary>Copies the results of a file that a database does not have, and returns the number of new sessions.</summary>
    /// <exception cref="UsageException">The file is not of this kind.</exception>
    public static int Merge(SoakDatabase database, string file)
    {
        using SoakDatabase other = File.Exists(file) ? SoakDatabase.OpenFile(file)
            : throw new UsageException($"--merge: there is no file {file}");
        int Copy(string table) => other.Query($"SELECT * FROM {table}").Count(row => database.TryInsert(table, row));
        using DbTransaction transaction = database.BeginTransaction();
        int sessions = Copy("session");
        string[] tables = ["turn", "variant", "failure", "sweep", "probe", "diagnosis", "answer", "canary", "change_session"];
        Array.ForEach(tables, table => Copy(table));
        transaction.Commit();
        return sessions;
    }

    /// <summary>Returns a negative number for a turn of a fleet that is not a block. Each machine computes the same.</summary>
    public static long NumberOf(string turn) => (long)StableHash.Of(turn) | long.MinValue;

    public void Begin(string revision) =>
        database.TryInsert("session", session, DateTimeOffset.UtcNow.ToString("O", CultureInfo.InvariantCulture), revision);

    /// <summary>Records that the session judges a change.</summary>
    public void MarkAsChange() => database.TryInsert("change_session", session);

    public void End() => database.Execute("DELETE FROM unfinished WHERE session = @p0", session);

    /// <summary>Reserves work that only one worker of a fleet should do; null while another one does it.</summary>
    public IDisposable? TryReserve(string work) => database.TryLock(work);

    public bool HasTurn(long number) =>
        database.Query("SELECT 1 FROM turn WHERE session = @p0 AND number = @p1", session, number).Count > 0;

    /// <summary>Adds the results of a turn, all or none. Does nothing if a turn with this number is stored.</summary>
    public void Add(long number, Turn turn, TurnResult result)
    {
        using DbTransaction transaction = database.BeginTransaction();
        Insert(number, turn, result);
        transaction.Commit();
    }

    /// <summary>Adds turns after the stored ones, or as a block of a fleet; all or none.</summary>
    public void Add(IEnumerable<(Turn Turn, TurnResult Result)> turns, int? block = null)
    {
        using DbTransaction transaction = database.BeginTransaction();
        long first = block ?? Turns;
        foreach ((int index, (Turn turn, TurnResult result)) in turns.Index())
        {
            Insert(block is null || index == 0 ? first + index : NumberOf($"{block} {index}"), turn, result);
        }

        transaction.Commit();
    }

    public void Add(SoakFailure failure, Diagnosis diagnosis) => database.TryInsert(
        "diagnosis", session, failure.Scenario, (long)failure.Class, failure.Name, diagnosis.Events, diagnosis.Picture, diagnosis.Origin);

    public void Add(SoakFailure failure, StoredAnswer answer) =>
        database.TryInsert("answer", session, failure.Scenario, (long)failure.Class, failure.Name, answer.IsFixed ? 1L : 0L, answer.Text);

    public void Add(CanaryResult canary) => database.TryInsert("canary", session, canary.IsFound ? 1L : 0L, canary.Description);

    private void Insert(long number, Turn turn, TurnResult result)
    {
        if (!database.TryInsert(
            "turn", session, number, turn.Scenario, turn.Profile, turn.IsRepetition ? 0L : 1L, (long)turn.FromSeed, result.Runs,
            result.VirtualTime.TotalSeconds, result.CpuTime.TotalSeconds))
        {
            return;
        }

        if (turn.Variant is { Method: not Variant.Run } variant)
        {
            database.TryInsert(
                "variant", session, number, variant.Method, string.Join(' ', variant.Corpus), string.Join(' ', result.NovelSeeds));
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

        Counters = Premises.Sum(Counters.Concat(result.Counters));
    }
}
