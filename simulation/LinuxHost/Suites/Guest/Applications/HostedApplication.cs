using SimGraph;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Guest.Faults;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Generation;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Guest.Applications;

// Parsing and searching run unsimulated, like all logic of the simulator, so that their caches cannot change the run. Each method here
// returns to the program for as long as it talks to the application.
/// <summary>
/// The started application of a web project. Create it as the program, and use it unsimulated on the same thread.
/// </summary>
internal sealed class HostedApplication(ObservedProcess process, ApplicationControl control, List<(string Name, string Text)> mail)
    : ISearchedApplication
{
    private const int FileMebibytesMax = 8;

    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);

    // Two tokens of the same second may be equal, and a worker may complete the request.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly CapturedProgram _program = Caller.CaptureProgram();
    private readonly HashSet<string> _admitted = [];

    // Each kept state is a mark of its own. Its rows are those that differ from the start, as are the latest ones.
    private readonly Stack<(RowChange[] Rows, Action Discard)> _kept = [];
    private RowChange[] _latest = [];
    private SecretValues? _secretsOfFiles;
    private (KeyValuePair<string, string?>[] Settings, Lazy<SecretValues> Values)? _secretsOfSettings;

    public DateTimeOffset Now => process.Hosted.Machine.Clock.WallTime;

    /// <summary>Whether the calls of earlier requests are dropped, since a search sends thousands.</summary>
    public bool IsSearched { get; init; }

    /// <summary>A search copies words from refusals into its requests, so it must not see the secrets of these files.</summary>
    public IEnumerable<string> SettingsFiles { get; init; } = [];

    /// <summary>Whether it waits for a rate limiter, and repeats the request. A file of the user may want the refusal.</summary>
    public bool WaitsForRateLimit { get; init; }

    /// <summary>Receives each request after its answer.</summary>
    public Action<Exchange>? Answered { get; init; }

    private RowChange[] KeptRows => _kept.TryPeek(out (RowChange[] Rows, Action) top) ? top.Rows : [];

    public Exchange Send(HttpMessage request)
    {
        Exchange exchange = _program.Run(() => WaitsForRateLimit ? SendPastRateLimit(request) : SendAsProgram(request));
        bool mayHaveWritten =
            exchange.Calls.Any(static call => call.Writes || call.HidesWrites) || (exchange.IsSuccess && request.Method != "GET");
        if (_program.Run(control.HasStopped))
        {
            throw new InvalidOperationException($"The application has stopped after {exchange.Route}.");
        }

        KeyValuePair<string, string?>[] settings = _program.Run(control.Settings);
        _secretsOfFiles ??= SecretValues.None.WithFiles(SettingsFiles);
        Lazy<SecretValues> given = _secretsOfSettings is var (known, values) && known.SequenceEqual(settings) ? values
            : new(() => new(settings.SelectMany(static one => SecretValues.In(one.Key, $"{one.Value}"))), LazyThreadSafetyMode.None);
        _secretsOfSettings = (settings, given);
        string Hide(string text) => given.Value.Hide(_secretsOfFiles.Hide(text));
        exchange = exchange with
        {
            HideSecrets = Hide,
            Error = exchange.Error is { } error ? error with { Text = Hide(error.Text) } : null,
            Rows = [.. mayHaveWritten ? NewChanges() : [], .. exchange.SessionWrites.Select(SessionKeys.RowOf)],
            Lack = process.Session.Observer.Outside.TakeLack($"{exchange.Error?.Text}"),
        };
        Answered?.Invoke(exchange);
        return exchange;
    }

    /// <summary>Executes a job on copies of a request, and leaves the rows as they were. Returns null if it cannot be copied.</summary>
    public Screening? Screen(HttpMessage request, ScreenJob job)
    {
        var held = new HeldRequest(process, process.Session.Current!.Name, job);
        _program.Run(() => SendHeld(request, held));
        return held.Screening;
    }

    // Each return clears the cache, in which a login may have stored its session.
    public bool TryKeep()
    {
        if (_program.Run(control.HasCachedEntries))
        {
            return false;
        }

        _kept.Push((_latest, _program.Run(process.Rows.SetMarkAside)));
        _program.Run(process.Rows.Mark);
        return true;
    }

    public void Reset(int kept)
    {
        _program.Run(control.ClearCaches);
        Restore();
        while (_kept.Count > kept)
        {
            _program.Run(_kept.Pop().Discard);
            Restore();
        }

        _latest = KeptRows;
    }

    public string? VariableOf(string name) => _program.Run(() => Environment.GetEnvironmentVariable(name));

    public byte[]? ReadFile(string path)
    {
        try
        {
            // A device or a pipe has no length, and might never end.
            string real = Path.Combine(process.Hosted.Command.WorkingFolder!, path);
            process.Hosted.Shared.UsingRealPath?.Invoke(Path.GetFullPath(real));
            return new FileInfo(real) switch
            {
                { Exists: false } => null,
                { Length: > FileMebibytesMax << 20 } => throw new UsageException($"{path} is larger than {FileMebibytesMax} MiB"),
                var file => file.Length == 0 ? [] : File.ReadAllBytes(file.FullName),
            };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"{path} cannot be read: {exception.Message}", exception);
        }
    }

    private static string TextOf(RowChange row) =>
        $"{row.Table}\n{row.Key}\n{string.Join('\n', row.Columns.Select(static column => column.New))}";

    private static (string, string) IdentityOf(RowChange row) => (row.Table, row.Key);

    /// <summary>Joins two changes of one row into its change since the start; null if there is none.</summary>
    private static RowChange? Join(RowChange? earlier, RowChange later) => (earlier?.Kind, later.Kind) switch
    {
        (RowChangeKind.Inserted, RowChangeKind.Deleted) => null,
        (not null, RowChangeKind.Updated) => earlier! with
        {
            Columns =
            [
                .. earlier.Columns.Concat(later.Columns)
                    .GroupBy(static column => column.Name, static (_, same) => same.First() with { New = same.Last().New }),
            ],
        },
        _ => later,
    };

    private void Restore()
    {
        if (!_program.Run(process.Rows.Restore))
        {
            throw new InvalidOperationException(
                process.Rows.Gaps is [.., var gap] ? gap.Reason : "A request has left a lock in the database.");
        }
    }

    // A reference such as {{login.row.Users.Id}} must have the same value whichever states are kept, and when its file runs alone.
    private RowChange[] NewChanges()
    {
        IReadOnlyList<RowChange> sinceMark = _program.Run(process.Rows.Peek);
        ILookup<(string, string), RowChange> kept = KeptRows.ToLookup(IdentityOf);
        RowChange[] before = _latest;
        _latest =
        [
            .. sinceMark.Select(row => Join(kept[IdentityOf(row)].FirstOrDefault(), row)).OfType<RowChange>(),
            .. KeptRows.ExceptBy(sinceMark.Select(IdentityOf), IdentityOf),
        ];

        // A row that an earlier request has inserted, and this one has deleted, no longer differs from the start.
        IEnumerable<RowChange> undone = before.ExceptBy(_latest.Select(IdentityOf), IdentityOf)
            .Select(static row => new RowChange(row.Table, row.Key) { Kind = RowChangeKind.Deleted, KeyName = row.KeyName });
        HashSet<string> known = [.. before.Select(TextOf)];
        return [.. _latest.Where(row => !known.Contains(TextOf(row))), .. undone];
    }

    private Exchange SendPastRateLimit(HttpMessage request)
    {
        Exchange exchange = SendAsProgram(request);

        // A limiter with another status shows when a request that has succeeded before is refused without a call. Tokens may differ.
        string same = $"{request.Method} {request.Path} {request.Headers.Length} {Convert.ToBase64String(request.Body)}";
        bool IsRefused() => exchange.Observed is not null
            && (exchange.Status == Statuses.TooManyRequests || (exchange is { IsSuccess: false, Calls: [] } && _admitted.Contains(same)));
        foreach (TimeSpan cooldown in RateLimits.Cooldowns.TakeWhile(_ => IsRefused()))
        {
            process.Requests.RetractLatest();
            process.Sleep(cooldown);
            exchange = SendAsProgram(request);
        }

        _ = exchange is { IsSuccess: true, Calls: not [] } ? _admitted.Add(same) : _admitted.Remove(same);
        return exchange;
    }

    private Task<ApplicationResponse> SendAsync(HttpMessage request) =>
        control.Send(new WebMessage(request.Method, request.Path, request.Headers, request.Body));

