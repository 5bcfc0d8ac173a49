using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Tests.Rules.Judging;

/// <summary>
/// Builds trials from text. An outcome is a status, or two with a slash, and then its changes: <c>+table:column=value,...</c>,
/// <c>table#key:column=old>new</c>, <c>-table#key</c>, <c>/path</c> for a call, <c>@queue</c> for a message, or <c>?</c> for
/// unknown rows. A call may have <c>:body>result</c>, where the result may be <c>202</c>, and each <c>~body</c> is an answer. In JSON,
/// write <c>'</c> and <c>;</c>. An updated row may list a column that keeps its value as <c>column==value</c>. <code> new
/// JudgedRequest("201 stock#1:count=50&gt;49 +orders:sum=30")      // the usual outcome
///     .VerdictOf(Trial("500 stock#1:count=50&gt;49",                  // a failure after the first write
///         "201 stock#1:count=50&gt;48 +orders:sum=30"));              // the retry, with the changes of both requests
/// </code>
/// List calls as the guest reports them, which has already merged the copies that have one key.
/// A key of Redis has its <see cref="KeyLife"/> before the colon: <c>+cart!Days:value=a</c>.
/// </summary>
internal sealed record JudgedRequest(string Once)
{
    /// <summary>The hour in which all executions end.</summary>
    public const string Now = "2030-01-01T10";

    public static RequestError Disposed => new([], "Send", "disposed") { IsOfDisposedObject = true };

    private static Route Cancel => SimGraph.Rules.Routes.Route.OfHttp("POST", "/cancel");

    public string Route { get; init; } = "POST /checkout";

    /// <summary>The second execution without a fault, if it differs.</summary>
    public string? Again { get; init; }

    public string? Twice { get; init; }

    /// <summary>The second execution of the sequence, if it differs.</summary>
    public string? TwiceAgain { get; init; }

    public bool IsDirect { get; init; }

    public bool IsHandler { get; init; }

    public bool IsAnonymous { get; init; }

    /// <summary>See <see cref="RequestOutcome.SkippedTransaction"/>.</summary>
    public string? SkippedTransaction { get; init; }

    public IReadOnlyList<ObservedCall> Calls { get; init; } = [];

    /// <summary>The calls of the second request of the sequence, if they differ.</summary>
    public IReadOnlyList<ObservedCall>? CallsOfSecond { get; init; }

    /// <summary>The exceptions after the answer of the first execution.</summary>
    public IReadOnlyList<RequestError> LateErrors { get; init; } = [];

    /// <summary>See <see cref="RequestOutcome.Polls"/>.</summary>
    public IReadOnlyList<string> Polls { get; init; } = [];

    public IReadOnlyList<TrialResult> Orders { get; init; } = [];

    public PartnerRole Role { get; init; }

    public bool HasIdempotencyKey { get; init; }

    public IReadOnlyList<string> Accepted { get; init; } = [];

    public RequestJudge Judge
    {
        get
        {
            RequestOutcome alone = Outcome(Once) with { Calls = Calls, IsAnonymous = IsAnonymous, SkippedTransaction = SkippedTransaction };
            var once = new TrialResult(new(Reference.Once), alone with { LateErrors = LateErrors, Polls = Polls });
            var twice = new TrialResult(new(Reference.Sequence), Outcome(Again ?? Once) with { Calls = Calls })
            {
                Second = Twice is null ? null : Outcome(Twice) with { Calls = CallsOfSecond ?? Calls },
            };
            RequestMessage partner = new("POST", "http://localhost/cancel", [], string.Empty) { Route = Cancel, Role = Role };
            TrialResult[] again = TwiceAgain is null ? [] : [twice with { Second = Outcome(TwiceAgain) }];
            return new RequestJudge(new RequestPlan
            {
                Route = SimGraph.Rules.Routes.Route.Parse(Route),
                References = IsDirect ? [once] : [once, twice, .. again, .. Orders],
                IsDirect = IsDirect,
                IsHandler = IsHandler,
                Partners = [partner],
                AcceptedTables = Accepted,
                HasIdempotencyKey = HasIdempotencyKey,
            });
        }
    }

    public static TrialResult Trial(string first, string? second = null, TrialKind? kind = null, int? partner = null) =>
        new(kind is { } known ? new(known) { Partner = partner } : new(MachineFaultKind.RequestLost), Outcome(first))
        {
            IsInjected = true, Second = second is null ? null : Outcome(second),
        };

    /// <summary>Adds calls to a trial: the one that never arrives, and those after it.</summary>
    public static TrialResult At(TrialResult trial, ObservedCall call, params ObservedCall[] later) => trial with
    {
        Trial = trial.Trial with { Call = call.Name, IsBackground = call.Owner == CallOwners.Background },
        First = trial.First with { Calls = [call with { Fault = MachineFaultKind.RequestLost }, .. later] },
    };

