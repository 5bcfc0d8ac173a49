using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Nightly.Commits;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.State;

/// <summary>Reads the results of all sessions, as one of them sees them.</summary>
internal sealed class SoakHistory(SoakDatabase database, string session, string revision, string build)
{
    /// <summary>Of the commits of <see cref="Revisions"/>. Until it is set, only runs of a failure's own commits can clear it.</summary>
    public Ancestry Ancestry { get; set; } = new(new Dictionary<string, string[]>(), []);

    /// <summary>The commits that sessions have tested, the newest first.</summary>
    public List<string> Revisions() => database.Query("SELECT revision FROM session GROUP BY revision ORDER BY max(started) DESC")
        .ConvertAll(static row => (string)row[0]);

    /// <summary>The builds of the sessions whose ids begin with this text.</summary>
    public List<string> BuildsOf(string prefix) => database.Query("SELECT id FROM build WHERE session LIKE @p0 ORDER BY id", $"{prefix}%")
        .ConvertAll(static row => (string)row[0]);

    /// <summary>The seed after all that were explored, in a range of seeds. Without a profile, all profiles count.</summary>
    /// <remarks>Each build of a commit explores the seeds of that commit itself. The next commit gets new ones.</remarks>
    public ulong NextSeed(string scenario, string? profile, ulong first, ulong last) => database.Query(
        """
        SELECT max(first_seed + runs) FROM turn
        WHERE explores = 1 AND scenario = @p0 AND @p1 IN (profile, '') AND first_seed BETWEEN @p2 AND @p3 AND session NOT IN (
            SELECT s.id FROM session s JOIN build b ON b.session = s.id WHERE s.revision = @p4 AND b.id <> @p5)
        """,
        scenario, profile ?? string.Empty, (long)first, (long)last, revision, build)[0][0] is long seed ? (ulong)seed : first;

    /// <summary>How many turns all sessions have explored of a subject.</summary>
    public long TurnsOf(Subject subject) => (long)database.Query(
        """
        SELECT count(*) FROM turn t LEFT JOIN variant v ON v.session = t.session AND v.number = t.number
        WHERE explores = 1 AND scenario = @p0 AND profile = @p1 AND coalesce(method, 'run') = @p2
        """,
        subject.Scenario, subject.Profile, subject.Method)[0][0];

    /// <summary>The planted defect of this session; null if it has none.</summary>
    public CanaryResult? Canary() =>
        database.Query("SELECT found, description FROM canary WHERE session = @p0", session) is [[long found, string description]]
            ? new CanaryResult(found == 1, description) : null;

    /// <summary>What this session did.</summary>
    public List<ScenarioTotals> Scenarios() => database.Query(
        """
        SELECT scenario, profile, CAST(sum(runs) AS BIGINT), sum(virtual_seconds), sum(cpu_seconds) FROM turn WHERE session = @p0
        GROUP BY scenario, profile ORDER BY scenario, profile DESC
        """,
        session).ConvertAll(static row => new ScenarioTotals((string)row[0], (string)row[1], (long)row[2], SpanOf(row[3]), SpanOf(row[4])));

    /// <summary>The probes that no run of this session hit, by scenario.</summary>
    public ILookup<string, string> ProbesMissed() => database
        .Query("SELECT scenario, name FROM probe WHERE session = @p0 GROUP BY scenario, name HAVING max(hit) = 0 ORDER BY 1, 2", session)
        .Where(static row => !Premises.Includes((string)row[1])).ToLookup(static row => (string)row[0], static row => (string)row[1]);

    /// <summary>The required probes that this session has missed, and that no other session of its build has hit either.</summary>
    public List<ProbeGap> ProbeGaps()
    {
        HashSet<(string, string)> hit =
        [
            .. database
                .Query("SELECT scenario, name FROM probe p JOIN build b ON b.session = p.session WHERE b.id = @p0 AND hit = 1", build)
                .Select(static row => ((string)row[0], (string)row[1])),
        ];
        return
        [
            .. from missed in ProbesMissed()
               let probes = missed.Where(probe => !hit.Contains((missed.Key, probe))).ToArray()
               where probes.Length > 0
               select new ProbeGap(missed.Key, probes, SeedsOfBuild(missed.Key)),
        ];
    }

