using System.Reflection;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Suites.Guest.Session;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>Logs the calls of a test process to databases, brokers and HTTP servers, each with the work that has made it.</summary>
internal sealed class CallWatch : ICallWatch
{
    /// <summary>The <see cref="Owner"/> of the simulator's own calls.</summary>
    public const int Unobserved = -1;

    private const int CallsMax = 20_000;
    private const int KeptTokens = 256;

    private readonly List<RunningCall> _log = [];
    private readonly CallInjector _injector;
    private readonly List<ArmedFault> _armed = [];
    private readonly List<WatchedConnection> _connections = [];
    private readonly List<(int Owner, CoverageGap Gap)> _gaps = [];
    private OAuthToken[] _earlierTokens = [];

    /// <param name="process">A process that runs tests, before it starts.</param>
    /// <param name="injector">The faults of its run.</param>
    public CallWatch(HostedProcess process, CallInjector injector)
    {
        var stacks = new ProgramStacks();
        Process = process;
        Origins = new CallOrigins(this, stacks);
        Memory = new MemoryStoreCalls(this);
        _injector = injector;
        Client = new CallClient(process, injector, this);
        Client.TapConnections();
        process.Assemblies.Sqlite.Stepping = new SqliteCalls(this).Step;
        TestSession.Of(process).Contribute(result =>
        {
            stacks.Dispose();
            return result;
        });
    }

    public HostedProcess Process { get; }

    public CallClient Client { get; }

    public MemoryStoreCalls Memory { get; }

    public CallOrigins Origins { get; }

    public PrivateTables PrivateTables { get; } = new();

    /// <summary>The <see cref="ObservedCall.Owner"/> of the current work, or 0 if it is unknown.</summary>
    public AsyncLocal<int> Owner { get; } = new();

    /// <summary>The host of the current work; null for that of the test.</summary>
    public AsyncLocal<HostLife?> Host { get; } = new();

    public IEnumerable<WatchedConnection> Connections => _connections.Where(static connection => connection.IsOpen);

    /// <summary>
    /// Finds an unknown owner from the user's methods that make or await the call, innermost first. It is called before the call is sent,
    /// and may block. A call whose owner remains 0 is neither logged nor disturbed.
    /// </summary>
    public Func<IReadOnlyList<MethodBase>, int>? Attribute { get; set; }

    /// <summary>Replaces an unknown owner while <see cref="Attribute"/> is null.</summary>
    public int DefaultOwner { get; set; }

    /// <summary>
    /// The listed requests with a lower number have ended, so calls in their name are background work. For example, a request was the
    /// first to use a singleton, and the singleton's loop has inherited the execution context of that request.
    /// </summary>
    public int FirstOpenOwner { get; set; }

    /// <summary>Whether servers are asked about calls with <see cref="ObservedCall.HidesWrites"/>. That changes the run.</summary>
    public bool ProbesWrites { get; set; }

    public int Count => _log.Count;

    public ObservedCall? Latest => _log is [.., var last] ? last.Call : null;

    /// <summary>The calls since <see cref="Begin"/>.</summary>
    public ObservedCall[] Calls => [.. _log.Select(static entry => entry.Call)];

    /// <summary>Why some traffic of the run's trials and background work gets no faults, or fewer.</summary>
    public IReadOnlyList<CoverageGap> Gaps => Caller.Unsimulated(() =>
        _gaps.Where(static one => one.Owner is CallOwners.Request or CallOwners.Background)
            .Select(static one => one.Gap).Distinct().ToArray());

    /// <summary>Whether a logged call on the network waits for its answer.</summary>
    public bool IsBusy => _connections.Exists(static connection => connection.IsBusy);

    /// <summary>The databases to which the process has connected, each with the port on its server.</summary>
    public List<(CallProtocol Protocol, Machine Server, int Port, DatabaseLogin Login)> Sessions { get; } = [];

    /// <summary>Called before the first statement in a new database or SQLite connection. It may block.</summary>
    public Action? OpeningDatabase { get; set; }

    /// <summary>Receives each call before it is sent, whatever its owner.</summary>
    public Action<ObservedCall>? Sending { get; set; }

    /// <summary>Receives the server of each new connection, and of all bytes in either direction.</summary>
    public Action<Machine>? Contacting { get; set; }

    /// <summary>Whether a server exists only for the tests, also outside the simulator.</summary>
    public Predicate<Machine> IsTemporary { get; set; } = static _ => false;

    /// <summary>Returns the calls with an <see cref="ObservedCall.Effect"/>, once for each idempotency key.</summary>
    public static List<ObservedCall> EffectsOf(IEnumerable<ObservedCall> calls)
    {
        List<ObservedCall> effective = [];
        HashSet<(string?, string)> seen = [];
        foreach (ObservedCall call in calls.Where(static call => call.Effect is not null))
        {
            if (call.KeyOfCopies() is not { } key || seen.Add((call.Effect, key)))
            {
                effective.Add(call);
            }
        }

        return effective;
    }