#pragma warning disable VSTHRD002 // The main thread of the process has nothing else to do.
    private void SendHeld(HttpMessage request, HeldRequest held)
    {
        Action returnToMark = process.Rows.SetMarkAside();
        process.Requests.NextToHold = held;
        SendAsync(request).Wait();
        process.Requests.NextToHold = null;
        returnToMark();
    }

    private Exchange SendAsProgram(HttpMessage request)
    {
        if (IsSearched)
        {
            process.Calls.Begin();
        }

        mail.Clear();
        process.Session.Observer.Hangs.Restart();
        int previous = process.Requests.Latest.Owner;
        Task<ApplicationResponse> answer = SendAsync(request);
        if (!answer.Wait(TimeLimit))
        {
            process.Hosted.WaitUntil(() => !process.Requests.IsHolding, "the trials of its request");
            var unknown = Route.OfHttp(request.Method, request.Path.Split('?')[0]);
            return new Exchange(request, RequestOutcome.Hung, new([], [])) { Route = unknown };
        }

        (int status, string[] headers, byte[] body) = answer.Result;
        process.Sleep(Statuses.IsSuccess(status) && request.Method != "GET" ? Pause : TimeSpan.FromMilliseconds(1));
        (int owner, ObservedRequest? observed) = process.Requests.Latest.Owner == previous ? default : process.Requests.Latest;
        int meaning = Statuses.IsSuccess(status) ? observed?.Status ?? status : status;

        // The handler of a form may catch an exception, and show a page or redirect.
        bool mayHaveFailed = !Statuses.IsSuccess(meaning) || Statuses.IsRedirection(meaning) || observed is { Notes: not [] };
        ObservedCall[] calls = Array.FindAll(process.Calls.Calls, call => call.Owner == owner);
        return new Exchange(request, meaning, new(headers, body))
        {
            SentStatus = status,
            Page = new PageNotes(observed?.Notes ?? []),
            Route = observed?.Route ?? Route.None,
            Calls = calls,
            Observed = observed is null ? null : RequestList.WithCalls(observed, calls, process.Calls.GapsOf(owner)),
            Mail = [.. mail],
            Error = mayHaveFailed ? process.Errors.Of(owner) : null,
        };
    }
#pragma warning restore VSTHRD002
}