    /// <summary>The <see cref="Premises"/> that no run of this session has met, or null. They are stored as probes.</summary>
    public string? UnmetPremises() => Premises.ShortcomingOf(database.Query("SELECT name, hit FROM probe WHERE session = @p0", session)
        .Select(static row => KeyValuePair.Create((string)row[0], (long)row[1])));

    /// <summary>The last 30 sessions, the newest first.</summary>
    public List<SessionTotals> Sessions() => database.Query(
        $"""
        SELECT s.started, s.revision, CAST(sum(t.runs) AS BIGINT), sum(t.virtual_seconds),
            (SELECT CAST(coalesce(sum(runs), 0) AS BIGINT) FROM failure WHERE session = s.id),
            (SELECT count(*) FROM probe WHERE session = s.id AND hit = 1 AND name NOT LIKE '{Premises.Prefix}%'),
            (SELECT count(DISTINCT scenario || ' ' || name) FROM probe WHERE session = s.id AND name NOT LIKE '{Premises.Prefix}%'),
            (SELECT id FROM build WHERE session = s.id)
        FROM session s JOIN turn t ON t.session = s.id GROUP BY s.id ORDER BY s.started DESC LIMIT 30
        """).ConvertAll(static row => new SessionTotals(
            TimeOf(row[0]), (string)row[1], BuildOf(row[7]), (long)row[2], SpanOf(row[3]), (long)row[4], (long)row[5], (long)row[6]));

    /// <summary>All failures of all sessions.</summary>
    public IReadOnlyList<SoakFailure> Failures()
    {
        // The last row of a failure is the one that is repeated. So each session ends with the earliest of its simplest runs.
        List<object[]> failures = database.Query(
            """
            SELECT
                t.scenario, f.class, f.name, f.message, t.profile, f.seed, f.artifact, f.runs * t.explores, s.id,
                w.variant, z.faults, z.steps, coalesce(v.method, 'run')
            FROM failure f JOIN turn t ON t.session = f.session AND t.number = f.number JOIN session s ON s.id = f.session
                LEFT JOIN variant v ON v.session = f.session AND v.number = f.number
                LEFT JOIN sweep w ON w.session = f.session AND w.number = f.number AND w.class = f.class AND w.name = f.name
                LEFT JOIN run_size z ON z.session = f.session AND z.number = f.number AND z.class = f.class AND z.name = f.name
            ORDER BY s.started, z.faults DESC NULLS FIRST, z.steps DESC, CASE WHEN z.steps IS NULL THEN f.number ELSE ~f.number END
            """);
        List<object[]> runs = failures.Count == 0 ? [] : database.Query(
            """
            SELECT t.scenario, t.profile, coalesce(v.method, 'run'), s.id, CAST(sum(t.runs) AS BIGINT)
            FROM turn t JOIN session s ON s.id = t.session LEFT JOIN variant v ON v.session = t.session AND v.number = t.number
            WHERE t.explores = 1 GROUP BY 1, 2, 3, 4
            """);
        ILookup<(string, ViolationClass, string), object[]> answers = database
            .Query("SELECT scenario, class, name, session, fixed, message FROM answer")
            .ToLookup(static row => ((string)row[0], (ViolationClass)(long)row[1], (string)row[2]));

        // Last, because other workers of a fleet can add sessions between these queries.
        Dictionary<string, SessionInfo> sessions = SessionsById();
        var verdicts = new FailureVerdicts(
            sessions.GetValueOrDefault(session) ?? new SessionInfo(session, DateTimeOffset.MaxValue, revision, build, IsChange: false),
            runs.ToLookup(
                static row => new Subject((string)row[0], (string)row[1], (string)row[2]), row => (sessions[(string)row[3]], (long)row[4])),
            Ancestry)
        {
            AnswersOf = failure =>
                answers[failure.Signature].Select(row => (sessions[(string)row[3]], new StoredAnswer((long)row[4] == 1, (string)row[5]))),
        };
        return
        [
            .. failures.Select(row => (Session: sessions[(string)row[8]], Failure: OccurrenceOf(row, sessions[(string)row[8]])))
                .GroupBy(static one => one.Failure.Signature)
                .Select(occurrences =>
                    WithDiagnosis(verdicts.Of(occurrences), occurrences.MinBy(static one => one.Session.Started).Failure)),
        ];
    }