    public void ForgetGaps() => _gaps.Clear();

    /// <summary>Returns the <see cref="Gaps"/> of one owner.</summary>
    public IReadOnlyList<CoverageGap> GapsOf(int owner) => _gaps.FindAll(one => one.Owner == owner).ConvertAll(static one => one.Gap);

    public void AddGap(int owner, CoverageGap gap)
    {
        if (owner > 0 && !_gaps.Contains((owner, gap)))
        {
            _gaps.Add((owner, gap));
        }
    }

    /// <summary>See <see cref="RequestOutcome.Tokens"/>.</summary>
    public OAuthToken[] Tokens() => Caller.Unsimulated(() => _earlierTokens
        .Concat(from call in Calls where call.IssuedToken is not null select call.IssuedToken! with { IssuedAt = call.At })
        .TakeLast(KeptTokens).ToArray());

    public void Begin()
    {
        _earlierTokens = Tokens();
        _log.Clear();
        Memory.Begin();
    }

    /// <summary>Injects a fault into a later call, if it is possible there.</summary>
    /// <param name="owner">The owner of the call.</param>
    /// <param name="name">Its name.</param>
    /// <param name="occurrence">The number of such calls that pass first.</param>
    /// <param name="fault">The fault.</param>
    /// <param name="duration">How long it holds the call; null for until it is released.</param>
    /// <param name="isOfReplica">Whether only the calls of the second host count.</param>
    public ArmedFault Arm(int owner, string name, int occurrence, MachineFaultKind fault, TimeSpan? duration, bool isOfReplica = false)
    {
        var trigger = new FaultTrigger([Process.Machine])
        {
            Event = CallEvent.Name,
            Skip = occurrence,
            Matches = () =>
                _injector.Sending?.Call is { } call && call.Owner == owner && (call.IsOfReplica || !isOfReplica)
                && CallMatching.AreSame(call.Name, name),
        };
        _armed.Add(new ArmedFault(_injector, trigger, new Fault(fault, trigger.Machines, duration)));
        return _armed[^1];
    }

    /// <summary>Releases all held calls, and discards the faults that have not been injected.</summary>
    public void Disarm()
    {
        _armed.ForEach(static fault => fault.Release());
        _armed.Clear();
    }

    public void AddGap(RunningCall? call, Func<CoverageGap> gap) =>
        AddGap(call?.Call.Owner ?? Origins.LikelyOwner, Caller.Unsimulated(gap));

    public ClientLibrary LibraryOf(Type opener) => Origins.LibraryOf(opener);

    public void OnSession(CallProtocol protocol, Machine server, int port, DatabaseLogin login)
    {
        if (!Sessions.Contains((protocol, server, port, login)))
        {
            Sessions.Add((protocol, server, port, login));
            OpeningDatabase?.Invoke();
        }
    }

    public void Add(WatchedConnection connection)
    {
        _connections.RemoveAll(static known => !known.IsOpen);
        _connections.Add(connection);
    }

    /// <summary>Begins a call that needs no connection. Returns null if it has no owner.</summary>
    public RunningCall? Add(ObservedCall call)
    {
        var running = new RunningCall(Process.Machine, call) { Host = Host.Value };
        Client.Begin(running);
        return running.IsLogged ? running : null;
    }

    /// <summary>Keeps the call that the current thread is about to send, if it has an owner.</summary>
    public void Log(RunningCall running, ClientLibrary? library)
    {
        ObservedCall call = running.Call;
        CallOrigin origin = call.IsDelivery() ? new(DefaultOwner, []) : Origins.Of(library, call);
        Sending?.Invoke(call);
        if (origin.Owner == 0)
        {
            return;
        }

        if (origin.Owner >= CallOwners.FirstListed && origin.Owner < FirstOpenOwner)
        {
            origin = origin with { Owner = CallOwners.Background };
        }

        World world = Process.Machine.World;
        running.Call = Caller.Unsimulated(() => PrivateTables.Note(origin.AddTo(call))) with
        {
            Step = world.Scheduler.Steps,
            At = world.Now,
            Lifetime = running.Server is { } server && IsTemporary(server) ? DatabaseLifetime.Temporary : call.Lifetime,
            IsOfReplica = running.Host is { IsReplica: true },
            Dispatcher = ProbesWrites && call.Writes ? Origins.FindDispatcher() : null,
        };
        if (_log.Count < CallsMax)
        {
            _log.Add(running);
        }
        else
        {
            AddGap(origin.Owner, Caller.Unsimulated(static () => CallGaps.TooMany(CallsMax)));
        }
    }

    /// <summary>Blocks the thread of a held call that needs no connection.</summary>
    public void AwaitRelease(RunningCall call)
    {
        bool isReleased = false;
        call.Hold(() =>
        {
            isReleased = true;
            if (Caller.Process is null)
            {
                Process.CheckWaits();
            }
        });
        Process.WaitUntil(() => isReleased, $"a delayed statement of {call.Call.Protocol.Name}");
        call.Host?.Continue();
    }
}