    public static ObservedCall Call(string name, ServerRole kind = ServerRole.Database, int owner = CallOwners.Request) => new(name, name)
    {
        Protocol = new("server", kind) { IsSql = kind == ServerRole.Database },
        Owner = owner,
        Writes = name.Split(' ')[0] is not ("GET" or "SELECT"),
        Removes = name.StartsWith("DEL ", StringComparison.Ordinal),
        Effect = kind == ServerRole.Service ? name : null,
    };

    /// <summary>Adds an hour to a trial, after which it has this outcome.</summary>
    public static TrialResult Then(TrialResult trial, string later)
    {
        RequestOutcome outcome = Outcome(later);
        return trial with { Later = [outcome with { ClockTicks = outcome.ClockTicks + (5 * TimeSpan.TicksPerMinute) }], HasWaited = true };
    }

    /// <summary>Adds an hour of further requests to a trial, with restored rows. They all have this outcome and these calls.</summary>
    public static TrialResult Further(TrialResult trial, string outcome, params ObservedCall[] calls) => trial with
    {
        Trial = trial.Trial with { FurtherRequest = FurtherRequest.AfterRestore },
        Further = [.. trial.Further, Outcome(outcome) with { Calls = calls }],
        HasWaited = true,
    };

    /// <summary>Adds an exception after the answer to a trial.</summary>
    public static TrialResult Late(TrialResult trial, RequestError error) =>
        trial with { First = trial.First with { LateErrors = [error] } };

    public static TrialResult Overlap(string both) => Trial(both, kind: new OverlapTrial());

    public static TrialResult OverlapWithReplica(string both) =>
        Overlap(both) with { Trial = new(new OverlapTrial()) { UsesReplica = true } };

    public static TrialResult ReadAfterWrite(string first, string next) =>
        Trial(first, next) with { Trial = new(new UndisturbedTrial()) { Partner = 0, FurtherRequest = FurtherRequest.RequestReads } };

    /// <summary>Returns "sound", the rule of an error, or that of a warning with its doubts, such as <c>write-skew? toggle</c>.</summary>
    public string VerdictOf(TrialResult trial, string? testFailure = null) => Judge.Judge(trial, testFailure) switch
    {
        null => "sound",
        { IsError: true } error => error.Rule.Name,
        var warning => $"{warning.Rule.Name}? {string.Join(' ', warning.Doubts)}",
    };

    private static RequestOutcome Outcome(string text)
    {
        string[] words = text.Split(' ');
        int[] statuses = Array.ConvertAll(words[0].Split('/'), int.Parse);
        AnswerContent[] answers = [.. from word in words where word[0] == '~' select new AnswerContent(null, Json(word[1..]))];
        return new RequestOutcome(statuses[0])
        {
            OtherStatus = statuses is [_, var other] ? other : null,
            Answer = answers.ElementAtOrDefault(0),
            OtherAnswer = answers.ElementAtOrDefault(1),
            ClockTicks = new DateTime(2030, 1, 1, 10, 1, 0, DateTimeKind.Utc).Ticks,
            Effects = [.. words.Where(static word => word[0] is '/' or '@').Select(Sent)],
            Rows = [.. words.Skip(1).Where(static word => word[0] is not ('/' or '@' or '~')).Select(Row)],
        };
    }

    private static string Json(string text) => text.Replace('\'', '"').Replace(';', ',');

    private static ObservedCall Sent(string text)
    {
        string[] parts = Json(text).Split('>')[0].Split(':', 2);
        ObservedCall call = parts[0] is ['@', .. var queue]
            ? Call($"publish {queue}", ServerRole.Broker)
            : Call($"POST {parts[0]}", ServerRole.Service);
        string? result = Json(text).Split('>').ElementAtOrDefault(1);
        return call with { Effect = call.Name, Body = parts.ElementAtOrDefault(1), Result = result, Creates = result == "202" };
    }

    private static RowChange Row(string text)
    {
        string[] parts = text.TrimStart('+', '-').Split(':', 2);
        string[] head = parts[0].Split('!'), name = head[0].Split('#');
        ILookup<bool, string> columns = parts.Skip(1).SelectMany(static list => list.Split(','))
            .ToLookup(static column => column.Contains("==", StringComparison.Ordinal));
        return new RowChange(name[0], name.ElementAtOrDefault(1) ?? string.Empty)
        {
            Kind = text[0] switch
            {
                '+' => RowChangeKind.Inserted,
                '-' => RowChangeKind.Deleted,
                '?' => RowChangeKind.Unknown,
                _ => RowChangeKind.Updated,
            },
            Life = head is [_, var life] ? Enum.Parse<KeyLife>(life) : null,
            KeyName = head is [_] ? string.Empty : "key",
            Columns = [.. columns[false].Select(Column)],
            Unchanged = [.. columns[true].Select(Column).Select(static column => column with { Old = column.New })],
        };

        ColumnChange Column(string column)
        {
            string[] words = Json(column).Split('=', '>');
            return new ColumnChange(words[0], words.Length > 2 ? words[1] : null, words[^1])
            {
                IsSerial = words[0] == "id",
                References = words[0] == "parent" ? name[0] : null,
            };
        }
    }
}
