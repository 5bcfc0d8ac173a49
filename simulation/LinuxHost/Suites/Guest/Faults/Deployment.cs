using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Suites.Guest.Hosts;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Trials;

// A new host is expensive, so equivalent moments get one trial: a crash comes before the first write after each commit. A control run comes
// first, in which a restart without pending work must leave the rows unchanged. Only the run that confirms a finding waits for a virtual
// hour. The machines are paused for all but a few seconds of that hour, because a worker that polls each second would otherwise cost 3,600
// queries.


namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>The hosts that serve the copies of a request. Its methods block the calling thread.</summary>
internal sealed class Deployment(ObservedProcess process, GapLog gaps, ApplicationHost original)
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);

    private static readonly TimeSpan ClockTick = TimeSpan.FromMilliseconds(1100);
    private static readonly TimeSpan ShutdownTimeoutMin = TimeSpan.FromSeconds(4);

    // The statements that are under way end, and the servers notice the reset connections.
    private static readonly TimeSpan Downtime = TimeSpan.FromMilliseconds(200);

    private readonly List<ApplicationHost> _peers = [];

    public ApplicationHost Original => original;

    public ApplicationHost Current { get => field ?? original; private set; }

    public ApplicationHost? Replica { get; private set; }

    public int Starts { get; private set; }

    /// <summary>Whether a new host has not started as a new process would.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Returns the application's background services that have, or have not, ended.</summary>
    public string[] Workers(bool haveEnded)
    {
        WorkerStatus[] all = Current.Parts?.Workers() ?? [];
        return Caller.Unsimulated(() => all.Where(one => one.HasEnded == haveEnded && process.Code.IsOfApplication(one.Class))
            .Select(static one => StartedWork.NameOf(one.Class)).ToArray());
    }

    /// <summary>Returns the name of a clock that does not advance during a wait; null if there is none.</summary>
    public string? FindFrozenClock()
    {
        ClockServiceTime[] before = Read();
        process.Sleep(ClockTick);
        return Array.Find(Read(), clock => before.Contains(clock))?.Name;

        ClockServiceTime[] Read() => Current.Parts is { Stopping.IsCancellationRequested: false } parts ? parts.Clocks() : [];
    }

    /// <summary>Stops the current host as SIGTERM does.</summary>
    /// <param name="request">The request that may be under way.</param>
    /// <param name="release">Lets the held call continue, if the stop waits that long.</param>
    public StopEvidence? Stop(Task request, Action release)
    {
        Func<bool> hasStopped = BeginStop(Current, request);
        if (!process.Wait(hasStopped, RequestTrial.HoldTime))
        {
            release();
        }

        bool isPrompt = process.Wait(hasStopped, ShutdownTimeoutMin);
        bool hangs = !process.Wait(hasStopped, TimeLimit);
        process.Hosts.End(Current);
        string? worker = isPrompt ? null : Workers(haveEnded: false).FirstOrDefault();
        if (worker is not null)
        {
            var loop = new ObservedWork($"{worker}.ExecuteAsync") { Class = worker };
            return new StopEvidence(OwnerKind.Object, $"{worker}.StopAsync") { Outcome = StopOutcome.ReachedLimit, Awaited = loop };
        }

        return hangs ? new StopEvidence(OwnerKind.Host, StopEvidence.StopOfHost) { Outcome = StopOutcome.Hangs } : null;
    }

    /// <summary>Ends the current host at once, and starts another.</summary>
    public void Replace()
    {
        Remove(Current);
        SqliteLibraries sqlite = process.Hosted.Assemblies.Sqlite;
        if (sqlite.Connections.Exists(connection => (int)sqlite.Call("sqlite3_get_autocommit", connection.Handle) == 0))
        {
            Fail(RequestGaps.NewHost("would meet an open transaction of SQLite"));
            return;
        }

        Current = Start(isReplica: false) ?? Current;
    }

    public void AddReplica() => Replica ??= Start(isReplica: true);

    public void RemoveReplica()
    {
        if (Replica is { } replica)
        {
            Replica = null;
            StopAndRemove(replica);
        }
    }

    /// <summary>Starts a further host beside the calling thread, and calls the action in its execution context first.</summary>
    public Task AddPeerAsync(Action enter)
    {
        _peers.Add(process.Hosts.Add());
        return StartAsync(_peers[^1], enter);
    }

    public void RemovePeers()
    {
        _peers.ForEach(StopAndRemove);
        _peers.Clear();
    }

    private void StopAndRemove(ApplicationHost host)
    {
        if (host.Parts is not null)
        {
            process.Wait(BeginStop(host, Task.CompletedTask), TimeLimit);
        }

        Remove(host);
    }

    private Func<bool> BeginStop(ApplicationHost host, Task request)
    {
        host.Draining = request;
        Task? stop = null;
        Task begun = RunInAsync(host, () => stop = host.Parts!.Stop(host.Main is not null));
        return () => begun.IsCompleted && (host.Main?.HasEnded ?? stop?.IsCompleted ?? true);
    }

    private void Remove(ApplicationHost host)
    {
        process.Hosts.End(host);
        process.Sleep(Downtime);
        foreach (WatchedConnection connection in process.Calls.Connections.ToArray())
        {
            connection.OnEndOf(host.Life);
        }

        process.Sleep(Downtime);
    }

    // A derived factory repeats the whole configuration of the test.
    private Task StartAsync(ApplicationHost host, Action? enter)
    {
        Starts++;
        Action<object> unchanged = static _ => { };
        MethodInfo? derive = Caller.Unsimulated(() => original.Factory?.GetType().GetMethods()
            .LastOrDefault(static method => method.Name == WebHooks.DeriveFactory.Name));
        return RunInAsync(host, () =>
        {
            enter?.Invoke();
            process.Calls.Host.Value = host.Life;
            ProgramObjects.Call(ProgramObjects.Invoke(derive, original.Factory!, [unchanged]), WebHooks.FactoryServices.Name);
        });
    }

    private ApplicationHost? Start(bool isReplica)
    {
        ApplicationHost host = process.Hosts.Add(isReplica);
        process.Calls.Sending += NoteReset;
        Task start = StartAsync(host, enter: null);
        process.Wait(() => start.IsCompleted, TimeLimit);
        process.Calls.Sending -= NoteReset;
        if (start.Exception?.InnerException?.GetBaseException() is { } cause)
        {
            Fail(Caller.Unsimulated(() => RequestGaps.NewHost($"throws {cause.GetType().Name} ({cause.Message.Split('\n')[0]})")));
        }
        else if (!start.IsCompleted || host.Parts is not { Stopping.IsCancellationRequested: false })
        {
            Fail(RequestGaps.NewHostFails);
        }

        return HasFailed ? null : host;
    }

    // A new host may reset the database. The rows do not show that for a table that is empty anyway, such as an idle outbox.
    private void NoteReset(ObservedCall call)
    {
        if (Caller.Unsimulated(() => call.Protocol.IsSql && call.Statements.Any(static sql => sql.Facts.Deletes))
            && process.Calls.Origins.MethodsOfCaller() is var stack
            && Caller.Unsimulated(() => stack.Any(method => !process.Code.IsOfApplication(method.DeclaringType!))))
        {
            Fail(RequestGaps.StartChangesData);
        }
    }

    private void Fail(CoverageGap gap) => (gaps.OfHosts, HasFailed) = (HasFailed ? gaps.OfHosts : gap, true);

    // The thread ends with its action or with the process. It inherits nothing from the trial.
    private Task RunInAsync(ApplicationHost host, Action action)
    {
        var ended = new TaskCompletionSource();
        new Thread(Run, ObservedProcess.StackBytes) { Name = "deployment", IsBackground = true }.UnsafeStart();
        return ended.Task;

        void Run()
        {
            process.Calls.Host.Value = host.Life;
            try
            {
                action();
                ended.SetResult();
            }
#pragma warning disable CA1031 // The application may throw anything.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                ended.SetException(exception);
            }
        }
    }
}
