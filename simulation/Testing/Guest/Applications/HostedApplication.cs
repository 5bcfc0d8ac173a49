using SimGraph;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Generation;
using SimGraph.Hosting.Requests.HttpFiles;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Search.Jobs;
using SimGraph.Hosting.Requests.Search.Screenings;
using SimGraph.Hosting.Testing.Guest.Faults;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Testing.Guest.Applications;

// Parsing and searching run unsimulated, like all logic of the simulator, so that their caches cannot change the run. Each method here
// returns to the program for as long as it talks to the application.
/// <summary>
/// The started application of a web project. Create it as the program, and use it unsimulated on the same thread.
/// </summary>
internal sealed class HostedApplication(ObservedProcess process, ApplicationControl control, List<(string Name, string Text)> mail)
    : IWebApplication
{
    private const int FileMebibytesMax = 8;

    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);

    // Two tokens of the same second may be equal, and a worker may complete the request.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly CapturedProgram _program = Caller.CaptureProgram();
    private readonly HashSet<string> _admitted = [];
    private HashSet<string> _changed = [];
    private SecretValues? _secretsOfFiles;

    public DateTimeOffset Now => process.Hosted.Machine.Clock.WallTime;

    /// <summary>Whether the calls of earlier requests are dropped, since a search sends thousands.</summary>
    public bool IsSearched { get; init; }

    /// <summary>A search copies words from refusals into its requests, so it must not see the secrets of these files.</summary>
    public IEnumerable<string> SettingsFiles { get; init; } = [];

    /// <summary>Whether it waits for a rate limiter, and repeats the request. A file of the user may want the refusal.</summary>
    public bool WaitsForRateLimit { get; init; }

    /// <summary>Receives each request after its answer.</summary>
    public Action<Exchange>? Answered { get; init; }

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
        IEnumerable<string> secrets = settings.SelectMany(static one => SecretValues.In(one.Key, $"{one.Value}"));
        SecretValues? given = null;
        string Hide(string text) => (given ??= new(secrets)).Hide(_secretsOfFiles.Hide(text));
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
        _program.Run(() => process.Rows.WithInnerMark(() => SendHeld(request, held)));
        return held.Screening;
    }

    public void Reset()
    {
        _changed = [];
        _program.Run(control.ClearCaches);
        if (!_program.Run(process.Rows.Restore))
        {
            throw new InvalidOperationException(
                process.Rows.Gaps is [.., var gap] ? gap.Reason : "A request has left a lock in the database.");
        }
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

    private RowChange[] NewChanges()
    {
        (RowChange Row, string Text)[] all =
        [
            .. from row in _program.Run(process.Rows.Peek)
               select (row, $"{row.Table}\n{row.Key}\n{string.Join('\n', row.Columns.Select(static column => column.New))}"),
        ];

        // A row that an earlier request has inserted, and this one has deleted, no longer differs from the mark.
        IEnumerable<RowChange> undone = _changed.Select(static text => text.Split('\n'))
            .Select(static parts => new RowChange(parts[0], parts[1]) { Kind = RowChangeKind.Deleted });
        RowChange[] changes =
        [
            .. all.Where(one => !_changed.Contains(one.Text)).Select(static one => one.Row),
            .. undone.ExceptBy(all.Select(static one => (one.Row.Table, one.Row.Key)), static row => (row.Table, row.Key)),
        ];
        _changed = [.. all.Select(static one => one.Text)];
        return changes;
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

#pragma warning disable VSTHRD002 // The main thread of the process has nothing else to do.
    private void SendHeld(HttpMessage request, HeldRequest held)
    {
        process.Requests.NextToHold = held;
        control.Send(request.Method, request.Path, request.Headers, request.Body).Wait();
        process.Requests.NextToHold = null;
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
        Task<(int Status, string[] Headers, byte[] Body)> answer =
            control.Send(request.Method, request.Path, request.Headers, request.Body);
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