    // Merged files may have explored the same seeds, which count once.
    private long SeedsOfBuild(string scenario)
    {
        List<object[]> turns = database.Query(
            """
            SELECT t.first_seed, t.first_seed + t.runs FROM turn t JOIN build b ON b.session = t.session
            WHERE b.id = @p0 AND t.scenario = @p1 AND t.profile = @p2 AND t.explores = 1 ORDER BY 1
            """,
            build, scenario, Profiles.Swarm);
        long seeds = 0, counted = long.MinValue;
        foreach ((long first, long end) in turns.Select(static row => ((long)row[0], (long)row[1])))
        {
            seeds += Math.Max(0, end - Math.Max(first, counted));
            counted = Math.Max(counted, end);
        }

        return seeds;
    }

    private Dictionary<string, SessionInfo> SessionsById() => database.Query(
        """
        SELECT s.id, s.started, s.revision, b.id, c.session
        FROM session s LEFT JOIN build b ON b.session = s.id LEFT JOIN change_session c ON c.session = s.id
        """)
        .Select(static row => new SessionInfo((string)row[0], TimeOf(row[1]), (string)row[2], BuildOf(row[3]), IsChange: row[4] is string))
        .ToDictionary(static one => one.Id);

    private static string BuildOf(object id) => id as string ?? string.Empty;

    private static SoakFailure OccurrenceOf(object[] row, SessionInfo seenBy) => new()
    {
        Scenario = (string)row[0],
        Class = (ViolationClass)(long)row[1],

        // Older files have only the name of the check, here and in their diagnoses.
        Name = ViolationMigration.UpgradeSignature((string)row[2], (string)row[3]),
        StoredName = (string)row[2],
        Message = (string)row[3],
        Profile = (string)row[4],
        Seed = (ulong)(long)row[5],
        Variant = row[9] is string sweep ? Variant.Parse(sweep) : new Variant((string)row[12]),
        Size = SizeOf(row[10], row[11]),
        Artifact = row[6] as string,
        FirstRevision = seenBy.Revision,
        FirstSeen = seenBy.Started,
        LastSeen = seenBy.Started,
        FailedRuns = (long)row[7],
        Status = FailureStatus.Unseen,
    };

    private SoakFailure WithDiagnosis(SoakFailure failure, SoakFailure first) => database.Query(
        """
        SELECT s.started, d.events, d.picture, d.origin FROM diagnosis d JOIN session s ON s.id = d.session
        WHERE d.scenario = @p0 AND d.class = @p1 AND (d.name = @p2 OR d.name = @p3 AND d.session <> @p4)
        ORDER BY d.name = @p2 DESC, s.started DESC LIMIT 1
        """,
        failure.Scenario, (long)failure.Class, failure.Name, first.StoredName, session)
        is [[var started, string events, string picture, string origin]] && TimeOf(started) >= failure.FirstSeen
            ? failure with { Diagnosis = WithExplanation(new Diagnosis(events, picture, origin), failure) } : failure;

    // Before version 8, the diagnosis itself has the report.
    private Diagnosis WithExplanation(Diagnosis diagnosis, SoakFailure failure) => database.Query(
        """
        SELECT s.started, e.events, e.picture, e.faults, e.steps, e.needs_earlier_runs, b.id
        FROM explanation e JOIN session s ON s.id = e.session LEFT JOIN build b ON b.session = e.session
        WHERE e.scenario = @p0 AND e.class = @p1 AND e.name = @p2 ORDER BY s.started DESC, e.renewed DESC LIMIT 1
        """,
        failure.Scenario, (long)failure.Class, failure.Name) is [var row] && TimeOf(row[0]) >= failure.FirstSeen
            ? new Diagnosis((string)row[1], (string)row[2], diagnosis.Origin)
            {
                Size = SizeOf(row[3], row[4]),
                NeedsEarlierRuns = (long)row[5] == 1,
                IsOfThisBuild = BuildOf(row[6]) == build,
            }
            : diagnosis;

    private static RunSize? SizeOf(object faults, object steps) => steps is long and >= 0 ? new RunSize((long)faults, (long)steps) : null;

    private static TimeSpan SpanOf(object seconds) => TimeSpan.FromSeconds((double)seconds);

    private static DateTimeOffset TimeOf(object value) =>
        DateTimeOffset.Parse((string)value, CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind);
}
